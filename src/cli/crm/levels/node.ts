/** `node`: the two nodes, and what they are allowed to do. */

import { previewCluster } from '../../../admin/preview/preview.ts';
import { ask } from '../../../client/connection.ts';
import { type Result, success } from '../../../core/base/result.ts';
import { setAttribute } from '../../../core/cib/edit.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call, Level } from '../context/command.ts';
import { attributeCommand } from './attribute-commands.ts';
import { type CibChange, commitChange } from './commit-change.ts';
import { deleteNode } from './delete-node.ts';
import { nodeMeant } from './node-meant.ts';
import { online, standby } from './standby.ts';

export const node: Level = {
  name: 'node',
  summary: 'the two nodes: standby, maintenance, attributes, fencing',
  commands: [
    {
      keyword: 'show',
      aliases: ['list', 'status'],
      usage: '[NODE]',
      summary: 'the nodes, what they are doing, and their attributes',
      examples: ['show'],
      run: show,
    },
    {
      keyword: 'server',
      usage: '[NODE]',
      summary: 'the names of the machines, a line each, for scripts',
      examples: ['server'],
      run: async (call) => {
        const snapshot = await call.context.read();
        if (!snapshot.ok) return call.refuse(snapshot.problem);
        const [wanted] = call.words;
        const found = wanted === undefined ? undefined : nodeMeant(snapshot.value.cib, wanted, '');
        if (found?.ok === false) return call.refuse(found.problem);
        const all = snapshot.value.cib.configuration.nodes.map(({ uname }) => uname);
        const names = found === undefined ? all : [found.value.uname];
        return call.answer({ nodes: names }, names.map((name) => `${name}\n`).join(''));
      },
    },
    {
      keyword: 'standby',
      usage: '[NODE] [reboot|forever]',
      summary: 'the node runs nothing; what runs there moves to the other one',
      examples: ['standby alpha'],
      run: standby,
    },
    {
      keyword: 'online',
      usage: '[NODE]',
      summary: 'the node runs resources again',
      examples: ['online alpha'],
      run: online,
    },
    {
      keyword: 'maintenance',
      usage: '[NODE]',
      summary: 'hands off what runs on the node: nothing there is started, stopped or watched',
      examples: ['maintenance alpha'],
      run: (call) => set(call, 'maintenance', 'true', (name) => `Hands off ${name} until "crm node ready ${name}".\n`),
    },
    {
      keyword: 'ready',
      usage: '[NODE]',
      summary: 'ends the maintenance of the node',
      examples: ['ready alpha'],
      run: (call) => set(call, 'maintenance', undefined, (name) => `${name} is managed again.\n`),
    },
    {
      keyword: 'fence',
      usage: 'NODE',
      summary: 'switches the node off or resets it, through its fence device',
      examples: ['fence beta'],
      run: fence,
    },
    {
      keyword: 'clearstate',
      usage: 'NODE',
      summary: 'your word that the node is off: you have seen it. If it is not, data are lost',
      examples: ['clearstate beta'],
      run: clearState,
    },
    attributeCommand('attribute', 'attributes', 'permanent attributes of a node'),
    {
      keyword: 'status-attr',
      usage: 'NODE set|delete|show NAME [VALUE]',
      summary: 'attributes that a node loses when it restarts',
      examples: ['status-attr alpha show pingd'],
      run: ({ context, words: [name = '', verb, attribute = '', value = ''], misuse }) => {
        const ways: Readonly<Record<string, readonly string[]>> = { set: ['-v', value], delete: ['-D'], show: ['-G'] };
        const way = ways[verb ?? ''];
        if (way === undefined || attribute === '')
          return misuse('It takes a node, then set, delete or show, and a name');
        return context.system.runProgram('crm_attribute', ['-N', name, '-l', 'reboot', '-n', attribute, ...way]);
      },
    },
    attributeCommand('utilization', 'utilization', 'what a node can carry'),
    {
      keyword: 'delete',
      usage: 'NODE',
      summary: 'remove a node that ha.cf no longer names from the configuration',
      examples: ['delete gamma'],
      run: deleteNode,
    },
  ],
};

async function show(call: Call): Promise<number> {
  const snapshot = await call.context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const preview = previewCluster(snapshot.value.cib);
  if (!preview.ok) return call.refuse(preview.problem);
  const [wanted] = call.words;
  const { nodesBefore } = preview.value.simulation.report;
  const nodes = snapshot.value.cib.configuration.nodes
    .filter(({ uname, id }) => wanted === undefined || uname === wanted || id === wanted)
    .map(({ uname, id, type, attributes }) => ({
      name: uname,
      id,
      type: type ?? 'member',
      state: preview.value.assumesNodesUp ? 'unknown' : (nodesBefore[uname] ?? 'offline'),
      attributes: Object.fromEntries(
        attributes.flatMap(({ pairs }) => pairs.map(({ name = '', value = '' }) => [name, value])),
      ),
    }));
  if (wanted !== undefined && nodes.length === 0)
    return call.refuse({ code: 'crm-no-such-object', fields: { id: wanted, kind: 'node' } });
  const lines = nodes.flatMap(({ name, id, type, state, attributes }) => [
    `${name}(${id}): ${type}${state === 'online' || state === 'unknown' ? '' : `(${state.replaceAll('+', ', ')})`}`,
    ...Object.entries(attributes).map(([key, value]) => `\t${key}=${value}`),
  ]);
  return call.answer({ nodes }, lines.map((line) => `${line}\n`).join(''));
}

function set(
  call: Call,
  attribute: string,
  value: string | undefined,
  message: (name: string) => string,
): Promise<number> {
  const name = call.words.find((word) => !/^(reboot|forever)$/.test(word));
  return commitChange(call, (cib): Result<CibChange> => {
    const found = nodeMeant(cib, name, call.context.system.localNode);
    if (!found.ok) return found;
    const { id, uname } = found.value;
    return success({
      cib: setAttribute(cib, id, 'attributes', attribute, value),
      message: message(uname),
      data: { node: uname },
    });
  });
}

async function fence(call: Call): Promise<number> {
  const { context, words } = call;
  const [name] = words;
  if (name === undefined) return call.misuse('A node is missing');
  if (!context.options.force) {
    if (context.prompt === undefined)
      return call.refuse({ code: 'crm-needs-force', fields: { what: `${name} would be switched off` } });
    if (!/^y/i.test(await context.prompt(`${name} is switched off, whatever runs there. Do it? [y/n] `)))
      return exitCodes.error;
  }
  const source = await context.source();
  if (!source.ok) return call.refuse(source.problem);
  if (!source.value.isLive || context.options.dryRun)
    return commitChange(call, (cib) => {
      const found = nodeMeant(cib, name, '');
      if (!found.ok) return found;
      return success({
        cib: setAttribute(cib, found.value.id, 'attributes', 'terminate', 'true'),
        message: `${name} is to be fenced.\n`,
      });
    });
  const { runDir } = context.system.directories;
  const done = await ask(runDir, 'fence', { node: name, action: 'reset' }, { timeoutMs: fencingMostMs });
  return done.ok ? call.answer({ node: name }, `${name} was fenced: its device says so.\n`) : call.refuse(done.problem);
}

/** Until a device has confirmed it, the slow ones too. */
const fencingMostMs = 120_000;

async function clearState(call: Call): Promise<number> {
  const [name] = call.words;
  if (name === undefined) return call.misuse('A node is missing');
  const answer = await ask(call.context.system.directories.runDir, 'confirmOff', { node: name });
  return answer.ok ? call.answer({ node: name }, `${name} counts as off now.\n`) : call.refuse(answer.problem);
}
