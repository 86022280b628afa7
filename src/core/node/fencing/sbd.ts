/**
 * Decides whether an SBD device may be used against the peer. Such a device only writes a message to shared disks and
 * waits, so its success is true only if the peer's `sbd` daemon reads those disks and holds a watchdog. Each node
 * announces its own daemon in its keepalives, and the last announcement counts. There is none from a peer that was
 * never heard, that has shut down, or that runs an older release.
 *
 * A daemon that is killed or hangs leaves its watchdog to reset the machine. One that is stopped disarms it. If the
 * peer does not acknowledge that in time, the node releases its resources, because the peer may still count on it.
 *
 * The keepalive fields:
 *   pbsbd     `PID UUID,UUID` for a daemon that works, or its fault, such as `not-running`.
 *   pbsbdwd   `2` if that daemon's watchdog may need twice its timeout. It is stored as a third word of `pbsbd`.
 *   pbsbdack  Sent by a node with SBD devices: the PID that it counts on, or 0. If its first such device cannot be
 *             used, the obstacle and the device's name follow.
 */
import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { safeMsgwaitSeconds, shortestMsgwaitSeconds, usesSbd } from '../../config/fencing/sbd.ts';
import { type Field, type Message, textOf } from '../../transport/codec/message.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import { type NodeState, needsProof } from '../state.ts';
import {
  type SbdDaemon,
  type SbdObservation,
  type SbdObstacle,
  type SbdState,
  sbdDaemonFaults,
  sbdObstacles,
} from './sbd-state.ts';

const sbdDevices = ({ options }: NodeState) => options.fencing?.devices.filter(({ type }) => usesSbd(type)) ?? [];

export const isSbdDevice = (state: NodeState, device: string): boolean =>
  sbdDevices(state).some(({ name }) => name === device);

/** Returns whether either node has an SBD device, so that this machine's `sbd` daemon must be observed. */
export const needsSbd = (state: NodeState): boolean =>
  state.fencing.sbd?.peerAck !== undefined || sbdDevices(state).length > 0;

function sbdStateOf({ fencing }: NodeState): SbdState {
  fencing.sbd ??= {};
  return fencing.sbd;
}

const pidOf = (daemon: SbdDaemon | undefined): number => (daemon?.kind === 'watching' ? daemon.pid : 0);

/** Returns the peer's daemon as last announced. The previous daemon of this boot may have heard that. */
function peerDaemon(state: NodeState): SbdDaemon | undefined {
  const text = lastSbdAnnouncement(state);
  const fault = sbdDaemonFaults.find((kind) => kind === text);
  if (fault !== undefined) return { kind: fault };
  const match = /^(\d{1,10}) ([0-9a-f,-]{1,200})(?: 2)?$/.exec(text ?? '');
  return match === null ? undefined : { kind: 'watching', pid: Number(match[1]), disks: match[2]!.split(',') };
}

/** A peer that has shut down may have stopped its `sbd` daemon since. */
export const lastSbdAnnouncement = ({ fencing, peer }: NodeState): string | undefined =>
  peer.presence === 'left' ? undefined : (fencing.sbd?.peer ?? fencing.inherited?.sbd);

/** Returns why the success of this device would prove nothing. Returns `undefined` for any other kind of device. */
export function sbdObstacleOf(state: NodeState, device: string): SbdObstacle | undefined {
  if (!isSbdDevice(state, device)) return undefined;
  const daemon = peerDaemon(state);
  if (daemon?.kind !== 'watching') return daemon?.kind ?? 'unknown';
  const headers = state.fencing.sbd?.own?.headers[device];
  if (headers === undefined) return 'unreadable';
  // A message needs a majority of the device's disks, and the daemon a majority of its own. Only equal sets make sure
  // that the two majorities meet.
  const disks = new Set(headers.map(({ uuid }) => uuid));
  if (disks.size !== daemon.disks.length || !daemon.disks.every((uuid) => disks.has(uuid))) return 'other-disks';
  if (shortestMsgwaitSeconds(headers) < safeMsgwaitSeconds(headers)) return 'msgwait-short';
  return shortTimeouts(state).some((short) => short.device === device) ? 'timeout-short' : undefined;
}

/** Lists the devices whose attempts would be ended before `msgwait` has passed. */
function shortTimeouts(state: NodeState): { device: string; msgwait: number; seconds: number }[] {
  const commonMs = state.options.fencing?.timeoutMs ?? 0;
  return sbdDevices(state).flatMap(({ name: device, timeoutMs = commonMs, agentTimeoutMs = timeoutMs }) => {
    const headers = state.fencing.sbd?.own?.headers[device] ?? [];
    const msgwait = Math.max(0, ...headers.map(({ msgwaitSeconds }) => msgwaitSeconds));
    const seconds = Math.min(timeoutMs, agentTimeoutMs) / 1000;
    return seconds > msgwait ? [] : [{ device, msgwait, seconds }];
  });
}

