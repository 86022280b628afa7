/**
 * Messages of a real Heartbeat that concern resources, read into what is known of it, and the answers that it expects.
 * It numbers all of its messages; where two of them disagree the higher number counts, whichever came first.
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

/** Called for every message of the peer, before anything else looks at it. */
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

/** The peer's `done` at the end of giving: what it stopped for us is ours to start. */
export function noteGiven(state: NodeState, classes: ClassFlags, event: MessageEvent): void {
  const { heartbeat3 } = state.peer;
  heartbeat3.offered = eitherOf(heartbeat3.offered, classes);
  heartbeat3.held = without(heartbeat3.held, classes);
  heartbeat3.releasing = without(heartbeat3.releasing, classes);
  heartbeat3.claimSequence = Math.max(heartbeat3.claimSequence, sequenceOf(event));
}

/** The peer's `done` at the end of taking. Its claim has a higher number, and may have come before. */
export function noteTaken(state: NodeState, event: MessageEvent): void {
  state.peer.heartbeat3.takenSequence = sequenceOf(event);
  settleHanded(state);
}

function sequenceOf({ message }: MessageEvent): number {
  const sequence = Number.parseInt(textOf(message, 'seq') ?? '0', 16);
  return Number.isSafeInteger(sequence) ? sequence : 0;
}

/** Lists of names are separated and ended by a blank; the receiver removes nodes that are missing from the first. */
function answerNodes(state: NodeState): void {
  const { self, peer } = state.options;
  const nodelist = [self, peer].sort().map((name) => `${name} `);
  const message = messageOf('repnodes', { nodelist: nodelist.join(''), delnodelist: ' ' });
  state.effects.push({ type: 'send', message, dest: peer });
}

function nodesAnswered(state: NodeState, event: MessageEvent): void {
  const { heartbeat3 } = state.peer;
  if (heartbeat3.nodesAskedUs === undefined || heartbeat3.knowsUsSince !== undefined) return;
  heartbeat3.knowsUsSince = sequenceOf(event);
  endAlarm(state, 'peer-does-not-hear-us');
}

/** It wants to hear what we hold. */
function peerStarts(state: NodeState, event: MessageEvent): void {
  state.peer.heartbeat3.introduced = true;
  state.peer.heartbeat3.startedSequence = sequenceOf(event);
  state.published.heldClasses = '';
}

/**
 * `rtype=full` replaces what was known; without it (from a script on the peer) it adds to it, and `none` clears all. A
 * class that is no longer claimed while the peer is not stable is still being stopped there, unless it never was held.
 */
function readClaim(state: NodeState, event: MessageEvent): void {
  const { heartbeat3 } = state.peer;
  const { message } = event;
  const sequence = sequenceOf(event);
  if (sequence <= heartbeat3.claimSequence) return;
  const claimed = classesOf(textOf(message, 'rsc_hold'));
  if (claimed === undefined) return;
  noteTakeover(state, textOf(message, 'info'), claimed.ours);
  heartbeat3.claimSequence = sequence;
  heartbeat3.introduced = true;
  heartbeat3.doubtSinceUs = undefined;
  const isFull = textOf(message, 'rtype') === 'full';
  const held = isFull || claimed === noClass ? claimed : eitherOf(heartbeat3.held, claimed);
  const stability = textOf(message, 'isstable');
  if (stability !== undefined) heartbeat3.stable = stability === '1';
  heartbeat3.leaving = textOf(message, 'info') === 'shutdown';
  const gone = without(eitherOf(heartbeat3.held, heartbeat3.releasing), held);
  heartbeat3.releasing = heartbeat3.stable ? noClass : gone;
  heartbeat3.held = held;
  settleHanded(state);
}

/** `local` are the sender's own groups. */
function classesOf(hold: string | undefined): ClassFlags | undefined {
  if (hold === 'none') return noClass;
  if (hold === 'all') return { ours: true, theirs: true };
  if (hold === 'local') return { ours: false, theirs: true };
  return hold === 'foreign' ? { ours: true, theirs: false } : undefined;
}

/** What we handed over is the peer's until it has said that it is done and what it holds. */
function settleHanded(state: NodeState): void {
  const { heartbeat3 } = state.peer;
  const { handed, takenSequence, claimSequence, stable } = heartbeat3;
  if ((!handed.ours && !handed.theirs) || takenSequence === undefined) return;
  if (!stable || claimSequence <= takenSequence) return;
  heartbeat3.handed = noClass;
  heartbeat3.takenSequence = undefined;
}

/** Told to the cluster whenever a node is declared dead, with or without a device. */
function readStonith(state: NodeState, event: MessageEvent): void {
  const { peer, options, nowUs } = state;
  if (textOf(event.message, 'node')?.toLowerCase() !== options.self) return;
  // One from before our present incarnation says nothing about it.
  const { knowsUsSince } = peer.heartbeat3;
  const aboutUs = peer.returnedUs !== undefined || (knowsUsSince !== undefined && sequenceOf(event) > knowsUsSince);
  if (aboutUs) peer.heartbeat3.declaredUsDeadUs = nowUs;
}
