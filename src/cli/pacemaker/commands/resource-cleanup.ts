/**
 * `crm_resource --cleanup` and `--refresh`. The cluster keeps one fail count for each resource and node, so it cannot
 * forget the failures of one operation alone. With `--operation` and `--interval`, it therefore clears nothing if only
 * other operations have failed, and otherwise names the other failures that it clears.
 */
import type { ClusterView } from '../../../admin/cluster-view.ts';
import { failedOperations, selectedIntervalMs } from '../../../admin/failures.ts';
import { findNode } from '../../../admin/nodes.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';
import { cleanUpFailures } from './crm-failcount.ts';
import { requestedNode } from './resource-placement.ts';

/** With `reprobe`, the cluster also checks again where the resources run. */
export async function runCleanup(
  call: Call,
  cluster: ClusterView,
  id: string | undefined,
  reprobe: boolean,
): Promise<number> {
  const { options } = call;
  // This is the node of `--node`, spelled as in the CIB. Without that option, all nodes are cleaned up.
  const node = requestedNode(call, cluster);
  const selection = { resource: id, node: node === undefined ? undefined : findNode(cluster.tree.cib, node) };
  if (options.has('operation') && !reprobe) {
    const failures = failedOperations(cluster.tree.cib, selection);
    const keyOf = (intervalMs?: number): string => `${options.get('operation')}_${intervalMs}`;
    const hasFailed = (intervalMs: number): boolean =>
      failures.some(({ operation }) => operation === keyOf(intervalMs));
    const wanted = keyOf(selectedIntervalMs(options.get('interval'), hasFailed));
    const others = failures.filter(({ operation }) => operation !== wanted);
    if (others.length === failures.length && failures.length > 0) {
      call.warn(`nothing was cleaned up, because only other operations than ${wanted} have failed`);
      return exitCodes.ok;
    }
    const names = new Set(others.map(({ operation, resource }) => `${resource}_${operation}`));
    if (names.size > 0)
      call.warn(`failures cannot be cleared one by one, so these are also cleared: ${[...names].join(', ')}`);
  }
  const code = await cleanUpFailures(call, cluster.tree, selection, { reprobe });
  if (code !== exitCodes.ok) return code;
  const nodeNames = node === undefined ? cluster.view.nodes.map(({ name }) => name) : [node];
  if (id === undefined) call.print(`Cleaned up all resources on ${node ?? 'all nodes'}`);
  else for (const name of nodeNames) call.print(`Cleaned up ${id} on ${name}`);
  return code;
}
