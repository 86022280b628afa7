import { expect, it } from 'vitest';
import { peerWaitReport } from '../../../../src/daemon/status/peer-wait-report.ts';
import { fencing } from '../../core/node/fencing/fenced-pair.ts';
import { LoneNode } from '../../core/node/lone-node.ts';

const reportOf = ({ state, nowUs }: LoneNode) => peerWaitReport(state, nowUs).peerWait;
const initdeadMs = 20_000;

it('shows how long a node without fencing still waits, and nothing once the wait is over', () => {
  const node = new LoneNode({ initdeadMs }).boot().pass(5000);
  expect(reportOf(node)).toMatchObject({ next: 'takeover', waitedMs: 5000, remainingMs: 15_000 });
  expect(reportOf(node)?.text).toBe('This node has waited 5 s for node2. In 15 s it continues without node2.');
  expect(reportOf(node.pass(15_000))).toBeUndefined();
});

it('shows that the wait has no limit with wait_for_all, also after initdead', () => {
  const report = reportOf(new LoneNode({ initdeadMs, fencing }).boot().pass(30_000));
  expect(report).toMatchObject({ next: 'wait', waitedMs: 30_000 });
  expect(report).not.toHaveProperty('remainingMs');
});

it('shows when the peer will be fenced without wait_for_all', () => {
  const node = new LoneNode({ initdeadMs, fencing: { ...fencing, waitForAll: false } }).boot().pass(1000);
  expect(reportOf(node)).toMatchObject({ next: 'fence', remainingMs: 19_000 });
});

it('shows nothing once the peer has been seen', () => {
  expect(reportOf(LoneNode.settled())).toBeUndefined();
});

it.each([
  [false, 'In 15 s it asks the witness'],
  [true, 'It already has the deciding vote'],
])('announces a request to the witness only without the vote (vote: %s)', (hasVote, text) => {
  const witness = { id: 'etcd pair', keepsState: true };
  const { state, nowUs } = new LoneNode({ initdeadMs, witness }).boot().pass(5000);
  const lease = { isValid: hasVote, hasVote, canCede: false, ability: 'lifetime', peerAbility: 'lifetime' } as const;
  expect(peerWaitReport({ ...state, lease }, nowUs).peerWait).toMatchObject({
    next: 'wait',
    text: expect.stringContaining(text),
  });
});
