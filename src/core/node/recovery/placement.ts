/** Says what the verdicts, the complaints and the ledger mean for one service on one node. Both managers follow this. */

import { usPerMs } from '../../base/types.ts';
import { isUnfit, shouldLeave, standingOf, troubleText } from '../../checks/standing.ts';
import { crmResource } from '../../config/crm-configuration.ts';
import { dependenciesOf } from '../../config/resources/dependencies.ts';
import { holdMs } from '../../health/course.ts';
import {
  actionableSymptom,
  awaitedAttribute,
  isHealthFailoverOn,
  reliefAttribute,
  sicknessOf,
} from '../../health/report.ts';
import type { Placement } from '../crm-plan.ts';
import { awaitsDoubtedDevice } from '../fencing/wrong-outlet.ts';
import { findGroup } from '../groups/find-group.ts';
import type { NodeOptions } from '../settings.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { isInTransit } from './cases.ts';
import { checksOn, hasTrouble, hiddenOn } from './complaint.ts';
import { entryOf, nextFailbackUs, writeEntry } from './ledger.ts';
import { otherSide, type Service, type Side, sides } from './recovery-state.ts';
import { holdsAny, serviceOf, servicesOf } from './services.ts';

export type Placements = (service: Service, side: Side) => Placement | undefined;

/** Returns undefined if nothing is in trouble, which is the usual case. */
export function placementsIn(state: NodeState): Placements | undefined {
  const { recovery, options } = state;
  const isDeviceAwaited = awaitsDoubtedDevice(state);
  if (recovery === undefined && !isDeviceAwaited) return undefined;
  const reports = { self: checksOn(state, 'self'), peer: checksOn(state, 'peer') };
  const hosts = { self: hostPlacement(state, 'self'), peer: hostPlacement(state, 'peer') };
  const hasChecks = sides.some((side) => hasTrouble(reports[side]));
  const isAwaited = state.attributes.peer.has(awaitedAttribute);
  const hasEntries = recovery !== undefined && recovery.cases.size + recovery.ledger.size > 0;
  if (!hasChecks && !isAwaited && !isDeviceAwaited && !hosts.self && !hosts.peer && !hasEntries) return undefined;
  const cases = [...(recovery?.cases.values() ?? [])].filter(({ source }) => source !== 'host');
  const causeToLeave = (side: Side, keys: readonly string[]): string | undefined =>
    cases.find(
      (one) =>
        one.side === side &&
        keys.some((key) => one.order?.pending.has(key)) &&
        (one.reason === 'better-host' || isInTransit(state, one)),
    )?.cause;
  /** Returns what delays a failback to `side`, which would otherwise be due. */
  const causeToDelay = ({ together }: Service, side: Side): string | undefined => {
    // Only the arbiter moves a service away from a complaint, because the ledger must count that move.
    const holder = hosts[otherSide(side)];
    if (holder?.kind === 'avoid') return holder.cause;
    const open = cases.find(
      (one) =>
        one.side !== side &&
        (one.source === 'service' || reports[side] === undefined) &&
        one.moving.some((key) => together.includes(key)),
    );
    // If the peer lost its power now, no device could confirm that, and the service would need a command.
    const isUnfenceable = isDeviceAwaited && side === 'peer';
    return open?.cause ?? (isUnfenceable ? `no fence device has reported ${options.peer} as on yet` : undefined);
  };

  return (service, side) => {
    const other = otherSide(side);
    const [host, isOtherSick] = [hosts[side], hosts[other] !== undefined];
    if (host?.kind === 'leave') return host;
    if (hosts[other]?.kind === 'leave') return undefined;
    const cause = causeToLeave(side, service.keys);
    if (cause !== undefined) return { kind: 'leave', source: 'service', cause };
    if (service.isRole || causeToLeave(other, service.together) !== undefined) return undefined;
    const [runs, runsThere] = [holdsAny(state, side, service.keys), holdsAny(state, other, service.keys)];
    const [here, there] = [standingOf(reports[side], service, runs), standingOf(reports[other], service, runsThere)];
    const byCheck = (kind: Placement['kind']): Placement => ({
      kind,
      source: 'check',
      cause: troubleText(here, options[side]),
    });
    const stay = here.troubled.length > 0 ? byCheck('stay') : undefined;
    if (runs) return stay;
    const isWorse = runsThere ? isUnfit(here, there) : reports[other] !== undefined && shouldLeave(here, there);
    if (isWorse && here.troubled.length > 0) return byCheck('avoid');
    if (host !== undefined && (runsThere || !isOtherSick) && (host.kind === 'avoid' || !isReleased(state, service)))
      return host;
    if (holdsAny(state, side, service.together)) return undefined;
    if (isAwaited && runsThere) return { kind: 'hold', source: 'ledger', cause: 'the nodes have only just met' };
    const delay = runsThere && !isReleased(state, service) ? causeToDelay(service, side) : undefined;
    return ledgerHold(state, service, side) ?? (delay ? { kind: 'hold', source: 'delay', cause: delay } : undefined);
  };
}

