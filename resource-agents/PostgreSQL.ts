/**
 * The built-in PostgreSQL agent. It only passes its actions to a resident instance manager (src/postgresql/manager), so
 * the agent host never waits for the database or its disk. Stop and demote also work without that process.
 */
import { type AgentContext, type AgentResult, ocf } from './context.ts';
import { defineAgent, done, failed, notRunning } from './define-agent.ts';
import { setAttribute } from './pacemaker/node-attribute.ts';
import { endServer, serverProcesses } from './postgresql/end-server.ts';
import { askManager, dismissManager, hasManager, timeoutOf } from './postgresql/manager-client.ts';
import { marker } from './postgresql/markers.ts';
import { checkParameters, type ParameterName, parameters, type Values } from './postgresql/parameters.ts';

export const PostgreSQL = defineAgent<ParameterName>({
  name: 'PostgreSQL',
  summary: 'PostgreSQL with a synchronous replica that repairs itself',
  description:
    'Runs PostgreSQL 13 or later as a primary and a synchronous replica. It promotes only a copy that has every acknowledged write, and turns a former primary into the replica. It works only in crm mode, as a promotable clone, and needs a fence device or a witness with watchdogs. `pairbeat add postgresql` sets it up.',
  parameters,
  argumentNames: [],
  check: checkParameters,
  stopsWithInvalidParameters: true,
  timeoutSeconds: { start: 60, stop: 120, monitor: 30, promote: 300, demote: 120 },
  async start(values, context) {
    // The manager of a probe may have been started with other parameters.
    if (!isStarted(context)) await dismissManager(context);
    return askManager('start', values, context);
  },
  async stop(values, context) {
    const result = await shutDown('stop', values, context);
    if (result.exitCode !== ocf.success) return result;
    marker(context.machine, 'pgdata').erase();
    return done;
  },
  monitor,
  extraActions: {
    promote: (values, context) => askManager('promote', values, context),
    demote: (values, context) => shutDown('demote', values, context),
    // Every request carries the parameters.
    async 'reload-agent'(values, context) {
      const result = await monitor(values, context);
      return result.exitCode === ocf.promoted ? done : result;
    },
  },
});

const isStarted = ({ machine }: AgentContext): boolean => marker(machine, 'pgdata').read() !== undefined;

async function monitor(values: Values, context: AgentContext): Promise<AgentResult> {
  const mayRun = isStarted(context) || serverProcesses(context).length > 0;
  const result = mayRun ? await askManager('monitor', values, context) : notRunning;
  if (result.exitCode === ocf.notRunning) await forbidPromotion(context);
  return result;
}

/** Without any score, a location constraint could have the primary demoted in favour of an instance that only starts. */
async function forbidPromotion({ machine }: AgentContext): Promise<undefined> {
  await setAttribute(machine, `master-${machine.resource}`, '-INFINITY');
}

async function shutDown(action: 'stop' | 'demote', values: Values, context: AgentContext): Promise<AgentResult> {
  const { machine, urgent } = context;
  // Only a manager can find the data directory of a server that no probe has seen.
  const mayLaunch = !isStarted(context) && serverProcesses(context).length > 0;
  if (!urgent && (mayLaunch || hasManager(context))) {
    const result = await askManager(action, values, context, { limitMs: 0.6 * timeoutOf(context), mayLaunch });
    if (action === 'demote' && result.exitCode === ocf.success) return done;
  }
  // The manager ends first, so that it cannot start or promote the server afterwards.
  const hasManagerEnded = await dismissManager(context);
  marker(machine, 'promoted').erase();
  marker(machine, 'grant').erase();
  const pgdata = marker(machine, 'pgdata').read();
  const hasServerEnded =
    pgdata === undefined || (await endServer(context, pgdata, urgent ? 0 : 0.15 * timeoutOf(context)));
  // The guardian stops the resource when the daemon hangs, so the result must not wait for the daemon.
  await context.detach(() => forbidPromotion(context));
  if (hasManagerEnded && hasServerEnded) return done;
  return failed('A process of PostgreSQL does not exit, even after SIGKILL. Check the disk of the data directory.');
}
