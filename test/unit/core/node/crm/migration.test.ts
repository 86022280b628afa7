/** Live migration on a pair with the real planner. */
import { describe, expect, it } from 'vitest';
import { setDampenedAttribute } from '../../../../../src/core/node/attributes/attributes.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { type Name, other, Pair } from './pair.ts';

const migrates = '<meta_attributes id="m"><nvpair id="m1" name="allow-migrate" value="true"/></meta_attributes>';
const machine = cibOf(dummy('vm', migrates));

const begin = (): { readonly pair: Pair; readonly home: Name } => {
  const pair = new Pair(machine);
  return { pair, home: pair.held.node1.includes('vm') ? 'node1' : 'node2' };
};

function standby(pair: Pair, at: Name, value = 'on'): void {
  setDampenedAttribute(pair.nodes[at].state, 'standby', value, 0);
  pair.nodes[at].heard();
}

/** Returns the agent actions on this node, from the index `from`. */
const actions = (pair: Pair, at: Name, from = 0): string[] =>
  pair.nodes[at]
    .ofType('operation')
    .map(({ operation }) => operation.action)
    .filter((action) => action !== 'status')
    .slice(from);

describe('a resource with allow-migrate', () => {
  it('moves while it runs, and is stopped on the source only once the target has it', () => {
    const { pair, home } = begin();
    const there = other(home);
    standby(pair, home);
    pair.rounds(30);
    expect(pair.held[there]).toEqual(['vm']);
    expect(actions(pair, home, 1)).toEqual(['migrate_to', 'stop']);
    expect(actions(pair, there)).toEqual(['migrate_from']);
    const [arrival] = pair.nodes[there].ofType('operation').filter(({ operation }) => operation.action !== 'status');
    expect(arrival?.evidence?.kind).toBe('migration');
    expect(arrival?.operation.metaAttributes).toMatchObject({ migrate_source: home, migrate_target: there });
    const departure = pair.nodes[home].ofType('operation').find(({ operation }) => operation.action === 'migrate_to');
    expect(departure?.operation.metaAttributes).toMatchObject({ record_pending: 'true' });
    // It migrates back, with source and target exchanged.
    standby(pair, home, 'off');
    standby(pair, there);
    expect(pair.rounds(30).held[home]).toEqual(['vm']);
    expect(actions(pair, there, 1)).toEqual(['migrate_to', 'stop']);
  });

  it('does not leave before the target has acknowledged the migration', () => {
    const { pair, home } = begin();
    standby(pair, home);
    const [target] = pair.nodes[other(home)].state.groups;
    let seen = 0;
    for (let round = 0; round < 30; round++) {
      pair.rounds(1);
      if (seen > 0 || !actions(pair, home).includes('migrate_to')) continue;
      seen++;
      expect(target?.isArriving === true || target?.ownership === 'running').toBe(true);
    }
    expect(seen).toBe(1);
  });

  it('that does not arrive is stopped on both nodes, and started again', () => {
    const { pair, home } = begin();
    const there = other(home);
    pair.nodes[there].answer = ({ action }) =>
      action === 'migrate_from' ? 'failed' : action === 'status' ? 'not-running' : 'done';
    standby(pair, home);
    pair.rounds(50);
    expect(pair.held[there]).toEqual(['vm']);
    expect(actions(pair, home, 1)).toEqual(['migrate_to', 'stop']);
    expect(actions(pair, there)).toEqual(['migrate_from', 'stop', 'start']);
  });

  it.each(['node1', 'node2'] as const)('that does not arrive from %s starts, if the target stops it last', (home) => {
    const there = other(home);
    const prefers = `<rsc_location id="l" rsc="vm" node="${home}" score="100"/>`;
    const pair = new Pair(cibOf(dummy('vm', migrates), {}, prefers), home).rounds(30);
    const target = pair.nodes[there];
    target.answer = ({ action }) => (action === 'migrate_from' ? 'failed' : action === 'stop' ? 'hold' : 'done');
    standby(pair, home);
    // The source has seen the arrival begin, and has stopped its own part by the time the target's stop ends.
    pair.rounds(30);
    target.result(target.held[0]!, 'done');
    expect(pair.rounds(30).held[there]).toEqual(['vm']);
  });

  it.each([
    ['failed', ['reload-agent', 'stop'], ['start']],
    ['done', ['reload-agent', 'migrate_to', 'stop'], ['migrate_from']],
  ] as const)('that moves with new parameters migrates only if their reload is done: %s', (end, left, arrived) => {
    const at = (node: Name, size: number) =>
      cibOf(
        dummy(
          'vm',
          `${migrates}<instance_attributes id="p"><nvpair id="p1" name="size" value="${size}"/></instance_attributes>`,
        ),
        {},
        `<rsc_location id="l" rsc="vm" node="${node}" score="INFINITY"/>`,
      );
    // The coordinator, node1, cannot see that node2 is still trying to reload.
    const pair = new Pair(at('node2', 1)).rounds(30);
    const [source, target] = [pair.nodes.node2.forget(), pair.nodes.node1];
    const before = actions(pair, 'node1').length;
    source.answer = ({ action }) => (action === 'reload-agent' ? 'hold' : 'done');
    const changed = at('node1', 2);
    pair.reload('node1', changed).reload('node2', changed).rounds(20);
    source.result(source.held[0]!, end);
    expect(pair.rounds(30).held).toEqual({ node1: ['vm'], node2: [] });
    expect(target.state.crm?.coordinator).toBe('node1');
    expect([actions(pair, 'node2'), actions(pair, 'node1', before)]).toEqual([left, arrived]);
  });

  it.each(['failed', 'timeout'] as const)(
    'whose migrate_to ends as %s is stopped on both nodes, then started',
    (end) => {
      const { pair, home } = begin();
      const there = other(home);
      pair.nodes[home].answer = ({ action }) => (action === 'migrate_to' ? end : 'hold');
      standby(pair, home);
      pair.rounds(30);
      expect(actions(pair, home, 1)).toEqual(['migrate_to', 'stop']);
      expect(actions(pair, there)).toEqual(['stop']);
      pair.nodes[home].result(pair.nodes[home].held[0]!, 'done');
      pair.rounds(20);
      expect(actions(pair, there)).toEqual(['stop', 'start']);
      expect(pair.held[home]).toEqual([]);
    },
  );

  it('is stopped on a target that loses the source during the migration', () => {
    const { pair, home } = begin();
    const there = other(home);
    pair.nodes[home].answer = ({ action }) => (action === 'migrate_to' ? 'hold' : 'done');
    standby(pair, home);
    pair.rounds(10);
    expect(pair.nodes[home].held).toMatchObject([{ action: 'migrate_to' }]);
    pair.cutPower(home);
    pair.nodes[there].pass(10);
    expect(actions(pair, there)[0]).toBe('stop');
  });
});
