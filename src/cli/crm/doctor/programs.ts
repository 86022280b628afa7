/** The findings of `crm doctor` about the rights of the programs that this node runs. */

import { programRisks } from '../../../admin/local/program-risks.ts';
import { findingText } from '../../../core/config/messages/finding-texts.ts';
import type { Directories } from '../../../protocol/directories.ts';
import type { Finding } from './checked-configuration.ts';

export async function localProgramFindings(directories: Directories): Promise<Finding[]> {
  return (await programRisks(directories)).map(({ code, file, fields }) => ({
    id: code,
    severity: 'warning',
    about: String(fields['file'] ?? file),
    reason: `${findingText(code).problem(fields)}.`,
    fix: findingText(code).advice?.(fields) ?? '',
  }));
}
