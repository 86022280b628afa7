/** Failures: how often something has failed, and that they are forgotten. */
import { ask } from '../../../client/connection.ts';
import { type Result, success } from '../../../core/base/result.ts';
import { findById } from '../../../core/cib/edit.ts';
import type { Cib, NodeState, NvPair } from '../../../core/cib/model.ts';
import { infinity } from '../../../core/cib/values.ts';
import type { Call } from '../context/command.ts';
import { noSuchObject } from '../context/shell-context.ts';
import { commitChange } from './commit-change.ts';

/** The running cluster forgets by itself; in a file what was recorded is taken out. */
export async function cleanup(call: Call): Promise<number> {
  const { context, words } = call;
  const [id, node] = words.filter((word) => !/^(--)?force$/.test(word));
  const snapshot = await context.read();
  const source = snapshot.ok ? await context.source() : snapshot;
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  if (!source.ok) return call.refuse(source.problem);
  if (id !== undefined && findById(snapshot.value.cib, id) === undefined)
    return call.refuse({ code: 'crm-no-such-object', fields: { id, kind: 'resource' } });
  const message = `Failures of ${id ?? 'all resources'} are forgotten${node === undefined ? '' : ` on ${node}`}.\n`;
  if (source.value.isLive) {
    if (context.options.dryRun) return call.answer({}, `Would forget the failures of ${id ?? 'all resources'}.\n`);
    const which = { ...(id === undefined ? {} : { group: id }), ...(node === undefined ? {} : { node }) };
    const answer = await ask(context.system.directories.runDir, 'cleanup', which);
    return answer.ok ? call.answer({ resource: id ?? 'all' }, message) : call.refuse(answer.problem);
  }
  return commitChange(call, (cib) => {
    return success({ cib: withoutFailures(cib, id, node), message });
  });
}

/** The agents are asked anew too, where there are any. */
export async function refresh(call: Call): Promise<number> {
  const { context, words } = call;
  const source = await context.source();
  if (!source.ok) return call.refuse(source.problem);
  if (!source.value.isLive || context.options.dryRun) return cleanup(call);
  const [id, node] = words.filter((word) => !/^(--)?force$/.test(word));
  const which = [...(id === undefined ? [] : ['-r', id]), ...(node === undefined ? [] : ['-N', node])];
  return context.system.runProgram('crm_resource', ['--refresh', ...which]);
}

function withoutFailures(cib: Cib, id: string | undefined, node: string | undefined): Cib {
  const isMeant = (resource: string): boolean => id === undefined || resource.replace(/:\d+$/, '') === id;
  const cleaned = (state: NodeState): NodeState => ({
    ...state,
    transientAttributes: state.transientAttributes.map((set) => ({
      ...set,
      pairs: set.pairs.filter(({ name }) => {
        const resource = resourceOf(name);
        return resource === undefined || !isMeant(resource);
      }),
    })),
    history: state.history.map((each) =>
      isMeant(each.id)
        ? { ...each, operations: each.operations.filter(({ attributes }) => !hasFailed(attributes)) }
        : each,
    ),
  });
  const nodes = cib.status.nodes.map((state) =>
    node === undefined || state.uname === node || state.id === node ? cleaned(state) : state,
  );
  return { ...cib, status: { ...cib.status, nodes } };
}

/** `fail-count-web#monitor_10000` */
const resourceOf = (name = ''): string | undefined => /^(?:fail-count|last-failure)-(.+?)(?:#.*)?$/.exec(name)?.[1];

/** The transition key names what was expected: `magic` begins with status and result. */
function hasFailed(attributes: Readonly<Record<string, string>>): boolean {
  const expected = attributes['transition-key']?.split(':')[2] ?? '0';
  return (attributes['rc-code'] ?? expected) !== expected;
}

export async function failcount(call: Call): Promise<number> {
  const [id, verb, node, value] = call.words;
  if (id === undefined || node === undefined || !/^(show|set|delete)$/.test(verb ?? ''))
    return call.misuse('It takes a resource, then show, set or delete, and a node');
  if (verb === 'show') {
    const snapshot = await call.context.read();
    if (!snapshot.ok) return call.refuse(snapshot.problem);
    const { configuration, status } = snapshot.value.cib;
    const isNode = (each: { readonly uname?: string; readonly id: string }) => each.uname === node || each.id === node;
    // In a file nodes may have no state yet.
    const isNew = configuration.nodes.some(isNode) && !status.nodes.some(isNode);
    const count = isNew ? success('0') : countOn(snapshot.value.cib, id, node);
    if (!count.ok) return call.refuse(count.problem);
    return call.answer({ failcount: count.value }, `scope=status name=fail-count-${id} value=${count.value}\n`);
  }
  if (verb === 'delete') return cleanup({ ...call, words: [id, node] });
  if (!/^(\d+|INFINITY)$/.test(value ?? '')) return call.misuse('A number is missing');
  const source = await call.context.source();
  if (source.ok && source.value.isLive && !call.context.options.dryRun) {
    const which = { resource: id, node, count: Math.min(infinity, Number(value === 'INFINITY' ? infinity : value)) };
    const done = await ask(call.context.system.directories.runDir, 'failures', which);
    return done.ok ? call.answer({ failcount: value }, '') : call.refuse(done.problem);
  }
  return commitChange(call, (cib) => {
    const count = countOn(cib, id, node);
    return count.ok ? success({ cib: withCount(cib, id, node, value!), message: '' }) : count;
  });
}

function countOn(cib: Cib, id: string, node: string): Result<string> {
  const state = cib.status.nodes.find((each) => each.uname === node || each.id === node);
  if (findById(cib, id) === undefined) return noSuchObject(id, 'resource');
  if (state === undefined) return noSuchObject(node, 'node');
  const counts = pairsOf(state).filter(({ name = '' }) => name.startsWith('fail-count-') && resourceOf(name) === id);
  if (counts.some(({ value }) => value === 'INFINITY')) return success('INFINITY');
  return success(String(counts.reduce((sum, { value }) => sum + Number(value ?? 0), 0)));
}

const pairsOf = ({ transientAttributes }: NodeState): readonly NvPair[] =>
  transientAttributes.flatMap(({ pairs }) => pairs);

function withCount(cib: Cib, id: string, node: string, value: string): Cib {
  const nodes = withoutFailures(cib, id, node).status.nodes.map((state): NodeState => {
    if (state.uname !== node && state.id !== node) return state;
    const name = `fail-count-${id}`;
    const [first = { id: `status-${state.id}`, pairs: [] }, ...others] = state.transientAttributes;
    const pair = { id: `${first.id}-${name}`, name, value };
    return { ...state, transientAttributes: [{ ...first, pairs: [...first.pairs, pair] }, ...others] };
  });
  return { ...cib, status: { ...cib.status, nodes } };
}
