/** Probes: before a resource starts anywhere, every node is asked whether it already runs there. */
import { append } from '../facts/sets.ts';
import type { Node, Primitive, Resource, Step } from '../model.ts';
import { withParents } from '../resource-queries.ts';
import { addStep, bind, cloneOf, type Draft } from './draft.ts';

const unknownState = { rule: 'unknown-state' };

export function addProbes(draft: Draft): void {
  const { facts, ladders } = draft;
  if (!facts.options.startupProbes) return;
  const asked = facts.nodes.filter(({ online, pending, unclean }) => (online || pending) && !unclean);
  const forbidden = undiscovered(draft);
  // One answer does for all anonymous instances of a clone.
  const shared = new Map<string, Step>();
  for (const { primitive, start } of ladders.values()) {
    if (primitive.removed) continue;
    const anonymous = cloneOf(primitive)?.unique === false;
    for (const node of asked) {
      if (primitive.records.has(node) || forbidden(primitive, node)) continue;
      const name = `${anonymous ? primitive.name : primitive.id} ${node.name}`;
      const probe = shared.get(name) ?? addProbe(draft, primitive, node);
      shared.set(name, probe);
      bind(draft, start, primitive.active.length === 0 ? 'only-if' : 'after', [probe], unknownState);
    }
  }
}

/** A node that has not joined yet gives no answer, and what runs nowhere else may run there: it does not start until it has. */
function addProbe(draft: Draft, resource: Primitive, node: Node): Step {
  const impossible = node.pending ? { rule: 'pending', by: node.name } : undefined;
  return addStep(draft, { task: 'monitor', resource, node, wanted: true, impossible, why: unknownState });
}

/** Locations may forbid to look for a resource on a node: `never` on those they name, `exclusive` on all others. */
function undiscovered({ facts, placement }: Draft): (resource: Resource, node: Node) => boolean {
  const forbidden = new Map<Resource, Node[]>();
  for (const { who, where, why } of placement.wishes) if (why.rule === 'discovery') append(forbidden, who, where);
  for (const { resource, points, discovery } of facts.locations)
    if (discovery === 'never') append(forbidden, resource, ...points.keys());
  return (resource, node) => withParents(resource).some((each) => forbidden.get(each)?.includes(node));
}
