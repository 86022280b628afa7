/**
 * Forms the cluster with a peer that runs Heartbeat 3. This node requests the peer's node list (`reqnodes`), because
 * the reply proves that the peer receives our current incarnation. Then a joining node sends `starting`, and the other
 * replies with the classes of groups that it holds. step.ts runs these rules in every settle round.
 *
 * Terms:
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - The daemon settles after each event: it applies its rules in rounds until nothing changes.
 * - A class is all groups of one preferred owner, and a claim is the message that names the held classes.
 * - `knowsUsSince` is the sequence number of the peer's reply to `reqnodes`.
 */

import { arm } from '../../../base/timers.ts';
import { usPerMs, usPerSecond } from '../../../base/types.ts';
import { messageOf } from '../../../transport/codec/message.ts';
import { hasAlarm, raiseAlarm } from '../../alarms.ts';
import { isHandingOver } from '../../groups/handover-phase.ts';
import { declarationGraceMs } from '../../heartbeat3-state.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../../state.ts';
import { refreshHeartbeat3Report } from './report.ts';

/** Heartbeat also repeats its request after a second. */
const askAgainUs = usPerSecond;
/** How long a member waits for the peer's claim before it asks. The peer's scripts may be slow. */
const doubtUs = 5 * usPerSecond;
/** If a peer that we hear does not reply for this long, the link counts as one-way. */
const oneWayAfterUs = 5 * usPerSecond;

/** Sends the requests that are due, and updates the peer's group states, which are derived from the peer's claims. */
export function settleHeartbeat3Peer(state: NodeState): void {
  if (!isHeartbeat3Peer(state)) return;
  if (state.peer.presence === 'up') {
    askForNodes(state);
    introduce(state);
    waitForDeclaration(state);
  }
  refreshHeartbeat3Report(state);
}

/**
 * Repeats `reqnodes` until the peer replies, and raises an alarm if that takes too long. A `paused` node is about to
 * become a new incarnation, and does not ask.
 */
function askForNodes(state: NodeState): void {
  const { heartbeat3 } = state.peer;
  if (heartbeat3.knowsUsSince !== undefined || stageOf(state) === 'paused') return;
  if (heartbeat3.nodesAskedUs !== undefined && state.nowUs - heartbeat3.nodesAskedUs < askAgainUs) return;
  heartbeat3.firstAskedUs ??= state.nowUs;
  heartbeat3.nodesAskedUs = state.nowUs;
  state.effects.push({ type: 'send', message: messageOf('reqnodes', {}), dest: state.options.peer });
  // The timers named `classic ...`, after Heartbeat's classic protocol, only make these rules run again.
  arm(state.timers, 'classic nodes', state.nowUs + askAgainUs);
  if (state.nowUs - heartbeat3.firstAskedUs < oneWayAfterUs || hasAlarm(state, 'peer-does-not-hear-us')) return;
  const problem = { code: 'peer-does-not-hear-us', fields: { node: state.options.peer } };
  raiseAlarm(state, problem);
  state.effects.push({ type: 'log', level: 'error', message: problem });
}

/**
 * Sends `starting`, which asks what the peer holds. A joining node repeats it until it gets a reply. A member sends it
 * if it lacks a current, stable claim, for example because the peer took everything during a partition and has sent
 * nothing since.
 */
function introduce(state: NodeState): void {
  const { heartbeat3 } = state.peer;
  if (heartbeat3.knowsUsSince === undefined) heartbeat3.doubtSinceUs = undefined;
  // With `auto_failback legacy` there are no claims. `hostReady` means that this node can run agents.
  if (state.options.legacyFailback === true || !state.hostReady || heartbeat3.knowsUsSince === undefined) return;
  const isJoining = stageOf(state) === 'joining';
  if (!isJoining && (stageOf(state) !== 'member' || isHandingOver(state))) return;
  // A claim is current if the peer sent it after its reply to `reqnodes`. It is `stable` if nothing was starting or
  // stopping there. A peer that has announced its shutdown (`leaving`) is not asked.
  const isKnown = heartbeat3.claimSequence > heartbeat3.knowsUsSince && (isJoining || heartbeat3.stable);
  if (isKnown || heartbeat3.leaving) return;
  const pauseUs = isJoining ? askAgainUs : doubtUs;
  // `doubtSinceUs` is the time since which a usable claim has been missing.
  heartbeat3.doubtSinceUs ??= state.nowUs;
  const sentUs = heartbeat3.startingSentUs ?? Number.NEGATIVE_INFINITY;
  // A member waits before its first `starting` too. Right after a split brain, that message would make a Heartbeat that
  // is about to restart wait for a failback first.
  const dueUs = (isJoining ? sentUs : Math.max(sentUs, heartbeat3.doubtSinceUs)) + pauseUs;
  if (state.nowUs < dueUs) {
    arm(state.timers, 'classic starting', dueUs);
    return;
  }
  heartbeat3.startingSentUs = state.nowUs;
  // From now on this node may send claims of its own.
  heartbeat3.introduced = true;
  // The peer considers this node unstable until it has received our claim again. Clearing the record of the last claim
  // has it sent again.
  if (!isJoining) state.published.heldClasses = '';
  state.effects.push({ type: 'send', message: messageOf('starting', {}) });
  arm(state.timers, 'classic starting', state.nowUs + pauseUs);
}

/**
 * When the peer returns after a silence (`returnedUs`), it may be about to say that it has declared us dead. Its
 * earlier claims count again only after a grace period without that message. This arms a timer for the end of that
 * period.
 */
function waitForDeclaration(state: NodeState): void {
  const { returnedUs } = state.peer;
  if (returnedUs === undefined) return;
  const untilUs = returnedUs + declarationGraceMs * usPerMs;
  if (untilUs > state.nowUs) arm(state.timers, 'classic declaration', untilUs);
}
