/**
 * Lost carriers as the status section has them: one transient attribute for each address that clients cannot reach on a node. So the
 * planner and every tool that reads the cluster come to the same placement.
 */
import type { Node, Primitive } from '../model.ts';

/** `avoided`: the address must not run on that node. `lost`: it may, because no other node can take it. */
export type NoCarrier = 'avoided' | 'lost';

export const noCarrierAttribute = (resource: string): string => `#no-carrier-${resource}`;

export function noCarrierOf({ id, name }: Primitive, { attributes }: Node): NoCarrier | undefined {
  const value = attributes.get(noCarrierAttribute(id)) ?? attributes.get(noCarrierAttribute(name));
  return value === 'avoided' || value === 'lost' ? value : undefined;
}
