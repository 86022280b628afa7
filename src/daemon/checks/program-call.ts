/** Builds the request with which the agent host runs the program of a `check` or `notify` line. */
import type { Program } from '../../core/config/runtime/checks.ts';
import { type Approval, judgeProgram, type Refusal } from '../../io/process/program-trust.ts';
import { findUserId } from '../../io/system/users.ts';
import type { HookCall } from '../../ports/agents.ts';

/** Judges the program for its user. Only local users are looked up, because the daemon must not wait for a server. */
export function verdictOn(program: Program): Approval | Refusal {
  const uid = program.user === undefined ? undefined : findUserId(program.user);
  const verdict = judgeProgram(program, { uid });
  if (verdict.kind !== 'refused' || program.user === undefined || uid !== undefined) return verdict;
  return { ...verdict, reason: `there is no local user ${program.user}, and ${verdict.reason}` };
}

/** Returns why the program's own file must not be run. */
export function refusalOf(program: Pick<Program, 'file' | 'user'>): string | undefined {
  const verdict = verdictOn({ ...program, args: [] });
  return verdict.kind === 'approved' ? undefined : verdict.reason;
}

export function callOf({ file, args, user, group }: Program, queue: string, timeoutMs: number): HookCall {
  const runAs = user === undefined ? {} : { runAs: { user, ...(group === undefined ? {} : { group }) } };
  return { file, args, environment: {}, timeoutMs, queue, ...runAs };
}
