/**
 * Builds the question for the planner (`CrmQuestion` in crm-plan.ts) from the node's state: for each node its
 * membership, resource states, failures and attributes. The coordinator sends it when it needs a plan, and compares its
 * text forms to see whether a plan is still current. Status tools get the same data.
 *
 * Terms:
 * - The planner is the process that stores the CIB and runs the scheduler.
 * - The coordinator is the node that runs the scheduler's plan (Pacemaker's DC).
 * - In crm mode, a group is one resource or Promoted role.
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - `ownership` is the state of a group on one node. `offered` is a stopped group that the other node may start, and
 *   `unknown` a group that may run or is being probed.
 * - A resource is `outdated` if it runs but needs a restart, usually because its parameters have changed.
 * - `awaited` holds the shutdown locks of a node, and `noCarrier` the addresses whose device has no link there.
 * - The peer's `presence` is `up`, `silent` (its deadtime has expired), `left` (it shut down cleanly) or `never` (not
 *   heard yet).
 * - A statement is what the peer's last keepalive reported about one group.
 * - A group with `isShared` is a clone instance, which may run on both nodes at once.
 * - The Promoted role of a clone instance is a group of its own, whose `roleOf` names the instance.
 */

import { compareText } from '../../base/types.ts';
import { withheldAttribute } from '../../scheduler/cluster-state/withheld.ts';
import { hasRecords } from '../attributes/unit-records.ts';
import {
  type CrmAction,
  type CrmFailure,
  type CrmNode,
  type CrmPresence,
  type CrmQuestion,
  isDegradedResult,
} from '../crm-plan.ts';
import type { GroupState } from '../groups/group-state.ts';
import { isKeptAfterRemoval, runsUnconfirmed } from '../groups/maintenance.ts';
import { type Pins, pinsHere } from '../groups/pins.ts';
import { isReloading, needsRestart } from '../groups/reload-parameters.ts';
import { formerAgentNames } from '../groups/renaming/identity.ts';
import { competingPeerStatement } from '../groups/split-brain.ts';
import { isWithheldAtPeer, withheldHere } from '../groups/withheld.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isHeld, type OwnershipState } from '../ownership/ownership-state.ts';
import { guardianHasStoppedAll, guardianVerdict } from '../ownership/peer-guardian.ts';
import type { RemovedResource } from '../ownership/report-state.ts';
import { isUnmanagedOnPeer, mayRunUnmanagedAtPeer, unmanagedAtPeer } from '../ownership/unmanaged-at-peer.ts';
import { quorumOf } from '../quorum.ts';
import { placementsIn } from '../recovery/placement.ts';
import type { Side } from '../recovery/recovery-state.ts';
import { servicesOf } from '../recovery/services.ts';
import { type NodeState, needsProof, stageOf } from '../state.ts';
import { failedUnfencing, failedUnfencingAtPeer, requiresUnfencing } from '../storage-access.ts';
import { traitsOf } from '../traits.ts';
import { noCarrierAt } from './carrier.ts';
import { peerCrmReport } from './coordinator.ts';
import type { CrmState } from './crm-state.ts';
import { ownFailures, peerFailures } from './failures.ts';
import { pinsOnPeer } from './peer-pins.ts';
import { removedHere, removedOnPeer } from './removed-resources.ts';

/** The state that the scheduler is told for each ownership state. It is unrelated to the `presence` of the peer. */
const presences: Readonly<Record<OwnershipState, CrmPresence>> = {
  stopped: 'stopped',
  offered: 'stopped',
  startFailed: 'start-failed',
  running: 'running',
  starting: 'changing',
  stopping: 'changing',
  unknown: 'changing',
  stopFailed: 'stop-failed',
  migrating: 'changing',
  migrated: 'changing',
};

/**
 * Returns the question. `withResources: false` omits the resource states, which take longest to collect and do not
 * count for `situationOf`.
 */
