/**
 * `cl_status`: Heartbeat's status tool for scripts. Each subcommand asks the daemon, and prints a word or a short list.
 * The output and exit codes are those observed from Heartbeat 3.0.6, because monitoring plugins parse them. Only the
 * error texts on standard error differ.
 */

import { ask } from '../../client/connection.ts';
import type { Problem, Result } from '../../core/base/result.ts';
import { nearestWord } from '../../core/config/syntax/nearest.ts';
import { describe, describeLine } from '../../messages/catalogue.ts';
import { plainText } from '../../messages/plain-text.ts';
import { directoriesFrom } from '../../protocol/directories.ts';
import { clStatus } from '../../protocol/exit-codes.ts';
import type { VerbResults } from '../../protocol/schemas.ts';
import type { StatusReport } from '../../protocol/status.ts';
import type { OptionTable } from '../common/options.ts';
import type { Terminal } from '../common/terminal.ts';
import { clStatusUsage, type ListedNode, links, listedNodes, nodeBlock, nodeNamed } from './cl-status-text.ts';
import { parseToolOptions, type ToolOptions } from './tool-options.ts';

/** Heartbeat's `cl_status` also gives up after 5 s. */
const answerTimeoutMs = 5000;

export async function runClStatus(argv: readonly string[], terminal: Terminal): Promise<number> {
  const name = argv[0];
  if (name === undefined) {
    terminal.out(clStatusUsage);
    return clStatus.ok;
  }
  const subcommand = Object.hasOwn(subcommands, name) ? subcommands[name] : undefined;
  if (subcommand === undefined) return printError(terminal, clStatus.badParameter, unknownSubcommand(name));
  const parsed = parseToolOptions(
    'cl_status',
    argv.slice(1),
    [humanOption, ...(subcommandOptions[name] ?? [])],
    terminal,
  );
  if (!parsed.ok) return badOption(`${name}: ${parsed.problem.fields['reason']}`, terminal);
  const options = parsed.value;
  // `words` are the arguments that are not options.
  const surplus = options.words[parameterCounts[name] ?? 0];
  if (surplus !== undefined) return badOption(`${name}: unexpected parameter "${plainText(surplus)}"`, terminal);
  return subcommand({ terminal, options, human: options.has('human') });
}

const humanOption = { long: 'human', short: 'm', isShortOnly: true, help: 'print sentences' } as const;
const verboseOption = { long: 'verbose', short: 'v', isShortOnly: true, help: 'print more detail' } as const;

/** The options that a subcommand accepts in addition to `-m`. */
const subcommandOptions: Readonly<Record<string, OptionTable>> = {
  hbstatus: [verboseOption],
  listnodes: [
    verboseOption,
    { long: 'ping-nodes', short: 'p', isShortOnly: true, help: 'list only ping nodes' },
    { long: 'cluster-nodes', short: 'n', isShortOnly: true, help: 'list only cluster nodes' },
  ],
  listhblinks: [verboseOption],
  hbparameter: [{ long: 'parameter', short: 'p', isShortOnly: true, value: 'NAME', help: 'the directive to print' }],
};

/** The largest number of parameters of each subcommand. The others take none. */
const parameterCounts: Readonly<Record<string, number>> = {
  nodestatus: 1,
  nodetype: 1,
  nodeweight: 1,
  nodesite: 1,
  listhblinks: 1,
  hblinkstatus: 2,
  clientstatus: 3,
};

/**
 * Reports wrong usage. Heartbeat's tool connects before it reads its options, so a stopped daemon is reported first.
 */
async function badOption(reason: string, terminal: Terminal): Promise<number> {
  const { runDir } = directoriesFrom({}, terminal.environment);
  const status = await ask(runDir, 'status', {}, { timeoutMs: answerTimeoutMs });
  if (!status.ok && meansStopped(status.problem)) return failWithProblem(terminal, status.problem);
  return printError(terminal, clStatus.badParameter, reason);
}

interface Call {
  readonly terminal: Terminal;
  readonly options: ToolOptions;
  /** `-m`: prints sentences instead of single words. */
  readonly human: boolean;
}

type Subcommand = (call: Call) => Promise<number>;

