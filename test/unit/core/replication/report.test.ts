/** Tests the format of an agent's replication report. */
import { expect, it } from 'vitest';
import { formatReplicationReport, parseReplicationReport } from '../../../../src/core/replication/report.ts';

it('reads what it has written, and takes no field from the detail', () => {
  const report = {
    state: 'copying',
    role: 'replica',
    lagBytes: 0,
    lagSeconds: 1.5,
    progressPercent: 40,
    rejoin: 'manual',
    detail: 'It was state=synchronous detail=before.',
  } as const;
  expect(parseReplicationReport(formatReplicationReport(report))).toEqual(report);
});

it.each(['', 'synchronous', 'state', 'state=', 'state=fine', 'state=constructor', 'detail=x state=synchronous'])(
  'does not take "%s" for healthy',
  (value) => expect(parseReplicationReport(value).state).toBe('unknown'),
);

it('ignores unknown fields and unreadable numbers', () => {
  const value = 'new=1 state=synchronous role=x lag-bytes=-1 lag-seconds=NULL progress=101';
  expect(parseReplicationReport(value)).toEqual({ state: 'synchronous' });
});

it('makes the detail one short line without secrets or control characters', () => {
  const value = `state=failed detail=a\n\u001b[2J password=hunter2 swordfish ${'x'.repeat(8000)}`;
  const { detail } = parseReplicationReport(value, (text) => text.replace('swordfish', 'masked'));
  expect(detail).toMatch(/^a \\u001b\[2J password=\*+ masked x+\.\.\.$/);
  expect(detail).toHaveLength(400);
});
