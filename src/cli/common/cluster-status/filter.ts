/**
 * Restricts a status snapshot to one node, one resource or both, for `crm_mon --node` and `--resource`. As in
 * Pacemaker, an unknown name leaves nothing to show.
 */
import { primitivesIn } from '../../../admin/status-view.ts';
import type { Snapshot } from './snapshot.ts';

export function filterSnapshot(
  snapshot: Snapshot,
  nodeName: string | undefined,
  resource: string | undefined,
): Snapshot {
  // Host names are not case-sensitive.
  const node = snapshot.view.nodes.find(({ name }) => name.toLowerCase() === nodeName?.toLowerCase())?.name ?? nodeName;
  const { view, histories, failures, bans } = snapshot;
  const isNode = (name: string): boolean => node === undefined || name === node;
  const isResource = (id: string): boolean => resource === undefined || id === resource;
  return {
    ...snapshot,
    view: {
      ...view,
      nodes: view.nodes.filter(({ name }) => isNode(name)),
      resources: view.resources.flatMap((entry) => {
        const onNode = node === undefined ? entry : placedOn(entry, node);
        if (isResource(entry.id) || (entry.kind === 'clone' && isResource(entry.child))) return [onNode];
        if (onNode.kind !== 'group' || !onNode.members.some(({ id }) => isResource(id))) return [];
        return [{ ...onNode, members: onNode.members.filter(({ id }) => isResource(id)) }];
      }),
    },
    histories: histories
      .filter((entry) => isNode(entry.node))
      .map((entry) => ({ ...entry, resources: entry.resources.filter(({ id }) => isResource(id)) }))
      .filter(({ resources }) => resource === undefined || resources.length > 0),
    bans: bans.filter((entry) => isResource(entry.resource)),
    failures: failures.filter((entry) => isNode(entry.node) && isResource(entry.resource)),
  };
}

type AnyResource = Snapshot['view']['resources'][number];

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
