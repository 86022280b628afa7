/**
 * Performs an operation on the Promoted role of an installed OCF agent, for `script-runner.ts`. Pairbeat treats the
 * role like a resource of its own: its start is `promote`, its stop is `demote`, and it counts as running if `monitor`
 * reports the instance as promoted. A failed `demote` still counts as done if the instance is unpromoted or stopped
 * afterwards.
 */
import type { ProcessResult } from '../../io/process/agent-process.ts';
import { summarizeOutput } from '../../io/process/output-summary.ts';
import type { Operation } from '../../ports/agents.ts';
import type { ScriptResult } from './script-runner.ts';

export type CallAgent = (action: 'promote' | 'demote' | 'monitor') => Promise<ProcessResult>;

/** The OCF exit codes for "promoted" and "promoted but degraded". */
const promotedCodes: readonly (number | undefined)[] = [8, 191];
/** The OCF exit codes for "running", "running but degraded" and "not running". */
const unpromotedCodes: readonly (number | undefined)[] = [0, 190, 7];

/** `call` runs one action of the agent, and `toResult` turns the exit status of `promote` or `demote` into a result. */
export async function runRole(
  { action }: Operation,
  call: CallAgent,
  toResult: (end: ProcessResult) => ScriptResult,
): Promise<ScriptResult> {
  if (action === 'status') return statusOf(await call('monitor'));
  if (action === 'start') return toResult(await call('promote'));
  const demoted = toResult(await call('demote'));
  if (demoted.outcome !== 'failed') return demoted;
  const status = statusOf(await call('monitor'));
  return status.outcome === 'not-running' ? { ...demoted, outcome: 'done' } : demoted;
}

/**
 * Returns the status of the role that follows from a probe of its instance, since both would make the same call. After
 * an error or a timeout there is none, and the role's own probe gives the agent a second chance.
 */
export function roleStatusFrom({ exitCode, reason }: ScriptResult): ScriptResult | undefined {
  if (exitCode === undefined || ![...promotedCodes, ...unpromotedCodes].includes(exitCode)) return undefined;
  const outcome = promotedCodes.includes(exitCode) ? 'running' : 'not-running';
  return { outcome, exitCode, ...(reason === undefined ? {} : { reason }) };
}

function statusOf(end: ProcessResult): ScriptResult {
  if (end.kind === 'not-started') return { outcome: 'unknown', reason: end.reason };
  const reason = summarizeOutput(end.output, end.errorOutput, end.secrets);
  const withReason = reason === undefined ? {} : { reason };
  if (end.kind === 'timeout') return { outcome: 'timeout', ...withReason };
  if (end.kind === 'signalled') return { outcome: 'unknown', reason: `ended by ${end.signal}` };
  const { exitCode } = end;
  if (promotedCodes.includes(exitCode)) return { outcome: 'running', exitCode, ...withReason };
  return { outcome: unpromotedCodes.includes(exitCode) ? 'not-running' : 'failed', exitCode, ...withReason };
}
