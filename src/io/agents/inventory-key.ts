/**
 * The key under which the agent host tracks one resource of one group: in its inventory, in the inventory file, and in the state
 * of built-in agents. The format is stored in the inventory file and must not change.
 */
import type { Operation } from '../../ports/agents.ts';

export function inventoryKey(item: Pick<Operation, 'group' | 'resource'>): string {
  return `${item.group} ${item.resource.written}`;
}
