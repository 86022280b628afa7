/**
 * The built-in pingd agent for crm mode. At its start and at each monitor it pings a list of hosts, and sets a
 * transient node attribute to the number that answered times a multiplier. Location rules use the attribute to prefer
 * the better connected node. It is a fallback for hosts without the stock agent.
 */
import type { AgentAnswer, MachineTools } from './context.ts';
import { agent, done, failed, type Given, notInstalled, notRunning } from './kit.ts';

type Name = 'host_list' | 'multiplier' | 'dampen' | 'name' | 'attempts' | 'timeout';

export const pingd = agent<Name>({
  name: 'pingd',
  summary: 'Connectivity of the node, as an attribute',
  description:
    'Sets a node attribute to the number of hosts that answer a ping, times the multiplier. Location rules can use it to prefer the better connected node. Run it as a clone on both nodes. A respawn line for pingd in ha.cf has the same effect.',
  parameters: {
    host_list: { about: 'The hosts to ping, separated by spaces.', required: true },
    multiplier: { about: 'The score of each host that answers.', type: 'integer', usual: '1' },
    dampen: { about: 'How long to wait for further changes before the attribute is updated.', usual: '5s' },
    name: { about: 'The name of the attribute.', usual: 'pingd' },
    attempts: { about: 'The number of pings per host.', type: 'integer', usual: '3' },
    timeout: { about: 'The timeout of each ping, in seconds.', type: 'integer', usual: '2' },
  },
  words: ['host_list', 'multiplier'],
  objection: ({ host_list }) =>
    /(^|[\s,])-/.test(host_list) ? `host_list must be hosts separated by spaces, not "${host_list}".` : undefined,
  async start(given, { machine }) {
    const answer = await count(given, machine);
    if (answer.exitCode === 0) machine.note.write('counting');
    return answer;
  },
  async stop({ name, dampen }, { machine }) {
    if (machine.note.read() === undefined) return done;
    await machine.run('attrd_updater', ['-D', '-n', name, '-d', dampen]);
    machine.note.erase();
    return done;
  },
  monitor: async (given, { machine }) => (machine.note.read() === undefined ? notRunning : count(given, machine)),
});

async function count(given: Given<Name>, machine: MachineTools): Promise<AgentAnswer> {
  const hosts = given.host_list.split(/[\s,]+/).filter((host) => host !== '');
  const asked = await Promise.all(
    hosts.map((host) =>
      machine.run('ping', ['-n', '-q', '-c', given.attempts, '-i', '0.2', '-W', given.timeout, host]),
    ),
  );
  if (asked.some((each) => !each.ok))
    return notInstalled('The ping command is not installed on this node: install iputils-ping.');
  const reached = asked.filter((each) => each.ok && each.value.exitCode === 0).length;
  const value = String(reached * Number(given.multiplier));
  const told = await machine.run('attrd_updater', ['-n', given.name, '-v', value, '-d', given.dampen]);
  if (!told.ok) return notInstalled('The attrd_updater command is not installed on this node.');
  return told.value.exitCode === 0 ? done : failed(told.value.said);
}
