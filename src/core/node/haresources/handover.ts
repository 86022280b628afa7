/**
 * Implements planned handovers in haresources mode, for both the giving and the taking node: `hb_standby`,
 * `hb_takeover`, auto_failback, ipfail, lost carriers and checks. It uses Heartbeat's `ask_resources` handshake
 * (handover-machine.ts), with the groups named in `pbask`.
 *
 * A Pairbeat peer starts a group when the report shows it as offered, so a lost `done` does no harm. For a Heartbeat 3
 * peer, `done` is the permission (heartbeat3/handover.ts).
 *
 * Terms:
 * - A report holds the group states that a node sends in every keepalive; the peer's is `fresh` if it was written for
 *   the current run of this daemon.
 * - An offer is a reported state that lets the peer start the group.
 * - The daemon settles after each event: it applies its rules in rounds until nothing changes.
 * - The giver sends `me`, and the taker replies `other`, or `no` to refuse. The giver stops the groups (phase
 *   `releasing`) and sends `done` (phase `handing`). The taker starts them (phase `taking`) and sends `done` too.
 */

import { advance } from '../../base/machine.ts';
import type { Problem } from '../../base/result.ts';
import { arm, disarm } from '../../base/timers.ts';
import { compareText, type NodeName, usPerMs, usPerSecond } from '../../base/types.ts';
import { messageOf, textOf } from '../../transport/codec/message.ts';
import { emitGiveIp } from '../cluster-events.ts';
import type { NodeEvent } from '../events.ts';
import type { StandbyScope } from '../groups/command-types.ts';
import { findGroup } from '../groups/find-group.ts';
import { stopGroup } from '../groups/group-driver.ts';
import type { GroupState, Handover } from '../groups/group-state.ts';
import { isHandingOver, isInHandover } from '../groups/handover-phase.ts';
import { dataSideOf } from '../groups/withheld.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isInTransition, isOffered, type OwnershipState } from '../ownership/ownership-state.ts';
import { isStepFull } from '../pace.ts';
import { isInStandby, isPeerInStandby } from '../standby-state.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../state.ts';
import { withoutHeldBack } from './check-verdicts.ts';
import { mayFailBack, noteFetched } from './failback.ts';
import { refusesOldFailback } from './failback-due.ts';
import { type HandoverEvent, handoverMachine } from './handover-machine.ts';
import { armAskAgain, askGiveUpUs, extendRequest, warnOfIgnoredRequest } from './handover-retry.ts';
import { askedGroups, cannotNarrow, groupsInScope } from './handover-scope.ts';
import { deferStandby, resumeStandby, takeRequest } from './heartbeat3/deferred-standby.ts';
import {
  cannotGive,
  canTake,
  givenByPeer,
  groupsToGive,
  groupsToTake,
  noteHanded,
  noteTakingEnded,
  receiveHeartbeat3Done,
  takenByPeer,
} from './heartbeat3/handover.ts';
import { noteUnfinished, settleUnfinished } from './heartbeat3/unfinished.ts';
import { holdsEmptyClass } from './held-classes.ts';

/** Stops and starts may take long. Heartbeat also allows an hour. */
const handingGiveUpUs = 3600 * usPerSecond;

type MessageEvent = Extract<NodeEvent, { type: 'message' }>;

/**
 * Begins to hand this node's groups of the scope to the peer, restricted to `only` if that is given. If that is
 * impossible, the request fails at once. The scope is `local` (the groups that haresources assigns to this node),
 * `foreign` or `all`. `requestId` identifies the administrator's command, if there is one to reply to.
 */
