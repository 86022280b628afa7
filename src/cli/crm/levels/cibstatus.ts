/**
 * The crm shell's `cibstatus` level, which builds a hypothetical cluster state (a scenario) step by step. Its commands
 * inject node failures, operation results, quorum and tickets into a copy of the CIB that exists only in this shell.
 * `run` then shows what the scheduler would do. The real cluster is never changed.
 *
 * `previewCluster` runs the scheduler on a CIB without changing anything. In its report, `nodesBefore` and `current`
 * are the states of the nodes and resources before the planned `actions`. A node with several states has them joined by
 * `+`.
 *
 * The shell checks a command's arguments against its `syntax`, or else its `usage`, before it calls `run`.
 * `call.answer` prints a result (its data with `--json`, otherwise its text), and `call.refuse` prints a failure. Both
 * return the exit code. A command with `hasNoDryRun` cannot preview its effect, so the shell does not run it under
 * `--dry-run`.
 */

import { existsSync } from 'node:fs';
import { withCibNodeNames } from '../../../admin/preview/prepare-simulation.ts';
import { actionText, previewCluster } from '../../../admin/preview/preview.ts';
import { activeNodesOf } from '../../../admin/resource-locations.ts';
import { isOperationName } from '../../../admin/resources.ts';
import { type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { parseDurationMs } from '../../../core/cib/values.ts';
import { printCib } from '../../../core/cib/xml.ts';
import { type Injection, inject } from '../../../core/scheduler/simulation/inject.ts';
import type { Call, Level } from '../context/command.ts';
import { printWarning } from '../context/output.ts';
import { shadowPath } from '../context/shell-context.ts';
import { flagsWithoutEffect, simulationFlags } from '../context/syntax.ts';

const nodeStates = { online: 'up', offline: 'down', unclean: 'failed' } as const;
/** The names that `op` accepts for OCF exit codes. */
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
  summary: 'simulate a scenario: set node states, quorum and operation results, then "run"',
  commands: [
    {
      keyword: 'load',
      aliases: ['origin'],
      usage: '[FILE]',
      summary: "start a scenario from a CIB file, or from the cluster's current state",
      examples: ['load', 'load situation.xml'],
      run: loadScenario,
    },
    {
      keyword: 'save',
      usage: 'FILE',
      hasNoDryRun: true,
      summary: 'write the scenario to a file',
      examples: ['save situation.xml'],
      run: async (call) => {
        const cib = await scenarioOf(call);
        if (!cib.ok) return call.refuse(cib.problem);
        const [file = ''] = call.words;
        const written = call.context.system.replaceFile(file, printCib(cib.value));
        return written.ok ? call.answer({ file }, '') : call.refuse(written.problem);
      },
    },
    {
      keyword: 'show',
      usage: '',
      syntax: { options: flagsWithoutEffect('changed') },
      summary: 'show the nodes and resources in the scenario',
      examples: ['show'],
      run: async (call) => {
        const cib = await scenarioOf(call);
        const preview = cib.ok ? previewCluster(cib.value) : cib;
        if (!preview.ok) return call.refuse(preview.problem);
        const { nodesBefore, current } = preview.value.simulation.report;
        const nodes = Object.entries(nodesBefore).map(([name, state]) => `${name}: ${state.replaceAll('+', ', ')}\n`);
        const resources = Object.entries(current.resources).map(([id, rolesByNode]) => {
          const where = Object.entries(rolesByNode).map(([node, role]) => `${role} on ${node}`);
          return `${id}: ${where.join(', ') || 'stopped'}\n`;
        });
        return call.answer({ nodes: nodesBefore, resources: current.resources }, [...nodes, ...resources].join(''));
      },
    },
    {
      keyword: 'node',
      usage: 'NODE online|offline|unclean',
      summary: 'set a node to online, cleanly shut down (offline) or lost (unclean)',
      examples: ['node beta unclean'],
      run: (call) => {
        const [node = '', word = ''] = call.words;
        const state = nodeStates[word as keyof typeof nodeStates];
        return injectEvent(call, { kind: 'node', node, state });
      },
    },
    {
      keyword: 'quorum',
      usage: 'true|false',
      summary: 'set whether the cluster has quorum',
      examples: ['quorum false'],
      run: (call) => injectEvent(call, { kind: 'quorum', have: call.words[0] === 'true' }),
    },
    {
      keyword: 'op',
      usage: 'OPERATION[:INTERVAL] RESOURCE RESULT [done|timeout|error] [NODE]',
      syntax: { forms: ['OPERATION RESOURCE RESULT [done|timeout|error|notsupported|cancelled] [NODE]'] },
      summary: 'record an operation result: an exit code, or a name such as success, unknown or not_running',
      examples: ['op monitor:10s web not_running alpha'],
      run: injectOperation,
    },
    {
      keyword: 'ticket',
      usage: 'TICKET grant|revoke|standby|activate',
      summary: 'grant or revoke a ticket, or change its standby state',
      examples: ['ticket ticketA grant'],
      run: (call) => {
        const [ticket = '', word = ''] = call.words;
        const attributes: Readonly<Record<string, Readonly<Record<string, string>>>> = {
          grant: { granted: 'true' },
          revoke: { granted: 'false' },
          standby: { standby: 'true' },
          activate: { standby: 'false' },
        };
        return injectEvent(call, { kind: 'ticket', ticket, attributes: attributes[word]! });
      },
    },
    {
      keyword: 'run',
      aliases: ['simulate'],
      usage: '',
      // These are crmsh's flags for details of the output. They are accepted and have no effect.
      syntax: { options: simulationFlags },
      summary: 'show what the cluster would do in the scenario',
      examples: ['run'],
      run: async (call) => {
        const cib = await scenarioOf(call);
        const preview = cib.ok ? previewCluster(cib.value) : cib;
        if (!preview.ok) return call.refuse(preview.problem);
        const { actions } = preview.value.simulation.report;
        const text = actions.length === 0 ? 'Nothing.\n' : actions.map((action) => `${actionText(action)}\n`).join('');
        return call.answer({ actions }, text);
      },
    },
  ],
};

