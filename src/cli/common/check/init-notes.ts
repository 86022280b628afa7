/** Hides the notes that only repeat the comments in the ha.cf of `pairbeat init`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readSettingsText } from '../../../admin/input-text.ts';
import type { Finding } from '../../../core/config/findings.ts';

export function withoutInitNotes(findings: readonly Finding[], haDir: string): readonly Finding[] {
  const hidden = ['link-own-address', ...(existsSync(join(haDir, 'haresources')) ? [] : ['crm-mode'])];
  const rest = findings.filter(({ code }) => !hidden.includes(code));
  return rest.length < findings.length && isFromInit(join(haDir, 'ha.cf')) ? rest : findings;
}

function isFromInit(path: string): boolean {
  try {
    return readSettingsText(path).startsWith('# Written by "pairbeat init"');
  } catch {
    return false;
  }
}
