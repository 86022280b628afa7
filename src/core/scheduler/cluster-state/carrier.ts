/**
 * Defines how a lost network carrier appears in the CIB's status section: as the transient node attribute
 * `#no-carrier-RESOURCE`, for each service address that clients cannot reach on that node. The planner (the process
 * that stores the CIB) writes it and the scheduler reads it, so every tool that runs the scheduler on the live CIB gets
 * the same placement.
 */
import type { Node, Primitive } from '../model.ts';

/** `avoided`: the address must not run on that node. `lost`: it may, because no other node can take it over. */
export type NoCarrier = 'avoided' | 'lost';

export const noCarrierAttribute = (resource: string): string => `#no-carrier-${resource}`;

export function noCarrierOf({ id, name }: Primitive, { attributes }: Node): NoCarrier | undefined {
  const value = attributes.get(noCarrierAttribute(id)) ?? attributes.get(noCarrierAttribute(name));
  return value === 'avoided' || value === 'lost' ? value : undefined;
}
