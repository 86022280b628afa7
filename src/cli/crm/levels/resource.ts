/**
 * The command table of the crm shell's `resource` level. These commands query resources, or change them at once,
 * without the draft and commit of the `configure` level. They are implemented in the neighbouring files.
 *
 * The draft is the set of uncommitted changes that `configure` collects.
 */
import type { Call, Command, Level } from '../context/command.ts';
import { failureCommands } from './failures.ts';
import { banCommand, clearCommand, moveCommand } from './move.ts';
import { constraints, list, locate, operations, scores } from './resource-queries.ts';
import { changeMaintenance, changeManaged, setTargetRole } from './resource-state.ts';
import { resourceValueCommand } from './resource-values.ts';
import { restart } from './restart.ts';
import { secret } from './secret.ts';
import { traceCommand } from './trace.ts';

/** Builds a command that acts on one or more resources or tags. A tag is a named list of resources in the CIB. */
function onResources(keyword: string, summary: string, run: (call: Call) => Promise<number>): Command {
  return { keyword, usage: 'RESOURCE ...', summary, examples: [`${keyword} web`], run };
}

export const resource: Level = {
  name: 'resource',
  aliases: ['rsc'],
  summary: 'start, stop, move, clean up and inspect resources',
  commands: [
    {
      keyword: 'status',
      aliases: ['show', 'list'],
      usage: '[RESOURCE ...]',
      summary: 'list all resources, or show where the named ones run',
      examples: ['status', 'status web'],
      run: list,
    },
    {
      keyword: 'locate',
      usage: '[RESOURCE ...]',
      summary: 'show where a resource runs',
      examples: ['locate vip'],
      run: locate,
    },
    onResources('start', 'start a resource', (call) => setTargetRole(call, 'Started')),
    onResources('stop', 'stop a resource', (call) => setTargetRole(call, 'Stopped')),
    onResources('restart', 'stop a resource, wait until it has stopped, and start it again', restart),
    onResources('promote', 'let a promotable clone be promoted', (call) => setTargetRole(call, 'Promoted')),
    onResources('demote', 'demote a promotable clone, and keep it unpromoted', (call) =>
      setTargetRole(call, 'Unpromoted'),
    ),
    { ...moveCommand, aliases: ['migrate'] },
    banCommand,
    clearCommand,
    onResources('manage', 'let the cluster start and stop a resource again', (call) => changeManaged(call, true)),
    onResources('unmanage', 'keep the cluster from starting or stopping a resource; monitoring continues', (call) =>
      changeManaged(call, false),
    ),
    {
      keyword: 'maintenance',
      usage: 'RESOURCE [on|off]',
      summary: 'keep the cluster from starting, stopping or monitoring a resource',
      examples: ['maintenance web on'],
      run: (call) => {
        const [id = '', state] = call.words;
        // Without a state, maintenance is switched on. The callback builds the command that a warning suggests if the
        // resource is only one member of a group.
        return changeMaintenance(call, [id], state !== 'off', (group) => `crm resource maintenance ${group} on`);
      },
    },
    ...failureCommands,
    {
      keyword: 'constraints',
      usage: 'RESOURCE',
      summary: 'show the constraints that name a resource',
      examples: ['constraints web'],
      run: constraints,
    },
    {
      keyword: 'scores',
      usage: '[RESOURCE ...]',
      summary: 'show placement scores for each node',
      examples: ['scores web'],
      run: scores,
    },
    {
      keyword: 'operations',
      usage: '[RESOURCE] [NODE]',
      summary: 'show the recorded operations and their exit codes',
      examples: ['operations web'],
      run: operations,
    },
    traceCommand('trace', "log each line that a resource's shell agent executes"),
    traceCommand('untrace', 'stop tracing a resource'),
    resourceValueCommand('meta', 'meta', 'set, delete or show a meta attribute of a resource'),
    resourceValueCommand('param', 'params', 'set, delete or show a parameter of a resource'),
    // `secret` handles the parameters that hold passwords.
    secret,
    resourceValueCommand('utilization', 'utilization', 'set, delete or show the capacity that a resource needs'),
  ],
};
