/**
 * Performs a start, stop or status operation on a systemd unit, for `script-runner.ts`. A start has succeeded if the
 * unit is active after its job, and a stop if it is inactive or failed, and has no main or control process left. A unit
 * in transition (`activating` or `deactivating`) counts as neither running nor stopped
 * (docs/configure/systemd-units.md).
 *
 * A unit has a runtime drop-in (`unit-drop-in.ts`) from the moment it is started or found running until its stop
 * begins. The drop-in orders it against heartbeat.service, and ordered jobs wait for each other. So it must be absent
 * during the stop, which would wait for a `systemctl stop heartbeat` that waits for this stop. It is written only after
 * the start, because a slow start would delay the restart of a crashed daemon.
 */
import type { UnitDropIn } from '../../io/agents/unit-drop-in.ts';
import type { Operation } from '../../ports/agents.ts';
import type { JobResult, ServiceManager, UnitState, UnitUnknown } from '../../ports/service-manager.ts';
import type { ScriptResult } from './script-runner.ts';

/** Without `dropIn`, the unit's configuration is left as it is. */
export async function runUnit(
  { action }: Operation,
  unit: string,
  manager: ServiceManager,
  dropIn?: UnitDropIn,
): Promise<ScriptResult> {
  if (dropIn?.exists() && (action === 'stop' || (action === 'start' && !(await canStay(dropIn, unit, manager)))))
    await removeDropIn(dropIn, unit, manager);
  if (action === 'stop') return stopUnit(unit, manager);
  const result = action === 'start' ? await startUnit(unit, manager) : statusOf(await manager.state(unit));
  const isUp = result.outcome === 'done' || result.outcome === 'running';
  if (!isUp || dropIn === undefined || dropIn.exists()) return result;
  // The unit runs, so a missing drop-in is no failure. The next monitor tries again.
  const fault = await addDropIn(dropIn, unit, manager);
  return fault === undefined ? result : { ...result, reason: `${unit} runs without its drop-in: ${fault}` };
}

/**
 * A start finds a drop-in if the unit has ended without a stop by the cluster, as during maintenance. If that is still
 * right for the unit, it stays, which saves two reloads of systemd.
 */
async function canStay(dropIn: UnitDropIn, unit: string, manager: ServiceManager): Promise<boolean> {
  const after = await manager.orderedAfter(unit);
  return after !== undefined && dropIn.isCurrent(after);
}

/** Returns the reason if it fails. No file is left then, because its presence means that systemd has read it. */
async function addDropIn(dropIn: UnitDropIn, unit: string, manager: ServiceManager): Promise<string | undefined> {
  const after = await manager.orderedAfter(unit);
  if (after === undefined) return 'systemctl show failed';
  try {
    dropIn.write(after);
    if (await manager.reload()) return undefined;
    dropIn.remove();
    return 'systemctl daemon-reload failed';
  } catch (error) {
    return String(error);
  }
}

async function removeDropIn(dropIn: UnitDropIn, unit: string, manager: ServiceManager): Promise<void> {
  try {
    dropIn.remove();
    // systemd still applies the drop-in if the reload fails. The file is restored, so that the next job tries again.
    if (!(await manager.reload())) dropIn.write((await manager.orderedAfter(unit)) ?? []);
  } catch {
    // The job is attempted anyway. It waits only if heartbeat.service is stopping.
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
