/** Looks up groups and nodes in the status of a pair in haresources mode. A group is one line of haresources. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { ClusterResource } from '../../../protocol/cluster-model.ts';
import type { GroupReport, NodeReport, StatusReport } from '../../../protocol/status.ts';

/** A group can be named by its `key`, which is its name, or by one of its resources. */
export function requireGroup({ groups }: StatusReport, name: string): Result<GroupReport> {
  const group = groups.find(({ key }) => key === name) ?? groups.find(({ resources }) => resources.includes(name));
  return group === undefined
    ? failure('group-unknown', { group: name, groups: groups.map(({ key }) => key).join(' ') })
    : success(group);
}

export function requirePairNode(status: StatusReport, name: string): Result<NodeReport> {
  const node = status.nodes.find((known) => known.name === name.toLowerCase());
  return node === undefined ? failure('crm-no-such-object', { id: name, kind: 'node' }) : success(node);
}

export const otherNode = ({ nodes }: StatusReport, name: string): string =>
  nodes.find((node) => node.name !== name)?.name ?? '';

export const isOffline = ({ cluster }: StatusReport, name: string): boolean =>
  cluster?.nodes.some((node) => node.name === name && !node.online) === true;

export const runningOn = ({ holdings }: GroupReport): string[] =>
  Object.keys(holdings).filter((node) => holdings[node] === 'running');

/** Returns the group's first resource in the cluster model. The resources of a line share their state. */
export const modelOf = ({ cluster }: StatusReport, { key }: GroupReport): ClusterResource | undefined =>
  cluster?.resources.find((resource) => resource.key === key);

/** Returns why the group would not serve after the loss of a node, or undefined if it would. */
export function obstacleAfterLoss(status: StatusReport, group: GroupReport, lost: string): string | undefined {
  const survival = modelOf(status, group)?.survivesLossOf[lost];
  if (survival === undefined) return 'The running daemon does not report whether it would survive.';
  return survival.answer === 'yes' ? undefined : survival.reason;
}
