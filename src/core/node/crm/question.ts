/** The situation as the planner is asked about it. */

import { type CrmNode, type CrmPresence, type CrmQuestion, isComplaint } from '../crm-plan.ts';
import { formerNamesHere } from '../groups/called.ts';
import type { GroupState } from '../groups/group-state.ts';
import { runsUnconfirmed } from '../groups/maintenance.ts';
import { isTakingIn, needsRestart } from '../groups/new-parameters.ts';
import { claimAtPeer } from '../groups/split.ts';
import { statementOf } from '../holdings/facts.ts';
import { guardianVerdict, hasLetGoOfAll } from '../holdings/guardian-said.ts';
import type { OwnershipState } from '../holdings/letters.ts';
import { isUnmanagedOnPeer, mayRunUnmanagedAtPeer, unmanagedAtPeer } from '../holdings/unmanaged-at-peer.ts';
import { quorumOf } from '../quorum.ts';
import { type NodeState, needsProof, stageOf } from '../state.ts';
import { noCarrierAt } from './carrier.ts';
import { peerWord } from './coordinator.ts';
import type { CrmState } from './crm-state.ts';
import { ownFailures, peerFailures } from './failures.ts';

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

/** `withResources`: what runs where, which takes the longest to find out and does not count for `situationOf`. */
export function questionFor(state: NodeState, crm: CrmState, withResources = true): Omit<CrmQuestion, 'id'> {
  return {
    configuration: state.options.crm?.digest ?? '',
    quorum: quorumOf(state).isQuorate,
    canFence: state.options.fencing !== undefined && state.options.fencing.devices.length > 0,
    nodes: [ownNode(state, crm, withResources), peerNode(state, crm, withResources)],
  };
}

/** The same for somebody who only looks; `undefined`: this node has no part in crm mode. */
export function situationNow(state: NodeState): CrmQuestion | undefined {
  const { crm } = state;
  // To look must change nothing that a step goes by.
  if (crm === undefined) return undefined;
  const { coordinator } = crm;
  const question = questionFor(state, { ...crm, heardUs: new Map(crm.heardUs) });
  const nodes = question.nodes.map((node) => ({ ...node, underWay: underWayOn(state, node.name) }));
  return {
    id: 0,
    ...question,
    nodes,
    ...(coordinator === undefined ? {} : { coordinator }),
  };
}

const ways: Readonly<Partial<Record<OwnershipState, 'start' | 'stop' | 'look'>>> = {
  starting: 'start',
  stopping: 'stop',
  unknown: 'look',
};

function underWayOn(state: NodeState, name: string): NonNullable<CrmNode['underWay']> {
  return Object.fromEntries(
    state.groups.flatMap((group) => {
      const ownership = name === state.options.self ? ownState(state, group) : peerOwnership(state, group);
      const way = ownership === undefined ? undefined : ways[ownership];
      return way === undefined ? [] : [[group.key, way]];
    }),
  );
}

/** Nothing is under way on either node, so that the answer will still fit when it comes. */
export function isQuiet(state: NodeState): boolean {
  if (!state.hostReady) return false;
  const isBusy = (ownership: OwnershipState | undefined): boolean =>
    ownership !== undefined && presences[ownership] === 'changing';
  return state.groups.every(
    (group) =>
      !isBusy(ownState(state, group)) &&
      !isTakingIn(group) &&
      !isBusy(peerOwnership(state, group)) &&
      !isInDispute(state, group),
  );
}

/** Both run it after a split, and one of them is about to yield: a plan would stop it on both. */
function isInDispute(state: NodeState, group: GroupState): boolean {
  if (group.disputedSinceUs === undefined) return false;
  const theirs = claimAtPeer(state, group)?.ownership;
  return theirs === 'running' || theirs === 'starting';
}

/** As text: two questions with the same have the same answer, unless time changes it. */
export function basisOf({ nodes, ...rest }: Omit<CrmQuestion, 'id'>): string {
  return JSON.stringify({ ...rest, nodes: nodes.map(withoutAges) });
}

/** Everything but what runs where: a plan expects that to change. */
export function situationOf({ nodes, ...rest }: Omit<CrmQuestion, 'id'>): string {
  return JSON.stringify({
    ...rest,
    nodes: nodes.map(({ awaited: _, ...node }) => ({ ...withoutAges(node), resources: {} })),
  });
}

function withoutAges({ failures, awaited, ...node }: CrmNode): object {
  const counted = failures.filter((failure) => !isComplaint(failure));
  return {
    ...node,
    failures: counted.map(({ ageMs: _, ...failure }) => failure),
    ...(awaited === undefined ? {} : { awaited: Object.keys(awaited) }),
  };
}

const ownState = (state: NodeState, group: GroupState): OwnershipState =>
  runsUnconfirmed(state, group) ? 'running' : group.ownership;

const nothing: CrmNode['resources'] = {};

