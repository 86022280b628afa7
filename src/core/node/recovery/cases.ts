/**
 * Gives each complaint to the arbiter, and carries out the verdict. A restart is a failure of the resource. A move is an
 * order, which the manager of each mode reads through placement.ts. A sick peer learns of its verdict from an attribute.
 */
import { arm, disarm } from '../../base/timers.ts';
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import { checkListAttribute } from '../../checks/report.ts';
import { holdMs } from '../../health/course.ts';
import {
  awaitedAttribute,
  hasServiceComplaint,
  isHealthFailoverOn,
  isStall,
  ledgerAttribute,
  type Relief,
  reliefAttribute,
  sicknessAttribute,
  sicknessOf,
} from '../../health/report.ts';
import { changeAttribute } from '../attributes/attributes.ts';
import { canFenceLivePeer } from '../fencing/sick-peer.ts';
import { findGroup } from '../groups/find-group.ts';
import { failResource } from '../groups/monitor.ts';
import type { Manager } from '../manager.ts';
import { type NodeState, stageOf } from '../state.ts';
import { arbitrate, never, restartUs, stopUs, type Verdict } from './arbiter.ts';
import { type Complaint, checksOn, complaintsAbout, hasTrouble, hiddenOn } from './complaint.ts';
import {
  countOf,
  followNewKeys,
  forgetLeft,
  nextFailbackUs,
  nextMoveUs,
  publishLedger,
  readLedgers,
  writeEntry,
} from './ledger.ts';
import {
  type Case,
  createRecovery,
  isLeftOnSickHost,
  otherSide,
  type RecoveryState,
  type Service,
  type Side,
  sides,
} from './recovery-state.ts';
import { holdsAny, ownCaseOf, ownershipOn, serviceOf } from './services.ts';

const timer = 'recovery';
/** In this time every probe runs again, after a short symptom of the host that is to take over. */
const confirmUs = 5 * usPerSecond;
/** Symptoms that overlap for so long may have one cause, which ends sooner on one host. */
const sharedUs = 12 * usPerSecond;
/** A host's symptom explains the complaint of its service for a while, in which the host may turn out to be sick. */
const excuseUs = { longest: 30 * usPerSecond, afterwards: 10 * usPerSecond } as const;
/** A watchdog resets its host within two deadtimes of the request, even if the sickness has ended meanwhile. */
const deadtimesUntilSilence = 4;
const causeMax = 200;

/** Called in every settle round. */
export function settleRecovery(state: NodeState, manager: Manager): void {
  if (state.recovery === undefined && !sides.some((side) => hasAnythingToRead(state, side))) return;
  state.recovery ??= createRecovery();
  const { recovery } = state;
  readLedgers(state, recovery);
  followNewKeys(state, recovery);
  noteSymptoms(state, recovery);
  for (const one of recovery.cases.values()) {
    countArrivals(state, one);
    if (one.reason === 'better-host') one.movingUs = state.nowUs;
  }
  const dueUs = [...recovery.ledger.keys()].flatMap((key) => [nextMoveUs(state, key), nextFailbackUs(state, key)]);
  const open = new Set<Case>();
  let relief: Relief | undefined;
  for (const side of stageOf(state) === 'member' ? sides : [])
    for (const [name, complaint] of complaintsAbout(state, side)) {
      const { source, cause } = complaint;
      const one = recovery.cases.get(name) ?? { side, source, cause, moving: [], sinceUs: state.nowUs };
      recovery.cases.set(name, one);
      open.add(one);
      const verdict = decide(state, recovery, one, complaint);
      carryOut(state, recovery, one, complaint, verdict, manager);
      one.waitsUntilUs = verdict.action === 'wait' && verdict.untilUs !== never ? verdict.untilUs : undefined;
      if ('untilUs' in verdict) dueUs.push(verdict.untilUs);
      if (source === 'host' && side === 'peer') relief = reliefOf(one, complaint, verdict);
    }
  for (const [name, one] of recovery.cases) {
    // A source may withdraw its complaint only after the restart has ended.
    const isRestarting = state.nowUs < (one.restartedUs ?? -never) + restartUs;
    if (!open.has(one)) one.reason = undefined;
    if (!open.has(one) && !isRestarting) one.restartedUs = undefined;
    if (!isOrderKept(state, one, open.has(one))) one.order = undefined;
    if (one.order !== undefined) dueUs.push(lastStopUs(one), one.fencingUntilUs ?? 0);
    else if (!open.has(one) && !isRestarting) recovery.cases.delete(name);
    if (isRestarting) dueUs.push(one.restartedUs! + restartUs);
  }
  forgetRepairedNodes(state, recovery);
  publishLedger(state, recovery);
  const heldUntilUs = (recovery.peerSickUs ?? -never) + holdMs * usPerMs;
  const { hidden } = state.attributes;
  if (state.nowUs < heldUntilUs && isHealthFailoverOn(hidden) && sicknessOf(hidden)?.stage !== 'sick')
    relief ??= 'keep';
  changeAttribute(state, { name: reliefAttribute, isHidden: true, ...(relief && { value: relief }) });
  const nextUs = Math.min(...[...dueUs, recovery.isPeerSick ? never : heldUntilUs].filter((us) => us > state.nowUs));
  if (nextUs === never) disarm(state.timers, timer);
  else arm(state.timers, timer, nextUs);
}

