/**
 * The built-in pingd agent for crm mode. At its start and at each monitor it pings a list of hosts, and sets a
 * transient node attribute to the number that answered times a multiplier. Location rules use the attribute to prefer
 * the better connected node. It is a fallback for hosts without the stock agent.
 *
 * Whether it is started is recorded in `machine.note`, a text that is stored for each resource until the next reboot.
 */
import type { AgentResult, MachineTools } from './context.ts';
import { defineAgent, done, failed, notInstalled, notRunning, type ParameterValues } from './define-agent.ts';

type Name = 'host_list' | 'multiplier' | 'dampen' | 'name' | 'attempts' | 'timeout';

export const pingd = defineAgent<Name>({
  name: 'pingd',
  summary: 'Connectivity of the node, as an attribute',
  description:
    'Sets a node attribute to the number of hosts that answer a ping, times the multiplier. Location rules can use it to prefer the better connected node. Run it as a clone on both nodes. A respawn line for pingd in ha.cf has the same effect.',
  parameters: {
    host_list: { description: 'The hosts to ping, separated by spaces.', required: true },
    multiplier: { description: 'The score of each host that answers.', type: 'integer', defaultValue: '1' },
    dampen: {
      description: 'How long to wait for further changes before the attribute is updated.',
      defaultValue: '5s',
    },
    name: { description: 'The name of the attribute.', defaultValue: 'pingd' },
    attempts: { description: 'The number of pings per host.', type: 'integer', defaultValue: '3' },
    timeout: { description: 'The timeout of each ping, in seconds.', type: 'integer', defaultValue: '2' },
  },
  argumentNames: ['host_list', 'multiplier'],
  check: ({ host_list }) =>
    /(^|[\s,])-/.test(host_list) ? `host_list must be hosts separated by spaces, not "${host_list}".` : undefined,
  async start(values, { machine }) {
    const answer = await updateAttribute(values, machine);
    if (answer.exitCode === 0) machine.note.write('counting');
    return answer;
  },
  async stop({ name, dampen }, { machine }) {
    if (machine.note.read() === undefined) return done;
    await machine.run('attrd_updater', ['-D', '-n', name, '-d', dampen]);
    machine.note.erase();
    return done;
  },
  monitor: async (values, { machine }) =>
    machine.note.read() === undefined ? notRunning : updateAttribute(values, machine),
});

async function updateAttribute(values: ParameterValues<Name>, machine: MachineTools): Promise<AgentResult> {
  const hosts = values.host_list.split(/[\s,]+/).filter((host) => host !== '');
  const pings = await Promise.all(
    hosts.map((host) =>
      machine.run('ping', ['-n', '-q', '-c', values.attempts, '-i', '0.2', '-W', values.timeout, host]),
    ),
  );
  if (pings.some((ping) => !ping.ok))
    return notInstalled('The ping command is not installed on this node: install iputils-ping.');
  const reached = pings.filter((ping) => ping.ok && ping.value.exitCode === 0).length;
  const value = String(reached * Number(values.multiplier));
  const updated = await machine.run('attrd_updater', ['-n', values.name, '-v', value, '-d', values.dampen]);
  if (!updated.ok) return notInstalled('The attrd_updater command is not installed on this node.');
  return updated.value.exitCode === 0 ? done : failed(updated.value.lastLine);
}
