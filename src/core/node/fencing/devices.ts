/**
 * Monitors the health of the fence devices, so that a broken one is noticed before it is needed. Each device is probed
 * at boot and then periodically (hourly by default), and a failing one more often. The results appear in the status and
 * as alarms. A device that has falsely confirmed a fencing is not used again until a cleanup.
 *
 * A device's health is `unknown` (not probed yet), `ok`, `failing`, or `lied` (it has confirmed falsely).
 */

import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import type { NodeEvent } from '../events.ts';
import { type NodeState, stageOf } from '../state.ts';
import { fencePhaseOf, healthOf, noteResumable } from './fencing-state.ts';
import { askAboutLivePeer } from './late-peer.ts';
import { askPower, powerAnswered, trustedDevices } from './power.ts';
import type { FencingSettings } from './settings.ts';
import { doubtUnproven, isWrongOutlet, mayReportPower, noteOutlet, probeTimer as timer } from './wrong-outlet.ts';

/** A failing device is probed again after this time, or after the configured interval if that is shorter. */
const failingProbeIntervalMs = 60_000;

type Probed = Extract<NodeEvent, { type: 'fenceDeviceProbed' }>;

/** Probes all devices. Called at boot and by the timer. A node that has `left` the cluster probes nothing. */
export function probeFenceDevices(state: NodeState): void {
  const settings = state.options.fencing;
  forgetOthers(state, new Set(settings?.devices.map(({ name }) => name)));
  if (settings === undefined || stageOf(state) === 'left') return;
  requestProbes(state, settings, settings.devices);
  if (settings.devices.length > 0 && settings.probeIntervalMs > 0)
    arm(state.timers, timer, state.nowUs + settings.probeIntervalMs * usPerMs);
}

/**
 * Probes the devices whose health is unknown, such as those that a reload has added or changed. `isNew` marks those,
 * and their earlier results are dropped first. The first CIB marks every device so, although none has changed.
 */
export function fenceDevicesChanged(state: NodeState, isFirstCib = false): void {
  const settings = state.options.fencing;
  const kept = settings?.devices.filter(
    ({ name, isNew }) => isNew !== true || (isFirstCib && healthOf(state.fencing, name).state === 'lied'),
  );
  forgetOthers(state, new Set(kept?.map(({ name }) => name)));
  if (settings === undefined || stageOf(state) === 'left') return;
  const unknown = settings.devices.filter(({ name }) => healthOf(state.fencing, name).state === 'unknown');
  doubtUnproven(state, unknown);
  requestProbes(state, settings, unknown);
  // A node that started without devices has no timer yet, and the interval may have become shorter. A timer that is due
  // sooner stays, so that frequent changes do not postpone the probes.
  if (settings.devices.length === 0 || settings.probeIntervalMs === 0) return;
  const dueUs = state.nowUs + settings.probeIntervalMs * usPerMs;
  arm(state.timers, timer, Math.min(dueUs, state.timers.armed.get(timer) ?? dueUs));
}

function requestProbes(state: NodeState, settings: FencingSettings, devices: FencingSettings['devices']): void {
  for (const { name } of devices) {
    state.effects.push({
      type: 'probeFenceDevice',
      device: name,
      target: state.options.peer,
      timeoutMs: settings.timeoutMs,
    });
  }
  if (devices.length > 0) askAboutLivePeer(state);
}

const wrongOutletDetail = ({ options: { peer } }: NodeState): string =>
  `it reports ${peer} as off, and has not reported it as on while it ran, so it may control another machine`;

/** Handles a probe's result. `power` is the peer's power state, and is present only if the probe asked for it. */
export function fenceDeviceProbed(state: NodeState, { device, ok, detail, power, mayResume }: Probed): void {
  // A node that has booted alone makes no attempt. A query does not show a lock, so it never overrides an attempt.
  if (power !== undefined && fencePhaseOf(state.fencing) === 'idle') noteResumable(state.fencing, device, mayResume);
  if (ok && power !== undefined) noteOutlet(state, device, power);
  if (ok && isWrongOutlet(state, device)) noteHealth(state, device, false, wrongOutletDetail(state));
  else noteHealth(state, device, ok, detail);
  // A device can come to control another machine at any time, so each good probe is followed by a query.
  const isChecked = ok && power === undefined && state.peer.presence === 'up' && mayReportPower(state, device);
  if (isChecked && trustedDevices(state).includes(device)) askPower(state, [device]);
  // This stores the power state for the rules that wait for the peer, and for a `confirm-off` in progress.
  if (power !== undefined) powerAnswered(state, device, power);
}

