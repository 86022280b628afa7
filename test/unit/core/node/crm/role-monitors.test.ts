/** Which monitor watches a promotable instance in each role, on a pair with the real planner. */
import { describe, expect, it } from 'vitest';
import { setDampenedAttribute } from '../../../../../src/core/node/attributes/attributes.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { type Name, other, Pair } from './pair.ts';

const promotable = '<meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/></meta_attributes>';
const unpromoted = '<op id="u" name="monitor" interval="300ms" role="Unpromoted"/>';
const promoted = '<op id="p" name="monitor" interval="400ms" role="Promoted"/>';

function score(pair: Pair, at: Name, value: string): Pair {
  setDampenedAttribute(pair.nodes[at].state, 'master-db', value, 0);
  pair.nodes[at].heard();
  return pair.rounds(120);
}

function promotedOn(home: Name, operations: string): Pair {
  const database = dummy('db', `<operations>${operations}</operations>`);
  const pair = new Pair(cibOf(`<clone id="all">${promotable}${database}</clone>`));
  for (const node of Object.values(pair.nodes))
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
  return score(pair, home, '10');
}

/** Returns the distinct operations of the next second. */
function monitorsOn(pair: Pair, at: Name): string[] {
  const node = pair.nodes[at];
  const before = node.operations.length;
  pair.rounds(100);
  return [...new Set(node.operations.slice(before))];
}

describe.each(['node1', 'node2'] as const)('an instance on %s', (home) => {
  it('has only the monitor of its current role', () => {
    const pair = promotedOn(home, unpromoted + promoted);
    expect(monitorsOn(pair, home)).toEqual(['status db#promoted#0']);
    expect(monitorsOn(pair, other(home))).toEqual(['status db#0']);
    score(pair, other(home), '20');
    expect(monitorsOn(pair, home)).toEqual(['status db#0']);
    expect(monitorsOn(pair, other(home))).toEqual(['status db#promoted#0']);
  });

  it('keeps its own monitor while it is promoted, if that role has none', () => {
    const pair = promotedOn(home, unpromoted);
    expect(pair.held[home]).toContain('db#promoted');
    expect(monitorsOn(pair, home)).toEqual(['status db#0']);
  });

  it('is restarted if the monitor of the Promoted role finds that it has crashed', () => {
    const pair = promotedOn(home, unpromoted + promoted);
    const node = pair.nodes[home].forget();
    node.answer = ({ action }) => (action === 'status' ? 'hold' : 'done');
    pair.rounds(50);
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    node.result(node.held[0]!, 'not-running', { exitCode: 7 });
    pair.rounds(150);
    expect(node.changes).toEqual(['stop db#promoted#0', 'stop db#0', 'start db#0', 'start db#promoted#0']);
  });
});
