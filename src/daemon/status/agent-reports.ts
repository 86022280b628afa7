/** Finds the private attribute in which the agent of a running resource reports to the status. */
import { findGroup } from '../../core/node/groups/find-group.ts';
import { reportingNameOf } from '../../core/node/groups/replication-reports.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { ResourceOnNode } from '../../protocol/cluster-model.ts';
import type { ListedResource } from './model-resources.ts';

export const isActive = ({ state }: ResourceOnNode): boolean => state === 'running' || state === 'starting';

export function reportOn(
  node: NodeState,
  { id, key }: ListedResource,
  name: string,
  attributeOf: (instance: string) => string,
): string | undefined {
  const isHere = name === node.options.self;
  const values = isHere ? node.attributes.hidden : node.attributes.peerHidden;
  // After a rename, the peer's agent may have another name than the local one.
  if (!isHere && node.crm !== undefined)
    return values.get(attributeOf(node.peer.report?.crm?.formerNames?.[key] ?? key));
  const entry = findGroup(node, key)?.configuration.resources.find(
    ({ kind, written }) => kind === 'call' || written === id,
  );
  return entry && values.get(attributeOf(reportingNameOf(entry)));
}
