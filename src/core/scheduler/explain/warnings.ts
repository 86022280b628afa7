/**
 * Collects the warnings that `pairbeat simulate` prints about a cluster as a whole: a missing status section or fence
 * device, ignored settings, nodes that must be fenced, orphans, and blocked or multiply active resources. Each warning
 * is a problem code with fields; `src/messages` has the texts.
 */
import { ignoredSettingsIn } from '../../cib/ignored-settings.ts';
import { optionNamed } from '../../cib/options.ts';
import { parseBoolean, parseInteger } from '../../cib/values.ts';
import type { ClusterState, Decision, Primitive, Resource, Warning } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';
import { describeReason } from './reason-texts.ts';

export function clusterWarnings(decision: Decision): Warning[] {
  const { cluster } = decision;
  const { cib, warnings } = cluster;
  return [
    ...(cib.status.nodes.length === 0 && cib.configuration.resources.length > 0
      ? [{ code: 'no-status-section', fields: { node: cluster.nodes[0]?.name ?? 'NODE' } }]
      : []),
    ...missingFenceDeviceWarnings(cluster),
    ...ignoredSettingsIn(cib),
    ...warnings,
    ...fencingWarnings(decision),
    ...cluster.resources.flatMap(ignoredOptionWarnings),
    ...cluster.primitives.flatMap((primitive) => primitiveWarnings(cluster, primitive)),
  ];
}

function missingFenceDeviceWarnings({ options, canFence, primitives }: ClusterState): Warning[] {
  const waiting = primitives.filter(({ options: { requires }, removed }) => requires === 'fencing' && !removed);
  return options.fencing && !canFence && waiting.length > 0 ? [{ code: 'no-fence-device', fields: {} }] : [];
}

function fencingWarnings({ cluster, actions, resolutions }: Decision): Warning[] {
  return cluster.nodes.flatMap((node): Warning[] => {
    if (!node.unclean && node.fence === undefined) return [];
    const fence = actions.find((action) => action.task === 'fence' && action.node === node);
    const why = node.fence === undefined ? '' : describeReason(node.fence);
    if (fence !== undefined && resolutions.get(fence)?.outcome === 'scheduled')
      return [{ code: 'node-will-be-fenced', fields: { node: node.name, reason: why } }];
    if (node.fence === undefined) return [{ code: 'node-unclean-not-fenced', fields: { node: node.name } }];
    return [{ code: 'node-cannot-be-fenced', fields: { node: node.name, reason: why } }];
  });
}

function rejectedOnFailCode(onFail: string): string {
  if (onFail === 'fence') return 'on-fail-fence-without-fencing';
  const isKnown = optionNamed('operation', 'on-fail')?.values?.includes(onFail) === true;
  return isKnown ? 'on-fail-not-for-operation' : 'on-fail-not-understood';
}

/**
 * Returns warnings about `on-fail` values and clone options that cannot be applied as configured. `writtenOnFail` is
 * the configured value, and `onFail` the one that applies.
 */
function ignoredOptionWarnings(resource: Resource): Warning[] {
  const operations = primitivesOf(resource.kind === 'clone' ? (resource.instances[0] ?? resource) : resource).flatMap(
    ({ name, operations }) =>
      operations.flatMap(({ name: operation, onFail, writtenOnFail: value = onFail }) =>
        value === onFail ? [] : [{ code: rejectedOnFailCode(value), fields: { resource: name, operation, value } }],
      ),
  );
  if (resource.kind !== 'clone') return operations;
  const { id: clone, unique, nodeMax, options } = resource;
  const isUniqueRequested = parseBoolean(options.meta.get('globally-unique')) === true;
  if (isUniqueRequested && !unique) return [...operations, { code: 'clone-cannot-be-unique', fields: { clone } }];
  const isNodeMaxIgnored = (parseInteger(options.meta.get('clone-node-max')) ?? nodeMax) > nodeMax;
  return isNodeMaxIgnored ? [...operations, { code: 'clone-node-max-ignored', fields: { clone } }] : operations;
}

/**
 * Returns the warnings about a running primitive: it is no longer configured (`removed`), a failure blocks it until a
 * cleanup, or it is `active` on several nodes without a live migration.
 */
function primitiveWarnings({ options }: ClusterState, primitive: Primitive): Warning[] {
  const { id: resource, active, blocked, removed, options: resourceOptions } = primitive;
  const nodes = active.map(({ node }) => node.name);
  const [node] = nodes;
  if (node === undefined) return [];
  const code = options.stopRemovedResources ? 'orphan-will-stop' : 'orphan-left-running';
  const multipleActiveFields = { resource, nodes: nodes.join(', '), response: resourceOptions.multipleActive };
  return [
    ...(removed ? nodes.map((name) => ({ code, fields: { resource, node: name } })) : []),
    ...(blocked?.rule === 'failure' ? [{ code: 'failure-blocks', fields: { resource, node } }] : []),
    ...(nodes.length > 1 && active.every(({ migrating }) => migrating === undefined)
      ? [{ code: 'resource-active-twice', fields: multipleActiveFields }]
      : []),
  ];
}
