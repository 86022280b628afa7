/**
 * What the guardian of the peer's dead daemon has said (core/transport/liveness/guardian-report.ts). While it is still stopping, this node
 * waits, however long; what it does not name any more is stopped there for good and may be started here at once; a stop that
 * failed there is as sticky as any (S9). A word that is not repeated within the deadtime is void: then silence is all there is.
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

export function handleGuardianReport(state: NodeState, event: Extract<NodeEvent, { type: 'guardianSaid' }>): void {
  const { peer, nowUs } = state;
  // Somebody who has said goodbye holds nothing, and a peer that is there speaks for itself.
  const isExpected = event.certain
    ? event.generation === peer.generation && peer.presence !== 'left'
    : peer.presence !== 'up';
  if (!isExpected) return;
  const { generation, incarnation, certain, holds } = event;
  const before = peer.guardian;
  const untilUs = reportValidUntilUs(nowUs, peer.deadtimeMs === 0 ? state.options.deadtimeMs : peer.deadtimeMs);
  peer.guardian = { generation, incarnation, certain, holds, heardUs: nowUs, untilUs };
  arm(state.timers, 'guardian', untilUs);
  // A guardian that cannot rely on its inventory does not know what was left running.
  if (certain && !holds.some(({ key }) => key === anyGroup)) noteUnmanaged(state, event.unmanaged ?? []);
  for (const group of certain ? state.groups : []) {
    const { key } = group.configuration;
    const ownership = holdStateIn(holds, key);
    // Said again, it is no news to an operator who has seen to it meanwhile.
    if (before?.certain !== true || holdStateIn(before.holds, key) !== ownership) updateFailedStop(group, ownership);
  }
  if (before === undefined || textOf(before.holds) !== textOf(holds)) logGuardianProgress(state, holds);
}

/** Called after every event: an alarm says what is waited for, as long as it is. */
export function settleGuardian(state: NodeState): void {
  const { guardian } = state.peer;
  if (guardian === undefined || state.nowUs < guardian.untilUs) return;
  endAlarm(state, 'peer-still-stopping');
  // What it had let go of stays so: it was the last word of that incarnation. What it still held is left to the silence.
  if (!guardian.certain || guardian.holds.some(({ key }) => key === anyGroup)) state.peer.guardian = undefined;
}

/** What follows from its word for one group, at this moment. */
export function guardianVerdict({ peer, nowUs }: NodeState, { key, isSentToPeer }: OwnershipRecord): GuardianVerdict {
  const { guardian } = peer;
  if (guardian === undefined) return 'unknown';
  const isCurrent = nowUs < guardian.untilUs;
  if (!guardian.certain) return isCurrent ? 'stopping' : 'unknown';
  if (guardian.generation !== peer.generation) return 'unknown';
  const ownership = holdStateIn(guardian.holds, key);
  // It stops what was started there, and may not know of what was sent there.
  if (ownership === undefined) return isSentToPeer === true ? 'unknown' : 'stopped';
  if (ownership === 'stopFailed') return 'stopFailed';
  return isCurrent ? 'stopping' : 'unknown';
}

/** No device need put an end to a daemon whose guardian is letting go of everything, or has. */
export function isGuardianStoppingAll(state: NodeState): boolean {
  const { guardian } = state.peer;
  if (guardian === undefined) return false;
  const verdicts = state.groups.map((group) => guardianVerdict(state, group));
  return verdicts.every((ownership) => ownership === 'stopped' || ownership === 'stopping');
}

/** Nothing runs there any more, by the last word of the guardian, and nothing can start. */
export function guardianHasStoppedAll(state: NodeState): boolean {
  return (
    state.peer.guardian !== undefined && state.groups.every((group) => guardianVerdict(state, group) === 'stopped')
  );
}

export function forgetGuardian(state: NodeState): void {
  state.peer.guardian = undefined;
  endAlarm(state, 'peer-still-stopping');
}

function holdStateIn(holds: readonly GuardianHold[], key: string): HoldState | undefined {
  const hold = holds.find((candidate) => candidate.key === key || candidate.key === anyGroup);
  return hold === undefined ? undefined : stateOfHold(hold);
}

/** While it is tried again, what was said of it before holds. */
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
