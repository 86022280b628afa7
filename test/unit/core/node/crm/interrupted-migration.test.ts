/** Events that interrupt a live migration. The resource must not end up running twice, or running unnoticed. */
import { describe, expect, it } from 'vitest';
import { setDampenedAttribute } from '../../../../../src/core/node/attributes/attributes.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { type Name, other, Pair } from './pair.ts';

const migrates = '<meta_attributes id="m"><nvpair id="m1" name="allow-migrate" value="true"/></meta_attributes>';
const state = (value: string): string =>
  `<instance_attributes id="p"><nvpair id="p1" name="state" value="${value}"/></instance_attributes>`;
const machine = cibOf(dummy('vm', `${migrates}${state('one')}`));

/** Returns a pair in which `migrate_to` has begun and has not ended. */
function underWay(): { readonly pair: Pair; readonly home: Name; readonly there: Name; readonly arrive: () => void } {
  const pair = new Pair(machine);
  const home = pair.held.node1.includes('vm') ? 'node1' : 'node2';
  const source = pair.nodes[home];
  source.answer = ({ action }) => (action === 'migrate_to' ? 'hold' : 'done');
  setDampenedAttribute(source.state, 'standby', 'on', 0);
  source.heard();
  pair.rounds(10);
  expect(source.held).toMatchObject([{ action: 'migrate_to' }]);
  const arrive = (): void => {
    source.result(source.held[0]!, 'done');
    pair.rounds(30);
  };
  return { pair, home, there: other(home), arrive };
}

const operations = (pair: Pair, at: Name, from = 0) =>
  pair.nodes[at]
    .ofType('operation')
    .map(({ operation }) => operation)
    .filter(({ action }) => action !== 'status')
    .slice(from);
const actions = (pair: Pair, at: Name): string[] => operations(pair, at).map(({ action }) => action);

describe('during a live migration', () => {
  it('a resource that is removed from the configuration is stopped on the target too', () => {
    const { pair, home, there, arrive } = underWay();
    const without = cibOf(dummy('web'));
    pair.reload(there, without).reload(home, without).rounds(5);
    arrive();
    expect(actions(pair, there)).toContain('stop');
    expect(pair.held[home]).not.toContain('vm');
    expect(pair.held[there]).not.toContain('vm');
  });

  it('a resource whose parameters change arrives with the old ones, and is restarted with the new ones', () => {
    const { pair, home, there, arrive } = underWay();
    const changed = cibOf(dummy('vm', `${migrates}${state('two')}`));
    const [{ resource: before }] = operations(pair, home) as [ReturnType<typeof operations>[number]];
    pair.reload(there, changed).reload(home, changed).rounds(5);
    arrive();
    expect(actions(pair, there).slice(0, 4)).toEqual(['migrate_from', 'reload-agent', 'stop', 'start']);
    const [arrival, , stop, start] = operations(pair, there);
    expect(arrival?.resource.args).toEqual(before.args);
    expect(stop?.resource.args).toEqual(before.args);
    expect(start?.resource.args).not.toEqual(before.args);
  });

  it('a target that is asked to leave stops the arrived resource first', () => {
    const { pair, there, arrive } = underWay();
    const target = pair.nodes[there];
    target.dispatch({ type: 'stopRequested' });
    pair.rounds(5);
    expect(target.ofType('exit')).toEqual([]);
    arrive();
    expect(actions(pair, there)).toEqual(['stop']);
    expect(pair.held[there]).toEqual([]);
  });

  it('the guardian of a target whose daemon dies proves nothing about the arriving resource', () => {
    const { pair, home, there, arrive } = underWay();
    const source = pair.nodes[home];
    pair.off.add(there);
    source.pass(300).silent();
    const { generation } = source.state.peer;
    const node = source.state.options.peer;
    source.dispatch({
      type: 'guardianReport',
      node,
      generation,
      incarnation: 'a',
      number: 1,
      certain: true,
      holds: [],
    });
    setDampenedAttribute(source.state, 'standby', 'off', 0);
    arrive();
    source.pass(10);
    const starts = source
      .ofType('operation')
      .filter(({ operation, evidence }) => operation.action === 'start' && evidence?.kind === 'guardianStopped');
    expect(starts).toEqual([]);
  });
});
