/**
 * Lets a restarted daemon fence the peer that the previous daemon of this boot would have fenced. It writes
 * peer-contact.json at the end of a step, and evaluates it at boot.
 *
 * Normally S7 (a booting node waits for its peer) applies, because the peer may have become the rightful owner in the
 * meantime: after this node's shutdown, its guardian's report, or a manual confirmation. So the right to fence passes
 * to the next daemon only if that starts soon enough. A contact never permits a start. If it is missing or unreadable,
 * the daemon waits as after a boot.
 *
 * A node's guardian is a separate process that stops its resources if its daemon dies or hangs. An incarnation is one
 * run of a daemon, and its generation is the increasing number of that run. A proof is the confirmation, by a fence
 * device or an administrator, that the peer is off.
 */

import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import { guardianMarginMs } from '../../config/runtime/guardian-margin.ts';
import type { HostHello } from '../agents.ts';
import type { NodeEvent } from '../events.ts';
import { isStalePeerAlive } from '../ownership/facts.ts';
import { isGuardianStoppingAll } from '../ownership/peer-guardian.ts';
import { type NodeState, needsProof, waitsUntilUs } from '../state.ts';
import { departureOf } from './departure.ts';
import { noContact, type PeerContact, type Predecessor, peerContactFile } from './predecessor-state.ts';
import { lastSbdAnnouncement } from './sbd.ts';
import { hasOnlyHeardPeer } from './unheard-peer.ts';

/**
 * A pending fencing expires this long after its last attempt. After that an operator may have told the peer to take
 * over.
 */
const pendingForUs = 300 * usPerSecond;
/** A stop and a start this close together are one restart, however short the deadtime is. */
const restartWithinUs = 5 * usPerSecond;
/** A process can wait without a limit before it boots, for example for disk space. It hears nothing meanwhile. */
const startupMaxUs = 30 * usPerSecond;

/**
 * Called at boot, once the fencing rule of the pair is known. Returns how long to listen for the peer before it is
 * fenced. Returns `undefined` if the right to fence is not inherited, or the pair uses no fencing (`needsProof`).
 */
export function inheritPeer(state: NodeState, event: Extract<NodeEvent, { type: 'boot' }>): number | undefined {
  const { peerContact: contact, predecessor, hello } = event;
  if (contact === undefined || predecessor === undefined || !needsProof(state)) return undefined;
  // The previous daemon could not replace this record, so nothing is known about what it saw. (`writerUs` is the start
  // time of the daemon that wrote the record, and `beganUs` that of the previous daemon.)
  if (contact.writerUs < predecessor.beganUs) return undefined;
  // A peer that was fenced has not received the previous daemon's shutdown message.
  const wasFenced = event.fencedPeer !== undefined && isPromptRestart(state, event);
  if (!wasFenced && !followsClosely(state, contact, predecessor, hello)) return undefined;
  state.fencing.inherited = contact;
  // The nodes may have different deadtimes, and the peer counts as silent only after the longer one.
  const waitMs = Math.max(contact.deadtimeMs, state.options.deadtimeMs);
  // The wait is logged, unless a restored proof says that the peer is off already.
  if (state.fencing.proof === undefined) {
    const code = contact.kind === 'lost' ? 'fencing-resumed' : 'peer-remembered';
    const message = { code, fields: { peer: state.options.peer, waitMs } };
    state.effects.push({ type: 'log', level: contact.kind === 'lost' ? 'warning' : 'info', message });
  }
  return waitMs;
}

/**
 * Returns whether this daemon began (`followedUs`) soon enough after the previous one to inherit its right to fence.
 * `lastBeatUs` is the time of that daemon's last keepalive, and `promisedDeadtimeMs` the deadtime that it advertised.
 */
function followsClosely(
  { options }: NodeState,
  contact: PeerContact,
  { end, followedUs }: Predecessor,
  { lastBeatUs, promisedDeadtimeMs = 0, guardianActed }: HostHello,
): boolean {
  const isWithin = (sinceUs: Microseconds, limitUs: Microseconds): boolean => followedUs - sinceUs <= limitUs;
  const deadtimeUs = Math.max(options.deadtimeMs, promisedDeadtimeMs) * usPerMs;
  // `lost`: the previous daemon was trying to fence the peer, last at `atUs`.
  const isPending = contact.kind === 'lost' && isWithin(contact.atUs, pendingForUs);
  // `stop` is a graceful shutdown, also as part of `systemctl restart`, and `restart` is `heartbeat -R`.
  switch (end.kind) {
    case 'stop':
      // A peer that was in contact has received the shutdown message and owns everything.
      return isPending && isWithin(end.atUs, Math.max(deadtimeUs, restartWithinUs));
    case 'restart':
      return (isPending || !guardianActed) && isWithin(end.atUs, Math.max(deadtimeUs, restartWithinUs));
    case 'crash': {
      // The peer takes over at the guardian's report. A guardian that has died cannot say whether it has sent one.
      const marginUs = (options.guardianMarginMs || guardianMarginMs(options.deadtimeMs)) * usPerMs;
      const isRecent =
        lastBeatUs > 0
          ? isWithin(lastBeatUs, deadtimeUs)
          : end.aliveUs !== undefined && isWithin(end.aliveUs, deadtimeUs - marginUs);
      return isPending || (isRecent && !guardianActed);
    }
  }
}

