/**
 * Implements `hb_takeover` on the requesting node, in haresources mode. It sends the peer an `hb_takeover` message,
 * which makes the peer start an ordinary handover (handover.ts). The administrator's request is answered when the
 * groups run here, or when the handover fails or times out.
 */

import { pauseAfterWaiting } from '../../base/back-off.ts';
import { setOf } from '../../base/derived.ts';
import type { Problem } from '../../base/result.ts';
import { arm, disarm } from '../../base/timers.ts';
import { usPerSecond } from '../../base/types.ts';
import { messageOf } from '../../transport/codec/message.ts';
import type { StandbyScope } from '../groups/command-types.ts';
import { sendToGroup } from '../groups/group-driver.ts';
import type { PendingTakeover } from '../groups/group-state.ts';
import { isHandingOver } from '../groups/handover-phase.ts';
import { replyToCommand } from '../manager.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isInStandby } from '../standby-state.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../state.ts';
import { cannotNarrow, groupsInScope } from './handover-scope.ts';
/** The limit for the whole takeover. `askedForUs` below is the shorter limit for the peer to begin it. */
export const takeoverLimitUs = 3600 * usPerSecond;
/** A busy peer does not reply, so the request is repeated. Heartbeat 3 takes longer for each. */
const askAgainUs = usPerSecond;
const askHeartbeatAgainUs = 10 * usPerSecond;
const askedForUs = 60 * usPerSecond;

/** Answers the pending request if it has an outcome, and otherwise repeats it when due. */
export function settleTakeoverRequest(state: NodeState): void {
  const pending = state.pendingTakeover;
  if (pending === undefined) return;
  const { peer } = state.options;
  // `setOf` caches the list as a set. `peerStatementOf` returns what the peer last reported about a group.
  const groups = state.groups.filter((group) => setOf(pending.keys).has(group.key));
  const stopFailed = groups.find((group) => peerStatementOf(state, group)?.ownership === 'stopFailed');
  if (groups.every((group) => group.ownership === 'running')) answerTakeover(state, undefined);
  else if (groups.some((group) => group.ownership === 'startFailed'))
    answerTakeover(state, { code: 'group-start-failed', fields: { group: pending.keys.join(' '), reason: '' } });
  else if (stopFailed !== undefined)
    answerTakeover(state, { code: 'peer-stop-failed', fields: { group: stopFailed.configuration.key, peer } });
  else if (state.nowUs >= pending.limitUs) answerTakeover(state, { code: 'handover-timeout', fields: { peer } });
  else askAgain(state, pending);
}

/**
 * Sends the request (`again.question`) when it is due, unless a handover is in progress. It gives up at
 * `again.untilUs`.
 */
function askAgain(state: NodeState, pending: PendingTakeover): void {
  const { again } = pending;
  if (again === undefined || state.nowUs < again.atUs || isHandingOver(state)) return;
  if (state.nowUs >= again.untilUs)
    return answerTakeover(state, { code: 'handover-timeout', fields: { peer: state.options.peer } });
  state.effects.push({ type: 'send', message: again.question });
  // This is the time since the command. For a Pairbeat peer, the pause grows with it from one to five seconds.
  const waitedUs = state.nowUs - (again.untilUs - askedForUs);
  const pauseUs = isHeartbeat3Peer(state) ? askHeartbeatAgainUs : pauseAfterWaiting(waitedUs, askAgainUs);
  pending.again = { ...again, atUs: Math.min(state.nowUs + pauseUs, again.untilUs) };
  arm(state.timers, 'takeover again', pending.again.atUs);
}

/**
 * Accepts or refuses the command. The scope is `local` (the groups that haresources assigns to this node), `foreign` or
 * `all`, and `only` narrows it to named groups. The first request is sent by `settleTakeoverRequest`.
 */
export function askTakeover(
  state: NodeState,
  scope: StandbyScope,
  requestId: number,
  only: readonly string[] | undefined,
): void {
  const fields = { peer: state.options.peer, scope: only?.join(' ') ?? scope };
  // A name may be unknown, and a Heartbeat 3 peer cannot hand over single groups.
  const narrow = cannotNarrow(state, scope, only);
  if (narrow !== undefined) {
    replyToCommand(state, requestId, narrow);
    return;
  }
  const runningAtPeer = groupsInScope(state, scope, only).filter(
    (group) => peerStatementOf(state, group)?.ownership === 'running',
  );
  const wanted = runningAtPeer.filter((group) => peerStatementOf(state, group)?.unmanaged !== true);
  const code = refusalOfTakeover(state, runningAtPeer.length, wanted.length);
  if (code !== undefined) {
    replyToCommand(state, requestId, {
      code,
      fields: code === 'node-in-standby' ? { node: state.options.self } : fields,
    });
    return;
  }
  const keys = wanted.map((group) => group.configuration.key);
  // `rsc_hold` is Heartbeat's field for the scope. `pbask` narrows it to named groups, for a Pairbeat peer.
  const named = { rsc_hold: scope, ...(only === undefined ? {} : { pbask: keys.join(' ') }) };
  const again = { question: messageOf('hb_takeover', named), atUs: state.nowUs, untilUs: state.nowUs + askedForUs };
  state.pendingTakeover = { requestId, keys, limitUs: state.nowUs + takeoverLimitUs, again };
  // Both takeover timers only make `settleTakeoverRequest` run again.
  arm(state.timers, 'takeover limit', state.nowUs + takeoverLimitUs);
  // An earlier failed start here would block the new one, so it is cleared.
  for (const group of wanted) if (group.ownership === 'startFailed') sendToGroup(state, group, { type: 'cleanup' });
  state.effects.push({ type: 'reply', requestId, ok: true, final: false });
}

/**
 * Returns the problem code if a takeover cannot be requested now. The counts are of the requested groups that run on
 * the peer.
 */
function refusalOfTakeover(state: NodeState, runningCount: number, managedCount: number): string | undefined {
  if (stageOf(state) !== 'member') return 'not-a-member';
  if (isInStandby(state)) return 'node-in-standby';
  if (isHandingOver(state) || state.pendingTakeover !== undefined) return 'handover-in-progress';
  if (state.peer.presence !== 'up') return 'peer-not-there';
  // The peer has not sent its current group states yet.
  if (!state.peer.fresh) return 'peer-not-ready';
  if (managedCount > 0) return undefined;
  return runningCount > 0 ? 'unmanaged-at-peer' : 'nothing-to-take';
}

/** Ends the pending takeover and replies to its command. Without a `problem`, it has succeeded. */
export function answerTakeover(state: NodeState, problem: Problem | undefined): void {
  const { pendingTakeover } = state;
  if (pendingTakeover === undefined) return;
  state.pendingTakeover = undefined;
  disarm(state.timers, 'takeover limit');
  disarm(state.timers, 'takeover again');
  replyToCommand(state, pendingTakeover.requestId, problem);
}
