/**
 * Keeps a device that controls another machine or outlet from confirming a fencing. A device is doubted, and not used,
 * from the moment the peer is heard until the device reports it as on. It is doubted again if it reports the peer as off
 * and the peer is heard afterwards. Only the answer ON ends a doubt: neither a restart nor a reload does.
 */
import { arm } from '../../base/timers.ts';
import { usPerMs, usPerSecond } from '../../base/types.ts';
import { type Message, textOf } from '../../transport/codec/message.ts';
import type { NodeState } from '../state.ts';
import { healthOf, isDoubted } from './fencing-state.ts';
import { askPower, knowsPower } from './power.ts';
import type { FencePower } from './settings.ts';

/** The last packets of a peer that has lost power arrive within this time after the answer OFF. */
const lastPacketsUs = usPerSecond;
/** The pause between the queries of a doubted device. It begins short, because a BMC can lag after a power-on. */
const pauseFirstUs = 2 * usPerSecond;
const pauseLongestUs = 60 * usPerSecond;
export const probeTimer = 'fence devices';

export const mayReportPower = (state: NodeState, device: string): boolean =>
  state.options.fencing?.devices.some(({ name, hasPowerQuery }) => name === device && hasPowerQuery) === true &&
  knowsPower(state, device);

export const isWrongOutlet = ({ fencing }: NodeState, device: string): boolean =>
  isDoubted(fencing, device) && fencing.reportedOffUs?.has(device) === true;

const owesAnswer = (state: NodeState, device: string): boolean =>
  !isWrongOutlet(state, device) && ['ok', 'unknown'].includes(healthOf(state.fencing, device).state);

/** Returns whether a device may become usable with its next answer. */
export const awaitsDoubtedDevice = (state: NodeState): boolean =>
  [...(state.fencing.doubtedSinceUs?.keys() ?? [])].some((device) => owesAnswer(state, device));

export function doubt({ fencing, nowUs }: NodeState, device: string): void {
  fencing.reportedOn?.delete(device);
  fencing.reportedOffUs?.delete(device);
  fencing.doubtedSinceUs ??= new Map();
  fencing.doubtedSinceUs.set(device, nowUs);
}

/** While the peer is up, doubts those of the devices that have not reported it as on. The caller asks them. */
export function doubtUnproven(state: NodeState, devices = state.options.fencing?.devices ?? []): void {
  const { fencing, peer } = state;
  if (peer.presence !== 'up') return;
  for (const { name } of devices)
    if (mayReportPower(state, name) && !fencing.reportedOn?.has(name) && !isDoubted(fencing, name)) doubt(state, name);
}

/** Takes the answer of a device that works. One that cannot report the power at all is taken at its word. */
export function noteOutlet(state: NodeState, device: string, power: FencePower): void {
  const { fencing } = state;
  if (!mayReportPower(state, device) || (power === 'unknown' && isWrongOutlet(state, device))) return;
  if (power === 'off') {
    // A peer that returns within its deadtime has obeyed this reset, and nobody can have changed its outlet meanwhile.
    const { proof } = fencing;
    if (proof?.name === device && proof.action === 'reset' && state.peer.presence === 'up') return;
    fencing.reportedOffUs ??= new Map();
    if (!fencing.reportedOffUs.has(device)) fencing.reportedOffUs.set(device, state.nowUs);
    return;
  }
  fencing.reportedOffUs?.delete(device);
  fencing.doubtedSinceUs?.delete(device);
}

/** Doubts each device whose answer OFF the peer has outlived, and schedules the next query of the doubted ones. */
export function settleDoubts(state: NodeState): void {
  const { fencing, peer, nowUs, timers, options } = state;
  for (const [device, offUs] of fencing.reportedOffUs ?? []) {
    if (isDoubted(fencing, device)) continue;
    // Keepalives alone do not run the rules (idle.ts).
    const dueUs = offUs + lastPacketsUs + 2 * options.keepaliveMs * usPerMs;
    if (peer.presence === 'up' && nowUs < dueUs) arm(timers, 'fencing listen', dueUs);
    if (peer.lastHeardUs <= offUs + lastPacketsUs) continue;
    doubt(state, device);
    askPower(state, [device]);
  }
  for (const [device, sinceUs] of fencing.doubtedSinceUs ?? []) {
    const pauseUs = owesAnswer(state, device) ? pauseLongestUs : Math.max(pauseFirstUs, nowUs - sinceUs);
    const dueUs = nowUs + Math.min(pauseUs, pauseLongestUs);
    if (dueUs < (timers.armed.get(probeTimer) ?? Infinity)) arm(timers, probeTimer, dueUs);
  }
}

/** A peer of release 1.3 or earlier goes on using such a device, and names it in its keepalives. */
export function readWrongOutlet({ fencing }: NodeState, status: Message): void {
  const device = textOf(status, 'pboutlet')?.slice(0, 200);
  if (device !== fencing.wrongOutletAtPeer) fencing.wrongOutletAtPeer = device;
}