export function questionFor(state: NodeState, crm: CrmState, withResources = true): Omit<CrmQuestion, 'id'> {
  return {
    configuration: state.options.crm?.digest ?? '',
    quorum: quorumOf(state).isQuorate,
    // With a witness, the gate decides whether the end of the peer's lease is proof enough.
    canFence: (state.options.fencing?.devices.length ?? 0) > 0 || state.options.witness !== undefined,
    ...(state.recovery?.orders ? { orders: state.recovery.orders } : {}),
    nodes: [ownNode(state, crm, withResources), peerNode(state, crm, withResources)],
  };
}

/**
 * Returns the question for display, with the actions in progress and the coordinator. Returns `undefined` in
 * haresources mode.
 */
export function situationNow(state: NodeState): CrmQuestion | undefined {
  const { crm } = state;
  if (crm === undefined) return undefined;
  // Building a question updates `peerFailureSeenUs`, so a copy is used below: reading the status must not change the
  // state.
  const question = questionFor(state, { ...crm, peerFailureSeenUs: new Map(crm.peerFailureSeenUs) });
  const nodes = question.nodes.map((node) => ({
    ...node,
    underWay: underWayOn(state, node.name),
    ...removedAgentsField(node.name === state.options.self ? removedHere(state) : peerCrmReport(state)?.removed),
  }));
  // No coordinator is chosen before the first CIB. Scripts wait for one before they commit, so a member is shown.
  const members = nodes.filter((node) => node.state === 'member').map(({ name }) => name);
  const coordinator = crm.coordinator ?? (state.options.awaitsCib === true ? members.sort(compareText)[0] : undefined);
  return {
    id: 0,
    ...question,
    nodes,
    ...(coordinator === undefined ? {} : { coordinator }),
  };
}

const removedAgentsField = (removed: readonly RemovedResource[] = []): Pick<CrmNode, 'removedAgents'> =>
  removed.length === 0 ? {} : { removedAgents: Object.fromEntries(removed.map(({ key, agent }) => [key, agent])) };

/** The action that is shown for each state. */
const actionsByState: Readonly<Partial<Record<OwnershipState, 'start' | 'stop' | 'probe'>>> = {
  starting: 'start',
  stopping: 'stop',
  unknown: 'probe',
};

function underWayOn(state: NodeState, name: string): NonNullable<CrmNode['underWay']> {
  const stopping = name === state.options.self ? [] : removedStoppingOnPeer(state);
  return Object.fromEntries([
    ...stopping.map((key) => [key, 'stop']),
    ...state.groups.flatMap((group) => {
      const ownership = name === state.options.self ? ownState(state, group) : peerOwnership(state, group);
      const action = ownership === undefined ? undefined : actionsByState[ownership];
      return action === undefined ? [] : [[group.key, action]];
    }),
  ]);
}

const removedStoppingOnPeer = (state: NodeState): string[] =>
  removedOnPeer(state).flatMap(({ key, ownership }) => (ownership === 'stopping' ? [key] : []));

/** Returns the actions that are in progress on either node. */
export function actionsInProgress(state: NodeState): CrmAction[] {
  const { self, peer } = state.options;
  const actions = removedStoppingOnPeer(state).map((resource): CrmAction => ({ task: 'stop', resource, node: peer }));
  const add = (resource: string, node: string, ownership: OwnershipState = 'stopped'): void => {
    if (presences[ownership] === 'changing')
      actions.push({ task: actionsByState[ownership] ?? 'migrate', resource, node });
  };
  for (const group of state.groups) {
    // An agent that is applying changed parameters leaves the ownership state at `running`.
    add(group.key, self, isReloading(group) ? 'starting' : ownState(state, group));
    add(group.key, peer, peerOwnership(state, group));
  }
  return actions;
}

/** Without the agent host, the process that runs resource agents, no plan could be carried out. */
export const mayPlan = (state: NodeState): boolean =>
  state.hostReady && !state.groups.some((group) => isInDispute(state, group));

export const isQuiet = (state: NodeState): boolean => mayPlan(state) && actionsInProgress(state).length === 0;

/**
 * Returns whether both nodes run the group after a split brain, and one is about to yield. A plan made now would stop
 * it on both.
 */
