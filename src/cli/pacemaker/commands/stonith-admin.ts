/**
 * `stonith_admin`: fences a node on demand, confirms that one is off, and lists fence devices and the fencing history,
 * with Pacemaker's options and output. It sends requests to the local daemon, which knows only the devices and the
 * history for fencing its peer.
 *
 * In the option table, options with the same `exclusive` label cannot be combined. An option with `onlyWith` gives a
 * warning unless one of the listed options is present, and one with `withoutEffect` is accepted only for compatibility.
 */

import { readdirSync } from 'node:fs';
import { ask } from '../../../client/connection.ts';
import { parseMilliseconds } from '../../../core/base/duration.ts';
import type { Problem } from '../../../core/base/result.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { FenceAttemptReport, StatusReport } from '../../../protocol/status.ts';
import { type Call, type CrmCommand, duration, withoutEffect } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import {
  clearFenceHistory,
  dateText,
  epochOf,
  fenceEventElement,
  unclearedAttempts,
} from '../../common/pacemaker/fence-history.ts';
import { validateFenceAgent } from './fence-validation.ts';
import { localAgents } from './resource-agents.ts';

const commands = [
  'list-installed',
  'metadata',
  'validate',
  'confirm',
  'reboot',
  'fence',
  'unfence',
  'list-registered',
  'list',
  'list-targets',
  'query',
  'history',
  'last',
] as const;
const defaultTimeoutMs = 120_000;

const nodeAction = { value: 'NODE', exclusive: 'action' } as const;

