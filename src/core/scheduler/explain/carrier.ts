/** The sentences that name a lost carrier as the reason why a resource is where it is. */
import { noCarrierOf } from '../facts/carrier.ts';
import type { Facts, Primitive, Resource } from '../model.ts';
import { primitivesOf, topOf } from '../resource-queries.ts';

/** One for each address without a carrier that is `resource` itself, in its group, or colocated with it. */
export function carrierSentences(facts: Facts, resource: Resource): readonly string[] {
  const isAffected = (primitive: Primitive): boolean => facts.nodes.some((node) => noCarrierOf(primitive, node));
  if (!facts.primitives.some(isAffected)) return [];
  return [...colocatedWith(facts, topOf(resource))].flatMap(primitivesOf).flatMap((address) =>
    facts.nodes.flatMap((node) => {
      const state = noCarrierOf(address, node);
      if (state === undefined) return [];
      const cause = `its network device on ${node.name} has lost its carrier`;
      if (state === 'avoided') return [`${address.name} is kept off ${node.name}: ${cause}.`];
      return [
        `Clients cannot reach ${address.name} on ${node.name}: ${cause}, and it cannot move to a node that has one.`,
      ];
    }),
  );
}

function colocatedWith({ colocations }: Facts, first: Resource): ReadonlySet<Resource> {
  const found = new Set([first]);
  for (const resource of found)
    for (const { dependent, primary } of colocations) {
      const ends = [topOf(dependent), topOf(primary)];
      if (ends.includes(resource)) for (const end of ends) found.add(end);
    }
  return found;
}