function isInDispute(state: NodeState, group: GroupState): boolean {
  // `disputedSinceUs` is set from the discovery of a split brain until its resolution. The competing statement may also
  // be about a role that excludes this one, or about the same resource under another name.
  if (group.disputedSinceUs === undefined) return false;
  const peerState = competingPeerStatement(state, group)?.ownership;
  return peerState === 'running' || peerState === 'starting';
}

/**
 * Returns the question as text, without ages. Two questions with the same basis get the same answer, unless time alone
 * changes it.
 */
export function basisOf({ nodes, ...rest }: Omit<CrmQuestion, 'id'>): string {
  return JSON.stringify({ ...rest, nodes: nodes.map(withoutAges) });
}

/**
 * Returns the basis without what a plan expects to change: the resource states, pins, placements and shutdown locks, and
 * whether an instance has been restarted since its promotion or its Promoted role failed.
 */
export function situationOf({
  nodes,
  inProgress: _actions,
  postponed: _keys,
  ...rest
}: Omit<CrmQuestion, 'id'>): string {
  return JSON.stringify({
    ...rest,
    nodes: nodes.map(({ awaited: _, pinned: _pinned, placements: _placements, ...node }) => ({
      ...withoutAges({ ...node, failures: node.failures.map(withoutRestartMark) }),
      resources: {},
    })),
  });
}

/** The only failed `start` that has `isPresent` is a promotion. */
function withoutRestartMark({ awaitsRestart: _awaited, ...failure }: CrmFailure): CrmFailure {
  const { isPresent: _, ...unmarked } = failure;
  return failure.task === 'start' ? unmarked : failure;
}

function withoutAges({ failures, awaited, ...node }: CrmNode): object {
  // A degraded resource causes no action, so that result must not cause a new plan either.
  const counted = failures.filter((failure) => !isDegradedResult(failure));
  return {
    ...node,
    failures: counted.map(({ ageMs: _, ...failure }) => failure),
    ...(awaited === undefined ? {} : { awaited: Object.keys(awaited) }),
  };
}

/**
 * An unmanaged resource that a probe found running counts as running, even before the peer has confirmed that it may
 * stay.
 */
const ownState = (state: NodeState, group: GroupState): OwnershipState =>
  runsUnconfirmed(state, group) ? 'running' : group.ownership;

const noResources: CrmNode['resources'] = {};

function ownNode(state: NodeState, crm: CrmState, withResources: boolean): CrmNode {
  return {
    name: state.options.self,
    state: stageOf(state) === 'leaving' ? 'leaving' : 'member',
    resources: withResources ? resourcesHere(state) : noResources,
    failures: ownFailures(state, crm),
    attributes: { ...Object.fromEntries(state.attributes.own), ...withheldOn(state, 'self') },
    ...(withResources ? placementsField(state, 'self') : {}),
    ...formerNamesField(formerAgentNames(state)),
    ...unmanagedField(
      stageOf(state),
      state.groups.filter(({ unmanaged }) => unmanaged !== undefined),
    ),
    ...(withResources ? pinnedField(pinsHere(state), (key) => traitsOf(state).isUnmanaged(state, key)) : {}),
    ...awaitedAt(state, crm, state.options.self),
    ...noCarrierAt(crm, state.options.self),
    ...(failedUnfencing(state) === undefined ? {} : notUnfencedField(state, ({ ownership }) => ownership)),
  };
}

function placementsField(state: NodeState, side: Side): Pick<CrmNode, 'placements'> {
  const placementOf = placementsIn(state);
  const found = (placementOf === undefined ? [] : servicesOf(state)).flatMap((service) => {
    const placement = placementOf?.(service, side);
    return placement === undefined ? [] : [[service.keys[0], placement]];
  });
  return found.length === 0 ? {} : { placements: Object.fromEntries(found) };
}

function withheldOn(state: NodeState, side: 'self' | 'peer'): CrmNode['attributes'] {
  const attributes: Record<string, string> = {};
  for (const group of hasRecords(state.attributes) || state.options.crm?.awaitsFencing ? state.groups : []) {
    const [resource] = (group.wanted ?? group.configuration).resources;
    const reason =
      side === 'self' ? withheldHere(state, group, resource) : isWithheldAtPeer(state, group, resource) && 'old-data';
    if (reason) attributes[withheldAttribute(group.key)] = reason;
  }
  return attributes;
}

