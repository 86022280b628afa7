/**
 * Adds sentences to an explanation (`explain.ts`) when the network device of a service address has lost its carrier,
 * for example because a cable was pulled. A lost carrier moves every resource that is colocated with the address, so
 * those resources get the sentence too. So does a failing check.
 */
import { noCarrierOf } from '../cluster-state/carrier.ts';
import { banCauseIn, checkStayAttribute } from '../cluster-state/checks.ts';
import type { ClusterState, Primitive, Resource } from '../model.ts';
import { primitivesOf, topLevelOf } from '../resource-queries.ts';

/**
 * Returns one sentence for each affected address that is `resource` itself, is in its group, or is colocated with it.
 */
export function carrierSentences(cluster: ClusterState, resource: Resource): readonly string[] {
  const isAffected = (primitive: Primitive): boolean => cluster.nodes.some((node) => noCarrierOf(primitive, node));
  if (!cluster.primitives.some(isAffected)) return [];
  return [...colocatedWith(cluster, topLevelOf(resource))].flatMap(primitivesOf).flatMap((address) =>
    cluster.nodes.flatMap((node) => {
      const state = noCarrierOf(address, node);
      if (state === undefined) return [];
      const cause = `its network device on ${node.name} has lost its carrier or its network`;
      // `avoided` bans the address from that node. Otherwise it stays, because no other node can take it.
      if (state === 'avoided') return [`${address.name} is kept off ${node.name}: ${cause}, or has only just come up.`];
      return [
        `Clients cannot reach ${address.name} on ${node.name}: ${cause}, and it cannot move to a node that has one.`,
      ];
    }),
  );
}

/** The same for the resources that the arbiter keeps off a node, or leaves on one whose check fails. */
export function checkSentences(cluster: ClusterState, resource: Resource): readonly string[] {
  const sentencesOf = (primitive: Primitive): string[] =>
    cluster.nodes.flatMap(({ name, attributes }) => {
      const [ban, stay] = [banCauseIn(attributes, primitive.id), attributes.get(checkStayAttribute(primitive.id))];
      const { id } = topLevelOf(primitive);
      if (ban !== undefined) return [`${id} is kept off ${name}: ${ban}.`];
      return stay === undefined ? [] : [`${id} has no better node to go to, although ${stay}.`];
    });
  if (!cluster.nodes.some(({ attributes }) => [...attributes.keys()].some((name) => name.startsWith('#kept-'))))
    return [];
  return [...colocatedWith(cluster, topLevelOf(resource))].flatMap(primitivesOf).flatMap(sentencesOf);
}

/**
 * Returns the top-level resources that are linked to `first` by any chain of colocations. The loop also visits those
 * that it adds.
 */
function colocatedWith({ colocations }: ClusterState, first: Resource): ReadonlySet<Resource> {
  const found = new Set([first]);
  for (const resource of found)
    for (const { dependent, primary } of colocations) {
      const ends = [topLevelOf(dependent), topLevelOf(primary)];
      if (ends.includes(resource)) for (const end of ends) found.add(end);
    }
  return found;
}
