/**
 * `crm cluster start`, `stop`, `restart`, `enable` and `disable`, which control the cluster service through systemd, or
 * through the `heartbeat` command where there is none. Without arguments they act on this node. They reach the peer
 * over ssh when it is named, or with `--all`.
 *
 * With `crm --wait`, a start or restart returns only when the daemons answer. `crm cluster wait_for_startup` uses the
 * same wait.
 */

import { ask } from '../../../client/connection.ts';
import { syncAfter } from '../../../durable/programs.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { pause } from '../../common/pause.ts';
import { shellQuote } from '../../common/shell-quote.ts';
import type { Call, Command } from '../context/command.ts';
import { localNodeOf, nodesOfPair, runOverSsh } from './pair-nodes.ts';

type Verb = 'start' | 'stop' | 'restart' | 'enable' | 'disable';
type CommandLine = readonly [program: string, ...words: string[]];

/** Replaces the daemon and keeps the resources running, whereas `systemctl restart` would move them away and back. */
const restartInPlace: CommandLine = ['heartbeat', '-R'];
const isServiceActive: CommandLine = ['systemctl', 'is-active', '--quiet', 'heartbeat'];

/** The commands for a machine without systemd. `enable` and `disable` have none, and are refused there. */
const withoutSystemd: Readonly<Partial<Record<Verb, CommandLine>>> = {
  start: ['heartbeat'],
  stop: ['heartbeat', '-k'],
  restart: restartInPlace,
};

const startTimeoutMs = 60_000;

export const clusterServiceCommands: readonly Command[] = [
  command('start', 'start the cluster service on this node, or on the named nodes'),
  command('stop', 'stop the cluster service; managed resources move to the peer first'),
  command('restart', 'restart the cluster service, one node after the other; resources keep running'),
  command('enable', 'start the cluster service at every boot'),
  command('disable', 'do not start the cluster service at boot'),
];

function command(verb: Verb, summary: string): Command {
  return {
    keyword: verb,
    usage: '[--all | NODE ...]',
    syntax: { forms: ['--all', '[NODE ...]'] },
    summary,
    examples: [verb, `${verb} beta`, `${verb} --all`],
    run: (call) => controlService(call, verb),
  };
}

async function controlService(call: Call, verb: Verb): Promise<number> {
  const { system, options } = call.context;
  const selection = await selectNodes(call);
  if ('mistake' in selection) return call.misuse(selection.mistake);
  const { nodes } = selection;
  if (options.dryRun) return call.answer({ nodes }, `Would ${verb} the cluster service on ${nodes.join(' and ')}.\n`);
  const commandLine = system.hasSystemd ? (['systemctl', verb, 'heartbeat'] as const) : withoutSystemd[verb];
  if (commandLine === undefined) return call.refuse({ code: 'crm-no-systemd', fields: { verb } });

  // The connection is tested first, so that `--all` does not change one node and then find the peer unreachable.
  const localNode = localNodeOf(call);
  for (const node of nodes.filter((name) => name !== localNode)) {
    const { code } = await runOverSsh(call, node, 'true');
    if (code !== exitCodes.ok) return call.refuse({ code: 'crm-node-unreachable', fields: { node, verb } });
  }

  const runOn = async (node: string): Promise<number> => {
    // A stopped service is left to systemctl, because `heartbeat -R` would start a daemon outside systemd.
    const isInPlace =
      verb === 'restart' && system.hasSystemd && (await runOnNode(call, node, isServiceActive)) === exitCodes.ok;
    const code = await runOnNode(call, node, isInPlace ? restartInPlace : commandLine);
    const sync = syncAfter(commandLine);
    return code === exitCodes.ok && sync !== undefined ? runOnNode(call, node, sync) : code;
  };
  // The nodes stop one after the other, so that a failure on the first leaves the second running.
  const isSequential = verb === 'stop' || verb === 'restart';
  const ordered = isSequential ? await leastBusyFirst(call, nodes) : nodes;
  const codes = isSequential ? await inSequence(ordered, runOn) : await Promise.all(ordered.map(runOn));
  const failedIndex = codes.findIndex((code) => code !== exitCodes.ok);
  if (failedIndex >= 0) {
    const [node, code] = [ordered[failedIndex]!, codes[failedIndex]!];
    // The exit code of a local command is passed on. That of ssh says little about the remote command.
    return call.refuse(
      { code: 'crm-service-failed', fields: { node, verb, code } },
      node === localNode ? code : exitCodes.error,
    );
  }
  const waits = options.wait && (verb === 'start' || verb === 'restart');
  return waits ? waitForDaemons(call, nodes) : call.answer({ nodes }, '');
}

