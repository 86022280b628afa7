/** Reads from the status which recoveries would leave nothing stopped. The arbiter chooses among them. */
import { traitsOf } from '../../core/agent-kit/traits.ts';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import { complaintOf, type Fitness, hasServiceComplaint, sicknessOf } from '../../core/health/report.ts';
import { canFenceLivePeer } from '../../core/node/fencing/sick-peer.ts';
import { reportingNameOf } from '../../core/node/groups/replication-reports.ts';
import { isHeld } from '../../core/node/ownership/ownership-state.ts';
import { ownershipOn } from '../../core/node/recovery/services.ts';
import type { NodeState } from '../../core/node/state.ts';
import { wouldKeepLease } from '../../core/node/status/witness-protection.ts';
import { replicationAttribute } from '../../core/replication/report.ts';
import type { Outline } from '../../ports/outlook.ts';
import type { ClusterModel, ClusterResource } from '../../protocol/cluster-model.ts';
import { knownFaultCodes } from '../status/recovery-report.ts';

export interface FitnessParts {
  /** Returns the status that the daemon would give in this state. */
  readonly modelOf: (node: NodeState) => ClusterModel | undefined;
  readonly crm?: { readonly outline: Outline | undefined } | undefined;
}

/** An attribute must hold the list, and one service is reason enough for a rescue. */
const rescuesMax = 32;

export function fitnessIn(node: NodeState, { modelOf, crm }: FitnessParts, isPeerSick: boolean): Fitness | undefined {
  const { options, attributes, groups } = node;
  const hasComplaint = hasServiceComplaint(attributes.hidden);
  // The status is slow to build, and a passive host may stay sick for days.
  const isAllHere = groups.every(({ isShared, ownership }) => isShared || ownership === 'running');
  const mayRescue = isPeerSick && (!isAllHere || node.recovery?.cases.has('peer host') === true);
  if (!mayRescue && !hasComplaint) return undefined;
  const resources = (hasComplaint && modelOf(node)?.resources) || [];
  const failing = groups.filter(({ configuration }) =>
    configuration.resources.some((one) => complaintOf(attributes.hidden, instanceOf(reportingNameOf(one)))),
  );
  const keysIf = (test: (own: ClusterResource, isReadyOn: (name: string) => boolean) => boolean): string[] =>
    failing.flatMap(({ key }) => {
      const own = resources.find((one) => one.key === instanceOf(key));
      const members = resources.filter((one) => one === own || (own?.group !== undefined && one.group === own.group));
      const isReadyOn = (name: string): boolean => members.every(({ on }) => on[name]?.unready === undefined);
      return own !== undefined && test(own, isReadyOn) ? [key] : [];
    });
  return {
    rescues: mayRescue ? rescuesIn(node, modelOf(asIfFenced(node))?.resources ?? []).slice(0, rescuesMax) : [],
    // A restart is a failed monitor, which must lead neither to a ban nor to another action of `on-fail`.
    restarts: keysIf(({ key, on }, isReadyOn) => {
      const { failCount = 0, failureThreshold = Number.POSITIVE_INFINITY } = on[options.self] ?? {};
      return (
        !crm?.outline?.resources[key]?.hasOtherOnFail && failCount + 1 < failureThreshold && isReadyOn(options.self)
      );
    }),
    moves: keysIf((_own, isReadyOn) => isReadyOn(options.peer)),
  };
}

/** The list also has the instances of clones, which run on this node anyway. */
export const rescuesService = ({ groups }: NodeState, fitness: Fitness | undefined): boolean =>
  fitness !== undefined && groups.some(({ key, isShared }) => !isShared && fitness.rescues.includes(instanceOf(key)));

