import { describe, expect, it } from 'vitest';
import { messageOf } from '../../../../src/core/transport/codec/message.ts';
import { answering, LoneNode } from './lone-node.ts';

const leaving = (answer?: LoneNode['answer']): LoneNode => {
  const node = LoneNode.settled().silent().peerRestarts().heard().peerReports();
  expect(node.states).toBe('running running');
  if (answer !== undefined) node.answer = answer;
  node.forget().dispatch({ type: 'stopRequested' });
  return node;
};

describe('a graceful stop', () => {
  it('offers each group the moment it is stopped, not when all are', () => {
    const node = leaving(answering({ 'stop vip#0': 'hold' }));
    expect(node.operations).toEqual(['stop vip#1', 'stop web#0', 'stop vip#0']);
    expect(node.states).toBe('stopping offered');
    expect(node.sentMessages).not.toContain('shutdone');
    node.result(node.held[0]!, 'done');
    expect(node.states).toBe('offered offered');
    expect(node.stage).toBe('left');
  });

  it('sends shutdone three times, then exits without keeping the agent host', () => {
    const node = leaving();
    expect(node.sentMessages.filter((words) => words === 'shutdone')).toHaveLength(1);
    expect(node.ofType('exit')).toEqual([]);
    node.pass(100);
    expect(node.sentMessages.filter((words) => words === 'shutdone')).toHaveLength(3);
    expect(node.ofType('exit')).toEqual([{ type: 'exit', code: 0, keepHost: false }]);
    expect(node.ofType('advertise').at(-1)!.status).toBe('dead');
  });

  it('stays active until the end with a Heartbeat 3 peer, which would take `dead` for a death', () => {
    const node = new LoneNode().boot().heard();
    node.message(messageOf('status', { st: 'active', dt: '12c', seq: '1' }));
    node.forget().dispatch({ type: 'stopRequested' });
    node.pass(2000);
    expect(node.sentMessages.filter((words) => words === 'shutdone')).toHaveLength(1);
    expect(node.ofType('exit')).toEqual([{ type: 'exit', code: 0, keepHost: false }]);
    expect(node.ofType('advertise').map(({ status }) => status)).not.toContain('dead');
  });

  it('offers also what it did not run', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'stop vip#1': 'hold' });
    node.dispatch({ type: 'stopRequested' });
    expect(node.states).toBe('stopping offered');
  });

  it('never takes an offer back, and starts nothing any more', () => {
    const node = leaving(answering({ 'stop vip#1': 'hold' }));
    node.forget().peerReports().peerReports({ web: 'offered' }).silent();
    expect(node.states).toBe('stopping offered');
    expect(node.operations).toEqual([]);
  });

  it('waits for the answer of a start, then stops from there', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'start web#0': 'hold' });
    node.peerReports({ web: 'offered' });
    node.dispatch({ type: 'stopRequested' });
    expect(node.states).toBe('offered stopping');
    node.result(node.held[0]!, 'done');
    expect(node.states).toBe('offered offered');
  });

  it('is refused as long as a stop fails (S9), and completed by a cleanup that succeeds', () => {
    const node = leaving(answering({ 'stop vip#1': 'failed' })).pass(1000);
    expect(node.stage).toBe('leaving');
    expect(node.states).toBe('stopFailed offered');
    expect(node.sentMessages).not.toContain('shutdone');
    node.peerReports().pass(5000);
    expect(node.logged.filter((code) => code === 'leave-refused')).toHaveLength(1);
    expect(node.alarms).toContain('leave-refused');
    node.answer = answering({});
    node.command({ verb: 'cleanup' });
    expect(node.stage).toBe('left');
    expect(node.alarms).not.toContain('leave-refused');
  });

  it('while paused or joining is done as soon as nothing is held', () => {
    const joining = new LoneNode().boot();
    joining.dispatch({ type: 'stopRequested' });
    expect(joining.stage).toBe('left');
    const paused = LoneNode.settled();
    paused.dispatch({ type: 'stall', gapUs: 900_000 });
    paused.dispatch({ type: 'stopRequested' });
    paused.dispatch({ type: 'rejoined', generation: 101 });
    expect(paused.stage).toBe('left');
  });

  it('asked for twice is one stop', () => {
    const node = leaving(answering({ 'stop vip#1': 'hold' }));
    node.dispatch({ type: 'stopRequested' });
    expect(node.logged.filter((code) => code === 'leaving')).toHaveLength(1);
    expect(node.ofType('record')).toHaveLength(1);
  });
});