/** An unmanaged resource needs no pin. */
function pinnedField(pins: Pins, isUnmanaged: (key: string) => boolean): Pick<CrmNode, 'pinned'> {
  const managed = [...pins].filter(([key]) => !isUnmanaged(key));
  return managed.length === 0 ? {} : { pinned: Object.fromEntries(managed) };
}

/** A resource that already runs on that node may stay. So a promoted role is not listed, as its instance would stop. */
function notUnfencedField(
  state: NodeState,
  ownershipOf: (group: GroupState) => OwnershipState | undefined,
): Pick<CrmNode, 'notUnfencedFor'> {
  const isBarred = (group: GroupState): boolean =>
    group.wanted !== undefined &&
    group.configuration.roleOf === undefined &&
    !isHeld(ownershipOf(group) ?? 'stopped') &&
    requiresUnfencing(state, group.key);
  return { notUnfencedFor: state.groups.filter(isBarred).map(({ key }) => key) };
}

const resourcesHere = (state: NodeState): CrmNode['resources'] =>
  Object.fromEntries(
    state.groups.map((group) => [
      group.key,
      needsRestart(state, group) ? 'outdated' : presences[ownState(state, group)],
    ]),
  );

/** `called` maps each resource that was renamed while running to the name that its agent still receives. */
const formerNamesField = (formerNames: CrmNode['called']): Pick<CrmNode, 'called'> =>
  formerNames === undefined ? {} : { called: formerNames };

/**
 * Lists the groups under `pairbeat unmanage`. That ends when the node leaves, so the plan then stops them in order like
 * everything else.
 */
const unmanagedField = (
  stage: string | undefined,
  groups: readonly { readonly key: string }[],
): Pick<CrmNode, 'unmanaged'> =>
  groups.length === 0 || stage === 'leaving' ? {} : { unmanaged: groups.map(({ key }) => key) };

function peerNode(state: NodeState, crm: CrmState, withResources: boolean): CrmNode {
  const peerReport = peerCrmReport(state);
  const isPeerUp = state.peer.presence === 'up';
  return {
    name: state.options.peer,
    state: presenceOfPeer(state),
    resources: withResources ? resourcesAtPeer(state) : noResources,
    failures: peerReport === undefined ? [] : peerFailures(state, crm, peerReport.failures),
    attributes: isPeerUp ? { ...Object.fromEntries(state.attributes.peer), ...withheldOn(state, 'peer') } : {},
    ...(withResources && isPeerUp ? placementsField(state, 'peer') : {}),
    ...formerNamesField(isPeerUp ? peerReport?.formerNames : undefined),
    ...unmanagedFieldOfPeer(state),
    ...(withResources ? pinnedField(pinsOnPeer(state), (key) => isUnmanagedOnPeer(state, key)) : {}),
    ...awaitedAt(state, crm, state.options.peer),
    ...noCarrierAt(crm, state.options.peer),
    ...(failedUnfencingAtPeer(state) === undefined
      ? {}
      : notUnfencedField(state, (group) => peerOwnership(state, group))),
  };
}

/** A peer that is up reports its unmanaged groups. For an absent one, they are the resources that it left running. */
function unmanagedFieldOfPeer(state: NodeState): Pick<CrmNode, 'unmanaged'> {
  const { presence, report } = state.peer;
  if (presence === 'up')
    return unmanagedField(report?.stage, report?.groups.filter(({ unmanaged }) => unmanaged === true) ?? []);
  const leftRunning = state.groups.filter((group) => mayRunUnmanagedAtPeer(state, group));
  return unmanagedField(undefined, leftRunning);
}

/** Returns the resources that wait for that node under `shutdown-lock`, with the age of each lock in milliseconds. */
function awaitedAt({ nowUs }: NodeState, { shutdownLocks = [] }: CrmState, name: string): Pick<CrmNode, 'awaited'> {
  const locks = shutdownLocks.filter(({ node }) => node === name);
  if (locks.length === 0) return {};
  return {
    awaited: Object.fromEntries(locks.map(({ resource, sinceUs }) => [resource, Math.round((nowUs - sinceUs) / 1000)])),
  };
}