export const stonithAdmin: CrmCommand = {
  summary: 'Fences a node, and shows the fence devices and the fencing history.',
  synopsis: '-B NODE | -F NODE | -U NODE | -C NODE | -H NODE | -Q DEVICE | -L | -l NODE | -I',
  examples: [
    ['Reboot a node that no longer responds:', 'stonith_admin --reboot node2'],
    ['Show the complete fencing history:', "stonith_admin --history '*' --verbose"],
    ['Confirm that you have powered a node off:', 'stonith_admin --confirm node2'],
  ],
  optionTable: [
    {
      long: 'reboot',
      short: 'B',
      ...nodeAction,
      help: 'fence a node by rebooting it; its resources start on the peer',
    },
    { long: 'fence', short: 'F', aliases: ['off'], ...nodeAction, help: 'fence a node by powering it off' },
    { long: 'unfence', short: 'U', aliases: ['on'], ...nodeAction, help: 'power a node on' },
    { long: 'confirm', short: 'C', ...nodeAction, help: 'confirm that you have seen the node powered off' },
    {
      long: 'history',
      short: 'H',
      ...nodeAction,
      help: "show the fencing history of a node, or of all nodes with '*'",
    },
    { long: 'last', short: 'h', ...nodeAction, help: 'show when a node was last fenced' },
    { long: 'query', short: 'Q', value: 'DEVICE', exclusive: 'action', help: 'check that a fence device works' },
    { long: 'list-registered', short: 'L', exclusive: 'action', help: 'list the fence devices of the cluster' },
    { long: 'list', short: 'l', ...nodeAction, help: 'list the devices that can fence a node' },
    {
      long: 'list-targets',
      short: 's',
      value: 'DEVICE',
      exclusive: 'action',
      help: 'list the nodes that a device can fence',
    },
    {
      long: 'list-installed',
      short: 'I',
      exclusive: 'action',
      help: 'list the fence agents installed on this machine',
    },
    { long: 'metadata', short: 'M', exclusive: 'action', help: 'print the metadata of the agent named by --agent' },
    {
      long: 'agent',
      short: 'a',
      value: 'AGENT',
      onlyWith: ['metadata', 'validate'],
      help: 'the fence agent for --metadata and --validate',
    },
    {
      long: 'validate',
      short: 'K',
      exclusive: 'action',
      help: 'have the agent check the parameters given with --option',
    },
    {
      long: 'option',
      short: 'o',
      value: 'NAME=VALUE',
      isRepeatable: true,
      onlyWith: ['validate'],
      help: 'a parameter for --validate; may be repeated',
    },
    {
      long: 'timeout',
      short: 't',
      value: 'TIME',
      check: duration,
      help: 'how long to wait for the result (default: 120s)',
    },
    {
      long: 'tolerance',
      value: 'TIME',
      check: duration,
      onlyWith: ['reboot', 'fence'],
      help: 'do nothing if the node was fenced within this time',
    },
    { long: 'tag', short: 'T', value: 'TAG', ...withoutEffect },
    {
      long: 'delay',
      short: 'y',
      value: 'TIME',
      check: { ...duration, accepts: (value) => value === '-1' || duration.accepts(value) },
      onlyWith: ['reboot', 'fence', 'unfence'],
      help: 'wait this long before fencing; -1 means no delay',
    },
    {
      long: 'cleanup',
      short: 'c',
      onlyWith: ['history'],
      help: 'with --history: hide the attempts so far; pairbeat fence-status still lists them',
    },
    { long: 'broadcast', short: 'b', ...withoutEffect },
    {
      long: 'verbose',
      short: 'V',
      onlyWith: ['history'],
      help: 'with --history: also show failed and earlier attempts',
    },
    {
      long: 'quiet',
      short: 'q',
      onlyWith: ['history'],
      help: 'with --history: print only the times, in seconds since 1970',
    },
  ],
  async run(call) {
    const { options } = call;
    const action = options.order.findLast(({ long }) => (commands as readonly string[]).includes(long));
    // Host names are not case-sensitive, but device names are.
    const isDevice = options.has('query', 'list-targets');
    const value = (isDevice ? action?.value : action?.value.toLowerCase()) ?? '';
    switch (action?.long as (typeof commands)[number] | undefined) {
      case undefined:
        call.printError(
          'stonith_admin: Specify a command: -B, -F, -U, -C, -H, -Q, -L, -l or -I. See stonith_admin --help.',
        );
        return exitCodes.usage;
      case 'list-installed':
        return listInstalled(call);
      case 'metadata':
        return printMetadata(call);
      case 'validate':
        return validateFenceAgent(call, timeoutOf(call));
      case 'confirm': {
        // The daemon takes the operator's word that the node is off, and switches no power.
        const done = await ask(call.runDir, 'confirmOff', { node: value }, { timeoutMs: timeoutOf(call) });
        return done.ok ? exitCodes.ok : refuse(call, done.problem);
      }
      case 'reboot':
        // The daemon uses Heartbeat's word `reset` for a reboot.
        return requestFencing(call, value, 'reset');
      case 'fence':
        return requestFencing(call, value, 'off');
      case 'unfence':
        return requestFencing(call, value, 'on');
      case 'query':
        return query(call, value);
      default:
        return answerFromStatus(call, action!.long, value);
    }
  },
};

async function answerFromStatus(call: Call, action: string, value: string): Promise<number> {
  const status = await ask(call.runDir, 'status', {});
  if (!status.ok) return refuse(call, status.problem);
  const takesNode = ['history', 'last', 'list'].includes(action) && !(value === '*' && action !== 'list');
  if (takesNode && !status.value.nodes.some(({ name }) => name === value))
    return failNotFound(
      call,
      `There is no node ${value}. The nodes are: ${status.value.nodes.map(({ name }) => name).join(' ')}.`,
    );
  if (takesNode && action !== 'list' && value === status.value.node)
    call.warn(`only ${peerIn(status.value)} records when ${value} was fenced; run the command there`);
  if (action === 'history' && call.options.has('cleanup')) return cleanUpHistory(call, status.value, value);
  if (action === 'history') return printHistory(call, status.value, value);
  if (action === 'last') return printLastFencing(call, status.value, value);
  const { fencing, node } = status.value;
  const peer = peerIn(status.value);
  const own = (fencing?.devices ?? []).map(({ name }) => name);
  // Only the peer knows the devices that can fence this node, and it reports one of them.
  const others = fencing?.peer?.device === undefined ? [] : [fencing.peer.device];
  if (action === 'list-targets') {
    const targets = [...(own.includes(value) ? [peer] : []), ...(others.includes(value) ? [node] : [])];
    if (targets.length === 0) return failNotFound(call, noSuchDevice(value));
    return printList(call, 'Fence Targets', targets, ['No targets found', 'fence target']);
  }
  if (action === 'list-registered')
    return printList(call, 'Registered fence devices', [...new Set([...own, ...others])], noDevices);

  return printList(call, 'fence devices', value === node ? others : own, noDevices);
}

