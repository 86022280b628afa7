/**
 * The built-in `ocf:pacemaker:HealthCPU`, for hosts without Pacemaker's agents. At its start and at each monitor it
 * measures how idle the processors are, and sets the node attribute `#health-cpu` to green, yellow or red. The cluster
 * option `node-health-strategy` decides what the colour means for placement.
 */
import type { AgentContext, AgentResult, MachineTools } from '../context.ts';
import { defineAgent, done, failed, notRunning, type ParameterValues } from '../define-agent.ts';
import { setAttribute } from './node-attribute.ts';
import { stateFile, stateFileParameter } from './state-file.ts';

const parameters = {
  state: stateFileParameter('/var/run/health-cpu-RESOURCE_ID.state'),
  yellow_limit: { description: 'Below this idle percentage the node is yellow.', defaultValue: '50', reloadable: true },
  red_limit: { description: 'Below this idle percentage the node is red.', defaultValue: '10', reloadable: true },
  dampening: {
    description: 'How long a colour that a monitor finds must last before it takes effect.',
    defaultValue: '30s',
    reloadable: true,
  },
} as const;

type Values = ParameterValues<keyof typeof parameters>;

const sampleMs = 1000;

export const HealthCPU = defineAgent<keyof typeof parameters>({
  name: 'HealthCPU',
  summary: 'Processor load of the node, as a health attribute',
  description:
    'Measures the idle time of the processors for one second, and sets the node attribute `#health-cpu` to green, yellow or red. Run it as a clone with a monitor and `allow-unhealthy-nodes=true`, and set `node-health-strategy`. A stop leaves the attribute as it is.',
  parameters,
  argumentNames: [],
  stopsWithInvalidParameters: true,
  timeoutSeconds: { start: 10, stop: 10, monitor: 10 },
  check(values) {
    const wrong = (['yellow_limit', 'red_limit'] as const).find((name) => !/^\d{1,3}(\.\d+)?%?$/.test(values[name]));
    return wrong === undefined ? undefined : `${wrong} must be a percentage, not "${values[wrong]}".`;
  },
  async start(values, context) {
    stateFile(values.state, context.machine).write('');
    return updateHealth(values, context);
  },
  // The attribute stays. A red node may stop this resource too, and must not count as healthy because of that.
  async stop({ state }, { machine }) {
    stateFile(state, machine).erase();
    return done;
  },
  monitor: async (values, context) =>
    stateFile(values.state, context.machine).read() === undefined
      ? notRunning
      : updateHealth(values, context, values.dampening),
  extraActions: { 'reload-agent': updateHealth },
});

/** A start or reload gives no `dampening`, so that the node has a colour at once and new limits apply at once. */
async function updateHealth(
  values: Values,
  { machine, sleep }: AgentContext,
  dampening?: string,
): Promise<AgentResult> {
  const before = processorTicks(machine);
  await sleep(sampleMs);
  const after = processorTicks(machine);
  const idlePercent = (100 * (after.idle - before.idle)) / (after.total - before.total);
  if (!Number.isFinite(idlePercent)) return failed('The processor times cannot be read from /proc/stat.');
  return setAttribute(machine, '#health-cpu', colourOf(idlePercent, values), dampening);
}

function colourOf(idlePercent: number, { yellow_limit, red_limit }: Values): string {
  if (idlePercent < Number.parseFloat(red_limit)) return 'red';
  return idlePercent < Number.parseFloat(yellow_limit) ? 'yellow' : 'green';
}

/**
 * Reads the first line of /proc/stat: `cpu`, then user, nice, system, idle, iowait, irq, softirq and steal. The guest
 * times that follow are already part of user and nice.
 */
function processorTicks(machine: MachineTools): { readonly idle: number; readonly total: number } {
  const ticks = (machine.file('/proc/stat').read() ?? '').split(/\s+/, 9).slice(1).map(Number);
  return { idle: ticks[3] ?? Number.NaN, total: ticks.reduce((sum, count) => sum + count, 0) };
}
