/** With `shutdown-lock`, a resource waits for a node that is shut down. Without it, the resource moves. */
import { describe, expect, it } from 'vitest';
import { messageOf, textOf } from '../../../../../src/core/transport/codec/message.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { Pair } from './pair.ts';

const atNode2 = '<rsc_location id="l1" rsc="web" node="node2" score="100"/>';

/** `web` runs on node2, and node2 is shut down. */
function afterShutDown(options: Record<string, string>): Pair {
  const pair = new Pair(cibOf(dummy('web'), options, atNode2));
  expect(pair.held).toEqual({ node1: [], node2: ['web'] });
  pair.nodes.node2.dispatch({ type: 'stopRequested' });
  pair.rounds(60);
  expect(pair.nodes.node2.stage).toBe('left');
  pair.off.add('node2');
  pair.nodes.node1.message(messageOf('shutdone', { st: 'dead' }));
  return pair.rounds(30);
}

const awaitedBy = (pair: Pair): string[] =>
  pair.nodes.node1.state.crm?.shutdownLocks?.map(({ resource }) => resource) ?? [];

describe('a resource on a node that is shut down', () => {
  it('moves to the peer', () => {
    expect(afterShutDown({}).held.node1).toEqual(['web']);
  });

  it('waits with shutdown-lock=true, and that is reported', () => {
    const pair = afterShutDown({ 'shutdown-lock': 'true' });
    expect(pair.held.node1).toEqual([]);
    expect(JSON.stringify(pair.nodes.node1.state.crm?.idle)).toContain('node2');
  });

  it('stops waiting after a refresh', () => {
    const pair = afterShutDown({ 'shutdown-lock': 'true' });
    pair.nodes.node1.command({ verb: 'cleanup', group: 'web', reprobe: true });
    expect(pair.rounds(30).held.node1).toEqual(['web']);
  });

  it('stops waiting after a refresh on the other node, which is back and in standby', () => {
    const pair = afterShutDown({ 'shutdown-lock': 'true' });
    const node = pair.nodes.node1.peerRestarts().heard().peerReports({ web: 'stopped' });
    expect(awaitedBy(pair)).toEqual(['web']);
    node.message(messageOf('pbcleanup', { group: 'web' }));
    expect(awaitedBy(pair)).toEqual(['web']);
    const { node2 } = new Pair(cibOf(dummy('web'), { 'shutdown-lock': 'true' }, atNode2)).nodes;
    node2.command({ verb: 'cleanup', group: 'web', node: 'node2', reprobe: true });
    const said = node2.ofType('send').find(({ message }) => textOf(message, 't') === 'pbcleanup');
    node.forget().message(said!.message);
    expect(awaitedBy(pair)).toEqual([]);
    expect(node.operations, 'the other node looks at what it has itself').toEqual([]);
  });

  it('waits until it has been started there again', () => {
    const pair = afterShutDown({ 'shutdown-lock': 'true' });
    const node = pair.nodes.node1.peerRestarts().heard();
    node.peerReports({ web: 'stopped' }, { stage: 'joining' });
    expect(awaitedBy(pair)).toEqual(['web']);
    node.peerReports({ web: 'starting' });
    expect(awaitedBy(pair)).toEqual(['web']);
    node.peerReports({ web: 'running' });
    expect(awaitedBy(pair)).toEqual([]);
  });

  it('does not wait for a node that was lost', () => {
    const pair = new Pair(cibOf(dummy('web'), { 'shutdown-lock': 'true' }, atNode2));
    expect(pair.cutPower('node2').rounds(30).held.node1).toEqual(['web']);
  });
});
