import { describe, expect, it } from 'vitest';
import { nonEmpty } from '../../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import type { Operation } from '../../../../src/core/node/agents.ts';
import { textOf } from '../../../../src/core/transport/codec/message.ts';
import { LoneNode, node1, resourceOf } from './lone-node.ts';
import { TwoNodes } from './two-nodes.ts';

const count = 100;
const groups = Array.from({ length: count }, (_, index) => ({
  key: groupKey(`g${index}`),
  index,
  owner: node1,
  resources: nonEmpty([resourceOf(`10.0.0.${index + 1}`)]),
}));
const all = (ownership: string): string => Array(count).fill(ownership).join(' ');
const saying = <State extends string>(ownership: State) =>
  Object.fromEntries(groups.map(({ key }) => [key, ownership]));

/** Returns an idle node whose further operations are held until the test answers them. */
function atRest(self: 'node1' | 'node2'): LoneNode {
  const node = LoneNode.settled({ groups }, self).pass(100).forget();
  node.answer = () => 'hold';
  return node;
}

describe('a step with a hundred groups', () => {
  it('starts some of them in a takeover, and the following steps start the rest without delay', () => {
    const node = atRest('node2').silent();
    expect(node.held.length).toBeGreaterThan(0);
    expect(node.held.length).toBeLessThan(20);
    expect(node.pass(0).states).toBe(all('starting'));
  });

  it('stops some of them when the node leaves', () => {
    const node = atRest('node1');
    node.dispatch({ type: 'stopRequested' });
    expect(node.held.length).toBeLessThan(40);
    expect(node.pass(0).states).toBe(all('stopping'));
  });

  it('stops some of them in a handover, and says done after the last', () => {
    const node = atRest('node1').command({ verb: 'standby', scope: 'all' });
    node.asks('other', groups.map(({ key }) => key).join(' '));
    expect(node.held.length).toBeLessThan(20);
    const isDone = (): boolean => node.ofType('send').some(({ message }) => textOf(message, 'info') === 'done');
    while (node.held.length > 0) {
      expect(isDone()).toBe(false);
      node.result(node.held[0]!, 'done');
      node.pass(0);
    }
    expect(node.states).toBe(all('offered'));
    expect(isDone()).toBe(true);
  });

  it('starts all offered groups at once, because an offer ends when it is acknowledged', () => {
    expect(atRest('node2').peerReports(saying('offered')).states).toBe(all('starting'));
  });
});

describe('agent results', () => {
  const answer = (node: LoneNode, { id }: Operation, more = {}, outcome: 'done' | 'failed' = 'done'): string[] => {
    const result = { id, outcome, startedUs: node.nowUs, finishedUs: node.nowUs };
    return node.dispatch({ type: 'operationResult', result, ...more }).map(({ type }) => type);
  };
  const starting = (): LoneNode => atRest('node2').silent().pass(0).forget();

  it('are published in batches while many are pending, and the last ones at once', () => {
    const node = starting();
    const operations = [...node.held];
    for (const operation of operations.slice(0, 50)) expect(answer(node, operation)).not.toContain('advertise');
    expect(node.pass(25).ofType('advertise')).toHaveLength(1);
    for (const operation of operations.slice(50, -1)) answer(node, operation);
    expect(answer(node, operations.at(-1)!)).toContain('advertise');
  });

  it('are settled at once after a failure', () => {
    const node = starting();
    expect(answer(node, node.held[0]!, { isFollowed: true }, 'failed')).toContain('advertise');
  });

  it('that wait for a following result are settled even if it never arrives', () => {
    const node = LoneNode.settled();
    node.answer = () => 'hold';
    node.peerReports({ web: 'offered' });
    expect(answer(node, node.held[0]!, { isFollowed: true })).not.toContain('advertise');
    expect(node.forget().pass(0).ofType('advertise')).toHaveLength(1);
  });
});

describe('a pair with a hundred groups', () => {
  it('hands all of them over, takes them back, and takes over after a crash, without running one twice', () => {
    const pair = TwoNodes.settled({ groups });
    expect(pair.states).toBe(`${all('running')} | ${all('stopped')}`);
    expect(pair.command('node1', { verb: 'standby', scope: 'all' }).run(300).states).toBe(
      `${all('stopped')} | ${all('running')}`,
    );
    expect(pair.command('node1', { verb: 'takeover', scope: 'all' }, 2).run(300).states).toBe(
      `${all('running')} | ${all('stopped')}`,
    );
    expect(pair.members.node1.replies).toEqual(['1 ok', '1 ok final', '2 ok', '2 ok final']);
    pair.crash('node1').run(500);
    expect(pair.members.node2.running.size).toBe(count);
    expect([...pair.ranTwice]).toEqual([]);
  });
});
