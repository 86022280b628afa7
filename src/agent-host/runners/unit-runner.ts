/**
 * Performs a start, stop or status operation on a systemd unit, for `script-runner.ts`. A start has succeeded if the
 * unit is active after its job, and a stop if it is inactive or failed, and has no process left. A unit
 * in transition (`activating` or `deactivating`) counts as neither running nor stopped
 * (docs/configure/systemd-units.md).
 */
import { unitName } from '../../io/agents/systemctl.ts';
import type { Operation } from '../../ports/agents.ts';
import type { JobResult, ServiceManager, UnitState, UnitUnknown } from '../../ports/service-manager.ts';
import type { RunningUnits } from './running-units.ts';
import type { ScriptResult } from './script-runner.ts';

/** Without `running`, the configuration of systemd is left as it is. */
export async function runUnit(
  { action, isDeleted }: Operation,
  unit: string,
  manager: ServiceManager,
  running?: RunningUnits,
): Promise<ScriptResult> {
  // In crm mode the name may lack its suffix.
  const fullName = unitName(unit) ?? unit;
  if (action === 'stop') {
    await running?.remove(fullName);
    if (isDeleted && running?.isGivenBack(fullName))
      return { outcome: 'done', reason: 'it keeps running under systemd' };
    return stopWithSubunits([unit], manager, running);
  }
  const result = action === 'start' ? await startUnit(unit, manager) : statusOf(await manager.state(unit));
  if (result.outcome === 'not-running') await running?.remove(fullName);
  if (result.outcome !== 'done' && result.outcome !== 'running') return result;
  // The unit runs, so this is no failure. The next monitor tries again.
  const fault = await running?.add(fullName);
  return fault === undefined ? result : { ...result, reason: `systemd may stop or restart ${unit} itself: ${fault}` };
}

/**
 * Completes the successful stop of an init script, which may only have asked systemd to stop its unit. A script that
 * works without systemd must not fail because systemd does not answer.
 */
export async function stopUnitOfScript(
  unit: string,
  manager: ServiceManager,
  running?: RunningUnits,
): Promise<ScriptResult> {
  const state = await manager.state(unit);
  if (state.kind === 'unknown') return { outcome: 'done' };
  const subunits = (await manager.definition(unit))?.subunits ?? [];
  return stopWithSubunits(isStopped(state) ? subunits : [unit], manager, running);
}

/**
 * systemd leaves the service of a socket or timer running, and does not wait for the parts of a unit. A subunit that
 * the cluster runs as a resource of its own gets its own stop.
 */
async function stopWithSubunits(
  roots: readonly string[],
  manager: ServiceManager,
  running?: RunningUnits,
): Promise<ScriptResult> {
  const units = new Set(roots);
  for (const unit of units) {
    const stopped = await stopUnit(unit, manager);
    if (stopped.outcome !== 'done') return stopped;
    let definition = await manager.definition(unit);
    if (definition?.instancePrefix !== undefined && !unit.includes('@')) {
      // One command ends all connections. The instances of a socket template share their prefix, and cannot use it.
      await manager.stop(`${definition.instancePrefix}*.service`);
      definition = await manager.definition(unit);
    }
    if (definition === undefined)
      return { outcome: 'failed', reason: `systemctl did not show which units ${unit} has started` };
    const resources = definition.subunits.length === 0 ? [] : (running?.list() ?? []);
    for (const subunit of definition.subunits) if (!resources.includes(subunit)) units.add(subunit);
  }
  return { outcome: 'done' };
}

async function startUnit(unit: string, manager: ServiceManager): Promise<ScriptResult> {
  const job = await manager.start(unit);
  if (!job.ok) return failed(job, `${unit} did not start`);
  const state = await manager.state(unit);
  if (state.kind === 'unknown') return { outcome: state.timedOut ? 'timeout' : 'failed', reason: state.reason };
  if (isRunning(state)) return { outcome: 'done' };
  const hint =
    state.active === 'inactive' && state.result === 'success'
      ? '; a unit of Type=oneshot needs RemainAfterExit=yes to count as running, and "systemctl status" shows an unmet condition'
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
  const cause = timedOut ? 'systemctl did not answer in time' : message?.replace(/^Job for \S+ failed because /, '');
  return {
    outcome: timedOut ? 'timeout' : 'failed',
    ...code,
    reason: cause === undefined || cause === '' ? summary : `${summary}: ${cause}`,
  };
}

/** Formats systemd's LoadState, ActiveState, SubState and Result, such as `failed (failed), result exit-code`. */
function describeState({ load, active, sub, result, hasProcess }: UnitState): string {
  const extra = load === 'loaded' || load === '' ? [] : [load];
  if (result !== '' && result !== 'success') extra.push(`result ${result}`);
  if (hasProcess && ['inactive', 'failed'].includes(active)) extra.push('and a process of it still runs');
  return `${active} (${sub})${extra.length > 0 ? `, ${extra.join(', ')}` : ''}`;
}
