/**
 * Defines how a pin (core/node/groups/pins.ts) appears in the CIB's status section: as a transient node attribute whose
 * value is the resource that needs the pinned one there. So every tool that runs the scheduler gets the same result.
 */
import { promotedSuffix } from '../../config/crm-configuration.ts';
import type { Node, Primitive, Reason } from '../model.ts';
import { historyName } from '../resource-queries.ts';

export const pinAttribute = (key: string): string => `#pinned-${key}`;

/** Returns why the primitive, or its promoted role, must stay on `node`. Fencing ends every pin. */
export function pinReason(primitive: Primitive, node: Node, part: 'instance' | 'role'): Reason | undefined {
  const by = node.attributes.get(pinAttribute(`${historyName(primitive)}${part === 'role' ? promotedSuffix : ''}`));
  return by === undefined || node.unclean ? undefined : { rule: 'pinned', by, fields: { pinnedOn: node.name } };
}
