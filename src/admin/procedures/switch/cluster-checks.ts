/**
 * The questions that the switch asks about a CIB with its status, whichever manager wrote it: where the resources run,
 * whether the cluster is at rest, and what a manager would do if the maintenance ended.
 *
 * Fence devices are left out everywhere. Pacemaker shows them as started on one node, but that interrupts nothing.
 */
import { type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { toMutableTree } from '../../../core/cib/mutable-tree.ts';
import { pairsIn, removePair } from '../../../core/cib/nvpairs.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { cibFromTree, cibToTree, printCib } from '../../../core/cib/xml.ts';
import { propertyOf, removeProperties } from '../../../core/migration/pacemaker/cib-queries.ts';
import { readClusterState } from '../../../core/scheduler/cluster-state/read-cluster-state.ts';
import { md5 } from '../../preview/prepare-simulation.ts';
import { actionText, previewCluster } from '../../preview/preview.ts';
import { utcOffsetS } from '../../preview/time-zone.ts';
import { type PrimitiveView, primitivesIn, type StatusView, statusView } from '../../status-view.ts';
import type { Machine } from './machine.ts';
import { command, type Manager } from './managers.ts';

const failureAttribute = /^(fail-count|last-failure)-/;
/** The transient attributes that a manager sets for itself. */
const internalAttribute = /^(#.*|shutdown|terminate|probe_complete)$/;

const viewOf = (cib: Cib): StatusView =>
  statusView(readClusterState(cib, { nowS: Math.floor(Date.now() / 1000), utcOffsetS, md5 }));
const isFenceDevice = ({ agent }: PrimitiveView): boolean => agent.startsWith('stonith:');
const allPrimitives = (cib: Cib): PrimitiveView[] => viewOf(cib).resources.flatMap(primitivesIn);
const resourcesOf = (cib: Cib): PrimitiveView[] => allPrimitives(cib).filter((resource) => !isFenceDevice(resource));
const withoutInstance = (id: string): string => id.replace(/:\d+$/, '');

export const isInMaintenance = (cib: Cib): boolean =>
  parseBoolean(propertyOf(toMutableTree(cibToTree(cib)), 'maintenance-mode')) === true;

/** Returns the running resources that the manager would stop when it ends. */
export const managedResources = (cib: Cib): string[] =>
  resourcesOf(cib).flatMap(({ id, managed, active }) => (managed && active ? [id] : []));

export const systemdUnitsOf = (cib: Cib): string[] => {
  const names = resourcesOf(cib).flatMap(({ agent }) => /^(?:systemd|service):(.+)$/.exec(agent)?.[1] ?? []);
  return [
    ...new Set(
      names.map((name) => (/\.(service|socket|mount|timer|path|target)$/.test(name) ? name : `${name}.service`)),
    ),
  ];
};

/** Returns a sorted list such as `db promoted on node1`, `db on node2`. */
export function placementOf(cib: Cib): string[] {
  return resourcesOf(cib)
    .flatMap(({ id, isPromoted, nodes }) =>
      nodes.map(({ name }) => `${withoutInstance(id)}${isPromoted ? ' promoted' : ''} on ${name.toLowerCase()}`),
    )
    .sort();
}

/** Returns the reasons why the cluster is not at rest: a node is missing, or an operation is running or has failed. */
export function unrestOf(cib: Cib, nodes: readonly string[], ignoresFailures = false): string[] {
  const online = viewOf(cib).nodes.filter((node) => node.online && !node.unclean && !node.pending);
  return [
    ...nodes
      .filter((name) => !online.some((node) => node.name.toLowerCase() === name.toLowerCase()))
      .map((name) => `${name} is not online`),
    ...resourcesOf(cib).flatMap(({ id, pending, failed, failureIgnored }) => {
      if (pending !== undefined) return [`an operation of ${id} is running`];
      return failed && !failureIgnored && !ignoresFailures ? [`${id} has failed`] : [];
    }),
  ];
}

/** Returns the probes whose results are missing. */
export function missingProbes(cib: Cib): string[] {
  const preview = previewCluster(cib);
  const devices = allPrimitives(cib)
    .filter(isFenceDevice)
    .map(({ id }) => id);
  const actions = preview.ok ? preview.value.simulation.decision.actions : [];
  return actions.flatMap(({ task, intervalMs, resource, node }) =>
    task === 'monitor' &&
    !intervalMs &&
    resource?.kind === 'primitive' &&
    node !== undefined &&
    !devices.includes(resource.id)
      ? [`${resource.id} has not been probed on ${node.name}`]
      : [],
  );
}

/** Returns the transient attributes of a node that agents or people have set, such as promotion scores. */
export function attributesOf(cib: Cib, node: string): Map<string, string> {
  const state = cib.status.nodes.find(({ uname }) => uname?.toLowerCase() === node.toLowerCase());
  const pairs = state?.transientAttributes.flatMap((set) => set.pairs) ?? [];
  return new Map(
    pairs.flatMap(({ name = '', value = '' }) =>
      value === '' || failureAttribute.test(name) || internalAttribute.test(name) ? [] : [[name, value] as const],
    ),
  );
}

/** Returns the CIB without its fail counts, which a new manager does not inherit. */
export function withoutFailCounts(cib: Cib): Cib {
  const root = toMutableTree(cibToTree(cib));
  for (const { id: nodeId } of cib.status.nodes)
    for (const found of pairsIn(root, { scope: 'status', nodeId }))
      if (failureAttribute.test(found.pair.attributes['name'] ?? '')) removePair(found);
  return cibFromTree(root);
}

/** Returns what the manager's own scheduler would start, stop, move, promote or fence without maintenance mode. */
export async function actionsAfterMaintenance(machine: Machine, manager: Manager, cib: Cib): Promise<Result<string[]>> {
  const root = toMutableTree(cibToTree(cib));
  removeProperties(root, ['maintenance-mode']);
  const managed = cibFromTree(root);
  const devices = allPrimitives(cib)
    .filter(isFenceDevice)
    .map(({ id }) => withoutInstance(id));
  const concernsDevice = (id = ''): boolean => devices.includes(withoutInstance(id));
  if (manager.name === 'Pairbeat') {
    const preview = previewCluster(managed);
    if (!preview.ok) return preview;
    const { actions } = preview.value.simulation.report;
    return success(actions.filter(({ resource, blocked }) => !blocked && !concernsDevice(resource)).map(actionText));
  }
  const output = await command(machine, manager, ['crm_simulate', '--run', '--xml-pipe'], printCib(managed));
  if (!output.ok) return output;
  // Each action is a line such as "  * Start      web     ( node1 )". Turning a node on is unfencing.
  const summary = output.value.split('Transition Summary:')[1] ?? '';
  const actions = [...summary.matchAll(/^\s*\* (.+)$/gm)].map(([, line = '']) => line.trim().split(/\s+/));
  const isHarmless = ([, subject, ...rest]: string[]): boolean =>
    concernsDevice(subject) || subject === '(on)' || rest.at(-1) === '(blocked)';
  return success(actions.filter((words) => !isHarmless(words)).map((words) => words.join(' ')));
}
