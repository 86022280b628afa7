/**
 * The built-in drbddisk agent, which makes this node the DRBD primary on start and secondary on stop, by running
 * `drbdadm`. It is a fallback for hosts without DRBD's own `drbddisk` script.
 */
import type { Result } from '../src/core/base/result.ts';
import type { AgentResult, CommandResult } from './context.ts';
import { defineAgent, done, failed, notInstalled, notRunning } from './define-agent.ts';

export const drbddisk = defineAgent({
  name: 'drbddisk',
  summary: 'Primary role of a DRBD resource',
  description:
    'Makes this node the primary of a DRBD resource on start, so that its file system can be mounted, and the secondary on stop.',
  parameters: {
    drbd_resource: { description: 'The name of the resource in drbd.conf, or "all".', defaultValue: 'all' },
  },
  argumentNames: ['drbd_resource'],
  start: async ({ drbd_resource }, { machine }) => resultOf(await machine.run('drbdadm', ['primary', drbd_resource])),
  stop: async ({ drbd_resource }, { machine }) => resultOf(await machine.run('drbdadm', ['secondary', drbd_resource])),
  async monitor({ drbd_resource }, { machine }) {
    const listed = await machine.run('drbdadm', ['role', drbd_resource]);
    if (!listed.ok || listed.value.exitCode !== 0) return resultOf(listed);
    // The output has one line per resource: `Primary/Secondary` up to DRBD 8, and `Primary` in later versions.
    const roles = listed.value.output.trim().split('\n');
    return roles.every((role) => role.startsWith('Primary')) ? done : notRunning;
  },
});

function resultOf(ran: Result<CommandResult>): AgentResult {
  if (!ran.ok) return notInstalled('drbdadm is not installed on this node: install drbd-utils.');
  return ran.value.exitCode === 0 ? done : failed(ran.value.lastLine);
}
