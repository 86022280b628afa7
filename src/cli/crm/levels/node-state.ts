/**
 * `crm node standby`, `online`, `maintenance` and `ready`. They set or delete the node attributes `standby` and
 * `maintenance` of the named nodes, or of the local node if none is named.
 *
 * Standby can also be a transient attribute, which `hb_standby` and `standby NODE reboot` set. `online` deletes both
 * kinds.
 *
 * The scope `nodes` is the CIB's section of permanent attributes, and `status` that of transient ones. A running
 * cluster (`source.isLive`) keeps the transient ones in its daemon, so changing them is a request and not a commit.
 *
 * `withSnapshot` reads the CIB and passes it to its callback. `commitChange` applies an edit to the CIB and commits it.
 * `requestFromDaemon` calls `send`, or with --dry-run only prints "Would" and the `intent`.
 */
import {
  type AttributeChange,
  hasTransientStandby,
  setTransientAttribute,
  withAttributeChanges,
} from '../../../admin/attributes.ts';
import { type CibNode, findNode, pairNodesOf, requireNode } from '../../../admin/nodes.ts';
import { previewCluster } from '../../../admin/preview/preview.ts';
import { keptByAttribute } from '../../../admin/temporary-change.ts';
import { type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call, Command } from '../context/command.ts';
import { confirmChange } from '../preview/replication.ts';
import { standbyObstacleText } from '../preview/standby-obstacles.ts';
import { commitChange, refuseWithoutCluster, requestFromDaemon, withSnapshot } from './commit-change.ts';

export const nodeStateCommands: readonly Command[] = [
  {
    keyword: 'standby',
    usage: '[NODE ...] [reboot|forever]',
    syntax: { forms: ['--all [reboot|forever]', '[NODE ...]'] },
    summary: 'move all resources off a node, and keep them off',
    examples: ['standby alpha', 'standby --all'],
    run: standby,
  },
  {
    keyword: 'online',
    usage: '[NODE ...]',
    syntax: { forms: ['--all', '[NODE ...]'] },
    summary: 'end standby, so that the node may run resources again',
    examples: ['online alpha'],
    run: online,
  },
  {
    keyword: 'maintenance',
    usage: '[NODE ...] [on|off]',
    syntax: { forms: ['--all [on|off]', '[NODE ...]'] },
    summary: 'keep the cluster from starting, stopping or monitoring anything on a node',
    examples: ['maintenance alpha', 'maintenance alpha off'],
    run: maintenance,
  },
  {
    keyword: 'ready',
    usage: '[NODE ...]',
    syntax: { forms: ['--all', '[NODE ...]'] },
    summary: 'end the maintenance of a node',
    examples: ['ready alpha'],
    run: (call) => setNodeMaintenance(call, call.words, false),
  },
];

function selectNodes({ context }: Call, cib: Cib, words: readonly string[]): Result<readonly CibNode[]> {
  if (words.length === 0) return selectNodesByName(cib, [context.system.localNode]);
  return selectNodesByName(cib, words[0] === '--all' ? pairNodesOf(cib) : words);
}

function selectNodesByName(cib: Cib, names: readonly string[]): Result<readonly CibNode[]> {
  const nodes = new Set<CibNode>();
  for (const name of names) {
    const node = requireNode(cib, name);
    if (!node.ok) return node;
    nodes.add(node.value);
  }
  return success([...nodes]);
}

/** Returns the changes that set an attribute on each node, or delete it if `value` is undefined. */
export const attributeChanges = (
  nodes: readonly CibNode[],
  scope: 'nodes' | 'status',
  name: string,
  value: string | undefined,
): AttributeChange[] => nodes.map(({ id }) => ({ location: { scope, nodeId: id }, name, value }));

/** Returns one line of text for each node, and the JSON fields. `node` is the first of `nodes`. */
function outcomeFor(nodes: readonly CibNode[], line: (name: string) => string) {
  const names = nodes.map(({ uname }) => uname);
  return { message: names.map((name) => `${line(name)}\n`).join(''), data: { node: names[0], nodes: names } };
}

async function setTransientStandby(
  runDir: string,
  nodes: readonly CibNode[],
  value: string | undefined,
): Promise<Result<unknown>> {
  for (const { uname } of nodes) {
    const done = await setTransientAttribute(runDir, uname, 'standby', value);
    if (!done.ok) return done;
  }
  return success(undefined);
}