const subcommands: Readonly<Record<string, Subcommand>> = {
  hbstatus,
  listnodes: (call) => withStatus(call, (status) => listNodes(call, status)),
  nodestatus: (call) =>
    withNode(call, (node) => {
      print(call, node.status, `The cluster node ${node.name} is ${node.status}`);
      return ['active', 'up', 'ping'].includes(node.status) ? clStatus.ok : clStatus.negative;
    }),
  nodetype: (call) => withNode(call, (node) => print(call, node.type, `The node ${node.name}'s type: ${node.type}`)),
  // 100 is Heartbeat's default weight.
  nodeweight: (call) =>
    withNode(call, ({ name, weight = 100 }) =>
      print(call, String(weight), `The weight of the cluster node ${name} is ${weight}`),
    ),
  nodesite: (call) =>
    withNode(call, ({ name, site = '' }) => print(call, site, `The site of the cluster node ${name} is ${site}`)),
  listhblinks: (call) =>
    withNode(
      call,
      (node, status) => {
        if (call.human) call.terminal.out('\tthis node has the following heartbeat links:\n');
        for (const link of links(status, node)) {
          call.terminal.out(call.options.has('verbose') ? `\t${link.name}\t${link.state}\n` : `\t${link.name}\n`);
        }
        return clStatus.ok;
      },
      clStatus.otherError,
    ),
  hblinkstatus: linkStatus,
  clientstatus: clientStatus,
  rscstatus: (call) =>
    // The status is `local`, `foreign`, `all`, `none` or `transition`, as in Heartbeat.
    withStatus(call, ({ resourceStatus }) =>
      print(call, resourceStatus, `This node is holding ${resourceStatus} resources.`),
    ),
  hbparameter,
};

function unknownSubcommand(name: string): string {
  const known = Object.keys(subcommands);
  const nearest = nearestWord(name, known);
  const advice = nearest === undefined ? `The sub-commands are: ${known.join(' ')}.` : `Did you mean ${nearest}?`;
  return `${plainText(name)}: invalid sub-command. ${advice}`;
}

/** Prints whether the daemon is running. With `-v`, it prints the version, the nodes and their links instead. */
async function hbstatus(call: Call): Promise<number> {
  const { terminal, options } = call;
  const status = await askStatus(call);
  if (!status.ok) {
    if (!meansStopped(status.problem)) return failWithProblem(terminal, status.problem);
    terminal.out('Heartbeat is stopped on this machine.\n');
    if (options.has('verbose')) terminal.out(`(${describeLine(status.problem)})\n`);
    return clStatus.negative;
  }
  if (!options.has('verbose')) {
    terminal.out('Heartbeat is running on this machine.\n');
    return clStatus.ok;
  }
  const version = versionOf(status.value);
  const manager = status.value.resourceManager ?? 'haresources';
  terminal.out(
    call.human
      ? `Heartbeat version ${version}\nResources controlled by "${manager}"\nThe nodes are as follow:\n`
      : `version:\t${version}\nmanaged by:\t"${manager}"\n`,
  );
  for (const node of listedNodes(status.value)) terminal.out(nodeBlock(status.value, node, call.human));
  return clStatus.ok;
}

function listNodes({ terminal, options, human }: Call, status: StatusReport): number {
  if (human) terminal.out('The nodes are as follow:\n');
  for (const node of listedNodes(status)) {
    if (options.has('ping-nodes') && node.type !== 'ping') continue;
    // `normal` is Heartbeat's type for a cluster member, as opposed to a ping node.
    if (options.has('cluster-nodes') && node.type !== 'normal') continue;
    terminal.out(options.has('verbose') ? nodeBlock(status, node, human) : `${node.name}\n`);
  }
  return clStatus.ok;
}

function linkStatus(call: Call): Promise<number> {
  const wanted = call.options.words[1];
  return withNode(
    call,
    (node, status) => {
      if (wanted === undefined) return missingParameter(call, 'a node name and a link name');
      const known = links(status, node);
      // As in Heartbeat, a link is named after its device. The IDs of Pairbeat's links on that device are accepted too.
      const link = known.find(({ name, ids }) => name === wanted || ids.includes(wanted));
      if (link === undefined) {
        const fields = { node: node.name, link: wanted, links: known.map(({ name }) => name).join(' ') };
        return failWithProblem(call.terminal, { code: 'no-such-link', fields });
      }
      print(call, link.state, `The node ${node.name}'s heartbeat link ${link.name} is ${link.state}`);
      return link.state === 'up' ? clStatus.ok : clStatus.negative;
    },
    clStatus.otherError,
  );
}

