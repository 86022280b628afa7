/**
 * Sets transient node attributes for the built-in `ocf:pacemaker` agents. They call `attrd_updater`, as an installed
 * agent would, because the agent host has no other way to the daemon's attributes.
 */
import type { AgentResult, MachineTools } from '../context.ts';
import { done, failed, notInstalled } from '../define-agent.ts';

/** With `dampen`, a new value takes effect only when it has lasted that long. */
export async function setAttribute(
  machine: MachineTools,
  name: string,
  value: string,
  dampen?: string,
): Promise<AgentResult> {
  const delay = dampen === undefined ? [] : ['-d', dampen];
  const updated = await machine.run('attrd_updater', ['-n', name, '-v', value, ...delay]);
  if (!updated.ok) return notInstalled('The attrd_updater command is not installed on this node.');
  return updated.value.exitCode === 0 ? done : failed(updated.value.lastLine);
}
