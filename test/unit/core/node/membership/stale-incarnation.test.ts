import { describe, expect, it } from 'vitest';
import { hasAlarm } from '../../../../../src/core/node/alarms.ts';
import { LoneNode, node2 } from '../lone-node.ts';
import { TwoNodes } from '../two-nodes.ts';

const hasAlarmOf = (pair: TwoNodes, name: 'node1' | 'node2'): boolean =>
  ['own-state-is-old', 'peer-state-is-old'].some((code) => hasAlarm(pair.members[name].engine.node, code));

describe('a node with a state directory from a backup', () => {
  /** node1 has been restarted a few times since the backup. */
  function pairOfDays(): TwoNodes {
    const pair = TwoNodes.settled();
    for (let restart = 0; restart < 3; restart++) pair.restartDaemon('node1').run(500);
    pair.timeline.length = 0;
    return pair;
  }

  it('rejoins by itself, and both nodes log the cause', () => {
    const pair = pairOfDays();
    pair.crash('node1').run(1000).restore('node1', 101);
    pair.run(3000);
    expect(pair.members.node1.log).toContain('own-state-is-old');
    expect(pair.members.node2.log).toContain('peer-state-is-old');
    expect(pair.members.node1.generation).toBeGreaterThan(103);
    expect([pair.stage('node1'), pair.stage('node2')]).toEqual(['member', 'member']);
    expect([hasAlarmOf(pair, 'node1'), hasAlarmOf(pair, 'node2')]).toEqual([false, false]);
    expect([...pair.ranTwice]).toEqual([]);
  });

  it('that is back within the deadtime is not taken over', () => {
    const pair = pairOfDays();
    pair.crash('node1').run(100).restore('node1', 101).run(250);
    // The accepted incarnation is silent, and a rejected one is alive.
    expect(pair.members.node2.log).toContain('peer-silent');
    expect(pair.operations.filter((deed) => deed.startsWith('node2 start'))).toEqual([]);
    pair.run(3000);
    expect(pair.states).toBe('running stopped | stopped running');
  });

  it('is not taken for dead by a peer that is restarted some days later', () => {
    const pair = pairOfDays();
    // No peer is there to propose a new generation, so it runs alone with the one from the backup.
    pair.crash('node2').crash('node1').restore('node1', 101).run(3000);
    expect(pair.states.split(' | ')[0]).toBe('running running');
    pair.restartDaemon('node2').run(5000);
    expect([...pair.ranTwice]).toEqual([]);
    expect([pair.stage('node1'), pair.stage('node2')]).toEqual(['member', 'member']);
    expect([
      'running stopped | stopped running',
      'running running | stopped stopped',
      'stopped stopped | running running',
      'stopped running | running stopped',
    ]).toContain(pair.states);
  });

  it('is rejected as outdated if it reuses its last generation', () => {
    const pair = pairOfDays();
    pair.crash('node1').run(1000).restore('node1', 103).run(200);
    expect(pair.members.node2.engine.transport.peer?.heard).toBe('silent');
    pair.run(3000);
    expect(pair.members.node1.generation).toBeGreaterThan(103);
    expect([pair.stage('node1'), pair.stage('node2')]).toEqual(['member', 'member']);
    expect([...pair.ranTwice]).toEqual([]);
  });
});

describe('a node that is invited to a newer generation', () => {
  const invite = (node: LoneNode): LoneNode => {
    node.dispatch({ type: 'refusedHere', node: node2, isDuplicate: false, invited: 200 });
    return node;
  };

  it('waits while something starts', () => {
    const node = LoneNode.settled();
    node.answer = () => 'hold';
    expect(invite(node.peerReports({ web: 'offered' })).ofType('rejoin')).toEqual([]);
    node.result(node.held[0]!, 'done');
    expect(invite(node).ofType('rejoin')).toEqual([{ type: 'rejoin', atLeast: 200 }]);
  });

  it('does not wait for the decision on a group that it found running, which needs the peer', () => {
    const node = new LoneNode();
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    node.boot({}, { firstStart: true, peerNeverHeard: true }).heard().pass(60_000);
    expect(node.states).toBe('unknown stopped');
    expect(invite(node).ofType('rejoin')).toEqual([{ type: 'rejoin', atLeast: 200 }]);
    node.forget().dispatch({ type: 'rejoined', generation: 200 });
    expect(node.heard().peerReports().peerReports().states).toBe('running stopped');
    expect(node.changes.filter((change) => change.startsWith('stop'))).toEqual([]);
  });
});
