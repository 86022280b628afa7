/**
 * The crm shell's `node` level. This file has its command table, the queries `show` and `server`, and the two fencing
 * commands `fence` and `clearstate`. Standby, maintenance and attributes are in the neighbouring files.
 *
 * `withSnapshot` reads the current CIB, and `commitChange` commits the CIB that its callback returns.
 * `requestFromDaemon` calls `send` and prints the `message`; with `--dry-run` it only prints "Would" and the `intent`.
 * `ask` sends a request to the local daemon. The shell checks a command's arguments against its `syntax`, or else its
 * `usage`, before it calls `run`. `call.answer` prints a result (its data with `--json`, otherwise its text), and
 * `call.refuse` prints a failure. Both return the exit code.
 */

import { withAttributeChanges } from '../../../admin/attributes.ts';
import { requireNode } from '../../../admin/nodes.ts';
import { previewCluster } from '../../../admin/preview/preview.ts';
import { ask } from '../../../client/connection.ts';
import { type Result, success } from '../../../core/base/result.ts';
import { maskValue } from '../../../core/base/secret.ts';
import type { Cib, NodeDefinition } from '../../../core/cib/model.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { isForced } from '../context/check-call.ts';
import type { Call, Level } from '../context/command.ts';
import { forceOption } from '../context/syntax.ts';
import { commitChange, refuseWithoutCluster, requestFromDaemon, withSnapshot } from './commit-change.ts';
import { deleteNodeCommand } from './delete-node.ts';
import { nodeAttributeCommands } from './node-attributes.ts';
import { attributeChanges, nodeStateCommands } from './node-state.ts';

export const node: Level = {
  name: 'node',
  summary: 'manage the two nodes: standby, maintenance, attributes, fencing',
  commands: [
    {
      keyword: 'show',
      aliases: ['list', 'status'],
      usage: '[NODE ...]',
      summary: 'show the nodes with their states and attributes',
      examples: ['show'],
      run: show,
    },
    {
      keyword: 'server',
      usage: '[NODE ...]',
      summary: 'print the host names of the nodes, one per line',
      examples: ['server'],
      run: printHostNames,
    },
    ...nodeStateCommands,
    {
      keyword: 'fence',
      usage: 'NODE',
      syntax: { options: [forceOption] },
      summary: 'fence a node through its fence device',
      examples: ['fence beta'],
      run: fence,
    },
    {
      keyword: 'clearstate',
      usage: 'NODE',
      summary: 'confirm that a node is powered off; if it is not, data can be lost',
      examples: ['clearstate beta'],
      run: clearState,
    },
    ...nodeAttributeCommands,
    deleteNodeCommand('delete'),
  ],
};

/** Returns the definitions of the named nodes, or of all nodes if none is named. */
function definitionsOf(cib: Cib, names: readonly string[]): Result<readonly NodeDefinition[]> {
  const ids: string[] = [];
  for (const name of names) {
    const found = requireNode(cib, name);
    if (!found.ok) return found;
    ids.push(found.value.id);
  }
  return success(cib.configuration.nodes.filter(({ id }) => names.length === 0 || ids.includes(id)));
}

function printHostNames(call: Call): Promise<number> {
  return withSnapshot(call, ({ cib }) => {
    const definitions = definitionsOf(cib, call.words);
    if (!definitions.ok) return call.refuse(definitions.problem);
    const nodes = definitions.value.map(({ uname }) => uname);
    return call.answer({ nodes }, nodes.map((name) => `${name}\n`).join(''));
  });
}

function show(call: Call): Promise<number> {
  return withSnapshot(call, ({ cib }) => {
    const definitions = definitionsOf(cib, call.words);
    if (!definitions.ok) return call.refuse(definitions.problem);
    const preview = previewCluster(cib);
    if (!preview.ok) return call.refuse(preview.problem);
    // The preview runs the scheduler without changing anything. `nodesBefore` has each node's current states, joined by
    // `+`. `assumesNodesUp` means that the CIB has no status, so the real states are unknown.
    const { assumesNodesUp, simulation } = preview.value;
    const nodes = definitions.value.map(({ uname, id, type, attributes }) => ({
      name: uname,
      id,
      type: type ?? 'member',
      state: assumesNodesUp ? 'unknown' : (simulation.report.nodesBefore[uname] ?? 'offline'),
      attributes: Object.fromEntries(
        attributes.flatMap(({ pairs }) => pairs.map(({ name = '', value = '' }) => [name, maskValue(name, value)])),
      ),
    }));
    const lines = nodes.flatMap(({ name, id, type, state, attributes }) => {
      const stateText = state === 'online' || state === 'unknown' ? '' : `(${state.replaceAll('+', ', ')})`;
      return [
        `${name}(${id}): ${type}${stateText}`,
        ...Object.entries(attributes).map(([key, value]) => `\t${key}=${value}`),
      ];
    });
    return call.answer({ nodes }, lines.map((line) => `${line}\n`).join(''));
  });
}

/** The request is answered when a device has confirmed the fencing, which may take this long. */
const fencingTimeoutMs = 120_000;

async function fence(call: Call): Promise<number> {
  const {
    context,
    words: [name = ''],
  } = call;
  if (!isForced(call) && !context.options.dryRun) {
    // Do not ask the user to confirm a mistyped name.
    const snapshot = await context.read();
    const known = snapshot.ok ? requireNode(snapshot.value.cib, name) : undefined;
    if (known?.ok === false) return call.refuse(known.problem);
    if (context.prompt === undefined)
      return call.refuse({ code: 'crm-needs-force', fields: { what: `${name} would be fenced` } });
    const reply = await context.prompt(`${name} will be fenced, whatever runs on it. Continue? [y/n] `);
    if (!/^y/i.test(reply)) return exitCodes.error;
  }
  const source = await context.source();
  if (!source.ok) return call.refuse(source.problem);
  // `isLive` means that the CIB comes from the running cluster, and not from a file.
  if (source.value.isLive && !context.options.dryRun)
    return requestFromDaemon(call, {
      intent: `fence ${name}`,
      send: (runDir) => ask(runDir, 'fence', { node: name, action: 'reset' }, { timeoutMs: fencingTimeoutMs }),
      message: `${name} was fenced, and its fence device has confirmed it.\n`,
      data: { node: name },
    });
  // In a file, the node attribute `terminate` asks the scheduler to fence the node. A dry run also comes here, and
  // shows that change. `nodes` selects the permanent attributes, as opposed to those in the status section.
  return commitChange(call, (cib) => {
    const found = requireNode(cib, name);
    if (!found.ok) return found;
    const changes = attributeChanges([found.value], 'nodes', 'terminate', 'true');
    return success({ cib: withAttributeChanges(cib, changes), message: `${name} is to be fenced.\n` });
  });
}

/** Tells the daemon that the node is powered off, so that its resources are taken over without fencing. */
function clearState(call: Call): number | Promise<number> {
  const {
    context,
    words: [name = ''],
  } = call;
  // A user who works on a file or shadow does not expect the real cluster to take over the peer's resources.
  if (context.file !== undefined) return refuseWithoutCluster(call, { name: context.file });
  return requestFromDaemon(call, {
    intent: `confirm that ${name} is powered off`,
    send: (runDir) => ask(runDir, 'confirmOff', { node: name }),
    message: `${name} is now treated as powered off.\n`,
    data: { node: name },
  });
}