/** Returns how long the target may run after the device has written its message, or 0 for any other kind of device. */
export function msgwaitSecondsOf(state: NodeState, device: string): number {
  const headers = isSbdDevice(state, device) ? state.fencing.sbd?.own?.headers[device] : undefined;
  return headers === undefined ? 0 : shortestMsgwaitSeconds(headers);
}

/** Returns how long the peer may outlive `msgwait`, because its watchdog resets it only at the second expiry. */
export function secondStageSecondsOf(state: NodeState, device: string): number {
  const headers = isSbdDevice(state, device) ? state.fencing.sbd?.own?.headers[device] : undefined;
  if (headers === undefined || lastSbdAnnouncement(state)?.split(' ')[2] !== '2') return 0;
  const doubled = headers.map((header) => ({ ...header, watchdogSeconds: 2 * header.watchdogSeconds }));
  return Math.max(0, safeMsgwaitSeconds(doubled) - shortestMsgwaitSeconds(headers));
}

/** Called for a new incarnation of the peer, whose machine may have booted without its `sbd` daemon. */
export function forgetSbdAnnouncement({ fencing }: NodeState): void {
  if (fencing.sbd !== undefined) fencing.sbd.peer = undefined;
}

/** Returns the same for the peer's device against this node, as the peer has reported it. */
export function sbdObstacleAtPeer({ fencing }: NodeState, device: string): SbdObstacle | undefined {
  const [, obstacle, name] = fencing.sbd?.peerAck?.split(' ') ?? [];
  return name === device ? sbdObstacles.find((known) => known === obstacle) : undefined;
}

/** Handles the event `sbdObserved`. */
export function noteSbdObservation(state: NodeState, observation: SbdObservation): void {
  const sbd = sbdStateOf(state);
  const formerPid = pidOf(sbd.own?.daemon);
  // A new daemon is no substitute, because it clears the node's slot when it starts.
  if (formerPid !== 0 && formerPid !== pidOf(observation.daemon)) sbd.lapsedUs ??= state.nowUs;
  sbd.own = observation;
}

export function sbdFields(state: NodeState): Field[] {
  const fields: Field[] = [];
  const daemon = state.fencing.sbd?.own?.daemon;
  if (daemon !== undefined && needsSbd(state)) {
    const value = daemon.kind === 'watching' ? `${daemon.pid} ${daemon.disks.join(',')}` : daemon.kind;
    fields.push({ name: 'pbsbd', value });
    if (daemon.kind === 'watching' && daemon.isTwoStage) fields.push({ name: 'pbsbdwd', value: '2' });
  }
  const [first] = sbdDevices(state);
  if (first === undefined) return fields;
  const obstacle = sbdObstacleOf(state, first.name);
  const refusal = obstacle === undefined ? '' : ` ${obstacle} ${first.name}`;
  return [...fields, { name: 'pbsbdack', value: `${pidOf(peerDaemon(state))}${refusal}` }];
}

/** Reads these fields from a keepalive of the peer. */
export function readSbdFields(state: NodeState, status: Message): void {
  const [announcement, ack] = [textOf(status, 'pbsbd'), textOf(status, 'pbsbdack')];
  if (announcement === undefined && ack === undefined && state.fencing.sbd === undefined) return;
  const sbd = sbdStateOf(state);
  sbd.peer = announcement?.slice(0, 250).concat(textOf(status, 'pbsbdwd') === '2' ? ' 2' : '');
  sbd.peerAck = ack?.slice(0, 250);
  const countedPid = Number.parseInt(ack ?? '0', 10);
  if (state.peer.fresh && (countedPid === 0 || countedPid === pidOf(sbd.own?.daemon))) sbd.lapsedUs = undefined;
}

/**
 * Maintains the alarms. Returns true, once, if this node must release its resources because the peer may count on an
 * `sbd` daemon that has ended.
 */
export function settleSbd(state: NodeState): boolean {
  const { sbd, proof } = state.fencing;
  if (sbd === undefined) return false;
  updateAlarms(state, sbd);
  if (sbd.lapsedUs === undefined) return false;
  const { presence } = state.peer;
  const isNeeded = proof === undefined && presence !== 'left' && needsProof(state);
  const dueUs = sbd.lapsedUs + state.options.deadtimeMs * usPerMs;
  if (isNeeded && presence === 'up' && state.nowUs < dueUs) {
    arm(state.timers, 'sbd lapse', dueUs);
    return false;
  }
  sbd.lapsedUs = undefined;
  return isNeeded;
}

function updateAlarms(state: NodeState, { own }: SbdState): void {
  const update = (code: string, fields: Record<string, string | number> | undefined): void => {
    if (fields === undefined) return endAlarm(state, code);
    if (hasAlarm(state, code)) return;
    raiseAlarm(state, { code, fields });
    state.effects.push({ type: 'log', level: 'error', message: { code, fields } });
  };
  const fault = needsSbd(state) ? own?.daemon.kind : undefined;
  const { self: node, peer: other } = state.options;
  for (const kind of sbdDaemonFaults) update(`sbd-${kind}`, kind === fault ? { node, other } : undefined);
  update('sbd-timeout-short', shortTimeouts(state)[0]);
}
