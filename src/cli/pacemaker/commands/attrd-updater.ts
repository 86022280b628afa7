/** `attrd_updater`: attributes that last as long as the node is in the cluster. */
import { ask } from '../../../client/connection.ts';
import { readPublishedAttributes } from '../../../client/published-attributes.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { VerbArguments } from '../../../protocol/schemas.ts';
import { type Call, type CrmCommand, parseMilliseconds } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';

export const attrdUpdater: CrmCommand = {
  summary: 'Changes and tells attributes of nodes that go when the node leaves the cluster.',
  synopsis: '-n NAME -U VALUE | -B VALUE -d TIME | -D | -Q [-N NODE | -A]',
  examples: [
    ['Reaches 3 of 3 routers; counts when it has lasted for 5 s:', 'attrd_updater -n pingd -U 3000 -d 5s'],
    ['What does each node say?', 'attrd_updater -n pingd -Q -A'],
  ],
  optionTable: [
    { long: 'name', short: 'n', value: 'NAME', help: 'the attribute' },
    { long: 'update', short: 'Uv', value: 'VALUE', help: 'set it; NAME++ and NAME+=5 count on' },
    { long: 'update-both', short: 'B', value: 'VALUE', help: 'the same, and how long its changes wait (-d)' },
    { long: 'update-delay', short: 'Y', help: 'only how long its changes wait (-d)' },
    { long: 'delete', short: 'D', help: 'take it away' },
    { long: 'query', short: 'Q', help: 'print it' },
    { long: 'refresh', short: 'R', help: 'accepted: everything is told all the time' },
    { long: 'delay', short: 'd', value: 'TIME', help: 'a change counts when it has lasted that long' },
    { long: 'node', short: 'N', value: 'NODE', help: 'that node instead of this one' },
    { long: 'all', short: 'A', help: 'with -Q: of all nodes' },
    { long: 'private', short: 'p', help: 'only for those who ask for it by name' },
    { long: 'set', short: 's', value: 'ID', help: 'accepted' },
    { long: 'lifetime', short: 'lS', value: 'SECTION', help: 'accepted' },
    { long: 'quiet', short: 'q', help: 'accepted' },
  ],
  async run(call) {
    const { options } = call;
    const name = options.get('name');
    if (options.has('refresh')) return exitCodes.ok;
    if (name === undefined) {
      call.printError(`${call.name}: Command requires --name argument`);
      return exitCodes.usage;
    }
    const isChange = options.has('update', 'update-both', 'update-delay', 'delete');
    return isChange && !options.has('query') ? change(call, name) : query(call, name);
  },
};

async function change(call: Call, name: string): Promise<number> {
  const { options } = call;
  const value = options.get('update-both') ?? options.get('update');
  const delay = options.get('delay');
  const delayMs = delay === undefined ? undefined : parseMilliseconds(delay);
  const keepsDelay = options.has('update-both', 'update-delay');
  if (keepsDelay && delayMs === undefined) {
    call.printError(`${call.name}: -d/--delay needs a time, such as 5s`);
    return exitCodes.usage;
  }
  const node = options.get('node');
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
  const done = await ask(call.runDir, 'attribute', request);
  if (done.ok) return exitCodes.ok;
  if (done.problem.code !== 'daemon-not-running') return call.failWithProblem(done.problem);
  call.printError(`${call.name}: Could not update ${name}=${value ?? ''}: Connection refused (111)`);
  return exitCodes.disconnected;
}

async function query(call: Call, name: string): Promise<number> {
  const running = await ask(call.runDir, 'parameters', {});
  if (!running.ok) {
    call.printError(`${call.name}: Could not connect to attrd: Connection refused`);
    return exitCodes.disconnected;
  }
  const found = readPublishedAttributes(call.runDir, name, call.options.has('all') ? 'all' : call.options.get('node'));
  if (found.length === 0) {
    call.printError(`${call.name}: Could not query value of ${name}: attribute does not exist`);
    return exitCodes['no-such-object'];
  }
  for (const { node, value } of found)
    call.print(`name="${name}" host="${node}" value="${value}"`, element('attribute', { name, value, host: node }));
  return exitCodes.ok;
}
