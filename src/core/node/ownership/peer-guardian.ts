/**
 * Handles the reports of the peer's guardian: the process that stops the peer's resources when its daemon has died or
 * hangs, and sends the list of groups that it still holds. The ownership gate uses the verdict for each group.
 *
 * While the guardian is stopping a group, this node waits, however long that takes. A group that it no longer lists has
 * stopped for good, and may start here at once. A failed stop counts like any other (safety rule S9, a failed stop
 * blocks every start). A report that is not repeated within the deadtime no longer makes this node wait, and the rules
 * for a silent peer apply.
 *
 * A report is `certain` if it comes from the peer incarnation that we know, and is addressed to ours. Any other may be
 * a replay, and can only make this node wait.
 *
 * Terms:
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - The daemon settles after each event: it applies its rules in rounds until nothing changes.
 * - The key `anyGroup` stands for all groups, and is sent by a guardian that has lost its record of what runs.
 * - A hold is one entry of the guardian's list: a group that it is `stopping`, or whose stop failed (`stopFailed`).
 * - The peer's `presence` is `up`, `silent` (its deadtime has expired), `left` (it shut down cleanly) or `never` (not
 *   heard yet).
 */

import { arm } from '../../base/timers.ts';
import { anyGroup, reportValidUntilUs } from '../../transport/liveness/guardian-report.ts';
import type { GuardianHold } from '../../transport/liveness/guardian-state.ts';
import { type HoldState, stateOfHold } from '../../transport/liveness/guardian-state.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import type { NodeEvent } from '../events.ts';
import type { GuardianVerdict } from '../peer-state.ts';
import type { NodeState } from '../state.ts';
import type { OwnershipRecord } from './ownership-record.ts';
import { noteUnmanaged, unmanagedAtPeer } from './unmanaged-at-peer.ts';

export function handleGuardianReport(state: NodeState, event: Extract<NodeEvent, { type: 'guardianReport' }>): void {
  const { peer, nowUs } = state;
  // A peer that has left cleanly holds nothing, and a peer that is up sends its own reports.
  const isExpected = event.certain
    ? event.generation === peer.generation && peer.presence !== 'left'
    : peer.presence !== 'up';
  if (!isExpected) return;
  const { generation, incarnation, certain, holds } = event;
  const before = peer.guardian;
  // The peer's deadtime is 0 until it has advertised one, so our own is used instead.
  const untilUs = reportValidUntilUs(nowUs, peer.deadtimeMs === 0 ? state.options.deadtimeMs : peer.deadtimeMs);
  peer.guardian = { generation, incarnation, certain, holds, heardUs: nowUs, untilUs };
  // This timer has no handler. It only makes the rules run when the report expires.
  arm(state.timers, 'guardian', untilUs);
  // A guardian that has lost its record of what runs does not know what was left running. Any other guardian lists the
  // `unmanaged` resources that it does not stop, and they are remembered so that they do not start here.
  if (certain && !holds.some(({ key }) => key === anyGroup)) noteUnmanaged(state, event.unmanaged ?? []);
  for (const group of certain ? state.groups : []) {
    const { key } = group.configuration;
    const ownership = holdStateIn(holds, key);
    // A repeated report must not undo an administrator's cleanup.
    if (before?.certain !== true || holdStateIn(before.holds, key) !== ownership) updateFailedStop(group, ownership);
  }
  if (before === undefined || textOf(before.holds) !== textOf(holds)) logGuardianProgress(state, holds);
}

/** Ends the alarm when the guardian's report expires. This runs in every round of the rules. */
export function settleGuardian(state: NodeState): void {
  const { guardian } = state.peer;
  if (guardian === undefined || state.nowUs < guardian.untilUs) return;
  endAlarm(state, 'peer-still-stopping');
  // Groups that it has certainly stopped stay stopped, so such a report is kept. For the rest, the rules for a silent
  // peer apply.
  if (!guardian.certain || guardian.holds.some(({ key }) => key === anyGroup)) state.peer.guardian = undefined;
}

