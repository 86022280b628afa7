/**
 * Performs a start, stop or status operation on a systemd unit, for `script-runner.ts`. A start has succeeded if the
 * unit is active after its job, and a stop if it is inactive or failed, and has no main or control process left. A unit
 * in transition (`activating` or `deactivating`) counts as neither running nor stopped
 * (docs/configure/systemd-units.md).
 */
import type { Operation } from '../../ports/agents.ts';
import type { JobResult, ServiceManager, UnitState, UnitUnknown } from '../../ports/service-manager.ts';
import type { ScriptResult } from './script-runner.ts';

export async function runUnit(operation: Operation, unit: string, manager: ServiceManager): Promise<ScriptResult> {
  switch (operation.action) {
    case 'start':
      return startUnit(unit, manager);
    case 'stop':
      return stopUnit(unit, manager);
    default:
      return statusOf(await manager.state(unit));
  }
}

async function startUnit(unit: string, manager: ServiceManager): Promise<ScriptResult> {
  const job = await manager.start(unit);
  if (!job.ok) return failed(job, `${unit} did not start`);
  const state = await manager.state(unit);
  if (state.kind === 'unknown') return { outcome: state.timedOut ? 'timeout' : 'failed', reason: state.reason };
  if (isRunning(state)) return { outcome: 'done' };
  const hint =
    state.active === 'inactive' && state.result === 'success'
      ? '; a unit of Type=oneshot needs RemainAfterExit=yes to count as running'
      : '';
  return { outcome: 'failed', reason: `${unit} was started and is ${describeState(state)}${hint}` };
}

/**
 * The unit's final state decides, not the result of the job. A service that crashes while it is being stopped is
 * stopped.
 */
async function stopUnit(unit: string, manager: ServiceManager): Promise<ScriptResult> {
  const job = await manager.stop(unit);
  const state = await manager.state(unit);
  if (job.timedOut || (state.kind === 'unknown' && state.timedOut)) return failed({ ...job, timedOut: true }, unit);
  if (state.kind === 'unknown') return { outcome: 'failed', reason: state.reason };
  if (isStopped(state)) return { outcome: 'done' };
  return failed(job, `${unit} is ${describeState(state)} after its stop`);
}

function statusOf(state: UnitState | UnitUnknown): ScriptResult {
  if (state.kind === 'unknown') return { outcome: state.timedOut ? 'timeout' : 'unknown', reason: state.reason };
  const reason = describeState(state);
  if (isRunning(state)) return { outcome: 'running', reason };
  if (isStopped(state)) return { outcome: 'not-running', reason };
  // The unit has failed and still has a process, or it is in transition.
  return { outcome: state.active === 'failed' ? 'failed' : 'unknown', reason };
}

const isRunning = ({ active }: UnitState): boolean => ['active', 'reloading', 'refreshing'].includes(active);

const isStopped = ({ active, hasProcess }: UnitState): boolean =>
  (active === 'inactive' || active === 'failed') && !hasProcess;

/** Builds the result of a start or stop that failed. `summary` is followed by the message of the job, if it has one. */
function failed({ timedOut, message, exitCode }: JobResult, summary: string): ScriptResult {
  const code = exitCode === undefined ? {} : { exitCode };
  const cause = timedOut ? 'systemctl did not answer in time' : message;
  return {
    outcome: timedOut ? 'timeout' : 'failed',
    ...code,
    reason: cause === undefined || cause === '' ? summary : `${summary}: ${cause}`,
  };
}

/** Formats systemd's LoadState, ActiveState, SubState and Result, such as `failed (failed), result exit-code`. */
function describeState({ load, active, sub, result }: UnitState): string {
  const extra = load === 'loaded' || load === '' ? [] : [load];
  if (result !== '' && result !== 'success') extra.push(`result ${result}`);
  return `${active} (${sub})${extra.length > 0 ? `, ${extra.join(', ')}` : ''}`;
}