/** As in crmsh, the source may also be `live` or `shadow:NAME`. */
async function loadScenario(call: Call): Promise<number> {
  const {
    context,
    words: [origin = 'live'],
  } = call;
  const shadow = /^shadow:([\w.-]+)$/.exec(origin)?.[1];
  const path = shadow === undefined ? origin : shadowPath(context.system, shadow);
  // A missing file would be read as an empty CIB.
  if (origin !== 'live' && !existsSync(path)) return call.refuse({ code: 'cib-file-missing', fields: { path } });
  const source = await context.system.openCib(origin === 'live' ? context.options.file : path);
  const reading = source.ok ? await source.value.read() : source;
  if (!reading.ok) return call.refuse(reading.problem);
  context.scenario = undefined;
  const cib = await scenarioOf(call, reading.value.text);
  return cib.ok ? call.answer({}, '') : call.refuse(cib.problem);
}

/** Without a node, the operation happens on the one node on which the resource is active. */
async function injectOperation(call: Call): Promise<number> {
  const [operation = '', resource = '', result = '', ...rest] = call.words;
  const [task = '', interval = '0', surplus] = operation.split(':');
  const intervalMs = parseDurationMs(interval);
  if (!(isOperationName(task) || task === 'probe') || intervalMs === undefined || surplus !== undefined)
    return call.misuse(`"${operation}" is not an operation such as start or monitor:10s`);
  const rc = Object.hasOwn(exitCodeNames, result) ? exitCodeNames[result]! : Number(result);
  if (!Number.isInteger(rc)) return call.misuse(`"${result}" is not an exit code or the name of one`);
  const hasStatus = /^(done|timeout|error|notsupported|cancelled)$/.test(rest[0] ?? '');
  const [status, namedNode] = hasStatus ? rest : ['done', ...rest];
  if (status !== 'done') printWarning(call.context, `"${status}" has no effect: only the exit code is simulated.`);
  const cib = await scenarioOf(call);
  if (!cib.ok) return call.refuse(cib.problem);
  const [node, otherNode] = namedNode === undefined ? activeNodesOf(cib.value, resource) : [namedNode];
  if (node === undefined || otherNode !== undefined)
    return call.misuse(`Name a node, because ${resource} is not active on exactly one`);
  // A probe is a monitor without an interval.
  const spec = { resource, task: task === 'probe' ? 'monitor' : task, intervalMs, node, rc };
  return injectEvent(call, { kind: 'operation', operation: spec });
}

/**
 * Returns the scenario so far. A new one starts from `text` or the current CIB, with all nodes online if that has no
 * status.
 */
async function scenarioOf({ context }: Call, text?: string): Promise<Result<Cib>> {
  if (context.scenario !== undefined) return success(context.scenario);
  const snapshot = text === undefined ? await context.read() : context.parse(text);
  if (!snapshot.ok) return snapshot;
  const { cib } = snapshot.value;
  const nodes = cib.status.nodes.length > 0 ? [] : cib.configuration.nodes;
  // The last argument is the time of the injected events. These only set up the initial state, so it is 0.
  const initial = inject(
    cib,
    nodes.map(({ uname }) => ({ kind: 'node', node: uname, state: 'up' }) as const),
    0,
  );
  if (initial.ok) context.scenario = initial.value;
  return initial;
}

async function injectEvent(call: Call, injection: Injection): Promise<number> {
  const cib = await scenarioOf(call);
  // `withCibNodeNames` spells the node's name as the CIB does, so that its case does not matter.
  const changed = cib.ok
    ? inject(cib.value, withCibNodeNames(cib.value, [injection]), Math.floor(Date.now() / 1000))
    : cib;
  if (!changed.ok) return call.refuse(changed.problem);
  call.context.scenario = changed.value;
  return call.answer({}, '');
}