export function askStandby(
  state: NodeState,
  scope: StandbyScope,
  reason: 'standby' | 'failback' | 'ipfail' | 'carrier' | 'check',
  requestId: number | undefined,
  only?: readonly string[],
): void {
  // While a Heartbeat 3 peer hands over an empty set of groups, the command is put aside until that has ended.
  if (reason === 'standby' && deferStandby(state, { scope, requestId, only })) return;
  // `only` is refused if it names an unknown group, or only part of a scope for a Heartbeat 3 peer.
  const problem = cannotNarrow(state, scope, only) ?? cannotHandOver(state, scope, only);
  if (problem !== undefined) {
    if (requestId !== undefined) state.effects.push({ type: 'reply', requestId, ok: false, problem, final: true });
    return;
  }
  const given = isHeartbeat3Peer(state) ? groupsToGive(state, scope) : givableGroups(state, scope, only);
  const keys = given.map((group) => group.configuration.key);
  state.handover = { reason, scope, keys, requestId, startedUs: state.nowUs, moving: false };
  step(state, { type: 'ask' });
  const fields = { scope, reason, groups: keys.join(' ') };
  recordRequest(state, reason === 'failback' ? reason : 'standby', state.options.self, state.options.peer);
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'handover-asked', fields } });
  if (requestId !== undefined) state.effects.push({ type: 'reply', requestId, ok: true, final: false });
  // The peer agreed to an earlier handover and still waits for its `done`, so it is not asked again.
  if (isHeartbeat3Peer(state) && state.peer.heartbeat3.waitsForDone) {
    state.peer.heartbeat3.waitsForDone = false;
    return peerAgrees(state);
  }
  sendAskResources(state, 'me');
  armAskAgain(state);
  arm(state.timers, 'handover limit', state.nowUs + askGiveUpUs);
}

/**
 * Gives away groups that cannot serve here, and returns whether that has begun. Another handover may be waiting for a
 * slow start or stop, so they are then offered without a handshake.
 */
export function rescue(state: NodeState, reason: 'ipfail' | 'carrier' | 'check', keys: readonly string[]): boolean {
  if (!isHandingOver(state)) {
    askStandby(state, 'all', reason, undefined, keys);
    return isHandingOver(state);
  }
  if (isHeartbeat3Peer(state) || state.handoverPhase.value === 'asking' || isPeerInStandby(state)) return false;
  const groups = givableGroups(state, 'all', keys).filter(
    (group) => !isInHandover(state, group.key) && peerStatementOf(state, group)?.ownership === 'stopped',
  );
  for (const group of groups) {
    emitGiveIp(state, group.key);
    stopGroup(state, group, 'offered');
  }
  return groups.length > 0;
}

/** Handles an `ask_resources` message of the peer. */
export function handoverMessage(state: NodeState, event: MessageEvent): void {
  const info = textOf(event.message, 'info');
  const keys = askedGroups(event.message) ?? [];
  if (info === 'me') peerAsks(state, event, keys);
  if (info === 'other' && state.handoverPhase.value === 'asking') peerAgrees(state);
  if (info === 'no' && state.handoverPhase.value === 'asking')
    finish(state, { type: 'refused' }, { code: 'peer-refused', fields: { peer: state.options.peer } });
  if (info === 'done' && isHeartbeat3Peer(state)) receiveHeartbeat3Done(state, event);
}

/**
 * Handles the timers: `handover again` repeats an unanswered request, and `handover limit` ends the handover. `handover
 * doubt` only makes the rules run again.
 */
export function handoverTimer(state: NodeState, name: string): void {
  if (name === 'handover again' && state.handoverPhase.value === 'asking') {
    if (isHeartbeat3Peer(state)) warnOfIgnoredRequest(state);
    sendAskResources(state, 'me');
    armAskAgain(state);
  }
  // A Heartbeat 3 peer ignores requests while it is busy, so an unanswered one is extended for up to a minute.
  if (name === 'handover limit' && isHeartbeat3Peer(state) && extendRequest(state)) return;
  if (name === 'handover limit')
    finish(state, { type: 'timeout' }, { code: 'handover-timeout', fields: { peer: state.options.peer } });
}

/** Advances the handshake when its phase is complete. Called in every settle round. */
export function settleHandover(state: NodeState): void {
  // Continues a command that `askStandby` has put aside.
  resumeStandby(state, ({ scope, requestId, only }) => askStandby(state, scope, 'standby', requestId, only));
  const { handover } = state;
  // After a failed stop, a Heartbeat 3 peer still waits for our `done`. It gets one for groups that do not run here.
  if (handover === undefined) return settleUnfinished(state);
  if (state.peer.presence !== 'up' || !state.peer.fresh) {
    finish(state, { type: 'peerGone' }, { code: 'peer-gone', fields: { peer: state.options.peer } });
    return;
  }
  const groups = state.groups.filter((group) => isInHandover(state, group.key));
  if (state.handoverPhase.value === 'releasing') settleReleasing(state, groups);
  if (state.handoverPhase.value === 'handing') settleHanding(state, groups);
  if (state.handoverPhase.value === 'taking') settleTaking(state, groups);
}

