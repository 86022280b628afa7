/** Promotion scores that an agent sets one after the other in a single call, on a pair with the real planner. */
import { describe, expect, it } from 'vitest';
import type { Operation } from '../../../../../src/core/node/agents.ts';
import { setDampenedAttribute } from '../../../../../src/core/node/attributes/attributes.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { type Name, other, Pair } from './pair.ts';

const role = 'db#promoted';
const monitors = `<operations><op id="o1" name="monitor" interval="300s" role="Promoted"/>
  <op id="o2" name="monitor" interval="301s" role="Unpromoted"/></operations>`;
const database = (notify: boolean): string =>
  `<clone id="all"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/>
   <nvpair id="m2" name="notify" value="${notify}"/></meta_attributes>${dummy('db', monitors)}</clone>`;

function score(pair: Pair, at: Name, value: string): Pair {
  setDampenedAttribute(pair.nodes[at].state, 'master-db', value, 0);
  pair.nodes[at].heard();
  return pair.rounds(20);
}

type IsSlow = (operation: Operation) => boolean;
const isRoleMonitor: IsSlow = ({ action, group }) => action === 'status' && group === role;
const isPostPromote: IsSlow = ({ metaAttributes }) => metaAttributes?.['notify_key_operation'] === 'promoted';

function answer(pair: Pair, at: Name, isSlow: IsSlow = () => false): void {
  pair.nodes[at].answer = (operation) => {
    if (isSlow(operation)) return 'hold';
    return operation.action === 'status' ? 'running' : 'done';
  };
}

/** Ends the slow calls, and lets more time pass than a plan waits afterwards. */
function finish(pair: Pair, at: Name): Pair {
  const node = pair.nodes[at];
  answer(pair, at);
  for (const operation of node.held) node.result(operation, operation.action === 'status' ? 'running' : 'done');
  return pair.rounds(200);
}

describe.each(['node1', 'node2'] as const)('on %s', (home) => {
  /** Returns a pair on which `home` is promoted, and its agent has so far given only the peer its new score. */
  function halfScored(notify: boolean, isSlow: IsSlow): Pair {
    const pair = new Pair(cibOf(database(notify)));
    for (const name of [home, other(home)]) finish(pair, name);
    answer(pair, home, isSlow);
    score(pair, home, '10').rounds(20);
    expect(pair.held[home]).toContain(role);
    return score(pair, other(home), '1000').rounds(200);
  }
  const demotions = (pair: Pair): string[] => pair.nodes[home].changes.filter((change) => change.startsWith('stop'));

  describe.each<[string, boolean, IsSlow]>([
    ['the first monitor of the promoted role', false, isRoleMonitor],
    ['a first monitor that follows a notification', true, isRoleMonitor],
    ['the notification after the promotion', true, isPostPromote],
  ])('scores set in %s', (_, notify, isSlow) => {
    it('demote nothing if the primary has the highest one in the end', () => {
      const pair = finish(score(halfScored(notify, isSlow), home, '1001'), home);
      expect(demotions(pair)).toEqual([]);
    });

    it('move the role once the call has ended, if the peer has the highest one', () => {
      const pair = halfScored(notify, isSlow);
      expect(demotions(pair)).toEqual([]);
      expect(finish(pair, home).held[other(home)]).toContain(role);
    });
  });

  it('the first monitor of the promoted role begins after post-promote', () => {
    const seen: string[] = [];
    const record: IsSlow = (operation) => {
      if (isRoleMonitor(operation)) seen.push('monitor');
      if (isPostPromote(operation)) seen.push('post-promote');
      return false;
    };
    const pair = new Pair(cibOf(database(true)));
    for (const name of [home, other(home)]) finish(pair, name);
    answer(pair, home, record);
    score(pair, home, '10').rounds(200);
    expect(seen).toEqual(['post-promote', 'monitor']);
  });

  it('a score that arrives just after the result still counts', () => {
    const pair = halfScored(false, isRoleMonitor);
    pair.nodes[home].result(pair.nodes[home].held[0]!, 'running');
    expect(demotions(score(pair.rounds(10), home, '1001').rounds(100))).toEqual([]);
  });

  /** Returns a pair whose instance on `home` is in its first monitor, while the peer already has a score. */
  function slowReplica(): Pair {
    const pair = new Pair(cibOf(''));
    const started = new Set<Name>();
    for (const name of [home, other(home)])
      pair.nodes[name].answer = ({ action }) => {
        if (action === 'start') started.add(name);
        if (action !== 'status') return 'done';
        if (!started.has(name)) return 'not-running';
        return name === home ? 'hold' : 'running';
      };
    const cib = cibOf(database(false));
    return score(pair.reload('node1', cib).reload('node2', cib).rounds(20), other(home), '5');
  }

  it('the first promotion waits for the first monitor of each instance', () => {
    const pair = slowReplica();
    expect(pair.held).toEqual({ node1: ['db'], node2: ['db'] });
    expect(finish(score(pair, home, '10'), home).held[home]).toContain(role);
    expect(pair.nodes[other(home)].changes).toEqual(['start db#0']);
  });

  it('a takeover does not wait for the first monitor', () => {
    const pair = score(slowReplica(), home, '1');
    expect(pair.cutPower(other(home)).rounds(60).held[home]).toContain(role);
  });
});
