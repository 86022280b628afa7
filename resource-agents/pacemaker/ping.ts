/**
 * The built-in `ocf:pacemaker:ping`, for hosts without Pacemaker's agents. At its start and at each monitor it pings a
 * list of hosts, and sets a transient node attribute to the number that answered times a multiplier. Location rules use
 * the attribute to keep resources on a connected node.
 */
import type { AgentContext, AgentResult } from '../context.ts';
import { defineAgent, done, failed, notInstalled, notRunning, type ParameterValues } from '../define-agent.ts';
import { setAttribute } from './node-attribute.ts';
import { stateFile, stateFileParameter } from './state-file.ts';

const parameters = {
  host_list: { description: 'The hosts to ping, separated by spaces.', required: true },
  name: { description: 'The name of the attribute.', defaultValue: 'pingd' },
  multiplier: { description: 'The score of each host that answers.', type: 'integer', defaultValue: '1' },
  dampen: {
    description: 'How long to wait for further changes before the attribute is updated.',
    defaultValue: '5s',
    reloadable: true,
  },
  attempts: { description: 'The number of pings per host.', type: 'integer', defaultValue: '3', reloadable: true },
  timeout: { description: 'The timeout of each ping, in seconds.', defaultValue: '2', reloadable: true },
  options: { description: 'Further options for the ping command, separated by spaces.' },
  failure_score: { description: 'The resource fails if the score is lower than this.', type: 'integer' },
  pidfile: stateFileParameter('/var/run/ping-RESOURCE_ID'),
  use_fping: { description: 'Whether to prefer fping.', noEffect: 'ping is run for all hosts at the same time' },
  debug: { description: 'Whether to log each call.', noEffect: 'single pings are not logged', reloadable: true },
} as const;

type Values = ParameterValues<keyof typeof parameters>;

export const ping = defineAgent<keyof typeof parameters>({
  name: 'ping',
  summary: 'Connectivity of the node, as an attribute',
  description:
    'Sets a node attribute to the number of hosts that answer a ping, times the multiplier. Run it as a clone with a monitor, and use the attribute in a location rule. It needs the ping command.',
  parameters,
  argumentNames: [],
  stopsWithInvalidParameters: true,
  timeoutSeconds: { start: 60, monitor: 60 },
  check({ host_list, timeout }) {
    const hosts = splitHosts(host_list);
    if (hosts.length === 0 || hosts.some((host) => host.startsWith('-')))
      return `host_list must be hosts separated by spaces, not "${host_list}".`;
    return /^\d{1,6}s?$/.test(timeout) ? undefined : `timeout must be a whole number of seconds, not "${timeout}".`;
  },
  async start(values, context) {
    // The file comes first, so that the stop after a failed start deletes the attribute.
    stateFile(values.pidfile, context.machine).write('');
    return updateScore(values, context);
  },
  async stop({ name, dampen, pidfile }, { machine }) {
    const file = stateFile(pidfile, machine);
    // This fails if the daemon is gone, and its attributes are then gone too.
    if (file.read() !== undefined) await machine.run('attrd_updater', ['-D', '-n', name, '-d', dampen]);
    file.erase();
    return done;
  },
  monitor: async (values, context) =>
    stateFile(values.pidfile, context.machine).read() === undefined ? notRunning : updateScore(values, context),
  extraActions: { 'reload-agent': updateScore },
});

const splitHosts = (list: string): string[] => list.split(/[\s,]+/).filter((host) => host !== '');

async function updateScore(values: Values, { machine }: AgentContext): Promise<AgentResult> {
  const userOptions = values.options.split(/\s+/).filter((word) => word !== '');
  const options = ['-n', '-q', '-c', values.attempts, '-W', values.timeout.replace(/s$/, ''), ...userOptions];
  const pings = await Promise.all(splitHosts(values.host_list).map((host) => machine.run('ping', [...options, host])));
  if (pings.some((answer) => !answer.ok))
    return notInstalled('The ping command is not installed on this node: install iputils-ping.');
  const score = pings.filter((answer) => answer.ok && answer.value.exitCode === 0).length * Number(values.multiplier);
  const updated = await setAttribute(machine, values.name, String(score), values.dampen);
  // An empty failure_score counts as 0, which no score is below.
  if (score >= Number(values.failure_score)) return updated;
  return failed(`The score ${score} is below the failure_score of ${values.failure_score}.`);
}