/**
 * With auto_failback on, returns the peer's groups once it is a healthy member again. This happens once for each
 * return.
 */
export function settleFailback(state: NodeState): void {
  const { peer } = state;
  // `failbackDue` is set when the peer returns. `notReceivingSinceUs` is set while it does not receive our packets.
  if (!peer.failbackDue || peer.presence !== 'up' || !peer.fresh || peer.notReceivingSinceUs !== undefined) return;
  if (stageOf(state) !== 'member' || peer.report?.stage !== 'member' || isHandingOver(state)) return;
  // `disputedSinceUs` is set while a split brain over the group is unresolved.
  if (state.groups.some((group) => isInTransition(group.ownership) || group.disputedSinceUs !== undefined)) return;
  // The failback waits while the groups would come straight back, for example because the peer reaches fewer ping
  // nodes.
  if (!mayFailBack(state)) return;
  peer.failbackDue = false;
  // These flags delayed the failback of groups that came here because the peer had lost its ping nodes or its carrier.
  state.reach.fetched = false;
  state.carrier.fetched = false;
  if (!state.options.autoFailback) return;
  // Heartbeat 3 expects its own set of groups back even if that set is empty.
  const empty = isHeartbeat3Peer(state) && holdsEmptyClass(state, 'theirs');
  const all = givableGroups(state, 'foreign');
  // Heartbeat 3 has no checks, and takes only whole sets.
  const due = isHeartbeat3Peer(state) ? all : withoutHeldBack(state, all);
  const only = due.length < all.length ? due.map(({ key }) => key) : undefined;
  if (due.length > 0 || empty) askStandby(state, 'foreign', 'failback', undefined, only);
}

function givableGroups(state: NodeState, scope: StandbyScope, only?: readonly string[]): GroupState[] {
  return groupsInScope(state, scope, only).filter(
    (group) => group.ownership === 'running' && group.unmanaged === undefined && peerCanRun(state, group),
  );
}

/** The peer would never start a group that its haresources lacks, and this node might not be allowed to restart it. */
function peerCanRun(state: NodeState, group: GroupState): boolean {
  const theirs = peerStatementOf(state, group);
  return theirs === undefined ? state.peer.product !== 'pairbeat' : theirs.ownership !== 'startFailed';
}

function cannotHandOver(state: NodeState, scope: StandbyScope, only?: readonly string[]): Problem | undefined {
  const fields = { peer: state.options.peer, scope: only?.join(' ') ?? scope };
  if (stageOf(state) !== 'member') return { code: 'not-a-member', fields: { stage: stageOf(state) } };
  if (isHandingOver(state)) return { code: 'handover-in-progress', fields };
  if (state.peer.presence !== 'up') return { code: 'peer-not-there', fields };
  if (!state.peer.fresh || state.peer.report?.stage !== 'member') return { code: 'peer-not-ready', fields };
  if (isPeerInStandby(state)) return { code: 'node-in-standby', fields: { node: state.options.peer } };
  const concerned = isHeartbeat3Peer(state) ? state.groups : groupsInScope(state, scope, only);
  if (concerned.some((group) => isInTransition(group.ownership))) return { code: 'transition-in-progress', fields };
  if (isHeartbeat3Peer(state)) return cannotGive(state, scope);
  const held = groupsInScope(state, scope, only).filter((group) => group.ownership === 'running');
  if (held.length === 0) return { code: 'nothing-to-give', fields };
  if (held.every(({ unmanaged }) => unmanaged !== undefined)) return { code: 'only-unmanaged', fields };
  // The peer is still probing a group (`unknown`). If it were stopped here now, it would run nowhere until that probe
  // ends.
  if (held.some((group) => peerStatementOf(state, group)?.ownership === 'unknown'))
    return { code: 'peer-not-ready', fields };
  if (givableGroups(state, scope, only).length > 0) return undefined;
  const isNamed = held.some((group) => peerStatementOf(state, group) !== undefined);
  if (isNamed) return { code: 'peer-cannot-run', fields };
  return { code: 'peer-does-not-name', fields: { ...fields, groups: held.map(({ key }) => key).join(' ') } };
}

