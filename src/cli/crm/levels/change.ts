/** A command that changes the configuration at once: read, change, commit, and tell what has become of it. */
import type { Result } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import type { Call } from '../desk/command.ts';
import { sayNotice } from '../desk/tell.ts';
import { answerSettled } from './settle.ts';

export interface Changed {
  readonly cib: Cib;
  /** What was done, for a person. */
  readonly said: string;
  readonly data?: object;
  readonly warnings?: readonly string[];
}

export async function change(call: Call, edit: (cib: Cib) => Result<Changed>): Promise<number> {
  const { desk, request } = call;
  const reading = await desk.read();
  if (!reading.ok) return call.refuse(reading.problem);
  const changed = edit(reading.value.cib);
  if (!changed.ok) return call.refuse(changed.problem);
  const { cib, said, data = {}, warnings = [] } = changed.value;
  for (const warning of warnings) sayNotice(desk, warning);
  if (cib.configuration === reading.value.cib.configuration && cib.status === reading.value.cib.status)
    return call.answer({ ...data, changed: false }, said);
  const done = await desk.commit(reading.value, cib, request);
  if (!done.ok) return call.refuse(done.problem);
  const { difference, notice } = done.value;
  sayNotice(desk, notice);
  const isTried = desk.options.dryRun;
  const text = isTried
    ? `Nothing was changed. This would be:\n${difference.map((line) => `  ${line}\n`).join('')}`
    : said;
  const told = { ...data, changed: !isTried, difference, ...(notice === undefined ? {} : { notice }) };
  return answerSettled(call, done.value, told, text);
}
