/**
 * Implements `crm configure graph`: prints nodes, resources and constraints in the DOT language of Graphviz.
 *
 * Resources are boxes, groups and clones are frames, and constraints are arrows (dotted for location, solid for order,
 * dashed for colocation). `crm configure graph | dot -Tsvg > pair.svg` draws the picture.
 */
import type { Cib, Constraint, ResourceDefinition } from '../../../core/cib/model.ts';
import { shortScore } from './elements.ts';

/** Quotes a name for DOT. */
const quoted = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`;

export function graphText({ configuration }: Cib): string {
  const { nodes, resources, constraints } = configuration;
  const lines = [
    ...nodes.map(({ uname }) => `${quoted(uname)} [shape=box3d];`),
    ...resources.flatMap(boxOf),
    ...constraints.flatMap(arrowsOf),
  ];
  return `digraph pair {\n  compound=true;\n${lines.map((line) => `  ${line}\n`).join('')}}\n`;
}

/** Returns the DOT lines for a resource. A group or clone becomes a frame around its members. */
function boxOf(resource: ResourceDefinition): readonly string[] {
  if (resource.kind === 'primitive' || resource.kind === 'bundle') return [`${quoted(resource.id)} [shape=box];`];
  const inside = resource.kind === 'group' ? resource.members : [resource.child];
  const chain =
    resource.kind === 'group'
      ? resource.members.slice(1).map(({ id }, at) => `${quoted(resource.members[at]!.id)} -> ${quoted(id)};`)
      : [];
  return [
    `subgraph ${quoted(`cluster_${resource.id}`)} {`,
    `  label=${quoted(`${resource.kind} ${resource.id}`)};`,
    // Constraints can name the group or clone, but an arrow cannot start at a frame, so the frame gets a point.
    `  ${quoted(resource.id)} [shape=point];`,
    ...[...inside.flatMap(boxOf), ...chain].map((line) => `  ${line}`),
    '}',
  ];
}

function arrowsOf(constraint: Constraint): readonly string[] {
  const arrow = (from: string, to: string, label: string, style: string): string =>
    `${quoted(from)} -> ${quoted(to)} [label=${quoted(label)}, style=${style}];`;
  const members = constraint.sets.flatMap((set) => set.members);
  const pairs = members.slice(1).map((to, at) => [members[at]!, to] as const);
  const { id } = constraint;
  switch (constraint.kind) {
    case 'location': {
      const { resource, node, score = 'INFINITY' } = constraint;
      const resourceIds = [...(resource === undefined ? [] : [resource]), ...members];
      return node === undefined
        ? []
        : resourceIds.map((item) => arrow(item, node, `${id} ${shortScore(score)}`, 'dotted'));
    }
    case 'order': {
      const { first, then } = constraint;
      const both = first === undefined || then === undefined ? pairs : [[first, then] as const];
      return both.map(([from, to]) => arrow(from, to, id, 'solid'));
    }
    case 'colocation': {
      const { dependent, primary, score = 'INFINITY' } = constraint;
      const both = dependent === undefined || primary === undefined ? pairs : [[dependent, primary] as const];
      return both.map(([from, to]) => arrow(from, to, `${id} ${shortScore(score)}`, 'dashed'));
    }
    case 'ticket':
      return [];
  }
}
