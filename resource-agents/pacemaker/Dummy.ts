/**
 * The built-in `ocf:pacemaker:Dummy`, for hosts without Pacemaker's agents. It runs nothing and only keeps a state
 * file. Unlike `../Dummy.ts`, which serves the provider `heartbeat`, it can migrate, reload and fail on request.
 */
import type { AgentContext, AgentResult } from '../context.ts';
import { defineAgent, done, failed, notRunning, type ParameterValues } from '../define-agent.ts';
import { secondsError, sleepSeconds } from './seconds.ts';
import { environmentFileParameter, stateFile, stateFileParameter } from './state-file.ts';

const parameters = {
  state: stateFileParameter('/var/run/Dummy-RESOURCE_ID.state'),
  passwd: { description: 'Any text, for trying out secret parameters.', reloadable: true },
  fake: { description: 'Any text. A change causes a reload.', defaultValue: 'dummy', reloadable: true },
  op_sleep: {
    description: 'Duration of each start, stop and monitor, in seconds.',
    defaultValue: '0',
    reloadable: true,
  },
  fail_start_on: {
    description: 'On this node a start, an arrival or a reload reports a failure, although the resource then runs.',
    reloadable: true,
  },
  envfile: { ...environmentFileParameter, reloadable: true },
} as const;

type Values = ParameterValues<keyof typeof parameters>;

export const Dummy = defineAgent<keyof typeof parameters>({
  name: 'Dummy',
  summary: 'Record a started state, and do nothing else',
  description: 'Only records whether it is started, for testing a cluster. Delete its state file to make it fail.',
  parameters,
  argumentNames: [],
  stopsWithInvalidParameters: true,
  check: ({ op_sleep }) => secondsError('op_sleep', op_sleep),
  start,
  stop,
  async monitor({ state, op_sleep }, context) {
    await sleepSeconds(op_sleep, context);
    return stateFile(state, context.machine).read() === undefined ? notRunning : done;
  },
  extraActions: {
    migrate_to: stop,
    migrate_from: start,
    'reload-agent': async (values, context) => requestedResult(values, context),
  },
});

async function start(values: Values, context: AgentContext): Promise<AgentResult> {
  await sleepSeconds(values.op_sleep, context);
  stateFile(values.state, context.machine).write('');
  return requestedResult(values, context);
}

async function stop({ state, op_sleep }: Values, context: AgentContext): Promise<AgentResult> {
  await sleepSeconds(op_sleep, context);
  stateFile(state, context.machine).erase();
  return done;
}

const requestedResult = ({ fail_start_on }: Values, { machine }: AgentContext): AgentResult =>
  fail_start_on.toLowerCase() === machine.node.toLowerCase() ? failed('fail_start_on names this node.') : done;