/**
 * Handles the peer's request. If both nodes ask at once, the one with the lower name proceeds; a Heartbeat 3 peer
 * always does. `named` are the groups that a Pairbeat peer lists in its request.
 */
function peerAsks(state: NodeState, event: MessageEvent, named: readonly string[]): void {
  const scope = scopeOf(event);
  const keys = isHeartbeat3Peer(state) ? groupsToTake(state, scope).map((group) => group.configuration.key) : named;
  // `pbto` names the run of this daemon that the request was sent to. A request to an earlier one is refused.
  const isAcceptable = isHeartbeat3Peer(state)
    ? canTake(state, scope)
    : Number.parseInt(textOf(event.message, 'pbto') ?? '0', 16) === state.generation &&
      !refusesOldFailback(state, event.message);
  const peerFirst = isHeartbeat3Peer(state) || compareText(state.options.self, state.options.peer) > 0;
  const crossing = state.handoverPhase.value === 'asking' && peerFirst;
  // Nothing moves in the peer's handover, so the administrator's request is postponed instead of failing.
  const postponed =
    crossing && isAcceptable && keys.length === 0 && isHeartbeat3Peer(state) ? takeRequest(state) : undefined;
  if (crossing) finish(state, { type: 'refused' }, { code: 'peer-asked-first', fields: { peer: state.options.peer } });
  if (state.handoverPhase.value === 'asking' || state.handoverPhase.value === 'releasing') return;
  const hasWork = keys.length > 0 || isHeartbeat3Peer(state);
  const willing = isAcceptable && stageOf(state) === 'member' && state.hostReady && hasWork && !isInStandby(state);
  if (willing && state.handoverPhase.value === 'idle') {
    state.handover = { reason: 'peer', scope, keys, requestId: undefined, startedUs: state.nowUs, moving: false };
    step(state, { type: 'asked' });
    for (const group of state.groups.filter((one) => dataSideOf(state, one) === 'peer' && keys.includes(one.key)))
      group.wasMovedByCommand = textOf(event.message, 'pbwhy') === 'standby' || undefined;
    // If the peer gives the groups up for lack of ping nodes or a carrier, this schedules their later failback.
    noteFetched(state, keys);
    recordRequest(state, 'standby', state.options.peer, state.options.self);
    arm(state.timers, 'handover limit', state.nowUs + askGiveUpUs);
  }
  // The peer's handover is now in progress, so this call puts the command aside until it has ended.
  if (postponed !== undefined) askStandby(state, postponed.scope, 'standby', postponed.requestId);
  if (willing || !isHeartbeat3Peer(state)) return sendAskResources(state, willing ? 'other' : 'no');
  // A Heartbeat 3 peer keeps its groups if it gets no reply.
  const fields = { peer: state.options.peer, scope };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'handover-not-taken', fields } });
}

function scopeOf(event: MessageEvent): StandbyScope {
  const hold = textOf(event.message, 'rsc_hold');
  return hold === 'local' || hold === 'foreign' ? hold : 'all';
}

function peerAgrees(state: NodeState): void {
  step(state, { type: 'agreed' });
  disarm(state.timers, 'handover again');
  arm(state.timers, 'handover limit', state.nowUs + handingGiveUpUs);
  stopToGive(
    state,
    state.groups.flatMap(({ key }) => (isInHandover(state, key) ? [key] : [])),
  );
}

/**
 * Stops as many groups as fit in a step. Each is stopped only once, because one that the peer failed to start may run
 * here again before the last has stopped.
 */
function stopToGive(state: NodeState, keys: readonly string[]): void {
  let at = 0;
  // At least one stop must be in progress, or the peer would consider the handover abandoned.
  const mayWait = (): boolean => isStepFull(state) && state.groups.some(({ ownership }) => ownership === 'stopping');
  for (; at < keys.length && !mayWait(); at++) {
    const group = findGroup(state, keys[at]);
    if (group?.ownership !== 'running') continue;
    // This runs Heartbeat's `local_giveip` hook.
    emitGiveIp(state, group.key);
    stopGroup(state, group, 'offered');
  }
  if (state.handover !== undefined) state.handover.yetToStop = at < keys.length ? keys.slice(at) : undefined;
}