/** Whether this group would be restarted or moved now if its source confirmed the complaint. */
export const awaitsConfirmation = (state: NodeState, key: string): boolean =>
  ownCaseOf(state, key)?.reason === 'unconfirmed';

function hasAnythingToRead(state: NodeState, side: Side): boolean {
  const [hidden, { own, peer }] = [hiddenOn(state, side), state.attributes];
  if ((side === 'self' ? own : peer).has(checkListAttribute) && hasTrouble(checksOn(state, side))) return true;
  const names = [sicknessAttribute, ledgerAttribute, reliefAttribute];
  return peer.has(awaitedAttribute) || names.some((name) => hidden.has(name)) || hasServiceComplaint(hidden);
}

/** Time passes without steps, so a state that the last step saw has lasted until now. */
function noteSymptoms(state: NodeState, recovery: RecoveryState): void {
  const { nowUs } = state;
  const [own, peer] = sides.map((side) => sicknessOf(hiddenOn(state, side))?.stage ?? 'recovering');
  const hasSymptom = { self: own !== 'recovering', peer: peer !== 'recovering' };
  for (const side of sides) if (hasSymptom[side] || recovery.hasSymptom[side]) recovery.symptomUs[side] = nowUs;
  recovery.hasSymptom = hasSymptom;
  if (nowUs - (recovery.bothSinceUs ?? nowUs) >= sharedUs) recovery.sharedUntilUs = nowUs + holdMs * usPerMs;
  recovery.bothSinceUs = hasSymptom.self && hasSymptom.peer ? (recovery.bothSinceUs ?? nowUs) : undefined;
  if (recovery.isPeerSick || peer === 'sick') recovery.peerSickUs = nowUs;
  recovery.isPeerSick = peer === 'sick' || (recovery.isPeerSick && state.peer.presence !== 'up');
}

function decide(state: NodeState, recovery: RecoveryState, one: Case, complaint: Complaint): Verdict {
  const { nowUs } = state;
  const { gained, source } = complaint;
  // A complaint that returns after a restart has had its wait already.
  if (one.reason === undefined && one.restartedUs === undefined) one.sinceUs = nowUs;
  if (complaint.isShared) one.wasShared = true;
  const symptomUs = recovery.symptomUs[source === 'host' ? otherSide(one.side) : one.side] ?? -never;
  const excusedUntilUs = {
    host: Math.max(symptomUs + confirmUs, recovery.sharedUntilUs),
    service: Math.min(one.sinceUs + excuseUs.longest, symptomUs + excuseUs.afterwards),
    check: 0,
  }[source];
  const isStalled = isStall(sicknessOf(hiddenOn(state, one.side)));
  const earliestUs = gained?.length ? Math.min(...gained.map(({ ledgerKey }) => nextMoveUs(state, ledgerKey))) : 0;
  // The peer's count of the last move may arrive after the order.
  const orderedUs = source === 'host' || isInTransit(state, one) ? one.order?.atUs : undefined;
  return arbitrate({
    ...{ complaint, nowUs, sinceUs: one.sinceUs, restartedUs: one.restartedUs, orderedUs },
    // A restart in a stall of both hosts would stall too, and could end in a fencing.
    stalledUntilUs:
      source === 'service' && isStalled ? Math.max(excusedUntilUs, recovery.sharedUntilUs) : excusedUntilUs,
    // A stop on a host with a symptom may fail, and end in the fencing that the ledger forbids.
    canRestart:
      complaint.canRestart &&
      !isLeftOnSickHost(recovery, one.side) &&
      !(recovery.hasSymptom[one.side] && isPaused(state, complaint)),
    canPeerServe: gained !== undefined,
    canFence: canFenceLivePeer(state),
    nextMoveUs: earliestUs,
  });
}

