/**
 * Reads the `start-delay` of a start or promotion in crm mode, for the runners of installed and of built-in agents. The
 * planner passes it among the meta attributes of the operation. The daemon itself applies that of a monitor.
 */
import type { Operation } from '../../../ports/agents.ts';
import type { HostSettings } from '../host-settings.ts';
import { isRole } from './lookup.ts';

export function startDelayMsOf(operation: Operation, { calls }: Pick<HostSettings, 'calls'>): number {
  const { action, resource } = operation;
  if (action !== 'start' || resource.kind !== 'call') return 0;
  // The start of a Promoted role is a promotion. The 0 in the key is the operation's interval.
  const meta = calls?.[resource.args[0] ?? '']?.operationMeta?.[isRole(operation) ? 'promote 0' : 'start 0'];
  return Number(meta?.['start_delay']) || 0;
}
