/** Mutations of the status section: operation results, fail counts, node states and quorum. */
import type { Draw } from '../random-cib/draw.ts';
import { childNamed, childrenNamed, type Element, el } from '../xml-tree.ts';
import { type Change, historiesOf, idOf, nodeStates, oneOf, remove, section, setTransient } from './elements.ts';

export const dropRecord: Change = (draw, cib) => {
  const history = oneOf(draw, nodeStates(cib).flatMap(historiesOf));
  const record = oneOf(draw, history?.children ?? []);
  if (history === undefined || record === undefined) return undefined;
  remove(history, record);
  return `${idOf(record)} forgotten`;
};

export const dropHistory: Change = (draw, cib) => {
  const state = oneOf(draw, nodeStates(cib));
  const resources = childNamed(childNamed(state, 'lrm'), 'lrm_resources');
  if (state === undefined || resources === undefined) return undefined;
  const one = draw.chance(0.7) ? oneOf(draw, resources.children) : undefined;
  if (one === undefined) resources.children = [];
  else remove(resources, one);
  return `${one === undefined ? 'everything' : idOf(one)} forgotten on ${nameOf(state)}`;
};

const exitCodes = [0, 0, 1, 1, 2, 5, 6, 7, 7, 8, 9, 190, 193];

export const changeResult: Change = (draw, cib) => {
  const record = oneOf(
    draw,
    nodeStates(cib)
      .flatMap(historiesOf)
      .flatMap((history) => history.children),
  );
  if (record === undefined) return undefined;
  const code = draw.pick(exitCodes);
  const status = code === 193 ? -1 : draw.chance(0.1) ? draw.pick([2, 4]) : 0;
  const key = record.attributes['transition-key'];
  record.attributes['rc-code'] = String(code);
  record.attributes['op-status'] = String(status);
  if (key !== undefined) record.attributes['transition-magic'] = `${status}:${code};${key}`;
  return `${idOf(record)}: ${code} (${status})`;
};

/** Sets a fail count, usually with a history that has no failure, as after a partial cleanup. */
export const changeFailCount: Change = (draw, cib) => {
  const state = oneOf(draw, nodeStates(cib));
  const history = state === undefined ? undefined : oneOf(draw, historiesOf(state));
  if (state === undefined || history === undefined) return undefined;
  const of = oneOf(draw, history.children)?.attributes;
  const operation = of === undefined ? 'start_0' : `${of['operation']}_${of['interval'] ?? 0}`;
  const name = `${idOf(history).replace(/:\d+$/, '')}#${operation}`;
  const count = draw.pick(['1', '2', '1000000', 'INFINITY']);
  setTransient(state, `fail-count-${name}`, count);
  if (of?.['last-rc-change'] !== undefined) setTransient(state, `last-failure-${name}`, of['last-rc-change']);
  return `${name} has failed ${count} times on ${nameOf(state)}`;
};

export const changeNodeState: Change = (draw, cib) => {
  const state = oneOf(draw, nodeStates(cib));
  if (state === undefined) return undefined;
  const [words, attributes] = draw.pick(nodeConditions);
  Object.assign(state.attributes, attributes);
  if (words === 'shutting down') setTransient(state, 'shutdown', '1700000000');
  if (words === 'never seen') remove(section(cib, 'status'), state);
  return `${nameOf(state)} ${words}`;
};

const nodeConditions: readonly (readonly [string, Record<string, string>])[] = [
  ['lost', { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'member' }],
  ['lost in the middle', { in_ccm: 'false', crmd: 'offline', join: 'member', expected: 'member' }],
  ['cleanly down', { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'down' }],
  ['without controller', { in_ccm: 'true', crmd: 'offline', join: 'member', expected: 'member' }],
  ['pending', { in_ccm: 'true', crmd: 'online', join: 'pending', expected: 'member' }],
  ['joining', { in_ccm: 'true', crmd: 'online', join: 'down', expected: 'down' }],
  ['shutting down', { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'down' }],
  ['back', { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' }],
  ['never seen', {}],
];

export const changeQuorum: Change = (draw, cib) => {
  const quorum = draw.chance(0.7) ? '0' : '1';
  cib.attributes['have-quorum'] = quorum;
  return `have-quorum=${quorum}`;
};

/** Changes where a resource runs, as if it had been started or stopped manually. */
export const changeCurrentNode: Change = (draw, cib) => {
  const states = nodeStates(cib);
  const state = oneOf(draw, states);
  const known = state === undefined ? undefined : oneOf(draw, historiesOf(state));
  if (known === undefined) return undefined;
  known.children = [probe(draw, known)];
  return `${idOf(known)} on ${nameOf(state as Element)} found with ${known.children[0]?.attributes['rc-code']}`;
};

function probe(draw: Draw, history: Element): Element {
  const code = draw.pick([0, 0, 7, 8]);
  const key = '3:1:7:01234567-89ab-cdef-0123-456789abcdef';
  const id = idOf(history);
  const digest = childrenNamed(history, 'lrm_rsc_op')[0]?.attributes['op-digest'];
  return el('lrm_rsc_op', {
    id: `${id}_last_0`,
    operation_key: `${id}_monitor_0`,
    operation: 'monitor',
    'transition-key': key,
    'transition-magic': `0:${code};${key}`,
    'call-id': 90,
    'rc-code': code,
    'op-status': 0,
    interval: 0,
    'op-digest': digest,
  });
}

function nameOf(state: Element): string {
  return state.attributes['uname'] ?? idOf(state);
}
