/** Measures how many agent calls a pair with the real planner runs at once. */
import { setDampenedAttribute } from '../../../../../src/core/node/attributes/attributes.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { Pair } from './pair.ts';

type Cib = ReturnType<typeof cibOf>;

export interface Peaks {
  readonly total: number;
  readonly perNode: number;
}

export const sixResources = (meta: (id: string) => string = () => ''): string =>
  ['a', 'b', 'c', 'd', 'e', 'f'].map((id) => dummy(id, meta(id))).join('');

export const migrates = (id: string): string =>
  `<meta_attributes id="${id}-m"><nvpair id="${id}-m1" name="allow-migrate" value="true"/></meta_attributes>`;

/**
 * Runs `begin`, and then lets the oldest agent call end only when the pair has begun all that it will. Returns the
 * highest numbers of simultaneous calls whose action matches `counted`.
 */
export function peaksOf(pair: Pair, begin: () => void, counted = /./): Peaks {
  const nodes = Object.values(pair.nodes);
  for (const node of nodes) node.answer = ({ action }) => (action === 'status' ? 'not-running' : 'hold');
  begin();
  let [total, perNode] = [0, 0];
  for (;;) {
    pair.rounds(8);
    const counts = nodes.map(({ held }) => held.filter(({ action }) => counted.test(action)).length);
    total = Math.max(total, counts[0]! + counts[1]!);
    perNode = Math.max(perNode, ...counts);
    const busy = nodes.find(({ held }) => held.length > 0);
    if (busy === undefined) return { total, perNode };
    busy.result(busy.held[0]!, 'done');
  }
}

/** Commits `cib` to an empty pair. */
export function startAll(cib: Cib): Peaks & { readonly pair: Pair } {
  const pair = new Pair(cibOf(''));
  return { ...peaksOf(pair, () => pair.reload('node1', cib).reload('node2', cib)), pair };
}

/** Puts a node of a settled pair into standby. */
export function drain(cib: Cib, name: 'node1' | 'node2', counted?: RegExp): Peaks & { readonly pair: Pair } {
  const pair = new Pair(cib).rounds(60);
  const standby = (): void => {
    setDampenedAttribute(pair.nodes[name].state, 'standby', 'on', 0);
    pair.nodes[name].heard();
  };
  return { ...peaksOf(pair, standby, counted), pair };
}
