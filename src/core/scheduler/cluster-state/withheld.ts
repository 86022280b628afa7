/** Reads the transient attribute by which a node withholds a unit (node/groups/withheld.ts). Its value is the rule. */
import type { Node, Primitive, Reason } from '../model.ts';

export const withheldAttribute = (resource: string): string => `#withheld-${resource}`;

export function withheldReason({ id, options }: Primitive, node: Node): Reason | undefined {
  const rule = options.unmanaged === undefined ? node.attributes.get(withheldAttribute(id)) : undefined;
  return rule === undefined ? undefined : { rule, by: id, fields: { node: node.name } };
}

export const isWithheldAnywhere = (primitive: Primitive, nodes: readonly Node[]): boolean =>
  nodes.some((node) => withheldReason(primitive, node) !== undefined);
