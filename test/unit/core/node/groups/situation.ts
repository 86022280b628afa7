/** Builds the state of a node directly, so that a test can ask one rule about one situation without running the others. */
import { assert } from '../../../../../src/core/base/assert.ts';
import { groupKey } from '../../../../../src/core/base/types.ts';
import type { CrmConfiguration } from '../../../../../src/core/config/crm-configuration.ts';
import { ownershipOfMachineState } from '../../../../../src/core/node/groups/group-machine.ts';
import type { GroupState, Probe } from '../../../../../src/core/node/groups/group-state.ts';
import type { GroupStatement } from '../../../../../src/core/node/ownership/report-state.ts';
import type { NodeOptions } from '../../../../../src/core/node/settings.ts';
import { createNode, type NodeState } from '../../../../../src/core/node/state.ts';
import { node1, nodeOptions, resourceOf } from '../lone-node.ts';

export interface GroupSituation {
  readonly is?: GroupState['snapshot']['value'];
  /** A probe has found the group running. */
  readonly found?: Partial<Probe>;
  /** By default the peer reports the group as stopped. */
  readonly atPeer?: Partial<GroupStatement> | 'unlisted';
  readonly resource?: string;
  readonly roleOf?: string;
  readonly excludes?: string;
  readonly isUnmanaged?: true;
  readonly stopsBothCopies?: true;
  readonly set?: Partial<GroupState>;
}

export interface NodeSituation {
  readonly self?: 'node1' | 'node2';
  readonly crm?: Partial<CrmConfiguration> | 'none';
  readonly stage?: NodeState['membership']['value'];
  readonly options?: Partial<NodeOptions>;
  readonly peer?: Partial<NodeState['peer']>;
  readonly set?: Partial<NodeState>;
}

export const probeOf = (changes: Partial<Probe> = {}): Probe => ({
  pending: [],
  running: [0],
  unproven: [],
  sinceUs: 0,
  isReported: true,
  recorded: true,
  keepsHere: false,
  conflict: false,
  nextProbeUs: 0,
  ...changes,
});

/** Returns a member in crm mode with a fresh report of its peer, and its first group. node1 owns all groups. */
export function situation(groups: Record<string, GroupSituation>, node: NodeSituation = {}): [NodeState, GroupState] {
  const state = createNode(optionsOf(groups, node), 100);
  const statements = Object.entries(groups).flatMap(([key, { atPeer }]): GroupStatement[] =>
    atPeer === 'unlisted' ? [] : [{ key, ownership: 'stopped', takenUnfenced: false, owner: node1, ...atPeer }],
  );
  const report = { version: 1, ack: 1, ackGeneration: 100, stage: 'member', groups: statements };
  Object.assign(state.peer, { presence: 'up', fresh: true, report }, node.peer);
  Object.assign(
    state,
    { hostReady: true, membership: { ...state.membership, value: node.stage ?? 'member' } },
    node.set,
  );
  for (const group of state.groups) {
    const { found, is = found ? 'found' : 'stopped', set }: GroupSituation = groups[group.key] ?? {};
    group.snapshot = { ...group.snapshot, value: is };
    Object.assign(group, { ownership: ownershipOfMachineState[is], probe: found && probeOf(found) }, set);
  }
  const [first] = state.groups;
  assert(first !== undefined, 'a situation has a group');
  return [state, first];
}

function optionsOf(
  groups: Record<string, GroupSituation>,
  { self = 'node1', crm, options }: NodeSituation,
): NodeOptions {
  const resources = Object.entries(groups).map(([id, { isUnmanaged, stopsBothCopies }]) => ({
    id,
    agent: 'ocf:heartbeat:Dummy',
    call: id,
    startTimeoutMs: 1000,
    stopTimeoutMs: 1000,
    ...(isUnmanaged && { isUnmanaged }),
    ...(stopsBothCopies && { stopsBothCopies }),
  }));
  return nodeOptions(self, {
    groups: Object.entries(groups).map(([key, { resource = key, roleOf, excludes }], index) => ({
      key: groupKey(key),
      index,
      owner: node1,
      resources: [resourceOf(resource)],
      ...(roleOf !== undefined && { roleOf: groupKey(roleOf) }),
      ...(excludes !== undefined && { exclusiveWith: [groupKey(excludes)] }),
    })),
    ...(crm !== 'none' && {
      crm: { digest: '1', resources, requiresFencing: false, isStartFailureFatal: true, ...crm },
    }),
    ...options,
  });
}
