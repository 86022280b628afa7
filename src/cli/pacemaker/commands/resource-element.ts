/**
 * The options of `crm_resource` that work on the XML element of a resource itself: reading and changing its XML
 * attributes, such as `description`, and deleting it.
 */
import { ensureSection, walk } from '../../../admin/cib-session.ts';
import type { ClusterView } from '../../../admin/cluster-view.ts';
import { locationsOf } from '../../../admin/resource-locations.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';
import { commitEditedTree } from '../../common/pacemaker/commit.ts';
import { isRefused } from './cibadmin.ts';
import { resourceElement } from './resource-options.ts';

export function printProperty(call: Call, cluster: ClusterView, id: string, name: string): number {
  const value = resourceElement(cluster, id)?.attributes[name];
  if (value === undefined) return call.fail(exitCodes['no-such-object']);
  call.print(value);
  return exitCodes.ok;
}

export async function setProperty(call: Call, cluster: ClusterView, id: string, name: string): Promise<number> {
  const value = call.options.get('parameter-value');
  const definition = resourceElement(cluster, id);
  if (value === undefined) return call.fail(exitCodes.usage);
  // A resource that was deleted may still have a history.
  if (definition === undefined) return call.fail(exitCodes['no-such-object']);
  definition.attributes[name] = value;
  return commitIfValid(call, cluster);
}

export async function deleteProperty(call: Call, cluster: ClusterView, id: string, name: string): Promise<number> {
  const attributes = resourceElement(cluster, id)?.attributes;
  if (attributes?.[name] === undefined) return exitCodes.ok;
  delete attributes[name];
  return commitIfValid(call, cluster);
}

/** As in Pacemaker, a running resource can be deleted, and deleting one that does not exist succeeds. */
export async function deleteResource(call: Call, cluster: ClusterView, id: string): Promise<number> {
  const definition = resourceElement(cluster, id);
  // A clone instance such as `db:0` has no element of its own.
  if (definition?.attributes['id'] !== id) {
    call.warn(`nothing was deleted, because the configuration has no resource ${id}`);
    return exitCodes.ok;
  }
  const parent = [...walk(ensureSection(cluster.tree.root, 'resources'))].find(({ at }) => at === definition)?.parent;
  if (parent === undefined) return call.fail(exitCodes['no-such-object']);
  parent.children.splice(parent.children.indexOf(definition), 1);
  const code = await commitIfValid(call, cluster);
  if (code === exitCodes.ok) warnIfRunning(call, cluster, id);
  return code;
}

function warnIfRunning(call: Call, { clusterState }: ClusterView, id: string): void {
  const names = new Set(locationsOf(clusterState, id).map(({ node }) => node));
  if (names.size === 0) return;
  const { stopRemovedResources, maintenance } = clusterState.options;
  const isPaused = maintenance || clusterState.nodes.some((node) => names.has(node.name) && node.maintenance);
  let outcome = 'The cluster will stop it.';
  if (isPaused) outcome = 'The cluster will stop it when the maintenance ends.';
  if (!stopRemovedResources) outcome = 'It keeps running, because stop-orphan-resources is false.';
  call.warn(`${id} was deleted while running on ${[...names].join(' and ')}. ${outcome}`);
}

/** Refuses an edit that breaks the configuration, such as the deletion of a resource that a constraint still names. */
async function commitIfValid(call: Call, { tree }: ClusterView): Promise<number> {
  const parsed = parseCib(writeXml(tree.root));
  if (parsed.ok && !isRefused(parsed.value)) return commitEditedTree(call, tree);
  // On a file, the output is exactly that of Pacemaker.
  if (tree.source.isLive)
    call.printError(
      `${call.name}: Nothing was changed, because the configuration would be invalid. "crm configure delete" also removes the constraints and tags that name a resource.`,
    );
  return call.fail(exitCodes.configuration);
}
