/**
 * Restricts a status snapshot to one node, one resource or both, for `crm_mon --node` and `--resource`. As in
 * Pacemaker, an unknown name leaves nothing to show.
 */
import { descendantsOf, resourcesNamed, withoutInstanceNumber } from '../../../admin/resources.ts';
import { primitivesIn } from '../../../admin/status-view.ts';
import type { Cib } from '../../../core/cib/model.ts';
import type { Snapshot } from './snapshot.ts';

/** The IDs that `--resource` selects: a resource, the resources of a tag, or one clone instance. */
export interface Selection {
  readonly named: readonly string[];
  readonly withMembers: readonly string[];
}

export function selectionOf(cib: Cib, name: string): Selection {
  const named = resourcesNamed(cib, name);
  const definitions = named.ok ? named.value : [];
  const ids = [name, ...definitions.map(({ id }) => id)];
  return { named: ids, withMembers: [...ids, ...definitions.flatMap(descendantsOf).map(({ id }) => id)] };
}

export function filterSnapshot(
  snapshot: Snapshot,
  nodeName: string | undefined,
  selection: Selection | undefined,
): Snapshot {
  // Host names are not case-sensitive.
  const node = snapshot.view.nodes.find(({ name }) => name.toLowerCase() === nodeName?.toLowerCase())?.name ?? nodeName;
  const { view, histories, failures, bans } = snapshot;
  const isNode = (name: string): boolean => node === undefined || name === node;
  const isIn = (ids: readonly string[] | undefined, id: string): boolean =>
    ids === undefined || ids.includes(id) || ids.includes(withoutInstanceNumber(id));
  const isResource = (id: string): boolean => isIn(selection?.withMembers, id);
  return {
    ...snapshot,
    view: {
      ...view,
      nodes: view.nodes.filter(({ name }) => isNode(name)),
      resources: view.resources
        // A resource that runs only on the other node is neither active here nor stopped.
        .filter(
          (entry) =>
            runsNowhere(entry) || primitivesIn(entry).some(({ nodes }) => nodes.some(({ name }) => isNode(name))),
        )
        .flatMap((entry) => selectedParts(node === undefined ? entry : placedOn(entry, node), isResource)),
    },
    histories: histories
      .filter((entry) => isNode(entry.node))
      .map((entry) => ({ ...entry, resources: entry.resources.filter(({ id }) => isResource(id)) }))
      .filter(({ resources }) => selection === undefined || resources.length > 0),
    fenceEvents: (snapshot.fenceEvents ?? []).filter(({ target }) => isNode(target)),
    bans: bans.filter((entry) => isResource(entry.resource)),
    // As in Pacemaker, the failures of a group's members are not listed for the group.
    failures: failures.filter((entry) => isNode(entry.node) && isIn(selection?.named, entry.resource)),
  };
}

type AnyResource = Snapshot['view']['resources'][number];

const runsNowhere = (view: AnyResource): boolean => primitivesIn(view).every(({ nodes }) => nodes.length === 0);

/** Returns the resource with only its selected parts, or nothing if it has none. */
function selectedParts<View extends AnyResource>(view: View, isSelected: (id: string) => boolean): View[] {
  if (isSelected(view.id)) return [view];
  if (view.kind === 'primitive') return [];
  if (view.kind === 'group') {
    const members = view.members.filter(({ id }) => isSelected(id));
    return members.length === 0 ? [] : [{ ...view, members }];
  }
  const instances = view.instances.flatMap((instance) => selectedParts(instance, isSelected));
  return instances.length === 0 && !isSelected(view.child) ? [] : [{ ...view, instances }];
}

/** Returns the resource as if it ran only on `node`. Instances on other nodes count as stopped. */
function placedOn<View extends AnyResource>(view: View, node: string): View {
  if (view.kind === 'primitive') {
    const nodes = view.nodes.filter(({ name }) => name === node);
    return { ...view, nodes, active: nodes.length > 0 };
  }
  if (view.kind === 'group') return { ...view, members: view.members.map((entry) => placedOn(entry, node)) };
  const instances = view.instances.map((entry) => placedOn(entry, node));
  return { ...view, instances: instances.filter((entry) => primitivesIn(entry).some(({ active }) => active)) };
}
