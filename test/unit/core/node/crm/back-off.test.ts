/**
 * Whatever an agent returns, an action that keeps failing is repeated at growing intervals, and succeeds once the agent
 * does.
 */
import { describe, expect, it } from 'vitest';
import type { Operation, OperationOutcome } from '../../../../../src/core/node/agents.ts';
import { setDampenedAttribute } from '../../../../../src/core/node/attributes/attributes.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { LoneNode, wordsOf } from '../lone-node.ts';
import { type Name, other, Pair } from './pair.ts';

const promotable = '<meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/></meta_attributes>';
const database = `<clone id="all">${promotable}${dummy('db')}</clone>`;
const retried = { 'start-failure-is-fatal': 'false' };

/** Makes the named operations end with `outcome`. Returns the times at which the first of them was called. */
function failing(node: LoneNode, outcome: OperationOutcome, ...words: readonly string[]): number[] {
  const calledUs: number[] = [];
  node.answer = (operation: Operation) => {
    if (wordsOf(operation) === words[0] && calledUs.push(node.nowUs) > 50) throw new Error(`a storm of ${words[0]}`);
    if (words.includes(wordsOf(operation))) return outcome;
    return operation.action === 'status' ? 'not-running' : 'done';
  };
  return calledUs;
}

const gapsInSeconds = (timesUs: readonly number[]): number[] =>
  timesUs.slice(1).map((atUs, at) => Math.floor((atUs - timesUs[at]!) / 1e6));

function passSeconds(pair: Pair, seconds: number): Pair {
  pair.rounds(12);
  for (let second = 0; second < seconds; second++) {
    for (const node of Object.values(pair.nodes)) node.pass(950);
    pair.rounds(5);
  }
  return pair;
}

function setAttribute(pair: Pair, at: Name, name: string, value: string): void {
  setDampenedAttribute(pair.nodes[at].state, name, value, 0);
  pair.nodes[at].heard();
}

describe.each(['node1', 'node2'] as const)('in crm mode on %s', (at) => {
  it.each(['failed', 'unknown'] as const)('a start that ends as %s is retried with a growing delay', (outcome) => {
    const pair = new Pair(cibOf(dummy('other'), retried));
    const calledUs = failing(pair.nodes[at], outcome, 'start web#0');
    const ban = `<rsc_location id="l" rsc="web" node="${other(at)}" score="-INFINITY"/>`;
    const next = cibOf(dummy('other') + dummy('web'), retried, ban);
    passSeconds(pair.reload('node1', next).reload('node2', next), 8);
    expect(gapsInSeconds(calledUs)).toEqual([0, 1, 2, 4]);
    expect(pair.nodes[at].logged).toContain('retry-delayed');
    failing(pair.nodes[at], outcome);
    pair.nodes[at].command({ verb: 'cleanup' });
    expect(pair.rounds(12).held[at]).toContain('web');
  });

  it('a failed promotion with on-fail=demote is retried with a growing delay', () => {
    const operations = '<operations><op id="o" name="promote" interval="0" on-fail="demote"/></operations>';
    const pair = new Pair(cibOf(`<clone id="all">${promotable}${dummy('db', operations)}</clone>`, retried));
    const calledUs = failing(pair.nodes[at], 'failed', 'start db#promoted#0');
    setAttribute(pair, at, 'master-db', '10');
    passSeconds(pair, 8);
    expect(gapsInSeconds(calledUs)).toEqual([0, 1, 2, 4]);
  });

  it('an instance whose demotion keeps failing is not restarted again and again', () => {
    const pair = new Pair(cibOf(database), 'node1', false, { stopRetryMax: 1 });
    setAttribute(pair, at, 'master-db', '10');
    const node = passSeconds(pair, 1).nodes[at];
    const before = node.changes.length;
    failing(node, 'failed', 'stop db#promoted#0');
    setAttribute(pair, other(at), 'master-db', '20');
    passSeconds(pair, 20);
    expect(node.changes.slice(before).filter((change) => !change.includes('promoted'))).toEqual(['stop db#0']);
    expect(pair.held[other(at)]).toEqual(['db']);
    failing(node, 'failed');
    expect(passSeconds(pair, 20).held[other(at)]).toEqual(['db', 'db#promoted']);
  });

  it('a demotion that fails even after its instance has stopped is retried with a growing delay', () => {
    const pair = new Pair(cibOf(database), 'node1', false, { stopRetryMax: 1 });
    const calledUs = failing(pair.nodes[at], 'failed', 'stop db#promoted#0', 'start db#promoted#0');
    setAttribute(pair, at, 'master-db', '10');
    passSeconds(pair, 8);
    expect(gapsInSeconds(calledUs)).toEqual([0, 1, 2, 4]);
    expect(pair.nodes.node1.ofType('ask').length).toBeLessThan(25);
    failing(pair.nodes[at], 'failed');
    expect(passSeconds(pair, 8).held[at]).not.toContain('db#promoted');
  });
});

describe('in haresources mode', () => {
  it('a start without a result is retried with a delay that grows up to 15 s, also after a resource that starts', () => {
    const node = new LoneNode().boot();
    const calledUs = failing(node, 'unknown', 'start vip#1');
    node.pass(47_000);
    expect(gapsInSeconds(calledUs)).toEqual([0, 1, 2, 4, 8, 15, 15]);
    failing(node, 'unknown');
    expect(node.pass(15_000).states).toBe('running running');
  });

  it('a stop without a result is retried with a growing delay', () => {
    const node = LoneNode.settled();
    const calledUs = failing(node, 'unknown', 'stop vip#1');
    node.dispatch({ type: 'stopRequested' });
    node.pass(8000);
    expect(gapsInSeconds(calledUs)).toEqual([0, 1, 2, 4]);
  });
});