/** The peer is asked over ssh, because the local daemon, which would also see it, need not be running. */
async function waitForDaemons(call: Call, nodes: readonly string[]): Promise<number> {
  const localNode = localNodeOf(call);
  for (const node of nodes.filter((name) => name !== localNode)) {
    const { code } = await runOverSsh(call, node, `crm cluster wait_for_startup ${startTimeoutMs / 1000}`);
    if (code !== exitCodes.ok)
      return call.refuse({ code: 'crm-peer-not-started', fields: { node } }, exitCodes.timeout);
  }
  const text = `Heartbeat runs on ${nodes.join(' and ')}.\n`;
  if (!nodes.includes(localNode)) return call.answer({ nodes }, text);
  // `answer` is replaced, so that the success message names all nodes and not only this one.
  return waitForStart({ ...call, answer: (data) => call.answer({ ...data, nodes }, text) }, startTimeoutMs);
}

async function selectNodes(call: Call): Promise<{ readonly nodes: readonly string[] } | { readonly mistake: string }> {
  const { words } = call;
  if (words.length === 0) return { nodes: [localNodeOf(call)] };
  const pair = await nodesOfPair(call);
  if (words.includes('--all'))
    return pair.length < 2 ? { mistake: '--all needs the names of both nodes in ha.cf' } : { nodes: pair };
  const names = words.map((word) => word.toLowerCase());
  const unknownNode = names.find((name) => !pair.includes(name));
  if (unknownNode === undefined) return { nodes: [...new Set(names)] };
  return { mistake: `${unknownNode} is not a node of this cluster (${pair.join(', ')})` };
}

async function runOnNode(call: Call, node: string, commandLine: CommandLine): Promise<number> {
  const { system } = call.context;
  const [program, ...words] = commandLine;
  if (node === localNodeOf(call)) return system.runProgram(program, words);
  const { code } = await runOverSsh(call, node, commandLine.map(shellQuote).join(' '));
  return code;
}

/**
 * Sorts by the number of running resources. If the standby node stops first, nothing moves to a node that is about to
 * stop.
 */
async function leastBusyFirst(call: Call, nodes: readonly string[]): Promise<readonly string[]> {
  if (nodes.length < 2) return nodes;
  const status = await ask(call.context.system.directories.runDir, 'status', {});
  // `groups` are the lines of haresources, or single resources in crm mode. `holdings` is the state on each node.
  const groups = status.ok ? status.value.groups : [];
  const runningOn = (node: string): number => groups.filter(({ holdings }) => holdings[node] === 'running').length;
  return nodes.toSorted((left, right) => runningOn(left) - runningOn(right));
}

/** Returns the exit codes up to the first failure; later nodes are not touched. */
async function inSequence(nodes: readonly string[], runOn: (node: string) => Promise<number>): Promise<number[]> {
  const codes: number[] = [];
  for (const node of nodes) {
    codes.push(await runOn(node));
    if (codes.at(-1) !== exitCodes.ok) break;
  }
  return codes;
}

/** Waits until the daemon on this node answers. */
export async function waitForStart(call: Call, timeoutMs: number): Promise<number> {
  const { directories, terminal } = call.context.system;
  const endMs = Date.now() + timeoutMs;
  while (Date.now() < endMs && !terminal.interrupted.aborted) {
    const answer = await ask(directories.runDir, 'status', {});
    if (answer.ok) return call.answer({ node: answer.value.node }, `Heartbeat runs on ${answer.value.node}.\n`);
    await pause(200, terminal.interrupted);
  }
  return call.refuse({ code: 'crm-not-started', fields: { seconds: timeoutMs / 1000 } }, exitCodes.timeout);
}