/** Prints whether ipfail, dopd or pingd, which a `respawn` line of ha.cf turns on, is running on a node. */
function clientStatus(call: Call): Promise<number> {
  const { words, directories } = call.options;
  const requestedMs = Number(words[2] ?? answerTimeoutMs);
  if (!Number.isInteger(requestedMs) || requestedMs < 0)
    return badOption(`clientstatus: the timeout must be a number of milliseconds, not "${words[2]}"`, call.terminal);
  // A timeout of 0 selects the default.
  const timeoutMs = requestedMs > 0 ? Math.min(requestedMs, 60_000) : answerTimeoutMs;
  return withStatus(
    call,
    async (status) => {
      const [node, client] = words;
      if (node === undefined || client === undefined) return missingParameter(call, 'a node name and a client name');
      const known = nodeNamed(status, node);
      if (known === undefined) return unknownNode(call, status, node, clStatus.otherError);
      const answer = await ask(directories.runDir, 'clientStatus', { node: known.name, client, timeoutMs });
      if (!answer.ok) return failWithProblem(call.terminal, answer.problem);
      call.terminal.out(`${answer.value.state}\n`);
      return answer.value.state === 'online' ? clStatus.ok : clStatus.negative;
    },
    timeoutMs,
  );
}

async function hbparameter(call: Call): Promise<number> {
  const parameter = call.options.get('parameter');
  const { terminal } = call;
  if (parameter === undefined) return badOption('hbparameter: parameter name required (-p NAME)', terminal);
  const { runDir } = call.options.directories;
  if (parameter === 'hbversion') {
    return withStatus(call, (status) =>
      print(call, versionOf(status), `Heartbeat parameter hbversion's value: ${versionOf(status)}`),
    );
  }
  const parameters: Result<VerbResults['parameters']> = await ask(
    runDir,
    'parameters',
    {},
    { timeoutMs: answerTimeoutMs },
  );
  if (!parameters.ok) return failWithProblem(terminal, parameters.problem);
  const value = Object.hasOwn(parameters.value, parameter) ? parameters.value[parameter] : undefined;
  if (value === undefined) {
    const nearest = nearestWord(parameter, Object.keys(parameters.value));
    const fields = nearest === undefined ? { parameter } : { parameter, nearest };
    return printError(terminal, clStatus.negative, describeWithAdvice({ code: 'parameter-unset', fields }));
  }
  return print(call, value, `Heartbeat parameter ${parameter}'s value: ${value}`);
}

function askStatus({ options }: Call, timeoutMs = answerTimeoutMs): Promise<Result<StatusReport>> {
  return ask(options.directories.runDir, 'status', {}, { timeoutMs });
}

/** Asks the daemon for its status and returns the exit code of `answer`, or reports why there is no status. */
async function withStatus(
  call: Call,
  answer: (status: StatusReport) => number | Promise<number>,
  timeoutMs = answerTimeoutMs,
): Promise<number> {
  const status = await askStatus(call, timeoutMs);
  return status.ok ? answer(status.value) : failWithProblem(call.terminal, status.problem);
}

/**
 * Calls `answer` with the node that the first parameter names. As in Heartbeat, the exit code for an unknown node
 * depends on the subcommand.
 */
function withNode(
  call: Call,
  answer: (node: ListedNode, status: StatusReport) => number,
  unknownNodeCode: number = clStatus.badParameter,
): Promise<number> {
  return withStatus(call, (status) => {
    const wanted = call.options.words[0];
    if (wanted === undefined) return missingParameter(call, 'a node name');
    const node = nodeNamed(status, wanted);
    return node === undefined ? unknownNode(call, status, wanted, unknownNodeCode) : answer(node, status);
  });
}

function unknownNode(call: Call, status: StatusReport, node: string, code: number): number {
  const names = listedNodes(status).map(({ name }) => name);
  const fields = { node, nodes: names.join(' ') };
  return printError(call.terminal, code, describeWithAdvice({ code: 'no-such-node', fields }));
}

function versionOf({ product }: StatusReport): string {
  return `${product.version} (${product.name})`;
}

function print(call: Call, plain: string, human: string): number {
  call.terminal.out(`${plainText(call.human ? human : plain)}\n`);
  return clStatus.ok;
}

function missingParameter(call: Call, needed: string): number {
  return printError(call.terminal, clStatus.badParameter, `not enough parameters, needed: ${needed}`);
}

function meansStopped(problem: Problem): boolean {
  return problem.code === 'daemon-not-running' || problem.code === 'connection-lost';
}

function failWithProblem(terminal: Terminal, problem: Problem): number {
  const text = describeWithAdvice(problem);
  if (meansStopped(problem)) return printError(terminal, clStatus.negative, text);
  return printError(terminal, problem.code === 'answer-timeout' ? clStatus.timeout : clStatus.otherError, text);
}

function describeWithAdvice(problem: Problem): string {
  const { what, advice } = describe(problem);
  return advice === '' ? what : `${what} ${advice}`;
}

function printError(terminal: Terminal, code: number, text: string): number {
  terminal.error(`cl_status: ${text}\n`);
  return code;
}
