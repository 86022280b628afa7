/**
 * `ResourceManager`, `req_resource` and `mach_down`, for scripts that call these internal programs of Heartbeat.
 * Heartbeat's versions started resources themselves. Here every move is a request to the daemon (group-transfer.ts).
 * Queries are answered from haresources and from the resources' status actions, so they also work without a daemon.
 *
 * A group is one line of haresources. Its `key` is its name, its `owner` is the node that the line names, and
 * `holdings` is its current state on each node. `written` is a resource as the line spells it.
 *
 * `withGroups` reads the groups from the configuration files and calls its function with them, or reports the error.
 * `failWithProblem` only prints a problem and returns an exit code, so a caller can ignore that code and continue.
 */

import { ask } from '../../client/connection.ts';
import { failure } from '../../core/base/result.ts';
import { maskEmbeddedSecrets } from '../../core/base/secret.ts';
import type { GroupConfiguration } from '../../core/config/configuration.ts';
import { nearestWord } from '../../core/config/syntax/nearest.ts';
import type { Terminal } from '../common/terminal.ts';
import {
  type Call,
  type ConfiguredGroups,
  failWithProblem,
  giveGroup,
  type ResourceServices,
  takeGroup,
  unknownGroup,
  withGroups,
} from './group-transfer.ts';
import { helpOption, parseToolOptions } from './tool-options.ts';

export type { ResourceServices } from './group-transfer.ts';

export async function runResourceManager(
  argv: readonly string[],
  terminal: Terminal,
  services: ResourceServices,
): Promise<number> {
  const options = parseToolOptions(
    'ResourceManager',
    argv,
    [helpOption, { long: 'force', help: 'with givegroup: stop the group without a daemon' }],
    terminal,
  );
  if (!options.ok) return usage(terminal, String(options.problem.fields['reason']));
  const { words, directories } = options.value;
  const [verb, word, ...more] = words;
  if (verb === undefined || options.value.has('help')) return usage(terminal);
  const known = Object.hasOwn(verbs, verb) ? verbs[verb as keyof typeof verbs] : undefined;
  if (known === undefined) {
    const nearest = nearestWord(verb, Object.keys(verbs));
    return usage(terminal, `unknown verb ${verb}${nearest === undefined ? '' : `; did you mean ${nearest}?`}`);
  }
  if (known.takes === undefined ? word !== undefined : word === undefined || more.length > 0)
    return usage(terminal, known.takes === undefined ? `${verb} takes no argument` : `${verb} needs ${known.takes}`);
  const force = options.value.has('force');
  if (force && verb !== 'givegroup')
    terminal.error('ResourceManager: warning: --force has no effect without givegroup\n');
  return known.run({ terminal, services, directories, name: `ResourceManager ${verb}`, argument: word ?? '', force });
}

/** `req_resource`: fetches the group of a resource from the peer. It succeeds at once if the group runs here. */
export async function runReqResource(
  argv: readonly string[],
  terminal: Terminal,
  services: ResourceServices,
): Promise<number> {
  const name = 'req_resource';
  const options = parseToolOptions(name, argv, [helpOption], terminal);
  const words = options.ok ? options.value.words : [];
  if (!options.ok || words.length !== 1 || options.value.has('help')) {
    terminal.error(
      `usage: ${name} RESOURCE [--run-dir DIR]\n  Fetch the group that contains RESOURCE from the peer.\n`,
    );
    return 1;
  }
  const { directories } = options.value;
  return takeGroup({ terminal, services, directories, name, argument: words[0] ?? '', force: false });
}

/**
 * `mach_down`: Heartbeat ran it to take over from a dead node. Pairbeat's daemon does that itself, so this only prints
 * the result.
 */
export async function runMachDown(argv: readonly string[], terminal: Terminal): Promise<number> {
  const name = 'mach_down';
  const options = parseToolOptions(name, argv, [helpOption], terminal);
  const words = options.ok ? options.value.words : [];
  if (!options.ok || words.length !== 1 || options.value.has('help')) {
    terminal.error(`usage: ${name} NODE [--run-dir DIR]\n  Show the state of the groups after the death of NODE.\n`);
    return 1;
  }
  const status = await ask(options.value.directories.runDir, 'status', {});
  if (!status.ok) return failWithProblem(terminal, name, status.problem);
  const wanted = (words[0] ?? '').toLowerCase();
  const node = status.value.nodes.find((candidate) => candidate.name === wanted);
  const nodes = status.value.nodes.map((candidate) => candidate.name).join(' ');
  if (node === undefined)
    return failWithProblem(terminal, name, failure('node-unknown', { node: wanted, nodes }).problem);
  if (node.status !== 'dead') {
    return failWithProblem(terminal, name, failure('mach-down-alive', { node: wanted, status: node.status }).problem);
  }
  terminal.out(`${wanted} is dead. The daemon takes over its groups automatically:\n`);
  for (const group of status.value.groups) {
    terminal.out(`  ${group.key}: ${group.holdings[status.value.node] ?? 'unknown'} on ${status.value.node}\n`);
  }
  return 0;
}

