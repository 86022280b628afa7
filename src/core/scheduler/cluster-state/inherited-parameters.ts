/**
 * Passes the parameters (`<instance_attributes>`) of groups and clones on to their members, before the scheduler or the
 * planner reads a CIB. A primitive's own value wins, then that of its template, its group and its clone.
 */
import type { Cib, Group, NvSet, Primitive, ResourceDefinition } from '../../cib/model.ts';
import { References, setsByScore } from './attribute-sets.ts';

/** Returns a CIB in which each primitive also has the parameter sets of its group and clone. */
export function withInheritedParameters(cib: Cib): Cib {
  const { resources } = cib.configuration;
  if (!resources.some(passesParameters)) return cib;
  const references = new References(cib);
  // With the lowest score, these sets come after the member's own and keep their order. They lose their IDs, so that an
  // `id-ref` still finds the original.
  const setsForMembers = (sets: readonly NvSet[]): NvSet[] =>
    setsByScore(sets, references).map(({ id: _, ...set }) => ({ ...set, score: '-INFINITY' }));
  const inherit = (resource: Primitive | Group, outer: readonly NvSet[]): Primitive | Group => {
    if (resource.kind === 'primitive') return withSets(resource, outer);
    const sets = [...setsForMembers(resource.params), ...outer];
    return { ...resource, members: resource.members.map((member) => withSets(member, sets)) };
  };
  const inherited = resources.map((resource) => {
    if (resource.kind === 'bundle') return resource;
    if (resource.kind !== 'clone') return inherit(resource, []);
    return { ...resource, child: inherit(resource.child, setsForMembers(resource.params)) };
  });
  return { ...cib, configuration: { ...cib.configuration, resources: inherited } };
}

const withSets = (primitive: Primitive, sets: readonly NvSet[]): Primitive => ({
  ...primitive,
  params: [...primitive.params, ...sets],
});

function passesParameters(resource: ResourceDefinition): boolean {
  if (resource.kind === 'clone') return resource.params.length > 0 || passesParameters(resource.child);
  return resource.kind === 'group' && resource.params.length > 0;
}