function settleReleasing(state: NodeState, groups: readonly GroupState[]): void {
  if (state.handover?.yetToStop !== undefined) stopToGive(state, state.handover.yetToStop);
  if (state.handover?.yetToStop !== undefined) return;
  if (groups.some((group) => group.ownership === 'stopping' || group.ownership === 'unknown')) return;
  const stopFailed = groups.find((group) => group.ownership === 'stopFailed');
  if (stopFailed !== undefined) {
    // Records that the peer has agreed and keeps waiting for a `done`.
    if (isHeartbeat3Peer(state)) noteUnfinished(state);
    finish(
      state,
      { type: 'failed' },
      {
        code: 'group-stop-failed',
        fields: { group: stopFailed.configuration.key, reason: stopFailed.lastFailure ?? '' },
      },
    );
    return;
  }
  step(state, { type: 'released' });
  state.effects.push({
    type: 'record',
    record: { kind: 'handoverReleased', us: state.nowUs, from: state.options.self },
  });
  sendAskResources(state, 'done');
  // From now on these groups count as starting on the Heartbeat 3 peer.
  if (isHeartbeat3Peer(state) && state.handover !== undefined) noteHanded(state, state.handover.scope);
}

function settleHanding(state: NodeState, groups: readonly GroupState[]): void {
  if (isHeartbeat3Peer(state)) return settleHeartbeat3Handing(state, groups);
  // Waits until the peer has acknowledged every offer.
  if (groups.some((group) => group.ownership === 'offered')) return;
  const states = groups.map((group) => peerStatementOf(state, group)?.ownership ?? 'stopped');
  if (states.some((ownership) => ownership === 'starting')) return;
  const failed = groups.find((_, index) => states[index] !== 'running');
  if (failed === undefined) finish(state, { type: 'taken' }, undefined);
  else
    finish(
      state,
      { type: 'failed' },
      { code: 'peer-could-not-start', fields: { group: failed.configuration.key, peer: state.options.peer } },
    );
}

function settleHeartbeat3Handing(state: NodeState, groups: readonly GroupState[]): void {
  const outcome = takenByPeer(state, groups);
  if (outcome === 'taken') finish(state, { type: 'taken' }, undefined);
  const fields = { group: groups[0]?.configuration.key ?? '', peer: state.options.peer };
  if (outcome === 'failed') finish(state, { type: 'failed' }, { code: 'peer-could-not-start', fields });
}

function settleTaking(state: NodeState, groups: readonly GroupState[]): void {
  const { handover } = state;
  if (handover === undefined) return;
  // A Heartbeat 3 peer may hand over a scope in which nothing has to move. The next test would then succeed at once,
  // but our `done` must wait for the peer's.
  if (groups.length === 0 && !givenByPeer(state, handover.scope))
    return settleHeartbeat3Taking(state, handover, groups);
  if (groups.every((group) => group.ownership === 'running')) {
    sendAskResources(state, 'done');
    finish(state, { type: 'taken' }, undefined);
    return;
  }
  const { peer } = state.options;
  const unable = groups.find((group) => group.ownership === 'startFailed' || group.ownership === 'stopFailed');
  if (unable !== undefined) {
    const fields = { group: unable.configuration.key, reason: unable.lastFailure ?? '' };
    // A Heartbeat 3 peer waits for our `done` even after a failure. It is sent once the other starts and stops have
    // ended.
    if (isHeartbeat3Peer(state) && groups.some((group) => isInTransition(group.ownership))) return;
    if (isHeartbeat3Peer(state)) sendAskResources(state, 'done');
    finish(state, { type: 'failed' }, { code: 'group-start-failed', fields });
    return;
  }
  if (isHeartbeat3Peer(state)) return settleHeartbeat3Taking(state, handover, groups);
  const states = groups.map((group) => peerStatementOf(state, group)?.ownership ?? 'stopped');
  // `moving` records that the giver has begun to stop the groups, which replaces the short timeout by the long one.
  if (!handover.moving && states.some((ownership) => ownership !== 'running')) {
    handover.moving = true;
    arm(state.timers, 'handover limit', state.nowUs + handingGiveUpUs);
  }
  // If no group is in transition on either node, the giver has abandoned the handover.
  const underWay = groups.some((group, index) => isMoving(states[index]!) || isInTransition(group.ownership));
  if (handover.moving && !underWay) finish(state, { type: 'failed' }, { code: 'peer-refused', fields: { peer } });
}

