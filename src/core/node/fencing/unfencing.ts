/**
 * Unfences this node, and notices when it has been fenced from the storage. step.ts calls `settleUnfencing` in every
 * settle round. unfencing-state.ts has the terms.
 *
 * A node unfences itself only while nobody can have a reason to keep it out: the peer is in contact, has shut down, or
 * is proven to be out itself. So a fenced node that is alone stays fenced, even after a reboot. It also stays fenced
 * while one of its resources may still run, because that would write to the disks again.
 *
 * While the peer is silent, the node asks its devices whether it still has access. That is how the loser of a split
 * learns that it must release its addresses, which no storage device can take from it.
 */

import { arm } from '../../base/timers.ts';
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import { type Field, type Message, textOf } from '../../transport/codec/message.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import type { NodeEvent } from '../events.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { type NodeState, stageOf } from '../state.ts';
import { cutsOnlyStorage, failedUnfencing, ownStorageDevices } from '../storage-access.ts';
import { isDepartureInherited } from './departure.ts';
import { fenceDevicesChanged } from './devices.ts';
import type { OwnDevice, UnfenceAction, UnfencingState } from './unfencing-state.ts';

/** The pauses between two questions to a device: while the peer may be fencing this node, and otherwise. */
const contestedCheckUs = 500 * usPerMs;
const routineCheckUs = 60 * usPerSecond;
/** An attempt that the peer cancels when it hears this node again may still take effect for this long. */
const lateFencingUs = 10 * usPerSecond;
const retryUs = 5 * usPerSecond;
/** Starts wait for the metadata, so an agent that hangs is taken for a power device until it is asked again. */
const identifyTimeoutMs = 10_000;
const identifyAgainUs = 20 * usPerSecond;

function unfencingStateOf({ fencing }: NodeState): UnfencingState {
  fencing.unfencing ??= { devices: new Map(), nextRequestId: 1, wasFenced: false, contestedUntilUs: 0 };
  return fencing.unfencing;
}

/** Follows the configuration, at boot and after a reload. A device with new parameters must unfence again. */
export function ownDevicesChanged(state: NodeState, isFirstConfiguration: boolean): void {
  const configured = state.options.fencing?.ownDevices ?? [];
  if (configured.length === 0 && state.fencing.unfencing === undefined) return;
  const { devices } = unfencingStateOf(state);
  for (const [name, { version }] of [...devices]) {
    if (configured.some((device) => device.name === name && device.version === version)) continue;
    devices.delete(name);
    endAlarm(state, 'unfencing-failed', name);
  }
  for (const { name, type, version, isStorage } of configured) {
    if (devices.has(name)) continue;
    const kind = isStorage ? 'storage' : 'unidentified';
    const device: OwnDevice = { type, version, kind, isUnfenced: false, hasAccess: false, askedUs: 0, answeredUs: 0 };
    devices.set(name, isFirstConfiguration ? { ...device, isAccessUnknown: true } : device);
  }
}

export function settleUnfencing(state: NodeState): void {
  const { unfencing, proof } = state.fencing;
  if (unfencing === undefined || stageOf(state) === 'paused') return;
  if (state.peer.presence === 'silent' && proof === undefined) unfencing.contestedUntilUs = state.nowUs + lateFencingUs;
  if (unfencing.wasFenced && ownStorageDevices(state).every(({ isUnfenced }) => isUnfenced)) {
    unfencing.wasFenced = false;
    endAlarm(state, 'fenced-from-storage');
  }
  for (const [name, device] of unfencing.devices) {
    const next = device.request === undefined ? nextRequest(state, unfencing, device) : undefined;
    if (next === undefined) continue;
    if (state.nowUs < next.dueUs) {
      arm(state.timers, `unfencing ${name}`, next.dueUs);
      continue;
    }
    const { action } = next;
    const id = unfencing.nextRequestId++;
    device.request = { id, action, askedUs: state.nowUs };
    const timeoutMs = action === 'identify' ? identifyTimeoutMs : state.options.fencing!.timeoutMs;
    state.effects.push({ type: 'unfence', id, device: name, action, timeoutMs });
  }
}

function nextRequest(
  state: NodeState,
  unfencing: UnfencingState,
  device: OwnDevice,
): { readonly action: UnfenceAction; readonly dueUs: Microseconds } | undefined {
  const { kind, isUnfenced, hasAccess, failure, askedUs, answeredUs } = device;
  if (kind === 'power') return undefined;
  if (kind === 'unidentified') return { action: 'identify', dueUs: 0 };
  if (kind === 'unanswered') return { action: 'identify', dueUs: answeredUs + identifyAgainUs };
  if (mayHaveBeenFenced(state, device)) return { action: 'status', dueUs: answeredUs === 0 ? 0 : answeredUs + retryUs };
  if (!isUnfenced && mayUnfence(state, unfencing))
    return { action: 'on', dueUs: failure === undefined ? 0 : answeredUs + retryUs };
  // A restarted daemon needs to know whether it may fence a peer that it does not hear.
  if (answeredUs === 0) return { action: 'status', dueUs: 0 };
  if (!hasAccess) return undefined;
  const { proof } = state.fencing;
  const hasJustFenced = proof?.by === 'device' && askedUs < proof.confirmedUs && cutsOnlyStorage(state, proof.name);
  if (hasJustFenced) return { action: 'status', dueUs: 0 };
  const isContested = proof === undefined && state.nowUs < unfencing.contestedUntilUs;
  return { action: 'status', dueUs: answeredUs + (isContested ? contestedCheckUs : routineCheckUs) };
}