const isPaused = (state: NodeState, { services }: Complaint): boolean =>
  services.some(({ ledgerKey }) => state.nowUs < nextMoveUs(state, ledgerKey));

function carryOut(
  state: NodeState,
  recovery: RecoveryState,
  one: Case,
  { source, cause, services, gained, subject }: Complaint,
  { action, reason }: Verdict,
  manager: Manager,
): void {
  const { nowUs } = state;
  const isNew = reason !== one.reason;
  Object.assign(one, { reason, cause, moving: (gained ?? services).map(({ keys }) => keys[0]!) });
  const isDamped = reason === 'moved-too-often';
  const [first] = services;
  const isNotable = action === 'fence' || (first !== undefined && (action !== 'wait' || isDamped));
  // The log of a sick host may be lost.
  if (isNew && isNotable && one.side === (source === 'host' ? 'peer' : 'self')) {
    const count = first && isDamped && { count: countOf(state, first.ledgerKey) };
    const fields = { ...(first ? { group: first.id, action } : { action: 'fencePeer' }), reason, cause, ...count };
    state.effects.push({ type: 'log', level: 'warning', message: { code: 'recovery-decided', fields } });
  }
  // The fault has followed the service, so the node that it has left is not its cause.
  if (isDamped) for (const { ledgerKey } of services) forgetLeft(state, recovery, ledgerKey);
  if (action === 'restart') {
    one.restartedUs = nowUs;
    const group = one.side === 'self' ? findGroup(state, subject?.key) : undefined;
    if (group !== undefined) failResource(state, group, subject!.index, cause, manager);
  }
  const ranOf = ({ keys }: Service): string[] => keys.filter((key) => ownershipOn(state, one.side, key) === 'running');
  // A resource that can follow only later gets the whole time for its stop.
  if (source === 'host' && action === 'wait' && one.order && !isInTransit(state, one)) one.order.atUs = nowUs;
  if (action === 'fence') one.fencingUntilUs = nowUs + deadtimesUntilSilence * state.options.deadtimeMs * usPerMs;
  if (action !== 'move' && action !== 'fence') return;
  if (one.order === undefined) {
    one.order = { atUs: nowUs, mayFence: source === 'host', peerGeneration: state.peer.generation, pending: new Map() };
    recovery.orders += 1;
  } else if (source !== 'host') return;
  // A service that was on its way to a sick host joins the order later.
  for (const each of services)
    if (!one.order.pending.has(each.keys[0]!))
      one.order.pending.set(each.keys[0]!, { count: countOf(state, each.ledgerKey), ran: ranOf(each) });
}

/** Stops that have been ordered continue, even if the rest of them is no longer worth a fencing. */
function reliefOf({ order }: Case, { stop }: Complaint, { action, reason }: Verdict): Relief | undefined {
  if (action === 'fence') return reason === 'stop-overdue' ? 'move fence' : 'fence';
  return action === 'move' || (order !== undefined && stop === 'likely') ? 'move' : undefined;
}

export const isInTransit = (state: NodeState, { side, order }: Case): boolean =>
  [...(order?.pending.values() ?? [])].some(({ ran }) =>
    ran.some((key) => ownershipOn(state, side, key) !== 'running'),
  );

