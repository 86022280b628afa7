/** Describes the resources, addresses and keys of the running daemon for the program `readiness-check`. */
import { createHmac } from 'node:crypto';
import { traitsOf } from '../../core/agent-kit/traits.ts';
import type { Authentication } from '../../core/config/configuration.ts';
import { dependenciesOf } from '../../core/config/resources/dependencies.ts';
import { findGroup } from '../../core/node/groups/find-group.ts';
import { reportingNameOf } from '../../core/node/groups/replication-reports.ts';
import type { NodeState } from '../../core/node/state.ts';
import { assignedAddresses } from '../../io/netlink/assigned-addresses.ts';
import type { AgentCall } from '../../ports/planner.ts';
import type { ClusterResource, ResourceOnNode } from '../../protocol/cluster-model.ts';
import type { CheckedResource, CheckRequest, LocalAddress } from '../../protocol/readiness.ts';

const isActive = (there: ResourceOnNode | undefined): boolean =>
  there?.isActive === true || ['starting', 'running', 'stopping'].includes(there?.state ?? '');

const addressesOf = (resources: readonly ClusterResource[]): string[] => [
  ...new Set(resources.flatMap(({ address }) => address ?? [])),
];

const runsOnBoth = ({ clone, promotable }: ClusterResource): boolean => clone !== undefined && !promotable;

/** Two resources share a host if both belong to one group, or need the host of one resource. */
function untiedFrom(node: NodeState, model: readonly ClusterResource[], mount: ClusterResource): string[] {
  const instanceOf = (key: string): string => findGroup(node, key)?.configuration.roleOf ?? key;
  const anchorsOf = ({ key }: ClusterResource): string[] => {
    const roles = node.groups.filter(({ configuration }) => configuration.roleOf === key).map((role) => role.key);
    const needed = dependenciesOf([key, ...roles], node.options.crm?.stopOrder, 'sameNode');
    const keys = new Set([key, ...[...needed.keys()].map(instanceOf)]);
    return model.filter((one) => keys.has(one.key) && !runsOnBoth(one)).map((one) => one.group ?? one.key);
  };
  const own = anchorsOf(mount);
  return model.filter((one) => !anchorsOf(one).some((anchor) => own.includes(anchor))).map((one) => one.id);
}

export function describeResources(
  node: NodeState,
  model: readonly ClusterResource[],
  calls: Readonly<Record<string, AgentCall>>,
): Pick<CheckRequest, 'resources' | 'clusterAddresses'> {
  const addressed = model.filter(({ address }) => address !== undefined);
  const clusterAddresses = addressesOf(addressed);
  const resources = model.flatMap((resource): CheckedResource[] => {
    const { id, key, group, on, shouldRun, address } = resource;
    const entry = findGroup(node, key)?.configuration.resources.find(
      ({ kind, written }) => kind === 'call' || written === id,
    );
    if (entry === undefined || !shouldRun) return [];
    const { kind, type: agent, args } = entry;
    const own = address
      ? [address]
      : addressesOf(addressed.filter((other) => group !== undefined && other.group === group));
    return [
      {
        id,
        agent,
        kind,
        args: kind === 'call' ? [] : args,
        parameters: (kind === 'call' && calls[args[0] ?? '']?.parameters) || {},
        instance: reportingNameOf(entry),
        addresses: own.length > 0 ? own : clusterAddresses,
        isActive: isActive(on[node.options.self]),
        isActiveAtPeer: isActive(on[node.options.peer]),
        ...(resource.data?.node === node.options.self && { dataFolder: resource.data.folder }),
        ...(resource.awaitsProtection && { awaitsProtection: true }),
        ...(traitsOf(agent).mounts && !runsOnBoth(resource) && { untied: untiedFrom(node, model, resource) }),
      },
    ];
  });
  return { resources, clusterAddresses };
}

/** Link-local addresses are omitted, because they come and go with each container. */
export const localAddresses = (): LocalAddress[] =>
  assignedAddresses()
    .filter(({ address }) => !address.startsWith('fe80:'))
    .map(({ device, address, prefixLength }) => ({
      device: device.name,
      address,
      network: `${address}/${prefixLength}`,
    }));

export const digestKeysOf = ({ keys, sendIndex }: Authentication): string[] =>
  [...keys]
    .filter(({ secret }) => secret !== '')
    .sort((left, right) => Number(right.index === sendIndex) - Number(left.index === sendIndex))
    .map(({ secret }) => createHmac('sha256', secret).update('pairbeat comparison of the hosts').digest('hex'));