function standby(call: Call): number | Promise<number> {
  const isLifetime = (word: string): boolean => /^(reboot|forever)$/i.test(word);
  const lifetimes = call.words.filter(isLifetime).map((word) => word.toLowerCase());
  if (lifetimes.length > 1) return call.misuse('Give only one lifetime');
  const isTransient = lifetimes[0] === 'reboot';
  return withSnapshot(call, async ({ cib }, source) => {
    const selected = selectNodes(
      call,
      cib,
      call.words.filter((word) => !isLifetime(word)),
    );
    if (!selected.ok) return call.refuse(selected.problem);
    const nodes = selected.value;
    const until = isTransient ? 'until it restarts, or until' : 'until';
    const { message: lines, data } = outcomeFor(
      nodes,
      (name) => `${name} goes to standby: it runs nothing ${until} "crm node online ${name}".`,
    );
    const reason = reasonForNoOnlineNode(cib, data.nodes);
    const changes = attributeChanges(nodes, 'nodes', 'standby', 'on');
    const obstacles = standbyObstacleText(withAttributeChanges(cib, changes), data.nodes);
    const stopsAll = reason !== undefined && obstacles === '';
    const message = lines + (stopsAll ? `Nothing runs anywhere now: ${reason}.\n` : obstacles);
    const dryRunNote = stopsAll ? `Nothing would run anywhere: ${reason}.\n` : obstacles;
    if (!isTransient) {
      return commitChange(call, (current) =>
        success({
          cib: withAttributeChanges(current, changes),
          message,
          dryRunNote,
          data,
          keeps: changes.flatMap(keptByAttribute),
        }),
      );
    }
    if (!source.isLive) return refuseWithoutCluster(call, source);
    if (!(await confirmChange(call, cib, withAttributeChanges(cib, changes)))) return exitCodes.error;
    const intent = `put ${data.nodes.join(' and ')} in standby until the next restart`;
    return requestFromDaemon(call, {
      intent,
      dryRunNote,
      send: (runDir) => setTransientStandby(runDir, nodes, 'on'),
      message,
      data,
    });
  });
}

/** Says why no node remains online once the `leaving` nodes are in standby. It is undefined if one does. */
function reasonForNoOnlineNode(cib: Cib, leaving: readonly string[]): string | undefined {
  // This runs the scheduler without changing anything, only to learn the state of each node.
  const preview = previewCluster(cib);
  // `assumesNodesUp` means that the CIB has no status, so the real states are unknown.
  if (!preview.ok || preview.value.assumesNodesUp) return undefined;
  // `nodesBefore` has the current states of each node, joined by `+`.
  const others = Object.entries(preview.value.simulation.report.nodesBefore).filter(
    ([name]) => !leaving.includes(name),
  );
  if (others.some(([, state]) => state === 'online')) return undefined;
  const states = others.map(([name, state]) => `${name} is ${state.replaceAll('+', ', ')}`).join(', ');
  return states === '' ? 'no other node remains' : states;
}

function online(call: Call): Promise<number> {
  const { options, system } = call.context;
  return withSnapshot(call, async ({ cib }, source) => {
    const nodes = selectNodes(call, cib, call.words);
    if (!nodes.ok) return call.refuse(nodes.problem);
    const inTransientStandby = nodes.value.filter(({ id }) => hasTransientStandby(cib, id));
    const changes = attributeChanges(nodes.value, 'nodes', 'standby', undefined);
    // A dry run only edits its copy of the CIB, so that its preview covers a transient standby too.
    if (!source.isLive || options.dryRun)
      changes.push(...attributeChanges(inTransientStandby, 'status', 'standby', undefined));
    else {
      const done = await setTransientStandby(system.directories.runDir, inTransientStandby, undefined);
      if (!done.ok) return call.refuse(done.problem);
    }
    const outcome = outcomeFor(nodes.value, (name) => `${name} may run resources again.`);
    const dryRunNote = inTransientStandby.map(({ uname }) => `  - transient standby of ${uname}\n`).join('');
    return commitChange(call, (current) =>
      success({ cib: withAttributeChanges(current, changes), dryRunNote, ...outcome }),
    );
  });
}

/**
 * The last argument is the state if it is a boolean, unless it names a node. Alone, `1` and `0` may also be node IDs.
 */
function maintenance(call: Call): Promise<number> {
  const { words } = call;
  const last = words.at(-1) ?? '';
  return withSnapshot(call, ({ cib }) => {
    // `requireNode` accepts a node's name or ID, and `findNode` only its name.
    const namesNode = words.length === 1 ? requireNode(cib, last).ok : findNode(cib, last) !== undefined;
    const isOn = namesNode ? undefined : parseBoolean(last);
    return setNodeMaintenance(call, isOn === undefined ? words : words.slice(0, -1), isOn ?? true);
  });
}

function setNodeMaintenance(call: Call, words: readonly string[], isOn: boolean): Promise<number> {
  return commitChange(call, (cib) => {
    const nodes = selectNodes(call, cib, words);
    if (!nodes.ok) return nodes;
    const changes = attributeChanges(nodes.value, 'nodes', 'maintenance', isOn ? 'true' : undefined);
    const outcome = outcomeFor(nodes.value, (name) =>
      isOn ? `${name} is in maintenance until "crm node ready ${name}".` : `${name} is managed again.`,
    );
    const dryRunNote = isOn
      ? 'On a node in maintenance, no resource is started, stopped, monitored or taken over.\n'
      : '';
    return success({ cib: withAttributeChanges(cib, changes), dryRunNote, ...outcome });
  });
}
