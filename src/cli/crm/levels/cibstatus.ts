/** `cibstatus`: a situation made up step by step, and what the cluster would do in it. */

import { actionText, previewCluster } from '../../../admin/preview/preview.ts';
import { type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { parseBoolean, parseDurationMs } from '../../../core/cib/values.ts';
import { printCib } from '../../../core/cib/xml.ts';
import { type Injection, inject } from '../../../core/scheduler/simulation/inject.ts';
import type { Call, Level } from '../context/command.ts';

const nodeStates = { online: 'up', offline: 'down', unclean: 'failed' } as const;
const exitCodeNames: Readonly<Record<string, number>> = {
  success: 0,
  ok: 0,
  unknown: 1,
  args: 2,
  unimplemented: 3,
  perm: 4,
  installed: 5,
  configured: 6,
  not_running: 7,
  master: 8,
  promoted: 8,
  failed_master: 9,
};

export const cibstatus: Level = {
  name: 'cibstatus',
  summary: 'a made-up situation: set nodes, quorum and results, then "run"',
  commands: [
    {
      keyword: 'load',
      aliases: ['origin'],
      usage: '[FILE]',
      summary: 'begins with the situation in a file, or with that of the cluster',
      examples: ['load', 'load situation.xml'],
      run: async (call) => {
        const source = await call.context.system.openCib(call.words[0] ?? call.context.options.file);
        const snapshot = source.ok ? await source.value.read() : source;
        if (!snapshot.ok) return call.refuse(snapshot.problem);
        call.context.scenario = undefined;
        const cib = await situationOf(call, snapshot.value.text);
        return cib.ok ? call.answer({}, '') : call.refuse(cib.problem);
      },
    },
    {
      keyword: 'save',
      usage: 'FILE',
      summary: 'writes the situation into a file',
      examples: ['save situation.xml'],
      run: async (call) => {
        const cib = await situationOf(call);
        if (!cib.ok) return call.refuse(cib.problem);
        const [file] = call.words;
        if (file === undefined) return call.misuse('A file is missing');
        const written = call.context.system.replaceFile(file, printCib(cib.value));
        return written.ok ? call.answer({ file }, '') : call.refuse(written.problem);
      },
    },
    {
      keyword: 'show',
      usage: '',
      summary: 'the nodes and resources as the situation has them',
      examples: ['show'],
      run: async (call) => {
        const cib = await situationOf(call);
        const preview = cib.ok ? previewCluster(cib.value) : cib;
        if (!preview.ok) return call.refuse(preview.problem);
        const { nodesBefore, current } = preview.value.simulation.report;
        const nodes = Object.entries(nodesBefore).map(([name, state]) => `${name}: ${state.replaceAll('+', ', ')}\n`);
        const resources = Object.entries(current.resources).map(([id, places]) => {
          const where = Object.entries(places).map(([node, role]) => `${role} on ${node}`);
          return `${id}: ${where.join(', ') || 'stopped'}\n`;
        });
        return call.answer({ nodes: nodesBefore, resources: current.resources }, [...nodes, ...resources].join(''));
      },
    },
    {
      keyword: 'node',
      usage: 'NODE online|offline|unclean',
      summary: 'a node is there, has left in order, or is lost',
      examples: ['node beta unclean'],
      run: (call) => {
        const [node = '', word = ''] = call.words;
        const state = nodeStates[word as keyof typeof nodeStates];
        if (state === undefined) return call.misuse('It takes a node, and online, offline or unclean');
        return happen(call, { kind: 'node', node, state });
      },
    },
    {
      keyword: 'quorum',
      usage: 'true|false',
      summary: 'whether there is quorum',
      examples: ['quorum false'],
      run: (call) => {
        const have = parseBoolean(call.words[0]);
        return have === undefined ? call.misuse('It takes true or false') : happen(call, { kind: 'quorum', have });
      },
    },
    {
      keyword: 'op',
      usage: 'OPERATION[:INTERVAL] RESOURCE RESULT [done|timeout|error] [NODE]',
      summary: 'an agent has answered: a number, or such as success, unknown, not_running',
      examples: ['op monitor:10s web not_running alpha'],
      run: async (call) => {
        const [operation = '', resource = '', result = '', ...rest] = call.words;
        const rc = exitCodeNames[result] ?? Number(result);
        if (resource === '' || !Number.isInteger(rc))
          return call.misuse('It takes an operation, a resource and a result');
        const cib = await situationOf(call);
        if (!cib.ok) return call.refuse(cib.problem);
        const [task = '', interval = '0'] = operation.split(':');
        const named = rest.find((word) => !/^(done|timeout|error|notsupported|cancelled)$/.test(word));
        const node = named ?? cib.value.configuration.nodes[0]?.uname ?? '';
        const intervalMs = parseDurationMs(interval) ?? 0;
        return happen(call, { kind: 'operation', operation: { resource, task, intervalMs, node, rc } });
      },
    },
    {
      keyword: 'ticket',
      usage: 'TICKET grant|revoke|standby|activate',
      summary: 'a ticket is given or taken',
      examples: ['ticket ticketA grant'],
      run: (call) => {
        const [ticket = '', word = ''] = call.words;
        const attributes: Readonly<Record<string, Readonly<Record<string, string>>>> = {
          grant: { granted: 'true' },
          revoke: { granted: 'false' },
          standby: { standby: 'true' },
          activate: { standby: 'false' },
        };
        const said = attributes[word];
        return said === undefined
          ? call.misuse('It takes a ticket, and grant, revoke, standby or activate')
          : happen(call, { kind: 'ticket', ticket, attributes: said });
      },
    },
    {
      keyword: 'run',
      aliases: ['simulate'],
      usage: '',
      summary: 'what the cluster would do in this situation',
      examples: ['run'],
      run: async (call) => {
        const cib = await situationOf(call);
        const preview = cib.ok ? previewCluster(cib.value) : cib;
        if (!preview.ok) return call.refuse(preview.problem);
        const { actions } = preview.value.simulation.report;
        const text = actions.length === 0 ? 'Nothing.\n' : actions.map((action) => `${actionText(action)}\n`).join('');
        return call.answer({ actions }, text);
      },
    },
  ],
};

/** As it has been made so far; it begins with what is so. */
async function situationOf({ context }: Call, text?: string): Promise<Result<Cib>> {
  if (context.scenario !== undefined) return success(context.scenario);
  const snapshot = text === undefined ? await context.read() : context.parse(text);
  if (!snapshot.ok) return snapshot;
  const { cib } = snapshot.value;
  const nodes = cib.status.nodes.length > 0 ? [] : cib.configuration.nodes;
  const begun = inject(
    cib,
    nodes.map(({ uname }) => ({ kind: 'node', node: uname, state: 'up' }) as const),
    0,
  );
  if (begun.ok) context.scenario = begun.value;
  return begun;
}

async function happen(call: Call, injection: Injection): Promise<number> {
  const cib = await situationOf(call);
  const changed = cib.ok ? inject(cib.value, [injection], Math.floor(Date.now() / 1000)) : cib;
  if (!changed.ok) return call.refuse(changed.problem);
  call.context.scenario = changed.value;
  return call.answer({}, '');
}