const resourcesAtPeer = (state: NodeState): CrmNode['resources'] =>
  Object.fromEntries([
    ...removedOnPeer(state).map(({ key, ownership }) => [key, ownership === 'stopFailed' ? 'stop-failed' : 'running']),
    ...state.groups.flatMap((group) => {
      const presence = presenceAtPeer(state, group);
      return presence === undefined ? [] : [[group.configuration.key, presence]];
    }),
  ]);

/**
 * Returns the peer's state for the scheduler: `gone` if its resources may be taken over, and `lost` if it has to be
 * fenced first. `fencing.proof` is a confirmation that it is off, and `needsProof` means that fencing is configured.
 */
export function presenceOfPeer(state: NodeState): CrmNode['state'] {
  const { peer, fencing } = state;
  if (fencing.proof !== undefined) return 'gone';
  if (peer.presence === 'up') {
    const stage = peer.report?.stage;
    return stage === 'member' || stage === 'leaving' ? stage : 'joining';
  }
  if (peer.presence === 'left') return 'gone';
  if (peer.presence === 'never') return 'never';
  // Without fencing, silence is all that can be known, so the peer counts as gone.
  return needsProof(state) && !guardianHasStoppedAll(state) ? 'lost' : 'gone';
}

/**
 * Returns a resource's state on the peer. For a lost peer the last report counts: it may still run everything but what
 * its guardian has stopped.
 */
function presenceAtPeer(state: NodeState, group: NodeState['groups'][number]): CrmPresence | undefined {
  // A failed stop on the peer is remembered even when the peer is gone, because the resource may still run there.
  if (group.stopFailedAtPeer) return 'stop-failed';
  if (isLeftRunningAtPeer(state, group)) return 'running';
  const mayRun = state.peer.presence === 'silent' && guardianVerdict(state, group) !== 'stopped';
  const ownership =
    mayRun && needsProof(state) && !hasTakenOverOnSilence(state)
      ? peerStatementOf(state, group)?.ownership
      : peerOwnership(state, group);
  if (ownership === undefined) return undefined;
  if (ownership === 'running' && peerCrmReport(state)?.outdated?.includes(group.key) === true) return 'outdated';
  const presence = presences[ownership];
  // An action on a silent peer never reports its end, and the resource may run.
  return presence === 'changing' && state.peer.presence === 'silent' ? 'running' : presence;
}

/**
 * Returns whether fencing was enabled only after this node had taken over from the silent peer. With the peer's last
 * report, the scheduler would find those resources active on both nodes, and stop them here.
 */
const hasTakenOverOnSilence = ({ groups, peer }: NodeState): boolean =>
  groups.some(
    ({ takenUnfenced, evidence }) =>
      takenUnfenced && evidence?.kind === 'unprotected' && evidence.silentSinceUs === peer.silentSinceUs,
  );

/**
 * Returns whether the scheduler is told that the absent peer still runs a resource that it left running as unmanaged.
 * The scheduler would have the peer fenced for a managed resource there. So a clone instance is included only while it
 * is still unmanaged or is promoted. Any other resource is always included, and `unmanagedFieldOfPeer` marks it as
 * unmanaged.
 */
function isLeftRunningAtPeer(state: NodeState, { key, isShared }: GroupState): boolean {
  const leftRunning = unmanagedAtPeer(state);
  if (state.peer.presence === 'up' || !leftRunning.includes(key)) return false;
  if (!isShared || isUnmanagedOnPeer(state, key)) return true;
  return state.groups.some((role) => role.configuration.roleOf === key && mayRunUnmanagedAtPeer(state, role));
}

function peerOwnership(state: NodeState, group: NodeState['groups'][number]): OwnershipState | undefined {
  const statement = state.peer.presence === 'up' ? peerStatementOf(state, group) : undefined;
  // The probe of a removed resource that is kept may never be decided, as in `ownState`.
  const isFound = statement?.probeResult === 'service' || statement?.probeResult === 'address';
  return isFound && statement.ownership === 'unknown' && isKeptAfterRemoval(state, group)
    ? 'running'
    : statement?.ownership;
}
