/**
 * `ResourceManager takegroup` and `givegroup`, and `req_resource`: they ask the daemon to fetch one haresources group
 * from the peer, or to hand it over. Without a daemon nothing is started, because the peer might be running the group.
 * `givegroup --force` can still stop it, because a stop never makes a resource run twice.
 *
 * A group is one line of haresources, and its `key` is its name. In the daemon's status, `holdings` is the group's
 * state on each node, and `status.node` is this node.
 */

import { ask } from '../../client/connection.ts';
import { failure, type Problem, type Result } from '../../core/base/result.ts';
import { maskEmbeddedSecrets } from '../../core/base/secret.ts';
import type { GroupConfiguration, ResourceConfiguration } from '../../core/config/configuration.ts';
import { nearestWord } from '../../core/config/syntax/nearest.ts';
import type { Directories } from '../../protocol/directories.ts';
import type { GroupReport, StatusReport } from '../../protocol/status.ts';
import { printProblem } from '../common/report.ts';
import type { Terminal } from '../common/terminal.ts';

/** The work that needs the daemon's code or runs agents. src/bin/resource-services.ts supplies it. */
export interface ResourceServices {
  loadGroups(directories: Directories): Promise<Result<ConfiguredGroups>>;
  /** Runs the resource's status action. The outcome is `running`, `not-running`, or a failure. */
  status(directories: Directories, resource: ResourceConfiguration): Promise<ResourceAnswer>;
  /** Stops the resource. The outcome is `done` on success. */
  stop(directories: Directories, resource: ResourceConfiguration): Promise<ResourceAnswer>;
  /** Returns the resource that a command-line argument names, written as in haresources. */
  resourceNamed(word: string, groups: readonly GroupConfiguration[]): ResourceConfiguration | undefined;
}

export interface ConfiguredGroups {
  readonly self: string;
  readonly nodes: readonly string[];
  readonly groups: readonly GroupConfiguration[];
}

export interface ResourceAnswer {
  readonly outcome: string;
  readonly reason?: string;
}

export interface Call {
  readonly terminal: Terminal;
  readonly services: ResourceServices;
  readonly directories: Directories;
  /** The command's name, for error messages. */
  readonly name: string;
  readonly argument: string;
  readonly force: boolean;
}

export function takeGroup(call: Call): Promise<number> {
  return withDaemon(
    call,
    (group, status) =>
      group.holdings[status.node] === 'running'
        ? print(call, `${group.key} is already running here.`)
        : handOver(call, 'takeover', group.key),
    () => failWithProblem(call.terminal, call.name, failure('take-without-daemon', { group: call.argument }).problem),
  );
}

/**
 * The states (`holdings`) in which a group is not active here. `offered` means stopped, and free for the peer to start.
 */
const notHeld: readonly (string | undefined)[] = ['stopped', 'offered', 'start-failed'];

export function giveGroup(call: Call): Promise<number> {
  return withDaemon(
    call,
    (group, status) =>
      notHeld.includes(group.holdings[status.node])
        ? print(call, `${group.key} is not running here.`)
        : handOver(call, 'standby', group.key),
    () => giveWithoutDaemon(call),
  );
}

/** Reads the groups from the configuration files and passes them to `answer`, or prints why that has failed. */
export async function withGroups(
  call: Call,
  answer: (known: ConfiguredGroups) => number | Promise<number>,
): Promise<number> {
  const known = await call.services.loadGroups(call.directories);
  return known.ok ? answer(known.value) : failWithProblem(call.terminal, call.name, known.problem);
}

/** Calls `act` with the daemon's report on the named group, or calls `without` if no daemon is running. */
async function withDaemon(
  call: Call,
  act: (group: GroupReport, status: StatusReport) => number | Promise<number>,
  without: () => number | Promise<number>,
): Promise<number> {
  const status = await ask(call.directories.runDir, 'status', {});
  if (!status.ok) {
    if (status.problem.code === 'daemon-not-running') return without();
    return failWithProblem(call.terminal, call.name, status.problem);
  }
  const { groups } = status.value;
  // The argument is the group's key, or one of its resources.
  const group =
    groups.find(({ key }) => key === call.argument) ??
    groups.find(({ resources }) => resources.includes(call.argument));
  if (group === undefined) return failWithProblem(call.terminal, call.name, unknownGroup(call.argument, groups));
  return act(group, status.value);
}

/**
 * Asks the daemon to give this one group to the peer (`standby`) or to fetch it (`takeover`), and waits for the move.
 * The scope `all` allows that whichever node the group prefers.
 */
async function handOver(call: Call, verb: 'standby' | 'takeover', key: string): Promise<number> {
  // The command has no timeout of its own, because the daemon limits each operation.
  const answer = await ask(
    call.directories.runDir,
    verb,
    { scope: 'all', groups: [key], wait: true },
    { timeoutMs: 0 },
  );
  if (!answer.ok) return failWithProblem(call.terminal, call.name, answer.problem);
  return print(call, `${key} was handed over.`);
}

/** Stops the group's resources directly, in the reverse order of its haresources line. */
function giveWithoutDaemon(call: Call): Promise<number> {
  return withGroups(call, async ({ groups }) => {
    const group = groups.find(({ key }) => key === call.argument);
    if (group === undefined) return failWithProblem(call.terminal, call.name, unknownGroup(call.argument, groups));
    if (!call.force)
      return failWithProblem(call.terminal, call.name, failure('give-without-daemon', { group: group.key }).problem);
    for (const resource of [...group.resources].reverse()) {
      const { outcome, reason } = await call.services.stop(call.directories, resource);
      if (outcome !== 'done') {
        // `written` is the resource as it is spelled in haresources.
        const fields = { resource: resource.written, reason: reason ?? outcome };
        return failWithProblem(call.terminal, call.name, failure('resource-not-stopped', fields).problem);
      }
      call.terminal.out(`Stopped: ${maskEmbeddedSecrets(resource.written)}.\n`);
    }
    return 0;
  });
}

export function unknownGroup(word: string, groups: readonly { readonly key: string }[]): Problem {
  const known = groups.map(({ key }) => key);
  const nearest = nearestWord(word, known);
  const fields = { group: word, groups: known.join(' '), ...(nearest === undefined ? {} : { nearest }) };
  return { code: 'group-unknown', fields };
}

export function failWithProblem(terminal: Terminal, name: string, problem: Problem): number {
  printProblem(terminal, name, problem);
  return 1;
}

function print({ terminal }: Call, text: string): number {
  terminal.out(`${text}\n`);
  return 0;
}
