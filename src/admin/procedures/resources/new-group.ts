/** `pairbeat add service --address`. The address starts as the only member of a new group, which the service then joins. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { idsOf } from '../../../core/cib/edit.ts';
import { completeIds, newId } from '../../../core/cib/ids.ts';
import type { Cib, Constraint } from '../../../core/cib/model.ts';
import { emptyAttributeSets } from '../../../core/migration/attribute-sets.ts';
import { actionsCausedBy, actionText, previewCluster } from '../../preview/preview.ts';
import { activeNodesOf } from '../../resource-locations.ts';
import type { ServiceAddress } from '../../setup-files.ts';
import type { RunningPair } from '../runner/running-pair.ts';
import type { TaskContext, TaskStep } from '../runner/task.ts';
import { type NewAddress, planAddress, routedText } from './add-address.ts';
import { followStep } from './join-steps.ts';
import { type Addition, takenIds } from './place.ts';
import { checkManaged, mountPointsOf, type Situation, withAddress } from './situation.ts';

/** `place` is at the end of the new group, and so is also that of the service. */
export interface NewGroup extends Addition, NewAddress {
  readonly node: string;
}

export interface GroupRequest {
  readonly address: ServiceAddress;
  /** The ID of the service's resource. */
  readonly serviceId: string;
  /** The nodes on which the unit runs now, and so has its data. */
  readonly activeOn: readonly string[];
  readonly usedMounts: readonly string[];
}

/** The stickiness outweighs the score, as in the group of `init`. The score 0 admits the peer in an opt-in cluster. */
function withGroup(cib: Cib, { primitive, place: { name }, node: first }: NewGroup): Cib {
  const { resources, constraints, nodes } = cib.configuration;
  const taken = idsOf(cib);
  const locations = nodes.map(
    ({ uname: node }): Constraint => ({
      kind: 'location',
      id: newId(taken, `${name}-${node}`),
      resource: name,
      node,
      score: node === first ? '1' : '0',
      sets: [],
      rules: [],
    }),
  );
  const group = { ...emptyAttributeSets, kind: 'group', id: name, members: [primitive] } as const;
  const changes = { resources: [...resources, group], constraints: [...constraints, ...locations] };
  return completeIds({ ...cib, configuration: { ...cib.configuration, ...changes } });
}

/** Also returns the CIB in which the address runs. */
export async function planGroup(
  pair: RunningPair,
  situation: Situation,
  { address, serviceId, activeOn, usedMounts }: GroupRequest,
): Promise<Result<{ readonly group: NewGroup; readonly cib: Cib }>> {
  const { cib, cluster } = situation;
  const existing = withAddress(cluster, address.ip);
  if (existing !== undefined) return failure('service-address-taken', { ip: address.ip, id: existing.id });
  for (const resource of cluster.resources.filter(({ clone, promotable }) => clone === undefined || promotable)) {
    const [folder = ''] = mountPointsOf({ cib, cluster: { ...cluster, resources: [resource] } });
    if (usedMounts.includes(folder)) return failure('service-uses-mount', { name: serviceId, folder, id: resource.id });
  }
  const managed = checkManaged(situation, []);
  const planned = managed.ok ? await planAddress(pair, cib, address, `${serviceId}-address`) : managed;
  if (!planned.ok) return planned;
  const { id } = planned.value.primitive;
  const place = { kind: 'group', name: newId(takenIds(cib), `${serviceId}-group`), side: 'after', anchor: id } as const;
  const wanted = { ...planned.value, place, node: activeOn[0] ?? pair.nodes[0] };
  const [before, after] = [previewCluster(cib), previewCluster(withGroup(cib, wanted))];
  if (!before.ok) return before;
  if (!after.ok) return after;
  const { applied } = after.value.simulation;
  const [node] = activeNodesOf(applied.cib, id);
  const others = actionsCausedBy(before.value, after.value).filter(({ resource }) => resource !== id);
  if (node !== undefined && others.length === 0) return success({ group: { ...wanted, node }, cib: applied.cib });
  const effects = node === undefined ? `${id} stays stopped` : others.slice(0, 5).map(actionText).join(', ');
  return failure('service-would-disturb', { id, effects });
}

export const groupLines = ({ address, place, isRouted }: NewGroup): string[] => [
  `The group ${place.name} is new, and gets the address ${address.ip}. It fails over and moves on its own.`,
  'So the service must not use a volume or file system of another group. For such a service, use --beside instead.',
  ...(isRouted ? [routedText] : []),
];

export const groupStep = (context: TaskContext, group: NewGroup): TaskStep =>
  followStep(context, group, `Start ${group.address.ip} in the new group ${group.place.name}`, [], {
    note: 'added-group',
    edit: (cib) => withGroup(cib, group),
  });
