/** Ordinary events, such as a failure or a standby, each as a change to the CIB of a stable cluster. */
import { historiesOf, idOf, section, setPair, setTransient } from '../mutations/elements.ts';
import type { Draw } from '../random-cib/draw.ts';
import { childrenNamed, type Element, el, everyElement } from '../xml-tree.ts';
import { result } from './status.ts';

export interface Situation {
  readonly cib: Element;
  readonly nowS: number;
  /** The node that runs the uncloned services. */
  readonly home: Element;
  readonly peer: Element;
}

type Happening = (situation: Situation, draw: Draw) => string;

const nameOf = (state: Element): string => state.attributes['uname'] ?? '';

function definitionOf({ cib }: Situation, state: Element): Element {
  return childrenNamed(section(cib, 'nodes'), 'node').find((node) => idOf(node) === idOf(state)) as Element;
}

const gone = { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'down' };
const attributesOf = (state: Element, attributes: Record<string, string>): void =>
  void Object.assign(state.attributes, attributes);

/** The states that the peer can have during the event. */
export const peers: readonly (readonly [string, Happening | undefined])[] = [
  ['the peer is there', undefined],
  ['the peer is there', undefined],
  [
    'the peer is off',
    ({ peer }) => {
      attributesOf(peer, gone);
      peer.children = [];
      return '';
    },
  ],
  [
    'the peer is lost',
    ({ peer }) => {
      attributesOf(peer, { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'member' });
      return '';
    },
  ],
  [
    'the peer boots',
    ({ peer }) => {
      attributesOf(peer, { in_ccm: 'true', crmd: 'online', join: 'down', expected: 'down' });
      peer.children = [];
      return '';
    },
  ],
  [
    'the peer has just come back',
    ({ peer }) => {
      for (const child of childrenNamed(peer, 'lrm')) child.children = [el('lrm_resources')];
      return '';
    },
  ],
  [
    'the peer is in standby',
    (situation) => {
      setPair(definitionOf(situation, situation.peer), 'instance_attributes', 'standby', 'on');
      return '';
    },
  ],
];

const running = (state: Element): Element[] =>
  historiesOf(state).filter(
    ({ attributes, children }) =>
      attributes['class'] !== 'stonith' && children.some((each) => each.attributes['operation'] !== 'monitor'),
  );

/** Records a failed operation, with its fail count. */
function fails(task: string, intervalMs: number, rc: number, count = '1'): Happening {
  return ({ home, nowS }, draw) => {
    const candidates = running(home);
    if (candidates.length === 0) return 'nothing runs that could fail';
    const record = draw.pick(candidates);
    const id = idOf(record);
    const failure = { task, intervalMs, rc, expected: 0 };
    if (intervalMs === 0) record.children = [];
    record.children.push(result(id, `${id}_last_failure_0`, failure, 20, nowS - 5));
    if (intervalMs === 0) record.children.push(result(id, `${id}_last_0`, failure, 20, nowS - 5));
    setTransient(home, `fail-count-${id}#${task}_${intervalMs}`, count);
    setTransient(home, `last-failure-${id}#${task}_${intervalMs}`, String(nowS - 5));
    return `${task} of ${id} fails with ${rc}`;
  };
}

const resources = (cib: Element): Element[] =>
  [...everyElement(section(cib, 'resources'))].filter(
    ({ name, attributes }) => ['primitive', 'group', 'clone'].includes(name) && attributes['class'] !== 'stonith',
  );

const flags =
  (name: string, value: string): Happening =>
  ({ cib }, draw) => {
    const resource = draw.pick(resources(cib));
    setPair(resource, 'meta_attributes', name, value);
    return `${name}=${value} for ${idOf(resource)}`;
  };

const sets =
  (name: string, value: string): Happening =>
  ({ cib }) => {
    const set = childrenNamed(section(cib, 'crm_config'), 'cluster_property_set')[0] as Element;
    set.children.push(el('nvpair', { id: `set-${name}`, name, value }));
    return `${name}=${value}`;
  };

const node =
  (name: string, value: string): Happening =>
  (situation) => {
    setPair(definitionOf(situation, situation.home), 'instance_attributes', name, value);
    return `${name}=${value} for ${nameOf(situation.home)}`;
  };

export const events: readonly Happening[] = [
  () => 'nothing happens',
  ({ home }) => {
    attributesOf(home, { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'member' });
    return `${nameOf(home)} is lost`;
  },
  ({ home, nowS }) => {
    setTransient(home, 'shutdown', String(nowS - 2));
    return `${nameOf(home)} shuts down`;
  },
  node('standby', 'on'),
  node('maintenance', 'true'),
  sets('maintenance-mode', 'true'),
  sets('stop-all-resources', 'true'),
  fails('monitor', 10_000, 7),
  fails('monitor', 10_000, 1),
  fails('monitor', 10_000, 1, '3'),
  fails('start', 0, 1, 'INFINITY'),
  fails('start', 0, 5, 'INFINITY'),
  fails('stop', 0, 1, 'INFINITY'),
  flags('target-role', 'Stopped'),
  flags('is-managed', 'false'),
  flags('migration-threshold', '1'),
  ({ cib }) => {
    cib.attributes['have-quorum'] = '0';
    return 'quorum is lost';
  },
  ({ cib, home }, draw) => {
    const tops = section(cib, 'resources').children.filter(({ attributes }) => attributes['class'] !== 'stonith');
    const resource = idOf(draw.pick(tops));
    const ban = { id: `cli-ban-${resource}`, rsc: resource, node: nameOf(home), score: '-INFINITY' };
    section(cib, 'constraints').children.push(el('rsc_location', ban));
    return `${resource} is moved away`;
  },
  ({ cib, peer }, draw) => {
    const tops = section(cib, 'resources').children.filter(({ attributes }) => attributes['class'] !== 'stonith');
    const resource = idOf(draw.pick(tops));
    const request = { id: `cli-prefer-${resource}`, rsc: resource, node: nameOf(peer), score: 'INFINITY' };
    section(cib, 'constraints').children.push(el('rsc_location', request));
    return `${resource} is wanted on the peer`;
  },
  ({ home, peer }) => {
    for (const state of [home, peer])
      for (const name of ['drbd', 'cache']) setTransient(state, `master-${name}`, state === home ? '5' : '10000');
    return 'the peer is the better one to promote';
  },
  ({ cib }, draw) => {
    const one = draw.pick(resources(cib).filter(({ name }) => name === 'primitive'));
    setPair(one, 'instance_attributes', 'changed', 'now');
    return `a parameter of ${idOf(one)} changes`;
  },
  ({ home }) => {
    for (const child of childrenNamed(home, 'lrm')) child.children = [el('lrm_resources')];
    return 'the home node has forgotten everything';
  },
];
