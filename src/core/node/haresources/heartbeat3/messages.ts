/**
 * Reads the resource-related messages of a Heartbeat 3 peer into `state.peer.heartbeat3`, and sends the replies that it
 * expects. peer-messages.ts calls it for each message. Heartbeat claims whole classes, which are all groups of one
 * owner. If two messages disagree, the higher sequence number wins, whichever arrived first.
 *
 * Terms:
 * - A claim is the `resource` message in which a node names the classes that it holds.
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - `ours` are the groups that haresources assigns to this node, and `theirs` the peer's.
 * - `done` ends each side's part of a handover; `handed` are the classes given to the peer, and `offered` those given
 *   to this node.
 */

import { messageOf, textOf } from '../../../transport/codec/message.ts';
import { endAlarm } from '../../alarms.ts';
import type { NodeEvent } from '../../events.ts';
import { type ClassFlags, noClass } from '../../heartbeat3-state.ts';
import type { NodeState } from '../../state.ts';
import { readLegacyMessage } from './legacy-failback.ts';
import { eitherOf, without } from './peer.ts';
import { noteTakeover } from './takeover-under-way.ts';

type MessageEvent = Extract<NodeEvent, { type: 'message' }>;

/** Called for every message of the peer, before its ordinary handler. */
export function readHeartbeat3Message(state: NodeState, event: MessageEvent): void {
  switch (textOf(event.message, 't')) {
    case 'reqnodes':
      return answerNodes(state);
    case 'repnodes':
      return nodesAnswered(state, event);
    case 'starting':
      return peerStarts(state, event);
    case 'resource':
      return readClaim(state, event);
    case 'stonith':
      return readStonith(state, event);
    case 'ip-request':
    case 'ip-request-resp':
      return readLegacyMessage(state, event);
    default:
      return;
  }
}

/** Handles the peer's `done` as the giver: this node may now start the classes. */
export function noteGiven(state: NodeState, classes: ClassFlags, event: MessageEvent): void {
  const { heartbeat3 } = state.peer;
  // `eitherOf` is the union of two sets of classes, and `without` their difference.
  heartbeat3.offered = eitherOf(heartbeat3.offered, classes);
  heartbeat3.held = without(heartbeat3.held, classes);
  heartbeat3.releasing = without(heartbeat3.releasing, classes);
  // `done` counts as the newest claim, so that an older one that arrives late cannot claim the classes again.
  heartbeat3.claimSequence = Math.max(heartbeat3.claimSequence, sequenceOf(event));
}

/** Handles the peer's `done` as the taker. Its new claim has a higher sequence number, but may have arrived earlier. */
export function noteTaken(state: NodeState, event: MessageEvent): void {
  state.peer.heartbeat3.takenSequence = sequenceOf(event);
  settleHanded(state);
}

function sequenceOf({ message }: MessageEvent): number {
  const sequence = Number.parseInt(textOf(message, 'seq') ?? '0', 16);
  return Number.isSafeInteger(sequence) ? sequence : 0;
}

/** Each name in a list is followed by a space. The receiver removes nodes that `nodelist` lacks. */
function answerNodes(state: NodeState): void {
  const { self, peer } = state.options;
  const nodelist = [self, peer].sort().map((name) => `${name} `);
  const message = messageOf('repnodes', { nodelist: nodelist.join(''), delnodelist: ' ' });
  state.effects.push({ type: 'send', message, dest: peer });
}

/**
 * Handles `repnodes`, the reply to our request for the node list. Its sequence number becomes `knowsUsSince`: the peer
 * sent every later message knowing this incarnation.
 */
function nodesAnswered(state: NodeState, event: MessageEvent): void {
  const { heartbeat3 } = state.peer;
  if (heartbeat3.nodesAskedUs === undefined || heartbeat3.knowsUsSince !== undefined) return;
  heartbeat3.knowsUsSince = sequenceOf(event);
  endAlarm(state, 'peer-does-not-hear-us');
}

/**
 * Handles `starting`, by which the peer asks for our claim. `introduced` permits sending claims, and clearing the
 * record of the last claim has it sent again.
 */
function peerStarts(state: NodeState, event: MessageEvent): void {
  state.peer.heartbeat3.introduced = true;
  // A peer that sends `starting` after its reply to us waits for our claim before it starts anything (report.ts).
  state.peer.heartbeat3.startedSequence = sequenceOf(event);
  state.published.heldClasses = '';
}

/**
 * Reads a `resource` message. `rtype=full` replaces the claim; without it (from a script on the peer) the classes are
 * added, and `none` clears all. A class that the peer drops while it is unstable is still being stopped there. Such
 * classes are kept in `releasing`.
 */
function readClaim(state: NodeState, event: MessageEvent): void {
  const { heartbeat3 } = state.peer;
  const { message } = event;
  const sequence = sequenceOf(event);
  if (sequence <= heartbeat3.claimSequence) return;
  const claimed = classesOf(textOf(message, 'rsc_hold'));
  if (claimed === undefined) return;
  // Tracks whether the peer is still starting groups that it took over from this node.
  noteTakeover(state, textOf(message, 'info'), claimed.ours);
  heartbeat3.claimSequence = sequence;
  heartbeat3.introduced = true;
  // This ends the wait after which join.ts would ask the peer for a claim.
  heartbeat3.doubtSinceUs = undefined;
  const isFull = textOf(message, 'rtype') === 'full';
  const held = isFull || claimed === noClass ? claimed : eitherOf(heartbeat3.held, claimed);
  // The peer is stable while none of its groups is being started or stopped.
  const stability = textOf(message, 'isstable');
  if (stability !== undefined) heartbeat3.stable = stability === '1';
  heartbeat3.leaving = textOf(message, 'info') === 'shutdown';
  const gone = without(eitherOf(heartbeat3.held, heartbeat3.releasing), held);
  heartbeat3.releasing = heartbeat3.stable ? noClass : gone;
  heartbeat3.held = held;
  settleHanded(state);
}

/** `local` means the sender's own groups. */
function classesOf(hold: string | undefined): ClassFlags | undefined {
  if (hold === 'none') return noClass;
  if (hold === 'all') return { ours: true, theirs: true };
  if (hold === 'local') return { ours: false, theirs: true };
  return hold === 'foreign' ? { ours: true, theirs: false } : undefined;
}

/** Ends the `handed` state once the peer has sent `done` and, after it, a stable claim. */
function settleHanded(state: NodeState): void {
  const { heartbeat3 } = state.peer;
  const { handed, takenSequence, claimSequence, stable } = heartbeat3;
  if ((!handed.ours && !handed.theirs) || takenSequence === undefined) return;
  if (!stable || claimSequence <= takenSequence) return;
  heartbeat3.handed = noClass;
  heartbeat3.takenSequence = undefined;
}

/** Heartbeat sends `stonith` whenever it declares a node dead, with or without a fence device. */
function readStonith(state: NodeState, event: MessageEvent): void {
  const { peer, options, nowUs } = state;
  if (textOf(event.message, 'node')?.toLowerCase() !== options.self) return;
  // A message from before our current incarnation does not refer to it.
  const { knowsUsSince } = peer.heartbeat3;
  const aboutUs = peer.returnedUs !== undefined || (knowsUsSince !== undefined && sequenceOf(event) > knowsUsSince);
  // After a silence (`returnedUs`), it refers to us in any case. split.ts acts on the recorded time.
  if (aboutUs) peer.heartbeat3.declaredUsDeadUs = nowUs;
}