/** Returns whether the next daemon needs to know when this one last ran, even if the agent host dies too. */
export const recordsAlive = (state: NodeState): boolean => state.lease?.hasVote === true || needsProof(state);

/** Returns when the previous daemon began, if its end and this daemon's start are one restart. */
export function restartOfUs(
  { options }: NodeState,
  { predecessor, hello, nowUs }: Extract<NodeEvent, { type: 'boot' }>,
): Microseconds | undefined {
  if (predecessor === undefined) return undefined;
  const { beganUs, end, followedUs } = predecessor;
  if (nowUs - followedUs > startupMaxUs) return undefined;
  const endUs = end.kind === 'crash' ? Math.max(hello.lastBeatUs, end.aliveUs ?? beganUs) : end.atUs;
  return followedUs - endUs <= Math.max(options.deadtimeMs * usPerMs, restartWithinUs) ? beganUs : undefined;
}

/** Returns whether the previous daemon ended in order and this one followed at once, as in `systemctl restart`. */
export function isPromptRestart(state: NodeState, event: Extract<NodeEvent, { type: 'boot' }>): boolean {
  return (
    event.predecessor?.end.kind !== 'crash' && !event.hello.guardianActed && restartOfUs(state, event) !== undefined
  );
}

/** The last incarnation of the peer that any daemon of this boot is known to have heard; 0 if there is none. */
export const lastPeerGeneration = ({ peer, fencing }: NodeState): number =>
  fencing.inherited?.generation ?? peer.generation;

/** Writes the record if it has changed. Called at the end of a step; nothing waits for the write. */
export function recordContact(state: NodeState): void {
  const content = hasOnlyHeardPeer(state) ? noContact : recordOf(state);
  if (content === state.fencing.contactRecorded) return;
  state.fencing.contactRecorded = content;
  state.effects.push({ type: 'persist', recordId: state.nextRecordId++, name: peerContactFile, content });
}

/**
 * Returns the record to store: `known` for a peer that is up or confirmed off, `lost` for one that is yet to be fenced,
 * and `undefined` if the next daemon must not fence it.
 */
function contactOf(state: NodeState): PeerContact | undefined {
  const { peer, fencing } = state;
  if (!needsProof(state) || peer.presence === 'left') return undefined;
  const { inherited } = fencing;
  const deadtimeMs = inherited?.deadtimeMs ?? peer.deadtimeMs;
  const sbd = lastSbdAnnouncement(state);
  const incarnation = {
    writerUs: state.bootUs,
    generation: lastPeerGeneration(state),
    deadtimeMs,
    ...(sbd === undefined ? {} : { sbd }),
  };
  if (peer.presence === 'up') return isLeaving(state) ? undefined : { kind: 'known', ...incarnation };
  // Such a peer must not be fenced: its guardian is stopping its resources, or it is alive but rejected for an outdated
  // generation.
  if (isGuardianStoppingAll(state) || isStalePeerAlive(state)) return undefined;
  // `peerSeen` means that a daemon of this boot has heard the peer. A peer that was never heard is not recorded.
  const wasHeard = peer.presence === 'silent' || fencing.peerSeen || inherited !== undefined;
  if (!wasHeard) return undefined;
  // `unrecorded` is a proof that is not on disk yet.
  if ((fencing.proof ?? fencing.unrecorded) !== undefined) return { kind: 'known', ...incarnation };
  // While this daemon still listens for the peer, it passes on the record that it has `inherited`.
  if (peer.presence === 'never' && state.nowUs < waitsUntilUs(state))
    return inherited === undefined ? undefined : { ...inherited, ...incarnation };
  // The record is dated by the latest of the silence, the decision to fence, and the end of the last attempt.
  const atUs = Math.max(peer.silentSinceUs, fencing.requestedUs, fencing.history.at(-1)?.atUs ?? 0);
  return { kind: 'lost', ...incarnation, atUs };
}

/** A leaving peer is not recorded, because its last message (`shutdone`) may arrive while no daemon runs here. */
const isLeaving = ({ peer }: NodeState): boolean => peer.report?.stage === 'leaving' || peer.report?.stage === 'left';

function recordOf(state: NodeState): string {
  const departure = departureOf(state);
  if (departure !== undefined) return JSON.stringify({ departure });
  const contact = contactOf(state);
  return contact === undefined ? noContact : JSON.stringify({ contact });
}