function ownNode(state: NodeState, crm: CrmState, withResources: boolean): CrmNode {
  return {
    name: state.options.self,
    state: stageOf(state) === 'leaving' ? 'leaving' : 'member',
    resources: withResources ? resourcesHere(state) : nothing,
    failures: ownFailures(state, crm),
    attributes: Object.fromEntries(state.attributes.own),
    ...calledOtherwise(formerNamesHere(state)),
    ...byHand(
      stageOf(state),
      state.groups.filter(({ unmanaged }) => unmanaged !== undefined),
    ),
    ...awaitedAt(state, crm, state.options.self),
    ...noCarrierAt(crm, state.options.self),
  };
}

const resourcesHere = (state: NodeState): CrmNode['resources'] =>
  Object.fromEntries(
    state.groups.map((group) => [
      group.key,
      needsRestart(state, group) ? 'outdated' : presences[ownState(state, group)],
    ]),
  );

const calledOtherwise = (called: CrmNode['called']): Pick<CrmNode, 'called'> =>
  called === undefined ? {} : { called };

/** Work by hand ends when its node leaves: the plan stops that in its turn, like everything else there. */
const byHand = (stage: string | undefined, groups: readonly { readonly key: string }[]): Pick<CrmNode, 'unmanaged'> =>
  groups.length === 0 || stage === 'leaving' ? {} : { unmanaged: groups.map(({ key }) => key) };

function peerNode(state: NodeState, crm: CrmState, withResources: boolean): CrmNode {
  const word = peerWord(state);
  const isThere = state.peer.presence === 'up';
  return {
    name: state.options.peer,
    state: presenceOfPeer(state),
    resources: withResources ? resourcesAtPeer(state) : nothing,
    failures: word === undefined ? [] : peerFailures(state, crm, word.failures),
    attributes: isThere ? Object.fromEntries(state.attributes.peer) : {},
    ...calledOtherwise(isThere ? word?.called : undefined),
    ...(isThere
      ? byHand(state.peer.report?.stage, state.peer.report?.groups.filter(({ unmanaged }) => unmanaged === true) ?? [])
      : byHand(
          undefined,
          state.groups.filter((group) => mayRunUnmanagedAtPeer(state, group)),
        )),
    ...awaitedAt(state, crm, state.options.peer),
    ...noCarrierAt(crm, state.options.peer),
  };
}

function awaitedAt({ nowUs }: NodeState, { waiting = [] }: CrmState, name: string): Pick<CrmNode, 'awaited'> {
  const there = waiting.filter(({ node }) => node === name);
  if (there.length === 0) return {};
  return {
    awaited: Object.fromEntries(there.map(({ resource, sinceUs }) => [resource, Math.round((nowUs - sinceUs) / 1000)])),
  };
}

const resourcesAtPeer = (state: NodeState): CrmNode['resources'] =>
  Object.fromEntries(
    state.groups.flatMap((group) => {
      const said = presenceAtPeer(state, group);
      return said === undefined ? [] : [[group.configuration.key, said]];
    }),
  );

function presenceOfPeer(state: NodeState): CrmNode['state'] {
  const { peer, fencing } = state;
  if (fencing.proof !== undefined) return 'gone';
  if (peer.presence === 'up') {
    const stage = peer.report?.stage;
    return stage === 'member' ? 'member' : stage === 'leaving' ? 'leaving' : 'joining';
  }
  if (peer.presence === 'left') return 'gone';
  if (peer.presence === 'never') return 'never';
  // Without fencing there is nothing better to know than its silence.
  return needsProof(state) && !hasLetGoOfAll(state) ? 'lost' : 'gone';
}

/** Of a lost node its last word counts: it may still run all of that, but for what its guardian has stopped. */
function presenceAtPeer(state: NodeState, group: NodeState['groups'][number]): CrmPresence | undefined {
  if (group.stuckAtPeer) return 'stop-failed';
  if (isLeftRunningAtPeer(state, group)) return 'running';
  const mayRun = state.peer.presence === 'silent' && guardianVerdict(state, group) !== 'stopped';
  const ownership = mayRun && needsProof(state) ? statementOf(state, group)?.ownership : peerOwnership(state, group);
  if (ownership === undefined) return undefined;
  if (ownership === 'running' && peerWord(state)?.outdated?.includes(group.key) === true) return 'outdated';
  const said = presences[ownership];
  return said === 'changing' && state.peer.presence === 'silent' ? 'running' : said;
}

/**
 * The scheduler would have the absent peer fenced for a managed resource that runs there. So it learns of a clone instance there only
 * while that is unmanaged or promoted, and all else that the peer left running is passed to it as unmanaged (planner/unmanaged.ts).
 */
function isLeftRunningAtPeer(state: NodeState, { key, isShared }: GroupState): boolean {
  const left = unmanagedAtPeer(state);
  if (state.peer.presence === 'up' || !left.includes(key)) return false;
  if (!isShared || isUnmanagedOnPeer(state, key)) return true;
  return state.groups.some((role) => role.configuration.roleOf === key && mayRunUnmanagedAtPeer(state, role));
}

function peerOwnership(state: NodeState, group: NodeState['groups'][number]): OwnershipState | undefined {
  return state.peer.presence === 'up' ? statementOf(state, group)?.ownership : undefined;
}