function hostPlacement(state: NodeState, side: Side): Placement | undefined {
  const [own, other] = [hiddenOn(state, side), hiddenOn(state, otherSide(side))];
  const [sickness, relief = ''] = [isHealthFailoverOn(own) ? sicknessOf(own) : undefined, other.get(reliefAttribute)];
  const on = (kind: Placement['kind'], cause: string): Placement => ({
    kind,
    source: 'host',
    cause: `on ${state.options[side]}, ${cause}`,
  });
  if (sickness?.stage === 'sick')
    return on(relief.includes('move') && actionableSymptom(own, other) ? 'leave' : 'avoid', sickness.cause);
  const isHeld = (sickness?.stage ?? 'suspect') !== 'suspect' || /keep|fence/.test(relief);
  return isHeld ? on('hold', 'a sickness has only just ended') : undefined;
}

/** A failback during the pause could put the service on a failing node that it may not leave. */
function ledgerHold(state: NodeState, { ledgerKey, together }: Service, side: Side): Placement | undefined {
  const { left, count } = entryOf(state, ledgerKey) ?? {};
  if (left?.node === state.options[side]) return { kind: 'hold', source: 'ledger', cause: left.cause };
  if (state.nowUs >= nextFailbackUs(state, ledgerKey) || !holdsAny(state, otherSide(side), together)) return undefined;
  return { kind: 'hold', source: 'ledger', cause: `faults have moved it ${count} times` };
}

function isReleased(state: NodeState, { ledgerKey }: Service): boolean {
  const entry = entryOf(state, ledgerKey);
  return entry?.count === 0 && state.nowUs < entry.lastUs + holdMs * usPerMs;
}

/** Ends the pause and the holds of these groups on both nodes, for an administrator. */
export function endWaits(state: NodeState, keys: readonly string[]): void {
  const isHeld =
    sides.some((side) => hostPlacement(state, side)) ||
    Boolean(state.recovery?.cases.size) ||
    awaitsDoubtedDevice(state);
  for (const key of new Set(keys.flatMap((one) => serviceOf(state, one)?.ledgerKey ?? [])))
    if (isHeld || entryOf(state, key) !== undefined) writeEntry(state, key, { count: 0, lastUs: state.nowUs });
}

/** Only a new location does so, because a forgotten one would undo every rescue. */
export function endWaitsForMoves(state: NodeState, former: NodeOptions): void {
  if ((state.recovery === undefined && !awaitsDoubtedDevice(state)) || former.awaitsCib === true) return;
  // A new member of a group inherits its old locations.
  const known = new Set(former.crm?.resources.flatMap(({ preferences = [] }) => preferences));
  const isNew = (key: string): boolean =>
    crmResource(state.options.crm, key)?.preferences?.some((one) => !known.has(one)) === true;
  endWaits(
    state,
    servicesOf(state).flatMap(({ keys }) => keys.filter(isNew)),
  );
}

/** Returns why this node stops the group. Only a `planned` stop has time to spare. */
export function stopReasonOf(state: NodeState, key: string): 'planned' | 'failure' | 'complaint' | 'alone' {
  if (state.peer.presence !== 'up') return 'alone';
  const together = serviceOf(state, key)?.together ?? [key];
  const needed = dependenciesOf([key], state.options.crm?.stopOrder, 'anyNode').keys();
  const hasFailed = (one: string): boolean => {
    const group = findGroup(state, one);
    return group !== undefined && (group.ownership === 'startFailed' || traitsOf(state).awaitsRecovery(state, group));
  };
  if ([key, ...needed].some(hasFailed)) return 'failure';
  const placementOf = placementsIn(state);
  const isLeaving = (one: string): boolean => {
    const service = serviceOf(state, one);
    return service !== undefined && placementOf?.(service, 'self')?.kind === 'leave';
  };
  return together.some(isLeaving) ? 'complaint' : 'planned';
}