/**
 * Returns what the guardian's report means for one group at this moment: `stopped` permits a start here, `stopping`
 * makes it wait, and `unknown` leaves the decision to the rules for a silent peer.
 */
export function guardianVerdict({ peer, nowUs }: NodeState, { key, isSentToPeer }: OwnershipRecord): GuardianVerdict {
  const { guardian } = peer;
  if (guardian === undefined) return 'unknown';
  const isCurrent = nowUs < guardian.untilUs;
  if (!guardian.certain) return isCurrent ? 'stopping' : 'unknown';
  if (guardian.generation !== peer.generation) return 'unknown';
  const ownership = holdStateIn(guardian.holds, key);
  // The guardian stops what was started there, and may not know of a resource that was migrating there
  // (`isSentToPeer`).
  if (ownership === undefined) return isSentToPeer === true ? 'unknown' : 'stopped';
  if (ownership === 'stopFailed') return 'stopFailed';
  return isCurrent ? 'stopping' : 'unknown';
}

/** Returns whether the guardian is stopping or has stopped every group, so that the peer need not be fenced. */
export function isGuardianStoppingAll(state: NodeState): boolean {
  const { guardian } = state.peer;
  if (guardian === undefined) return false;
  const verdicts = state.groups.map((group) => guardianVerdict(state, group));
  return verdicts.every((ownership) => ownership === 'stopped' || ownership === 'stopping');
}

/** Returns whether the guardian has reported every group as stopped. Nothing can start there afterwards. */
export function guardianHasStoppedAll(state: NodeState): boolean {
  return (
    state.peer.guardian !== undefined && state.groups.every((group) => guardianVerdict(state, group) === 'stopped')
  );
}

/** Discards the report after this node has stalled or rejoined, since it was meant for our former incarnation. */
export function forgetGuardian(state: NodeState): void {
  state.peer.guardian = undefined;
  endAlarm(state, 'peer-still-stopping');
}

function holdStateIn(holds: readonly GuardianHold[], key: string): HoldState | undefined {
  const hold = holds.find((candidate) => candidate.key === key || candidate.key === anyGroup);
  return hold === undefined ? undefined : stateOfHold(hold);
}

/**
 * Sets `stopFailedAtPeer` if the guardian's stop failed, and clears it once the group is no longer listed. While the
 * guardian retries the stop, the flag keeps its value.
 */
function updateFailedStop(group: NodeState['groups'][number], ownership: HoldState | undefined): void {
  if (ownership === 'stopFailed') group.stopFailedAtPeer = true;
  else if (ownership === undefined) group.stopFailedAtPeer = false;
}

const textOf = (holds: readonly GuardianHold[]): string =>
  holds.map((hold) => `${stateOfHold(hold)}:${hold.key}`).join(' ');

function logGuardianProgress(state: NodeState, holds: readonly GuardianHold[]): void {
  const { peer } = state.options;
  const keysIn = (ownership: HoldState): string =>
    holds.flatMap((hold) => (stateOfHold(hold) === ownership ? [hold.key] : [])).join(' ');
  const [stopping, failed] = [keysIn('stopping'), keysIn('stopFailed')];
  if (stopping === '') endAlarm(state, 'peer-still-stopping');
  else {
    const problem = { code: 'peer-still-stopping', fields: { peer, groups: stopping.replace(anyGroup, '') } };
    raiseAlarm(state, problem);
    state.effects.push({ type: 'log', level: 'warning', message: problem });
  }
  if (failed !== '') {
    const message = { code: 'peer-could-not-stop', fields: { peer, groups: failed } };
    state.effects.push({ type: 'log', level: 'critical', message });
  }
  if (holds.length > 0) return;
  const groups = unmanagedAtPeer(state).join(' ');
  const message =
    groups === ''
      ? { code: 'peer-all-stopped', fields: { peer } }
      : { code: 'peer-left-running', fields: { peer, groups } };
  state.effects.push({ type: 'log', level: 'notice', message });
}
