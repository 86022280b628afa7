/** A command that changes the configuration at once: read, change, commit, and tell what has become of it. */
import type { Result } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import type { Call } from '../context/command.ts';
import { printWarning } from '../context/output.ts';
import { answerAfterWaiting } from './wait.ts';

export interface CibChange {
  readonly cib: Cib;
  /** What was done, for a person. */
  readonly message: string;
  readonly data?: object;
  readonly warnings?: readonly string[];
}

export async function commitChange(call: Call, edit: (cib: Cib) => Result<CibChange>): Promise<number> {
  const { context, request } = call;
  const snapshot = await context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const changed = edit(snapshot.value.cib);
  if (!changed.ok) return call.refuse(changed.problem);
  const { cib, message, data = {}, warnings = [] } = changed.value;
  for (const warning of warnings) printWarning(context, warning);
  if (cib.configuration === snapshot.value.cib.configuration && cib.status === snapshot.value.cib.status)
    return call.answer({ ...data, changed: false }, message);
  const done = await context.commit(snapshot.value, cib, request);
  if (!done.ok) return call.refuse(done.problem);
  const { difference, notice } = done.value;
  printWarning(context, notice);
  const isTried = context.options.dryRun;
  const text = isTried
    ? `Nothing was changed. This would be:\n${difference.map((line) => `  ${line}\n`).join('')}`
    : message;
  const told = { ...data, changed: !isTried, difference, ...(notice === undefined ? {} : { notice }) };
  return answerAfterWaiting(call, done.value, told, text);
}