/**
 * A Heartbeat 3 peer is unstable while it gives. If it becomes stable again without `done`, it has abandoned the
 * handover.
 */
function settleHeartbeat3Taking(state: NodeState, handover: Handover, groups: readonly GroupState[]): void {
  const isStable = state.peer.report?.stage === 'member';
  if (!isStable && !handover.moving) {
    handover.moving = true;
    arm(state.timers, 'handover limit', state.nowUs + handingGiveUpUs);
  }
  const underWay = groups.some(
    (group) => isInTransition(group.ownership) || isOffered(peerStatementOf(state, group)?.ownership ?? 'stopped'),
  );
  const { peer } = state.options;
  if (!handover.moving || !isStable || underWay) {
    handover.stableSinceUs = undefined;
    return;
  }
  // One of its scripts may also report stability when it ends, so the peer must stay stable for a while.
  handover.stableSinceUs ??= state.nowUs;
  const dueUs = handover.stableSinceUs + askGiveUpUs;
  if (state.nowUs < dueUs) arm(state.timers, 'handover doubt', dueUs);
  else finish(state, { type: 'failed' }, { code: 'peer-refused', fields: { peer } });
}

/** Returns whether the peer is stopping the group or offers it. */
function isMoving(ownership: OwnershipState): boolean {
  return ownership === 'stopping' || ownership === 'unknown' || isOffered(ownership);
}

/** Ends the handover if the event leads back to `idle`, logs the outcome, and replies to the command. */
function finish(state: NodeState, event: HandoverEvent, problem: Problem | undefined): void {
  const { handover } = state;
  step(state, event);
  if (state.handoverPhase.value !== 'idle' || handover === undefined) return;
  state.handover = undefined;
  // The permission to start that a Heartbeat 3 peer gave with its `done` ends with the handover.
  noteTakingEnded(state);
  disarm(state.timers, 'handover again');
  disarm(state.timers, 'handover limit');
  // The failback is tried again.
  if (handover.reason === 'failback' && event.type === 'timeout') state.peer.failbackDue = true;
  const tookMs = (state.nowUs - handover.startedUs) / usPerMs;
  const fields = { scope: handover.scope, reason: handover.reason, tookMs, problem: problem?.code ?? '' };
  state.effects.push({
    type: 'log',
    level: problem === undefined ? 'notice' : 'warning',
    message: { code: problem === undefined ? 'handover-done' : 'handover-failed', fields },
  });
  if (handover.requestId === undefined) return;
  if (problem === undefined)
    state.effects.push({ type: 'reply', requestId: handover.requestId, ok: true, final: true });
  else state.effects.push({ type: 'reply', requestId: handover.requestId, ok: false, problem, final: true });
}

/** Writes the journal record from which the duration of the handover is measured. */
function recordRequest(state: NodeState, reason: 'standby' | 'failback', from: NodeName, to: NodeName): void {
  state.effects.push({ type: 'record', record: { kind: 'handoverRequested', us: state.nowUs, reason, from, to } });
}

function sendAskResources(state: NodeState, info: 'me' | 'other' | 'no' | 'done'): void {
  const { handover } = state;
  const fields = { rsc_hold: handover?.scope ?? 'all', info, pbask: handover?.keys.join(' ') ?? '' };
  // Only a request for the peer's own groups could be mistaken for the failback of an older release.
  const isAmbiguous = info === 'me' && handover?.scope === 'foreign' && !isHeartbeat3Peer(state);
  const leavesData = info === 'me' && state.groups.some((group) => dataSideOf(state, group) === 'self');
  const reason = handover !== undefined && (isAmbiguous || leavesData) ? { pbwhy: handover.reason } : {};
  state.effects.push({ type: 'send', message: messageOf('ask_resources', { ...fields, ...reason }) });
}

/** Moves the handshake to its next phase. */
function step(state: NodeState, event: HandoverEvent): void {
  state.handoverPhase = advance(handoverMachine, state.handoverPhase, event).snapshot;
}
