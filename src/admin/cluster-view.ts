/** The cluster as the policy reads it, for commands that tell what runs where. */

import type { CibSource } from '../client/cib-source.ts';
import { type Result, success } from '../core/base/result.ts';
import { readClusterState } from '../core/scheduler/cluster-state/read-cluster-state.ts';
import type { ClusterState } from '../core/scheduler/model.ts';
import { type OpenTree, readTree } from './cib-session.ts';
import { md5 } from './preview/prepare-simulation.ts';
import { type ResourceView, type StatusView, statusView } from './status-view.ts';

export interface ClusterView {
  readonly tree: OpenTree;
  readonly facts: ClusterState;
  readonly view: StatusView;
}

export async function readCluster(source: CibSource): Promise<Result<ClusterView>> {
  const tree = await readTree(source);
  if (!tree.ok) return tree;
  const facts = readClusterState(tree.value.cib, { nowS: Math.floor(Date.now() / 1000), md5 });
  return success({ tree: tree.value, facts, view: statusView(facts) });
}

/** By the id that was configured, or that of an instance, with what is around it. */
export function findResource(
  resources: readonly ResourceView[],
  id: string,
): { readonly found: ResourceView; readonly top: ResourceView } | undefined {
  for (const top of resources) {
    if (top.id === id) return { found: top, top };
    if (top.kind === 'primitive') continue;
    const inside = top.kind === 'group' ? top.members : top.instances;
    // A cloned resource by its own name means all instances of it.
    if (top.kind === 'clone' && top.child === id) return { found: top, top };
    const deeper = findResource(inside, id);
    if (deeper !== undefined) return { found: deeper.found, top };
  }
  return undefined;
}
