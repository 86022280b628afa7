/**
 * Lists the nodes and resources of the cluster's model (protocol/cluster-model.ts) as the user has configured them. The
 * daemon itself tracks only groups: a haresources line, or in crm mode one resource or one promoted role. So a line is
 * split into its resources here, and a role is merged into its clone instance.
 */
import { isIP } from 'node:net';
import { infinity } from '../../core/cib/values.ts';
import type { ResourceConfiguration } from '../../core/config/configuration.ts';
import { type CrmResource, instanceOf, promotedSuffix } from '../../core/config/crm-configuration.ts';
import { situationNow } from '../../core/node/crm/question.ts';
import type { CrmNode } from '../../core/node/crm-plan.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { ClusterNode, ClusterResource, ResourceOnNode } from '../../protocol/cluster-model.ts';
import type { GroupReport } from '../../protocol/status.ts';

export type ListedResource = Omit<ClusterResource, 'survivesLossOf'>;

export function modelNodes({ options, peer, attributes }: NodeState): ClusterNode[] {
  return [options.self, options.peer].map((name) => ({
    name,
    online: name === options.self || peer.presence === 'up',
    standby: (name === options.self ? attributes.own : attributes.peer).get('standby') === 'on',
    maintenance: options.crm?.maintenance?.nodes.includes(name) === true,
  }));
}

export function modelResources(node: NodeState, groups: readonly GroupReport[]): ListedResource[] {
  const reports = new Map(groups.map((group) => [group.key, group]));
  const nodes = situationNow(node)?.nodes;
  if (nodes === undefined)
    return node.groups.flatMap(({ key, configuration }) =>
      configuration.resources.map((resource) => lineResource(node, resource, reports.get(key)!)),
    );
  return (node.options.crm?.resources ?? [])
    .filter(({ roleOf }) => roleOf === undefined)
    .map((resource) => cibResource(resource, nodes, reports));
}

function lineResource(node: NodeState, resource: ResourceConfiguration, group: GroupReport): ListedResource {
  const { failuresMax } = node.options.monitoring;
  const on = Object.entries(group.holdings).map(([name, holding]): [string, ResourceOnNode] => [
    name,
    {
      state: stateOf(holding),
      failCount: name === node.options.self ? (group.monitoring?.failures ?? 0) : 0,
      failureThreshold: failuresMax,
    },
  ]);
  return {
    id: resource.written,
    key: group.key,
    agent: resource.type,
    group: group.key,
    ...addressIn(resource.args[0]),
    shouldRun: true,
    managed: group.unmanaged === undefined,
    servingOn: on.filter(([, { state }]) => state === 'running').map(([name]) => name),
    on: Object.fromEntries(on),
  };
}

function cibResource(
  resource: CrmResource,
  nodes: readonly CrmNode[],
  reports: ReadonlyMap<string, GroupReport>,
): ListedResource {
  const { id, agent, within = [] } = resource;
  const [instance, role] = [reports.get(id), reports.get(`${id}${promotedSuffix}`)];
  const on = nodes.map(({ name, failures }): [string, ResourceOnNode] => {
    const state = stateOf(instance?.holdings[name]);
    const count = failures.reduce((sum, failure) => sum + (instanceOf(failure.resource) === id ? failure.count : 0), 0);
    const roleThere = role?.holdings[name] === 'running' ? 'promoted' : 'unpromoted';
    const hasRole = role !== undefined && state === 'running';
    return [name, { state, ...(hasRole ? { role: roleThere } : {}), failCount: Math.min(count, infinity) }];
  });
  const isClone = resource.isShared === true || role !== undefined;
  return {
    id,
    key: id,
    agent,
    ...(within.length > Number(isClone) ? { group: within[0]! } : {}),
    ...(isClone ? { clone: within.at(-1)! } : {}),
    ...(role === undefined ? {} : { promotable: true }),
    ...addressIn(resource.address ?? resource.watchedAddress ?? resource.clusterAddress),
    shouldRun: resource.isDisabled !== true,
    managed: resource.isUnmanaged !== true && instance?.unmanaged === undefined,
    servingOn: on.filter(([, there]) => there.state === 'running' && there.role !== 'unpromoted').map(([name]) => name),
    on: Object.fromEntries(on),
  };
}

function stateOf(holding = 'unknown'): ResourceOnNode['state'] {
  if (holding.endsWith('-failed')) return 'failed';
  return (['running', 'starting', 'stopping', 'stopped'] as const).find((state) => state === holding) ?? 'unknown';
}

/** Returns the IP address at the start of `ADDRESS/PREFIX/DEVICE`, if there is one. */
function addressIn(text = ''): Pick<ClusterResource, 'address'> {
  const [address = ''] = text.split('/');
  return isIP(address) === 0 ? {} : { address };
}