function cleanUpHistory(call: Call, status: StatusReport, node: string): number {
  try {
    if (node !== status.node) clearFenceHistory(call.runDir);
  } catch (error) {
    return call.fail(exitCodes['insufficient-privilege'], (error as Error).message);
  }
  if (!call.isXml) call.print(`cleaning up fencing-history for node ${node}`);
  return exitCodes.ok;
}

/** For `printList`: the text for an empty list, and the noun for counting. */
const noDevices = ['No fence devices found', 'fence device'] as const;

const peerIn = ({ nodes }: StatusReport): string => nodes.find(({ self }) => !self)?.name ?? '';

const timeoutOf = ({ options }: Call): number => parseMilliseconds(options.get('timeout') ?? '') ?? defaultTimeoutMs;

function refuse(call: Call, problem: Problem): number {
  if (problem.code !== 'daemon-not-running') return call.failWithProblem(problem);
  call.printError('Could not connect to fencer: Transport endpoint is not connected');
  return exitCodes.disconnected;
}

/**
 * Asks the daemon to fence the node, and returns 0 only when a device has confirmed it, now or within `--tolerance`.
 */
async function requestFencing(call: Call, node: string, action: 'reset' | 'off' | 'on'): Promise<number> {
  const { options, runDir } = call;
  const toleranceMs = parseMilliseconds(options.get('tolerance') ?? '') ?? 0;
  if (toleranceMs > 0 && action !== 'on') {
    const status = await ask(runDir, 'status', {});
    const last = status.ok ? historyOf(call, status.value, node).find(isConfirmed) : undefined;
    if (last !== undefined && last.ageMs <= toleranceMs) return exitCodes.ok;
  }
  // `-1` does not parse as a time, and so gives no delay.
  const delayMs = parseMilliseconds(options.get('delay') ?? '') ?? 0;
  if (delayMs > 0) await new Promise((resolve) => setTimeout(resolve, delayMs));
  const done = await ask(runDir, 'fence', { node, action }, { timeoutMs: timeoutOf(call) });
  if (done.ok) return exitCodes.ok;
  return done.problem.code === 'answer-timeout' ? call.fail(exitCodes.timeout) : refuse(call, done.problem);
}

const noSuchDevice = (device: string): string =>
  `This node does not use a fence device named ${device}. "stonith_admin -L" lists the devices.`;

/** Prints the reason, followed by the line that Pacemaker prints. */
function failNotFound(call: Call, reason: string): number {
  call.printError(`${call.name}: ${reason}`);
  return call.fail(exitCodes['no-such-object']);
}

/** Has the daemon test its fence devices without switching any power (`probeFence`), and reports on the named one. */
async function query(call: Call, device: string): Promise<number> {
  const answer = await ask(call.runDir, 'probeFence', {}, { timeoutMs: timeoutOf(call) });
  if (!answer.ok) return refuse(call, answer.problem);
  const found = answer.value.devices.find(({ name }) => name === device);
  if (found === undefined) return failNotFound(call, noSuchDevice(device));
  if (found.ok) return exitCodes.ok;
  call.printError(`${device}: ${found.detail}`);
  return exitCodes.error;
}

