/**
 * Haresources mode: hands a group to the peer when a check fails here (docs/configure/checks.md), and with
 * auto_failback returns it when the checks of its preferred node pass again. Both are ordinary handovers that the node
 * with the group begins. The peer never takes a group on its own, so a wrong result cannot run one twice.
 */

import { arm } from '../../base/timers.ts';
import { usPerMs, usPerSecond } from '../../base/types.ts';
import { awaitedAttribute } from '../../health/report.ts';
import type { GroupState } from '../groups/group-state.ts';
import { isHandingOver } from '../groups/handover-phase.ts';
import { dataSideOf } from '../groups/withheld.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { lacksReply } from '../ping/service-network.ts';
import { placementsIn } from '../recovery/placement.ts';
import { sides } from '../recovery/recovery-state.ts';
import { serviceOf } from '../recovery/services.ts';
import { isPeerInStandby } from '../standby-state.ts';
import { isOwnerOf, type NodeState } from '../state.ts';
import { isPeerAwaitingUnfencing } from '../storage-access.ts';
import { isReady, mayStayThere } from './carrier.ts';
import { checkMovesOf, checkVerdicts } from './check-verdicts.ts';
import { mayFailBack } from './failback.ts';
import { askStandby, rescue } from './handover.ts';

/** The least time between two requests for one group, in case the handover fails. */
const askAgainUs = 10 * usPerSecond;

/** Called in every settle round. */
export function settleChecks(state: NodeState): void {
  // Without a report of either node, only a failback that was held back can remain to be done.
  const verdictOf =
    checkVerdicts(state) ?? (state.checkMoves?.owed.size ? () => ({ kind: 'free' }) as const : undefined);
  if (verdictOf === undefined) return;
  const { owed, askAgainUs: pauses } = checkMovesOf(state);
  const leaving = new Map<string, string>();
  const returning: string[] = [];
  for (const group of state.groups) {
    const { key } = group;
    if (group.wasMovedByCommand && (state.peer.presence !== 'up' || isPeerInStandby(state)))
      group.wasMovedByCommand = undefined;
    if (group.ownership !== 'running') {
      // The group has arrived there, so the last request has not failed.
      if (peerStatementOf(state, group)?.ownership === 'running') pauses.delete(key);
      if (group.ownership !== 'starting') owed.delete(key);
      else if (!isOwnerOf(state, group) && verdictOf(group).kind === 'wait') owed.add(key);
      continue;
    }
    const verdict = verdictOf(group);
    if (verdict.kind === 'wait' && !isOwnerOf(state, group)) owed.add(key);
    const isDue = verdict.kind === 'free' && owed.has(key) && state.options.autoFailback;
    if ((verdict.kind !== 'leave' && !isDue) || !canMove(state, group)) continue;
    if (verdict.kind === 'leave') leaving.set(key, verdict.cause);
    else returning.push(key);
  }
  if (leaving.size > 0 && give(state, 'check', [...leaving.keys()])) {
    for (const [group, reason] of leaving) {
      const fields = { group, reason, peer: state.options.peer };
      state.effects.push({ type: 'log', level: 'warning', message: { code: 'check-gives', fields } });
    }
  } else if (returning.length > 0 && mayFailBack(state)) give(state, 'failback', returning);
}

/**
 * A host that was sick may boot before the peer has taken its group over. Returns `offer` while its hold lasts, and
 * `wait` until the peer's attributes show whether it has one, but at most for a deadtime.
 */
export function holdAfterBoot(state: NodeState, group: GroupState): 'offer' | 'wait' | undefined {
  if (state.recovery === undefined || group.ranUntilUs !== undefined || !isOwnerOf(state, group)) return undefined;
  if (!canMove(state, group) || isPeerInStandby(state) || dataSideOf(state, group) === 'self') return undefined;
  const untilUs = state.bootUs + state.options.deadtimeMs * usPerMs;
  if (state.attributes.peer.has(awaitedAttribute) && state.nowUs < untilUs) {
    // The timer only makes the rules run again.
    arm(state.timers, `check ${group.key}`, untilUs);
    return 'wait';
  }
  const [service, placementOf] = [serviceOf(state, group.key), placementsIn(state)];
  const [here, there] = sides.map((side) => service && placementOf?.(service, side));
  return here?.kind === 'hold' && here.source === 'host' && there === undefined ? 'offer' : undefined;
}

/** Returns false if the peer could not run the group, or if a lost carrier or ipfail would send it straight back. */
function canMove(state: NodeState, group: GroupState): boolean {
  if (!isReady(state) || group.unmanaged !== undefined || group.disputedSinceUs !== undefined) return false;
  const there = peerStatementOf(state, group);
  if (there?.ownership !== 'stopped' || there.served === false || lacksReply(state, group.key, 'peer')) return false;
  if (!mayStayThere(state) || isPeerAwaitingUnfencing(state)) return false;
  const dueUs = checkMovesOf(state).askAgainUs.get(group.key) ?? 0;
  // The timer only makes the rules run again.
  if (state.nowUs < dueUs) arm(state.timers, `check ${group.key}`, dueUs);
  return state.nowUs >= dueUs;
}

/** Returns whether the handover has begun. If it has not, a later round tries again. */
function give(state: NodeState, reason: 'check' | 'failback', keys: readonly string[]): boolean {
  if (reason === 'check') {
    if (!rescue(state, reason, keys)) return false;
  } else {
    if (isHandingOver(state)) return false;
    askStandby(state, 'all', reason, undefined, keys);
    if (!isHandingOver(state)) return false;
  }
  for (const key of keys) checkMovesOf(state).askAgainUs.set(key, state.nowUs + askAgainUs);
  return true;
}
