/** Reads what the sources of both nodes have published (health/report.ts, checks/report.ts) as complaints of one form. */

import { traitsOf } from '../../agent-kit/traits.ts';
import { type CheckReport, readCheckReport } from '../../checks/report.ts';
import { type Standing, shouldLeave, standingOf, troubleText } from '../../checks/standing.ts';
import type { ResourceConfiguration } from '../../config/configuration.ts';
import { instanceOf } from '../../config/crm-configuration.ts';
import { unitOfResource } from '../../config/resources/units.ts';
import {
  actionableSymptom,
  complaintOf,
  fitnessOf,
  hasServiceComplaint,
  isHealthFailoverOn,
  type ServiceComplaint,
  type Symptom,
  sicknessOf,
} from '../../health/report.ts';
import { parseReplicationReport, replicationAttribute } from '../../replication/report.ts';
import { heldAttribute } from '../../volume/report.ts';
import { canFenceLivePeer } from '../fencing/sick-peer.ts';
import { findGroup } from '../groups/find-group.ts';
import type { GroupState } from '../groups/group-state.ts';
import { isAddress } from '../groups/is-address.ts';
import { isUnmanaged } from '../groups/maintenance.ts';
import { reportingNameOf } from '../groups/replication-reports.ts';
import { isHeld, isInTransition, type OwnershipState } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';
import { type Case, otherSide, type Service, type Side } from './recovery-state.ts';
import { holdsAny, ownershipOn, serviceOf, servicesOf } from './services.ts';

export interface Complaint extends ServiceComplaint {
  readonly source: Case['source'];
  /** The services that a move would take from the node. */
  readonly services: readonly Service[];
  /** The resource that a restart concerns. */
  readonly subject?: { readonly key: string; readonly index: number };
  /** `likely`: the host is sick, so a stop gets little time. `doubtful`: it is tried only if nothing can fence. */
  readonly stop: 'works' | 'likely' | 'doubtful' | 'fails';
  readonly canRestart: boolean;
  /** The services for which the other node is the better one. It is undefined if a move would gain nothing. */
  readonly gained: readonly Service[] | undefined;
  /** The same check fails on the other node. */
  readonly isShared?: boolean;
}

/** The published ledger must have room for every service by which a later rescue is judged. */
const countedMax = 64;
const none: ReadonlyMap<string, string> = new Map();

/** The attributes of a peer that has gone or restarted are dropped only at the end of the step. */
export function hiddenOn({ attributes, peer }: NodeState, side: Side): ReadonlyMap<string, string> {
  if (side === 'self') return attributes.hidden;
  return peer.presence === 'up' && attributes.incoming.generation === peer.generation ? attributes.peerHidden : none;
}

export const checksOn = ({ attributes }: NodeState, side: Side): CheckReport | undefined =>
  readCheckReport(side === 'self' ? attributes.own : attributes.peer);

export const hasTrouble = (report: CheckReport | undefined): boolean =>
  [...(report?.checks.values() ?? [])].some(({ state }) => state !== 'passing');

/** Returns the complaints about one node, by a name that stays the same while each lasts. */
export function complaintsAbout(state: NodeState, side: Side): ReadonlyMap<string, Complaint> {
  const found = new Map<string, Complaint>();
  const ofHost = hostComplaint(state, side);
  if (ofHost !== undefined) found.set(`${side} host`, ofHost);
  const [own, other] = [checksOn(state, side), checksOn(state, otherSide(side))];
  const [hasChecks, hasServices] = [hasTrouble(own), hasServiceComplaint(hiddenOn(state, side))];
  if (!hasChecks && !hasServices) return found;
  const ofOther = hiddenOn(state, otherSide(side));
  const isOtherSick = isHealthFailoverOn(ofOther) && sicknessOf(ofOther)?.stage === 'sick';
  const isOtherUsable = state.peer.presence === 'up' && !isOtherSick;
  for (const service of servicesOf(state).filter(({ keys }) => holdsAny(state, side, keys))) {
    const name = `${side} check ${service.keys[0]}`;
    const here = standingOf(own, service, true);
    // The `hold` of the other node's check delays a rescue only after a fault that both nodes had.
    const there = standingOf(other, service, state.recovery?.cases.get(name)?.wasShared !== true);
    if (here.isFaulty || here.isWeakened)
      found.set(name, {
        ...{ source: 'check', stop: 'works', restart: 'never', canRestart: false },
        cause: troubleText(here, state.options[side]),
        services: [service],
        // A node that publishes no checks is not known to be any better.
        gained: isOtherUsable && other !== undefined && shouldLeave(here, there) ? [service] : undefined,
        isShared: there.troubled.some(([check]) => other?.checks.get(check)?.state === 'failing'),
      });
    const ofService = hasServices ? serviceComplaint(state, side, service, isOtherUsable && isFit(there)) : undefined;
    if (ofService !== undefined) found.set(`${side} service ${service.keys[0]}`, ofService);
  }
  return found;
}

const isFit = ({ isKnown, isFaulty }: Standing): boolean => isKnown && !isFaulty;