/** Any stop on a sick host may end in fencing, which an unmanaged resource must not suffer. */
function rescuesIn(node: NodeState, resources: readonly ClusterResource[]): string[] {
  if (!resources.every(({ managed }) => managed)) return [];
  const held = new Set(
    node.groups.flatMap(({ key }) => (isHeld(ownershipOn(node, 'peer', key)) ? instanceOf(key) : [])),
  );
  const { self, peer } = node.options;
  const atPeer = resources.filter(({ key }) => held.has(key));
  const nowhere = resources.filter(
    (one) => !held.has(one.key) && one.servingOn.length === 0 && startsWithout(one, peer),
  );
  return [...new Set([...worthTakingOver(atPeer, self, peer), ...nowhere.map(({ key }) => key)])];
}

function startsWithout({ survivesLossOf }: ClusterResource, lost: string): boolean {
  const survival = survivesLossOf[lost];
  return survival?.answer === 'yes' || knownFaultCodes.includes(survival?.code);
}

/** Returns the keys of the resources among `held` that are worth a takeover. An address without its service is not. */
export function worthTakingOver(held: readonly ClusterResource[], self: string, peer: string): string[] {
  // The rest of a group runs without a unit whose data stays behind.
  const staying = held.filter(({ data }) => data !== undefined);
  if (staying.length > 0) {
    const others = held.filter((one) => !staying.includes(one));
    return others.some(({ address }) => address === undefined) ? worthTakingOver(others, self, peer) : [];
  }
  const blocked = held.filter((one) => one.shouldRun && !startsWithout(one, peer));
  if (blocked.length === 0) return held.map(({ key }) => key);
  // The scheduler's outlook follows constraints, but knows nothing of readiness.
  const mayLackService = blocked.some(({ on }) => on[self]?.unready !== undefined);
  return held.flatMap((resource, at) => {
    const { key, group, address, shouldRun } = resource;
    const inGroup = blocked.filter((other) => other.key === key || (group !== undefined && other.group === group));
    if (!shouldRun || inGroup.some((other) => other.key === key || held.indexOf(other) < at)) return [];
    return address !== undefined && (mayLackService || inGroup.length > 0) ? [] : [key];
  });
}

/**
 * Leaves out what does not speak against an attempt: the peer's failed stops and its shutdown, which fencing ends, and a failed device,
 * which is retried. A replica of PostgreSQL or DRBD is judged by its promotion score, which outlasts the stream from a sick primary.
 */
function asIfFenced(node: NodeState): NodeState {
  const { peer, fencing, attributes, groups } = node;
  const reports = groups
    .flatMap(({ isShared, configuration }) => (isShared ? configuration.resources : []))
    .flatMap(({ type, written }) => (traitsOf(type).replication ? [replicationAttribute(written)] : []));
  const others = (values: ReadonlyMap<string, string>): Map<string, string> =>
    new Map([...values].filter(([name]) => !reports.includes(name)));
  const devices: NodeState['fencing']['devices'] = new Map();
  for (const [name, health] of fencing.devices)
    devices.set(name, health.state === 'failing' ? { ...health, state: 'ok' } : health);
  const report = peer.report && {
    ...peer.report,
    stage: peer.report.stage === 'leaving' ? ('member' as const) : peer.report.stage,
    groups: peer.report.groups.map((one) =>
      one.ownership === 'stopFailed' ? { ...one, ownership: 'stopping' as const } : one,
    ),
  };
  // A host with a failed disk stops its services by itself, and that handover needs no vote. A fencing of a slow stop would.
  const needsNoVote =
    sicknessOf(attributes.peerHidden)?.kind === 'failedDisk' &&
    !wouldKeepLease(node, node.options.self) &&
    !canFenceLivePeer(node);
  return {
    ...node,
    ...(needsNoVote && node.lease && { lease: { ...node.lease, ability: 'watchdog' } }),
    peer: { ...peer, report },
    fencing: { ...fencing, devices },
    attributes: { ...attributes, hidden: others(attributes.hidden), peerHidden: others(attributes.peerHidden) },
  };
}
