/**
 * `attrd_updater`: sets, deletes and prints transient node attributes, which disappear when their node leaves the
 * cluster. Changes are requests to the daemon, and queries read the files that the daemon keeps. Inside resource
 * agents, src/commands/quick.sh handles the common cases without this program.
 */

import { ask } from '../../../client/connection.ts';
import { readPublishedAttributes } from '../../../client/published-attributes.ts';
import { escapeLine } from '../../../core/base/control-characters.ts';
import { parseMilliseconds } from '../../../core/base/duration.ts';
import { checkAttributeCharacters } from '../../../core/cib/characters.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { VerbArguments } from '../../../protocol/schemas.ts';
import { type Call, type CrmCommand, duration, withoutEffect } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';

const changes = ['update', 'update-both', 'update-delay', 'delete'];

/**
 * In the option table, each letter of `short` selects the option, so `Uv` means `-U` or `-v`. Options with the same
 * `exclusive` label exclude each other. `withoutEffect` accepts an option of Pacemaker with a warning.
 */
export const attrdUpdater: CrmCommand = {
  summary: 'Sets, deletes or prints a transient node attribute, which lasts until the node leaves the cluster.',
  synopsis: '-n NAME -U VALUE | -B VALUE -d TIME | -D | -Q [-N NODE | -A]',
  examples: [
    ['Set pingd to 3000, once that value has lasted for 5 s:', 'attrd_updater -n pingd -U 3000 -d 5s'],
    ['Print the value on every node:', 'attrd_updater -n pingd -Q -A'],
  ],
  optionTable: [
    { long: 'name', short: 'n', value: 'NAME', help: 'the name of the attribute' },
    {
      long: 'update',
      short: 'Uv',
      value: 'VALUE',
      exclusive: 'action',
      help: 'set the attribute; value++ and value+=5 increment it',
    },
    {
      long: 'update-both',
      short: 'B',
      value: 'VALUE',
      exclusive: 'action',
      help: 'set the attribute and its delay (-d)',
    },
    { long: 'update-delay', short: 'Y', help: 'set only the delay (-d) of the attribute' },
    { long: 'delete', short: 'D', exclusive: 'action', help: 'delete the attribute' },
    { long: 'query', short: 'Q', exclusive: 'action', help: 'print the attribute (default)' },
    {
      long: 'refresh',
      short: 'R',
      exclusive: 'action',
      help: 'send all attributes again; the daemon does so continuously',
    },
    {
      long: 'delay',
      short: 'd',
      value: 'TIME',
      check: { ...duration, accepts: (value) => value === '' || duration.accepts(value) },
      onlyWith: changes,
      help: 'apply a change only after it has lasted this long',
    },
    { long: 'node', short: 'N', value: 'NODE', help: 'use NODE instead of this node' },
    { long: 'all', short: 'A', help: 'with -Q: print the values of all nodes' },
    { long: 'private', short: 'p', help: 'hide the attribute, except from queries by name' },
    { long: 'set', short: 's', value: 'ID', ...withoutEffect },
    {
      long: 'lifetime',
      short: 'lS',
      value: 'SECTION',
      help: 'reboot or status; for permanent attributes use crm_attribute',
    },
    { long: 'quiet', short: 'q', help: 'print nothing after a change, which is the default' },
  ],
  async run(call) {
    const { options } = call;
    const name = options.get('name');
    // The daemon keeps the peer's attributes up to date by itself, so there is nothing to send again.
    if (options.has('refresh')) return exitCodes.ok;
    if (name === undefined) {
      call.printError(`${call.name}: Command requires --name argument`);
      return exitCodes.usage;
    }
    const lifetime = options.get('lifetime') ?? 'reboot';
    if (lifetime !== 'reboot' && lifetime !== 'status')
      call.warn(
        `--lifetime ${lifetime} has no effect: the attribute is transient. Use crm_attribute for a permanent one.`,
      );
    if (options.has('update-delay') && options.has('query'))
      call.warn('--update-delay has no effect together with --query');
    const isChange = options.has(...changes) && !options.has('query');
    if (options.has('all') && isChange) call.warn('--all has no effect on a change');
    else if (options.has('all') && options.has('node')) call.warn('--node has no effect together with --all');
    return isChange ? change(call, name) : query(call, name);
  },
};

async function change(call: Call, name: string): Promise<number> {
  const { options } = call;
  const value = options.get('update-both') ?? options.get('update');
  const delay = options.get('delay');
  const delayMs = delay === undefined ? undefined : parseMilliseconds(delay);
  // `-B` and `-Y` store the delay with the attribute, so that it also applies to later changes.
  const keepsDelay = options.has('update-both', 'update-delay');
  if (keepsDelay && delayMs === undefined) {
    call.printError(`${call.name}: -d/--delay needs a time, such as 5s`);
    return exitCodes.usage;
  }
  const node = options.get('node')?.toLowerCase();
  // A request without a value deletes the attribute, so `-Y` sends the present value again.
  const kept =
    options.has('update-delay') && value === undefined
      ? readPublishedAttributes(call.runDir, name, node)[0]?.value
      : value;
  const request: VerbArguments['attribute'] = {
    name,
    ...(node === undefined ? {} : { node }),
    ...(options.has('delete') || kept === undefined ? {} : { value: kept }),
    ...(delayMs === undefined ? {} : { delayMs }),
    ...(keepsDelay ? { keepsDelay } : {}),
    ...(options.has('private') ? { isHidden: true } : {}),
  };
  const characters = checkAttributeCharacters(name, request.value);
  if (!characters.ok) return call.failWithProblem(characters.problem);
  const done = await ask(call.runDir, 'attribute', request);
  if (done.ok) return exitCodes.ok;
  // A daemon that is not running is reported in Pacemaker's words. 111 is the number of ECONNREFUSED.
  if (done.problem.code !== 'daemon-not-running') return call.failWithProblem(done.problem);
  call.printError(`${call.name}: Could not update ${name}=${value ?? ''}: Connection refused (111)`);
  return exitCodes.disconnected;
}

async function query(call: Call, name: string): Promise<number> {
  // Any cheap request shows whether the daemon runs. Without it, the files would be outdated.
  const running = await ask(call.runDir, 'parameters', {});
  if (!running.ok) {
    call.printError(`${call.name}: Could not connect to attrd: Connection refused`);
    return exitCodes.disconnected;
  }
  // Without a node, this reads the value of the local node.
  const found = readPublishedAttributes(
    call.runDir,
    name,
    call.options.has('all') ? 'all' : call.options.get('node')?.toLowerCase(),
  );
  if (found.length === 0) {
    call.printError(`${call.name}: Could not query value of ${name}: attribute does not exist`);
    return exitCodes['no-such-object'];
  }
  for (const { node, value } of found)
    call.print(
      `name="${name}" host="${node}" value="${escapeLine(value)}"`,
      element('attribute', { name, value, host: node }),
    );
  return exitCodes.ok;
}
