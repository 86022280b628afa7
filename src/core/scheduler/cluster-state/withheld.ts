/** Reads the transient attribute by which a node withholds a unit (node/groups/withheld.ts). Its value is the rule. */
import { traitsOf } from '../../agent-kit/traits.ts';
import type { Node, Primitive, Reason } from '../model.ts';

export const withheldAttribute = (resource: string): string => `#withheld-${resource}`;

export function withheldReason({ id, options }: Primitive, node: Node): Reason | undefined {
  const rule = options.unmanaged === undefined ? node.attributes.get(withheldAttribute(id)) : undefined;
  return rule === undefined ? undefined : { rule, by: id, fields: { node: node.name } };
}

/** Returns whether a node withholds the primitive, and its group can do without it. No group can without its storage. */
export const mayBeSkipped = (primitive: Primitive, nodes: readonly Node[]): boolean =>
  nodes.some((node) => withheldReason(primitive, node) !== undefined) && traitsOf(primitive).storage === undefined;
