/** A configuration in a file. Whoever changes it in the meantime wins: nothing is overwritten in silence. */

import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import type { CibSource } from '../client/cib-source.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import { emptyCibText } from '../core/cib/empty.ts';
import { parseCib } from '../core/cib/xml.ts';
import { readText } from '../core/config/syntax/decode-text.ts';
import { replaceFile } from './replace-file.ts';

/** Passwords are in it. */
const mode = 0o600;

/** A file that is not there counts as a configuration without anything, and comes into being with the first commit. */
export function cibFile(path: string): CibSource {
  const textNow = (): Result<string> => {
    try {
      return success(existsSync(path) ? readText(readFileSync(path)) : emptyCibText);
    } catch (error) {
      return failure('cib-file-unreadable', { path, error: (error as NodeJS.ErrnoException).code ?? String(error) });
    }
  };
  return {
    name: path,
    isLive: false,
    async read() {
      const text = textNow();
      return text.ok ? success({ text: text.value, base: baseOf(text.value) }) : text;
    },
    async commit(text, base) {
      const now = textNow();
      if (!now.ok) return now;
      if (baseOf(now.value) !== base) return failure('cib-file-changed', { path });
      const parsed = parseCib(text);
      if (!parsed.ok) return parsed;
      const written = replaceFile(path, text, mode);
      if (!written.ok) return written;
      const { admin_epoch = '0', epoch = '0', num_updates = '0' } = parsed.value.cib.attributes;
      return success({ version: `${admin_epoch}.${epoch}.${num_updates}` });
    },
  };
}

const baseOf = (text: string): string => createHash('sha256').update(text).digest('hex');
