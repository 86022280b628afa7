/** Notes that the certificate of a page from `pairbeat add web` is about to expire, because nothing renews that copy. */
import { X509Certificate } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { renewalMs, selfSignedName, webFiles } from '../../protocol/web-setup.ts';
import type { Check } from '../check.ts';
import { textOf } from '../units/unit-files.ts';

/** An authority's certificate may be valid for only a few weeks. */
const ownNoticeMs = 14 * 86_400_000;

export const webCheck: Check = {
  name: 'web',
  run({ directories: { haDir } }) {
    const pem = existsSync(join(haDir, webFiles.environment)) ? textOf(join(haDir, webFiles.certificate)) : '';
    if (!pem.includes('-----END')) return { checked: [], findings: [] };
    const { issuer, validTo } = new X509Certificate(pem);
    const isSelfMade = issuer.startsWith(`CN=${selfSignedName} `);
    const isDue = Date.parse(validTo) - Date.now() <= (isSelfMade ? renewalMs : ownNoticeMs);
    const date = new Date(validTo).toISOString().slice(0, 10);
    const command = isSelfMade ? 'pairbeat add web' : 'pairbeat add web --cert FILE --key FILE';
    const text = `the certificate of the web page is valid only until ${date}. Run "${command}" to renew it`;
    return { checked: [], findings: isDue ? [{ level: 'note', text }] : [] };
  },
};
