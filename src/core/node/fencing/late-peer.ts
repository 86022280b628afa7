/**
 * Finds out whether the delay before fencing is needed. The delay keeps two live nodes from fencing each other at the
 * same moment: S5 (one node survives). A peer without power fences nobody, and after a boot it first waits for this
 * node. So the node that would have to wait asks its devices for the peer's power state as soon as the peer is late.
 *
 * The answer only ends the delay. It permits no start: the peer is still fenced, after its deadtime.
 *
 * Only a device that has once reported the peer as on counts, because one that watches an unused outlet always reports OFF.
 */

import { usPerSecond } from '../../base/types.ts';
import { type NodeState, needsProof, stageOf } from '../state.ts';
import { isDoubted } from './fencing-state.ts';
import { isFencingSuspended } from './maintenance.ts';
import { askPower, knowsPower, skippingDevices, trustedDevices } from './power.ts';
import { delayBeforeFirstAttemptMs } from './precedence.ts';
import type { FencePower } from './settings.ts';

/** The least time between two queries, so that a bad link does not keep the devices busy. */
const pauseUs = 2 * usPerSecond;

/** Asks the doubted devices. If a delay may apply, it also asks the others that have not reported the live peer as on. */
export function askAboutLivePeer(state: NodeState): void {
  const { options, peer, lease, fallback, fencing } = state;
  const { delayMs = 0, fixedDelayMs = 0, devices = [] } = options.fencing ?? {};
  const isRace = (lease === undefined && delayMs + fixedDelayMs > 0) || fallback === 'pending' || fallback === 'active';
  const others = peer.presence === 'up' && isRace ? trustedDevices(state) : [];
  const isUnproven = (name: string): boolean =>
    isDoubted(fencing, name) || (others.includes(name) && !fencing.reportedOn?.has(name) && knowsPower(state, name));
  askPower(state, devices.map(({ name }) => name).filter(isUnproven));
}

export function askAboutLatePeer(state: NodeState): void {
  const { fencing, peer, nowUs } = state;
  if (stageOf(state) !== 'member' || peer.presence !== 'up' || !needsProof(state) || isFencingSuspended(state)) return;
  // With a witness, the vote decides which node fences, and there is no delay.
  const hasDelay = state.lease === undefined && delayBeforeFirstAttemptMs(state) > 0;
  // The answers may also decide which device begins (first-device.ts).
  if (!hasDelay && skippingDevices(state).length === 0) return;
  if (fencing.lateQuery !== undefined && nowUs < fencing.lateQuery.askedUs + pauseUs) return;
  fencing.lateQuery = { askedUs: nowUs, peerHeardUs: peer.lastHeardUs, answers: new Map() };
  askPower(state);
}

/** Called when the delay begins. A device can need a moment to notice that the power is gone. */
export function askAgainIfPeerWasOn(state: NodeState): void {
  if (answersOf(state).includes('on')) askPower(state);
}

/** Returns whether a device has reported the peer as off, and none contradicts it. */
export function isLatePeerOff(state: NodeState): boolean {
  const answers = answersOf(state);
  return answers.includes('off') && !answers.includes('on');
}

const answersOf = (state: NodeState): FencePower[] => [...(currentQueryOf(state)?.answers.values() ?? [])];

/** Returns the last query, unless the peer has been heard since. */
export function currentQueryOf({ fencing: { lateQuery }, peer }: NodeState): NodeState['fencing']['lateQuery'] {
  // After a stall of this node the peer is not `silent` but unknown, and may have booted long ago.
  const isCurrent = peer.presence === 'silent' && lateQuery?.peerHeardUs === peer.lastHeardUs;
  return isCurrent ? lateQuery : undefined;
}
