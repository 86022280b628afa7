/** Gets and formats the reason why the nodes have not met, for the commands that do not print the verdict. */
import { ask } from '../../client/connection.ts';
import { type ContactCause, contactCauseOf } from '../../protocol/contact.ts';
import { wrap } from './text.ts';

export async function askContactCause(runDir: string): Promise<ContactCause | undefined> {
  const status = await ask(runDir, 'status', {}, { timeoutMs: 3000 });
  return status.ok ? contactCauseOf(status.value) : undefined;
}

export function contactCauseText(cause: ContactCause | undefined, columns: number): string {
  if (cause === undefined) return '';
  return `\n${wrap(`NO CONTACT: ${cause.text}`, columns, '  ', '')}${wrap(cause.advice, columns, '     ', '  -> ')}`;
}
