/**
 * The built-in `ocf:pacemaker:attribute`, for hosts without Pacemaker's agents. It gives a transient node attribute one
 * value when it starts and another when it stops, so that rules can depend on where the resource runs.
 */
import type { AgentContext, AgentResult } from '../context.ts';
import { defineAgent, done, failed, notRunning, type ParameterValues } from '../define-agent.ts';
import { setAttribute } from './node-attribute.ts';
import { stateFile, stateFileParameter, withResourceId } from './state-file.ts';

const parameters = {
  state: stateFileParameter('/var/run/opa-RESOURCE_ID.state'),
  name: { description: 'The name of the attribute.', defaultValue: 'opa-RESOURCE_ID' },
  active_value: { description: 'The value while the resource is started.', defaultValue: '1' },
  inactive_value: { description: 'The value after the resource has stopped.', defaultValue: '0' },
} as const;

type Values = ParameterValues<keyof typeof parameters>;

export const attribute = defineAgent<keyof typeof parameters>({
  name: 'attribute',
  summary: 'Show in a node attribute where the resource runs',
  description:
    'Sets a node attribute to one value when it starts, and to another when it stops. It fails if the attribute is changed while it runs.',
  parameters,
  argumentNames: [],
  start,
  stop,
  async monitor({ state, name, active_value }, { machine }) {
    if (stateFile(state, machine).read() === undefined) return notRunning;
    const attributeName = withResourceId(name, machine);
    const query = await machine.run('attrd_updater', ['-Q', '-n', attributeName]);
    // The answer has the form: name="NAME" host="NODE" value="VALUE"
    const isActive = query.ok && query.value.output.trimEnd().endsWith(` value="${active_value}"`);
    return isActive ? done : failed(`The attribute ${attributeName} does not have the value ${active_value}.`);
  },
  extraActions: { migrate_to: stop, migrate_from: start },
});

async function start({ state, name, active_value }: Values, { machine }: AgentContext): Promise<AgentResult> {
  stateFile(state, machine).write('');
  return setAttribute(machine, withResourceId(name, machine), active_value);
}

async function stop({ state, name, inactive_value }: Values, { machine }: AgentContext): Promise<AgentResult> {
  // This fails if the daemon is gone, and its attributes are then gone too.
  await setAttribute(machine, withResourceId(name, machine), inactive_value);
  stateFile(state, machine).erase();
  return done;
}
