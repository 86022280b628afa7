/** Notes that the certificate which `pairbeat add web` has made is about to expire, because nothing renews it by itself. */
import { X509Certificate } from 'node:crypto';
import { join } from 'node:path';
import { renewalMs, selfSignedName, webFiles } from '../../protocol/web-setup.ts';
import type { Check } from '../check.ts';
import { textOf } from '../units/unit-files.ts';

export const webCheck: Check = {
  name: 'web',
  run({ directories: { haDir } }) {
    const pem = textOf(join(haDir, webFiles.certificate));
    const certificate = pem.includes('-----END') ? new X509Certificate(pem) : undefined;
    const endMs = certificate?.issuer.startsWith(`CN=${selfSignedName} `) ? Date.parse(certificate.validTo) : undefined;
    if (endMs === undefined || endMs - Date.now() > renewalMs) return { checked: [], findings: [] };
    const date = new Date(endMs).toISOString().slice(0, 10);
    const text = `the certificate of the web page is valid only until ${date}. Run "pairbeat add web" to renew it`;
    return { checked: [], findings: [{ level: 'note', text }] };
  },
};
