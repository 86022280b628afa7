/**
 * The built-in drbddisk agent, which makes this node the DRBD primary on start and secondary on stop, by running
 * `drbdadm`. It is a fallback for hosts without DRBD's own `drbddisk` script, and runs inside the agent host.
 */
import type { Result } from '../src/core/base/result.ts';
import type { AgentAnswer, CommandEnd } from './context.ts';
import { agent, done, failed, notInstalled, notRunning } from './kit.ts';

export const drbddisk = agent({
  name: 'drbddisk',
  summary: 'Primary role of a DRBD resource',
  description:
    'Makes this node the primary of a DRBD resource on start, so that its file system can be mounted, and the secondary on stop.',
  parameters: {
    drbd_resource: { about: 'The name of the resource in drbd.conf, or "all".', usual: 'all' },
  },
  words: ['drbd_resource'],
  start: async ({ drbd_resource }, { machine }) => answerOf(await machine.run('drbdadm', ['primary', drbd_resource])),
  stop: async ({ drbd_resource }, { machine }) => answerOf(await machine.run('drbdadm', ['secondary', drbd_resource])),
  async monitor({ drbd_resource }, { machine }) {
    const asked = await machine.run('drbdadm', ['role', drbd_resource]);
    if (!asked.ok || asked.value.exitCode !== 0) return answerOf(asked);
    // The output has one line per resource: `Primary/Secondary` up to DRBD 8, and `Primary` in later versions.
    const roles = asked.value.output.trim().split('\n');
    return roles.every((role) => role.startsWith('Primary')) ? done : notRunning;
  },
});

function answerOf(ran: Result<CommandEnd>): AgentAnswer {
  if (!ran.ok) return notInstalled('drbdadm is not installed on this node: install drbd-utils.');
  return ran.value.exitCode === 0 ? done : failed(ran.value.said);
}