/**
 * Records a device's health after a probe or a fence attempt. A good result does not clear `lied`, because a device
 * that controls the wrong outlet passes its probes.
 */
export function noteHealth(state: NodeState, device: string, ok: boolean, detail: string): void {
  const settings = state.options.fencing;
  // A reload may have removed the device while it was being asked.
  if (settings?.devices.some(({ name }) => name === device) !== true) return;
  if (healthOf(state.fencing, device).state === 'lied') return;
  state.fencing.devices.set(device, { state: ok ? 'ok' : 'failing', repliedUs: state.nowUs, detail });
  const problem = { code: 'fence-device-failing', fields: { device, peer: state.options.peer, detail } };
  const known = hasAlarm(state, problem.code, device);
  if (ok) {
    endAlarm(state, problem.code, device);
    if (known) log(state, 'notice', 'fence-device-works', { device });
    return;
  }
  if (!known) log(state, 'error', problem.code, problem.fields);
  raiseAlarm(state, problem, device);
  // An interval of 0 turns periodic probes off. All devices share one timer, so all are probed again early.
  if (settings.probeIntervalMs === 0) return;
  const intervalMs = Math.min(failingProbeIntervalMs, settings.probeIntervalMs);
  arm(state.timers, timer, state.nowUs + intervalMs * usPerMs);
}

/** Disables a device that confirmed the peer as off although the peer was alive. `cleanup` enables it again. */
export function distrustDevice(state: NodeState, device: string): void {
  const { peer } = state.options;
  const detail = `it said that ${peer} was off, and ${peer} was alive`;
  state.fencing.reportedOn?.delete(device);
  state.fencing.devices.set(device, { state: 'lied', repliedUs: state.nowUs, detail });
  const problem = { code: 'fence-device-lied', fields: { device, peer } };
  raiseAlarm(state, problem, device);
  log(state, 'critical', problem.code, problem.fields);
}

export const distrustedDevices = ({ fencing }: NodeState): string[] =>
  [...fencing.devices].flatMap(([name, { state: health }]) => (health === 'lied' ? [name] : []));

/** Enables and probes the disabled devices after an administrator's cleanup. */
export function trustDevicesAgain(state: NodeState): void {
  const distrusted = distrustedDevices(state);
  for (const device of distrusted) {
    state.fencing.devices.delete(device);
    endAlarm(state, 'fence-device-lied', device);
  }
  if (distrusted.length > 0) fenceDevicesChanged(state);
  else if ((state.fencing.doubtedSinceUs?.size ?? 0) > 0) askAboutLivePeer(state);
}

/** Drops the health and the alarms of all devices but the named ones. A doubt ends only with the device. */
function forgetOthers(state: NodeState, named: ReadonlySet<string>): void {
  if (state.options.awaitsCib === true) return;
  for (const device of state.fencing.doubtedSinceUs?.keys() ?? [])
    if (!mayReportPower(state, device)) state.fencing.doubtedSinceUs?.delete(device);
  for (const device of [...state.fencing.devices.keys()]) {
    if (named.has(device)) continue;
    state.fencing.devices.delete(device);
    state.fencing.reportedOn?.delete(device);
    state.fencing.reportedOffUs?.delete(device);
    endAlarm(state, 'fence-device-failing', device);
    endAlarm(state, 'fence-device-lied', device);
  }
}

function log(
  state: NodeState,
  level: 'notice' | 'error' | 'critical',
  code: string,
  fields: Readonly<Record<string, string | number | boolean>>,
): void {
  state.effects.push({ type: 'log', level, message: { code, fields } });
}