/**
 * The verbs of `ResourceManager`. `takes` describes the one argument, if there is one. A key is the name of a group.
 */
const verbs = {
  listkeys: {
    takes: 'a node name',
    run: listKeysOfNode,
  },
  allkeys: { takes: undefined, run: (call: Call) => withGroups(call, ({ groups }) => printKeys(call, groups)) },
  ourkeys: {
    takes: undefined,
    run: (call: Call) => withGroups(call, (known) => printResourceLines(call, known, true)),
  },
  otherkeys: {
    takes: undefined,
    run: (call: Call) => withGroups(call, (known) => printResourceLines(call, known, false)),
  },
  status: { takes: 'a resource', run: resourceStatus },
  statgroup: { takes: 'a group', run: groupStatus },
  takegroup: { takes: 'a group', run: takeGroup },
  givegroup: { takes: 'a group', run: giveGroup },
  verifyallidle: { takes: undefined, run: verifyAllIdle },
} as const;

export const resourceManagerVerbs: readonly string[] = Object.keys(verbs);

function printKeys({ terminal }: Call, groups: readonly GroupConfiguration[]): number {
  for (const { key } of groups) terminal.out(`${key}\n`);
  return 0;
}

/**
 * Prints the resources of each haresources line of this node (`ours`) or of the peer. As in Heartbeat, each is followed
 * by a space.
 */
function printResourceLines({ terminal }: Call, { self, groups }: ConfiguredGroups, ours: boolean): number {
  for (const { owner, resources } of groups) {
    if ((owner === self) === ours) terminal.out(`${resources.map(({ written }) => `${written} `).join('')}\n`);
  }
  return 0;
}

/** Returns the LSB status: 0 if the resource is running, and otherwise 3. */
function resourceStatus(call: Call): Promise<number> {
  return withGroups(call, async ({ groups }) => {
    // The argument is a resource as haresources would spell it.
    const resource = call.services.resourceNamed(call.argument, groups);
    if (resource === undefined) return failWithProblem(call.terminal, call.name, unknownGroup(call.argument, groups));
    const { outcome, reason } = await call.services.status(call.directories, resource);
    if (outcome === 'running') return 0;
    if (outcome !== 'not-running') {
      const fields = { resource: call.argument, reason: reason ?? outcome };
      failWithProblem(call.terminal, call.name, failure('resource-status-unknown', fields).problem);
    }
    return 3;
  });
}

function groupStatus(call: Call): Promise<number> {
  return withGroups(call, async ({ groups }) => {
    const group = groups.find(({ key }) => key === call.argument);
    if (group === undefined) return failWithProblem(call.terminal, call.name, unknownGroup(call.argument, groups));
    for (const resource of group.resources) {
      const { outcome } = await call.services.status(call.directories, resource);
      call.terminal.out(
        `${maskEmbeddedSecrets(resource.written)}\t${outcome === 'not-running' ? 'stopped' : outcome}\n`,
      );
    }
    return 0;
  });
}

/** Fails if any resource of haresources is running here. Init scripts check this before they start the daemon. */
function verifyAllIdle(call: Call): Promise<number> {
  return withGroups(call, async ({ groups }) => {
    let active = 0;
    for (const resource of groups.flatMap(({ resources }) => resources)) {
      const { outcome } = await call.services.status(call.directories, resource);
      if (outcome !== 'running') continue;
      active += 1;
      failWithProblem(call.terminal, call.name, failure('resource-active', { resource: resource.written }).problem);
    }
    return active === 0 ? 0 : 1;
  });
}

/** Prints the usage and returns 1, as Heartbeat's script does. */
function usage(terminal: Terminal, reason?: string): number {
  if (reason !== undefined) terminal.error(`ResourceManager: ${reason}\n`);
  terminal.error(`usage: ResourceManager VERB [ARGUMENT] [--ha-dir DIR] [--run-dir DIR]
  listkeys NODE      list the groups whose haresources line names NODE
  allkeys            list the groups of both nodes
  ourkeys            list the resources of the lines that name this node
  otherkeys          list the resources of the lines that name the peer
  status RESOURCE    exit with 0 if RESOURCE runs here, and with 3 if not
  statgroup GROUP    print whether each resource of GROUP runs here
  takegroup GROUP    fetch GROUP from the peer
  givegroup GROUP    hand GROUP to the peer; if no daemon is running, --force
                     stops it here
  verifyallidle      exit with 1 if a resource of haresources runs here\n`);
  return 1;
}

function listKeysOfNode(call: Call): Promise<number> {
  return withGroups(call, ({ nodes, groups }) => {
    const node = call.argument.toLowerCase();
    // Heartbeat's script prints nothing for an unknown node and exits with 0, which callers rely on.
    if (!nodes.includes(node))
      call.terminal.error(`${call.name}: warning: there is no node "${call.argument}" in ha.cf\n`);
    return printKeys(
      call,
      groups.filter(({ owner }) => owner === node),
    );
  });
}
