/**
 * Getting to know a real Heartbeat node. We ask for its list of nodes (`reqnodes`): the answer proves that it hears our
 * present incarnation. A node that joins says `starting` and is told what the other holds; one that is a member already
 * waits for the other's `starting`.
 */

import { arm } from '../../../base/timers.ts';
import { usPerMs, usPerSecond } from '../../../base/types.ts';
import { messageOf } from '../../../transport/codec/message.ts';
import { hasAlarm, raiseAlarm } from '../../alarms.ts';
import { isHandingOver } from '../../groups/handover-phase.ts';
import { declarationGraceMs } from '../../heartbeat3-state.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../../state.ts';
import { refreshHeartbeat3Report } from './report.ts';

/** Heartbeat asks again after a second as well. */
const askAgainUs = usPerSecond;
/** How long a member leaves a peer alone that has not said what it holds. Its scripts may take their time. */
const doubtUs = 5 * usPerSecond;
/** Unanswered for as long as this, a node that we hear is taken to be deaf to us. */
const oneWayAfterUs = 5 * usPerSecond;

/** Called in every round of the rules: asks what must be asked, and derives what the peer says. */
export function settleHeartbeat3Peer(state: NodeState): void {
  if (!isHeartbeat3Peer(state)) return;
  if (state.peer.presence === 'up') {
    askForNodes(state);
    introduce(state);
    waitForDeclaration(state);
  }
  refreshHeartbeat3Report(state);
}

function askForNodes(state: NodeState): void {
  const { heartbeat3 } = state.peer;
  if (heartbeat3.knowsUsSince !== undefined || stageOf(state) === 'paused') return;
  if (heartbeat3.nodesAskedUs !== undefined && state.nowUs - heartbeat3.nodesAskedUs < askAgainUs) return;
  heartbeat3.firstAskedUs ??= state.nowUs;
  heartbeat3.nodesAskedUs = state.nowUs;
  state.effects.push({ type: 'send', message: messageOf('reqnodes', {}), dest: state.options.peer });
  arm(state.timers, 'classic nodes', state.nowUs + askAgainUs);
  if (state.nowUs - heartbeat3.firstAskedUs < oneWayAfterUs || hasAlarm(state, 'peer-does-not-hear-us')) return;
  const problem = { code: 'peer-does-not-hear-us', fields: { node: state.options.peer } };
  raiseAlarm(state, problem);
  state.effects.push({ type: 'log', level: 'error', message: problem });
}

/**
 * `starting` asks what the peer holds. A node that joins says it until it is answered. A member says it where it ought
 * to know and does not: the peer took everything while the two could not hear each other and has nothing more to say, or
 * the last that it said was that something is on its way, and that was long ago.
 */
function introduce(state: NodeState): void {
  const { heartbeat3 } = state.peer;
  if (heartbeat3.knowsUsSince === undefined) heartbeat3.doubtSinceUs = undefined;
  if (state.options.legacyFailback === true || !state.hostReady || heartbeat3.knowsUsSince === undefined) return;
  const isJoining = stageOf(state) === 'joining';
  if (!isJoining && (stageOf(state) !== 'member' || isHandingOver(state))) return;
  const isKnown = heartbeat3.claimSequence > heartbeat3.knowsUsSince && (isJoining || heartbeat3.stable);
  if (isKnown || heartbeat3.leaving) return;
  const pauseUs = isJoining ? askAgainUs : doubtUs;
  heartbeat3.doubtSinceUs ??= state.nowUs;
  const sentUs = heartbeat3.startingSentUs ?? Number.NEGATIVE_INFINITY;
  // Said at once after a split, it would make a Heartbeat that is about to restart wait for a failback first.
  const dueUs = (isJoining ? sentUs : Math.max(sentUs, heartbeat3.doubtSinceUs)) + pauseUs;
  if (state.nowUs < dueUs) {
    arm(state.timers, 'classic starting', dueUs);
    return;
  }
  heartbeat3.startingSentUs = state.nowUs;
  heartbeat3.introduced = true;
  // It takes us for unstable until it has heard what we hold.
  if (!isJoining) state.published.heldClasses = '';
  state.effects.push({ type: 'send', message: messageOf('starting', {}) });
  arm(state.timers, 'classic starting', state.nowUs + pauseUs);
}

/** Its statements of before the silence count again once it has not said in time that it took us for dead. */
function waitForDeclaration(state: NodeState): void {
  const { returnedUs } = state.peer;
  if (returnedUs === undefined) return;
  const untilUs = returnedUs + declarationGraceMs * usPerMs;
  if (untilUs > state.nowUs) arm(state.timers, 'classic declaration', untilUs);
}