async function printMetadata(call: Call): Promise<number> {
  const agent = call.options.get('agent');
  if (agent === undefined || !/^fence_[a-z0-9_]+$/.test(agent)) {
    call.printError('Name the fence agent with --agent');
    return exitCodes.usage;
  }
  const text = (await localAgents(call)).metadata('stonith', '', agent);
  if (text === undefined) return call.fail(exitCodes['not-installed']);
  call.print(text.trimEnd(), { name: 'metadata', attributes: {}, children: [], text });
  return exitCodes.ok;
}

function listInstalled(call: Call): number {
  // The first folder has the fence agents among other programs, and the second has Heartbeat's STONITH plugins.
  const folders = ['/usr/sbin', '/usr/lib/stonith/plugins/external'];
  const names = folders.flatMap((folder, at) => {
    try {
      return readdirSync(folder).filter((name) => (at === 0 ? /^fence_[a-z0-9_]+$/.test(name) : /^[\w-]+$/.test(name)));
    } catch {
      return [];
    }
  });
  const items = names.sort().map((text) => ({ name: 'item', attributes: {}, children: [], text }));
  if (names.length > 0 || call.isXml)
    call.print(names.join('\n'), element('list', { name: 'Installed fence devices', count: names.length }, items));
  return exitCodes.ok;
}

function printList(
  call: Call,
  title: string,
  names: readonly string[],
  [none, noun]: readonly [string, string],
): number {
  const items = names.map((text) => ({ name: 'item', attributes: {}, children: [], text }));
  const head = names.length === 0 ? none : `${names.length} ${noun}${names.length === 1 ? '' : 's'} found`;
  call.print([head, ...names].join('\n'), element('list', { name: title, count: names.length }, items));
  return exitCodes.ok;
}

/** Returns whether the attempt succeeded. The outcome `confirmed` means that the node is known to have been fenced. */
const isConfirmed = ({ outcome }: FenceAttemptReport): boolean => outcome === 'confirmed';

/** Returns the attempts to fence a node, newest first. There are none for this node, which only fences its peer. */
const historyOf = ({ runDir }: Call, status: StatusReport, node: string): readonly FenceAttemptReport[] =>
  node === '*' || node === peerIn(status) ? unclearedAttempts(runDir, status) : [];

/**
 * Prints a node's last successful fencing, or every attempt with `--verbose` or `*`. Resource agents read the XML form.
 */
function printHistory(call: Call, status: StatusReport, asked: string): number {
  const history = historyOf(call, status, asked);
  const shown = call.options.has('verbose') || asked === '*' ? history : history.filter(isConfirmed).slice(0, 1);
  const target = peerIn(status);
  const { node } = status;
  const elements = shown.map((attempt) => fenceEventElement({ attempt, target, origin: node }));
  const lines = shown.map((attempt) =>
    call.options.has('quiet') ? String(epochOf(attempt)) : eventText(attempt, target, node),
  );
  if (lines.length > 0 || call.isXml)
    call.print(lines.join('\n'), element('fence_history', { target: asked }, elements));
  return exitCodes.ok;
}

function eventText(attempt: FenceAttemptReport, target: string, node: string): string {
  const action = attempt.action === 'reset' ? 'reboot' : 'turn off';
  const client = attempt.who ?? 'heartbeat';
  const origin = `on behalf of ${client} from ${node} at ${dateText(attempt)}`;
  return isConfirmed(attempt)
    ? `${node} was able to ${action} node ${target} ${origin}`
    : `${node} was unable to ${action} node ${target} ${origin}`;
}

function printLastFencing(call: Call, status: StatusReport, node: string): number {
  const last = historyOf(call, status, node).find(isConfirmed);
  const when = last === undefined ? undefined : dateText(last);
  call.print(
    when === undefined ? `Node ${node} has never been fenced` : `Node ${node} last fenced at: ${when}`,
    element('last-fenced', { target: node, ...(when === undefined ? {} : { when }) }),
  );
  return exitCodes.ok;
}
