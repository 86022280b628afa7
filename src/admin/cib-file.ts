/**
 * A CIB source that is backed by an XML file, for `CIB_file`, `crm -c` and shadow CIBs. A commit fails if the file has
 * changed since it was read, so that a concurrent edit is never overwritten. The file is changed in place (rewrite-file.ts).
 */

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { inputBytesMax, reasonOf } from '../client/bounded-input.ts';
import type { CibSource } from '../client/cib-source.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import { maskedValue } from '../core/base/secret.ts';
import { emptyCibText } from '../core/cib/empty.ts';
import { checkNoNewMasks } from '../core/cib/masked-secrets.ts';
import { secretsInXmlText } from '../core/cib/secret.ts';
import { parseCib } from '../core/cib/xml.ts';
import { readConfigurationText } from './input-text.ts';
import { rewriteFile, withFileLock } from './rewrite-file.ts';

/** Only the owner may read a new file, because a CIB contains passwords. */
const mode = 0o600;

/** A file that does not exist is read as an empty CIB, and is created by the first commit. */
export function cibFile(path: string): CibSource {
  const textNow = (): Result<string> => {
    try {
      return success(existsSync(path) ? readConfigurationText(path) : emptyCibText);
    } catch (error) {
      return failure('cib-file-unreadable', { path, error: reasonOf(error) });
    }
  };
  return {
    name: path,
    isLive: false,
    async read() {
      const text = await withFileLock(path, textNow);
      return text.ok ? success({ text: text.value, base: baseOf(text.value) }) : text;
    },
    async commit(text, base) {
      // A larger file could not be read again.
      const [bytes, limit] = [Buffer.byteLength(text), inputBytesMax.configuration];
      if (bytes > limit) return failure('configuration-too-large', { bytes, limit });
      const parsed = parseCib(text);
      if (!parsed.ok) return parsed;
      const written = await withFileLock(path, () => {
        const now = textNow();
        if (!now.ok) return now;
        if (baseOf(now.value) !== base) return failure('cib-file-changed', { path });
        const unmasked = checkNoNewMasks(text, () => now.value);
        return unmasked.ok || !hasRealSecret(now.value) ? rewriteFile(path, text, mode) : unmasked;
      });
      if (!written.ok) return written;
      const { admin_epoch = '0', epoch = '0', num_updates = '0' } = parsed.value.cib.attributes;
      return success({ version: `${admin_epoch}.${epoch}.${num_updates}` });
    },
  };
}

/** The `base` identifies the version that was read. For a file it is a hash of the text. */
const baseOf = (text: string): string => createHash('sha256').update(text).digest('hex');

/** A file without one may take a masked export, such as an operator's shadow CIB. The store checks it at its commit. */
const hasRealSecret = (text: string): boolean => secretsInXmlText(text).some((secret) => !secret.includes(maskedValue));