/** A host that was reset may be back before it has counted as silent. A move to that host then continues. */
const isPeerGone = ({ peer }: NodeState, { side, order }: Case): boolean =>
  peer.presence !== 'up' || (side === 'peer' && peer.generation !== order?.peerGeneration);

/** The reports of the peer's new daemon show whether its host was reset, or still runs the services. */
function awaitsPeerReport(state: NodeState, { side, order }: Case): boolean {
  const { peer } = state;
  if (side !== 'peer' || peer.presence !== 'up' || peer.generation === order?.peerGeneration) return false;
  return !peer.fresh || [...(order?.pending.keys() ?? [])].some((key) => ownershipOn(state, side, key) === 'unknown');
}

/** Lost packets can delay the stops of a move, so they may still begin after the verdict has changed. */
const lastStopUs = ({ order, movingUs = 0 }: Case): Microseconds => Math.max(order!.atUs, movingUs) + stopUs;

/** A complaint may end before the move that it has caused has begun, and that move still counts. */
function isOrderKept(state: NodeState, one: Case, isOpen: boolean): boolean {
  const { order, source, reason } = one;
  if (order === undefined) return false;
  if (isPeerGone(state, one)) return awaitsPeerReport(state, one);
  if (source === 'host' && (isOpen || state.fencing.fencesSickPeer)) return true;
  if (order.pending.size === 0) return false;
  if (state.nowUs < (one.fencingUntilUs ?? 0)) return true;
  // A failed stop that nothing fences would keep the order for ever, and a later complaint would pass the ledger with it.
  const isStuck = (key: string): boolean => ownershipOn(state, one.side, key) === 'stopFailed';
  if (source === 'host' && [...order.pending.values()].every(({ ran }) => ran.some(isStuck))) return false;
  return reason === 'better-host' || isInTransit(state, one) || state.nowUs < lastStopUs(one);
}

/** Both nodes count a move, and whichever does so first gives the other its entry. */
function countArrivals(state: NodeState, one: Case): void {
  const { nowUs, peer, options } = state;
  const { side, source, cause, order } = one;
  if (order === undefined || awaitsPeerReport(state, one)) return;
  const isLost = isPeerGone(state, one);
  order.mayFence ||= !isLost && isInTransit(state, one);
  for (const [key, pending] of order.pending) {
    const service = serviceOf(state, key);
    if (service === undefined) continue;
    // A cleanup during the move ends the earlier count.
    const count = Math.min(pending.count, countOf(state, service.ledgerKey));
    order.pending.set(key, { ...pending, count });
    const hasArrived = !holdsAny(state, side, service.keys) && holdsAny(state, otherSide(side), service.keys);
    const hasStayed = pending.ran.length > 0 && pending.ran.every((one) => ownershipOn(state, side, one) === 'running');
    if (isLost ? side !== 'peer' || !order.mayFence || hasStayed : !hasArrived) continue;
    order.pending.delete(key);
    if (countOf(state, service.ledgerKey) > count) continue;
    const generation = side === 'self' ? state.generation : peer.generation;
    const left = { node: options[side], generation, cause: cause.slice(0, causeMax) };
    const isUnwatched = source === 'service' && !service.isRole;
    writeEntry(state, service.ledgerKey, { count: count + 1, lastUs: nowUs, ...(isUnwatched && { left }) });
  }
}

/** A node counts as repaired once it runs the service again, or has restarted. */
function forgetRepairedNodes(state: NodeState, recovery: RecoveryState): void {
  for (const [key, { left }] of recovery.ledger) {
    if (left === undefined || stageOf(state) !== 'member' || left.node !== state.options.self) continue;
    const together = serviceOf(state, key)?.together ?? [];
    const hasReturned = holdsAny(state, 'self', together) && !holdsAny(state, 'peer', together);
    const isLeaving = [...recovery.cases.values()].some(({ order }) => order !== undefined);
    if (left.generation !== state.generation || together.length === 0 || (hasReturned && !isLeaving))
      forgetLeft(state, recovery, key);
  }
}