/** The peer may have returned behind a partition and fenced this node, unnoticed by the daemon that left the evidence. */
function mayHaveBeenFenced(state: NodeState, { isAccessUnknown }: OwnDevice): boolean {
  return isAccessUnknown === true && (isDepartureInherited(state) || state.fencing.proof?.adoptedUs !== undefined);
}

function mayUnfence(state: NodeState, { wasFenced }: UnfencingState): boolean {
  const { peer, fencing, groups } = state;
  if (stageOf(state) === 'leaving') return false;
  // An earlier daemon may have been fenced for a failed stop.
  if (groups.some(({ ownership }) => ownership === 'stopFailed' || (wasFenced && isHeld(ownership)))) return false;
  return (peer.presence === 'up' && peer.fresh) || peer.presence === 'left' || fencing.proof !== undefined;
}

/** Handles the answer of an own device. Returns true if it shows that this node has been fenced. */
export function unfenceResult(state: NodeState, event: Extract<NodeEvent, { type: 'unfenceResult' }>): boolean {
  const { id, outcome, detail } = event;
  const device = state.fencing.unfencing?.devices.get(event.device);
  if (device?.request?.id !== id) return false;
  const { action, askedUs } = device.request;
  device.request = undefined;
  if (action === 'identify') {
    device.kind = outcome === 'storage' || outcome === 'power' ? outcome : 'unanswered';
    device.answeredUs = device.kind === 'unanswered' ? state.nowUs : 0;
    return false;
  }
  device.askedUs = askedUs;
  device.answeredUs = state.nowUs;
  if (action === 'on') noteUnfencing(state, event.device, device, outcome === 'open' ? undefined : detail);
  else if (outcome === 'open') device.hasAccess = true;
  if (device.hasAccess) device.isAccessUnknown = false;
  return action === 'status' && outcome === 'cut' && (device.hasAccess || mayHaveBeenFenced(state, device));
}

function noteUnfencing(state: NodeState, name: string, device: OwnDevice, failure: string | undefined): void {
  const isRepeated = failure !== undefined && device.failure === failure;
  device.failure = failure;
  device.isUnfenced = failure === undefined;
  device.hasAccess = device.isUnfenced;
  const fields = { device: name, node: state.options.self };
  if (failure === undefined) {
    endAlarm(state, 'unfencing-failed', name);
    probeFailingAgain(state);
    state.effects.push({ type: 'log', level: 'notice', message: { code: 'unfenced', fields } });
  } else if (!isRepeated) {
    const problem = { code: 'unfencing-failed', fields: { ...fields, detail: failure } };
    raiseAlarm(state, problem, name);
    state.effects.push({ type: 'log', level: 'error', message: problem });
  }
}

/** A storage device may have failed only because this node had no access. */
function probeFailingAgain(state: NodeState): void {
  const { devices } = state.fencing;
  const failing = [...devices].filter(([name, health]) => health.state === 'failing' && cutsOnlyStorage(state, name));
  for (const [name] of failing) devices.delete(name);
  if (failing.length > 0) fenceDevicesChanged(state);
}

/**
 * Returns the event that declares the peer silent, once a deadtime has passed since it was cut off from the storage. It
 * keeps sending keepalives while it cannot stop a resource, but those of a fenced incarnation do not count.
 */
export function silenceOfCutOffPeer(state: NodeState): Extract<NodeEvent, { type: 'peerSilent' }> | undefined {
  const { peer, fencing, nowUs, options } = state;
  const { proof } = fencing;
  if (proof?.by !== 'device' || peer.presence !== 'up' || !cutsOnlyStorage(state, proof.name)) return undefined;
  const { deadtimeMs } = options;
  const dueUs = proof.confirmedUs + deadtimeMs * usPerMs;
  if (nowUs < dueUs) {
    arm(state.timers, 'peer cut off', dueUs);
    return undefined;
  }
  const { lastHeardUs, linkViewVersion } = peer;
  return { type: 'peerSilent', nowUs, node: options.peer, lastHeardUs, deadtimeMs, linkViewVersion };
}

/** Records that this node has lost its access. The caller releases the resources. */
export function noteFencedFromStorage(state: NodeState): void {
  const { fencing } = state;
  unfencingStateOf(state).wasFenced = true;
  for (const device of ownStorageDevices(state)) {
    device.isUnfenced = false;
    device.hasAccess = false;
    // An answer that is on its way may be from before the fencing.
    device.request = undefined;
  }
  // The peer serves now. So this node waits for it as after a boot, and does not fence it with another device.
  fencing.peerSeen = false;
  fencing.inherited = undefined;
  fencing.waitsOn = true;
}

/**
 * Returns whether a fenced node stays out of the cluster. With a failed stop, the peer would fence it again after each
 * return, and restart the resource each time.
 */
export const staysFenced = ({ fencing, groups }: NodeState): boolean =>
  fencing.unfencing?.wasFenced === true && groups.some(({ ownership }) => ownership === 'stopFailed');

/** Returns the keepalive field `pbunf` while this node is not unfenced, so that the peer hands nothing over to it. */
export function unfencingFields(state: NodeState): Field[] {
  if (ownStorageDevices(state).every(({ isUnfenced }) => isUnfenced)) return [];
  const failed = failedUnfencing(state);
  return [{ name: 'pbunf', value: failed === undefined ? 'pending' : `failed ${failed}` }];
}

export function readUnfencingField(state: NodeState, status: Message): void {
  const text = textOf(status, 'pbunf')?.slice(0, 250);
  if (text !== state.fencing.unfencing?.peerUnfencing) unfencingStateOf(state).peerUnfencing = text;
}
