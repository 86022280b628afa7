/**
 * The key under which the agent host tracks one resource of one group: in its inventory, in the inventory file, and in
 * the state of built-in agents. The format is stored in the inventory file and must not change.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. Its inventory lists the
 * resources that it has started. `written` is the resource as it is spelt in haresources, or its name in crm mode, so a
 * key looks like `10.0.0.1 apache`.
 */
import type { Operation } from '../../ports/agents.ts';

export function inventoryKey(item: Pick<Operation, 'group' | 'resource'>): string {
  return `${item.group} ${item.resource.written}`;
}
