/**
 * Reads the CIB together with the scheduler's interpretation of it, for commands that report what runs where, such as
 * `crm_mon` and `crm_resource`. A `ClusterView` holds the XML tree, the scheduler's cluster state, and the simplified
 * view that is printed.
 */

import type { CibSource } from '../client/cib-source.ts';
import { type Result, success } from '../core/base/result.ts';
import { checkLimits, fileLimits } from '../core/cib/limits/limits.ts';
import { readClusterState } from '../core/scheduler/cluster-state/read-cluster-state.ts';
import type { ClusterState } from '../core/scheduler/model.ts';
import { type OpenTree, readTree } from './cib-session.ts';
import { md5 } from './preview/prepare-simulation.ts';
import { utcOffsetS } from './preview/time-zone.ts';
import { withoutInstanceNumber } from './resources.ts';
import { type ResourceView, type StatusView, statusView } from './status-view.ts';

export interface ClusterView {
  readonly tree: OpenTree;
  readonly clusterState: ClusterState;
  readonly view: StatusView;
}

export async function readCluster(source: CibSource): Promise<Result<ClusterView>> {
  const tree = await readTree(source);
  if (!tree.ok) return tree;
  // The status of a running cluster is always shown, because a repair needs it.
  const limited = source.isLive ? undefined : checkLimits(tree.value.root, fileLimits);
  if (limited?.ok === false) return limited;
  const clusterState = readClusterState(tree.value.cib, { nowS: Math.floor(Date.now() / 1000), utcOffsetS, md5 });
  // The scheduler needs `md5` to compare the digests of resource parameters.
  return success({ tree: tree.value, clusterState, view: statusView(clusterState) });
}

/**
 * Finds a resource by its configured ID or the ID of a clone instance. `top` is the top-level resource that contains
 * it.
 */
export function findResource(
  resources: readonly ResourceView[],
  id: string,
): { readonly found: ResourceView; readonly top: ResourceView } | undefined {
  for (const top of resources) {
    if (top.id === id) return { found: top, top };
    if (top.kind === 'primitive') continue;
    const children = top.kind === 'group' ? top.members : top.instances;
    // The ID of a cloned resource stands for all of its instances, so the clone is returned.
    if (top.kind === 'clone' && top.child === id) return { found: top, top };
    const deeper = findResource(children, id);
    if (deeper !== undefined) return { found: deeper.found, top };
    if (top.kind !== 'clone') continue;
    // A member of a cloned group also stands for all of its instances, so the clone is returned with only those.
    const instances = top.instances
      .flatMap((instance) => (instance.kind === 'group' ? instance.members : []))
      .filter((member) => withoutInstanceNumber(member.id) === id);
    if (instances.length > 0) return { found: { ...top, child: id, instances }, top };
  }
  return undefined;
}