function serviceComplaint(state: NodeState, side: Side, service: Service, isOtherFit: boolean): Complaint | undefined {
  const { restarts, moves } = fitnessOf(hiddenOn(state, side));
  for (const key of service.keys) {
    const group = findGroup(state, key);
    if (group === undefined || ownershipOn(state, side, key) !== 'running' || isUnmanaged(state, group)) continue;
    for (const [index, resource] of group.configuration.resources.entries()) {
      const on = (where: Side): ServiceComplaint | undefined =>
        complaintOf(
          hiddenOn(state, where),
          where === 'self' ? instanceOf(reportingNameOf(resource)) : nameAtPeer(state, key, resource),
        );
      const reported = on(side);
      if (reported === undefined) continue;
      const canMove = isOtherFit && moves.includes(key) && on(otherSide(side)) === undefined;
      return {
        ...{ source: 'service', stop: 'works', restart: reported.restart, canRestart: restarts.includes(key) },
        cause: `on ${state.options[side]}, ${reported.cause}`,
        services: [service],
        subject: { key, index },
        isUnconfirmed: reported.isUnconfirmed,
        gained: canMove ? [service] : undefined,
      };
    }
  }
  return undefined;
}

/** After a rename, the peer's agent may have another name than the local one. */
function nameAtPeer({ peer }: NodeState, key: string, resource: ResourceConfiguration): string {
  if (resource.kind !== 'call') return reportingNameOf(resource);
  return peer.report?.crm?.formerNames?.[instanceOf(key)] ?? instanceOf(key);
}

function hostComplaint(state: NodeState, side: Side): Complaint | undefined {
  const other = otherSide(side);
  const symptom = actionableSymptom(hiddenOn(state, side), hiddenOn(state, other));
  // Without a report, the peer would seem to hold nothing.
  if (symptom === undefined || !state.peer.fresh || state.peer.report === undefined) return undefined;
  // A service that runs on both nodes would not count as moved, and would then pass the ledger with this order.
  const runsTwice = ({ key, disputedSinceUs }: GroupState): boolean =>
    disputedSinceUs !== undefined &&
    ownershipOn(state, side, key) === 'running' &&
    ownershipOn(state, other, key) !== 'stopFailed';
  if (state.groups.some(runsTwice)) return undefined;
  const { rescues } = fitnessOf(hiddenOn(state, other));
  const isRescued = ({ key }: GroupState): boolean => rescues.includes(instanceOf(key));
  const stuck = state.groups.filter((group) => mustLeave(state, side, group, symptom));
  const canLeave = ({ key }: GroupState): boolean =>
    canFenceLivePeer(state) || ownershipOn(state, side, key) !== 'stopFailed';
  const rescued = stuck.filter((group) => isRescued(group) && canLeave(group));
  // A sick host that holds nothing can still prevent a start, for example if it cannot store a configuration.
  const isBlocking = rescued.length === 0 && symptom.kind !== 'systemd' && awaitingStart(state, side).some(isRescued);
  if (stuck.length === 0 && !isBlocking) return undefined;
  // The fencing of a passive host moves nothing, so the ledger does not delay it.
  const movedWith = (groups: readonly GroupState[]): Service[] =>
    [...new Set(groups.flatMap(({ key }) => serviceOf(state, key) ?? []))].filter(
      ({ keys }) => holdsAny(state, side, keys) && !holdsAny(state, other, keys),
    );
  return {
    ...{ source: 'host', stop: isBlocking ? 'likely' : stopWith(symptom, stuck), restart: 'never', canRestart: false },
    cause: `on ${state.options[side]}, ${symptom.cause}`,
    // A fencing also takes the services that could have stayed.
    services: movedWith([...rescued, ...stuck, ...state.groups]).slice(0, countedMax),
    gained: rescued.length > 0 || isBlocking ? movedWith(rescued) : undefined,
  };
}

/** Returns the groups that run nowhere, unless the other node is at work. */
function awaitingStart(state: NodeState, side: Side): readonly GroupState[] {
  const onOther = ({ key }: GroupState): OwnershipState => ownershipOn(state, otherSide(side), key);
  if (state.groups.some((group) => isInTransition(onOther(group)))) return [];
  return state.groups.filter(
    (group) => !group.isShared && !isHeld(onOther(group)) && !isHeld(ownershipOn(state, side, group.key)),
  );
}

function stopWith({ kind }: Symptom, stuck: readonly GroupState[]): Complaint['stop'] {
  if (kind === 'failedDisk' || stuck.every(({ configuration }) => configuration.resources.every(isAddress)))
    return 'likely';
  return kind === 'hungDisk' || kind === 'memory' ? 'doubtful' : 'fails';
}

/**
 * A clone instance may stay, and so may a unit that runs beside a silent systemd, unless an action on it is stuck. A replica
 * must go if its host is too sick to outdate it.
 */
function mustLeave(state: NodeState, side: Side, group: GroupState, { kind }: Symptom): boolean {
  const ownership = ownershipOn(state, side, group.key);
  const isChanging = ['starting', 'stopping', 'stopFailed'].includes(ownership);
  if (kind === 'systemd') return isChanging && group.configuration.resources.some((one) => unitOfResource(one));
  if (isChanging || !isHeld(ownership)) return isChanging;
  const other = otherSide(side);
  if (group.isShared === true) return awaitsPeerCopy(hiddenOn(state, other), group);
  return ownershipOn(state, other, group.key) !== 'running';
}

/** Whether the writes of this group wait until the peer is known to have given up its copy. */
export const awaitsPeerCopy = (attributes: ReadonlyMap<string, string>, { configuration }: GroupState): boolean =>
  configuration.resources.some(
    (resource) =>
      traitsOf(resource.type).replication === 'drbd' &&
      attributes.get(heldAttribute(reportingNameOf(resource))) === '1' &&
      parseReplicationReport(attributes.get(replicationAttribute(reportingNameOf(resource))) ?? '').state ===
        'disconnected',
  );
