/** A node that started alone, and found its address in use. */
import { expect, it } from 'vitest';
import { answering, LoneNode } from '../lone-node.ts';

it.each([
  ['forgets the failure if its peer has the address', 'running', 'stopped'],
  ['keeps the failure if a third machine has it', 'stopped', 'startFailed'],
] as const)('%s', (_, atPeer, expected) => {
  const node = new LoneNode();
  node.answer = answering({ 'start vip#0': 'hold' });
  node.boot().pass(node.state.options.initdeadMs);
  node.result(node.held[0]!, 'failed', { conflictWith: '02:00:00:00:00:09', reason: 'in use', exitCode: 1 });
  node.heard().peerReports({ vip: atPeer });
  expect(node.state.groups[0]?.ownership).toBe(expected);
});

it.each(['stopped', 'starting'] as const)(
  'forgets it if the address is %s on the peer when they meet, and then runs there',
  (first) => {
    const node = new LoneNode();
    node.answer = answering({ 'start vip#0': 'hold' });
    node.boot().pass(node.state.options.initdeadMs);
    node.result(node.held[0]!, 'failed', { conflictWith: '02:00:00:00:00:09', reason: 'in use', exitCode: 1 });
    node.heard().peerReports({ vip: first }).peerReports({ vip: 'running' });
    expect(node.state.groups[0]?.ownership).toBe('stopped');
  },
);
