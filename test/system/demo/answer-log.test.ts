import { expect, it } from 'vitest';
import { AnswerLog } from '../../../src/demo/playground/answer-log.ts';

it('does not count the start of the pair as an outage', () => {
  const log = new AnswerLog();
  log.add({ atMs: 0 });
  log.add({ atMs: 100, node: 'node1' });
  expect(log.view()).toEqual({ answers: [{ atMs: 100, node: 'node1' }] });
});

it('measures an outage from answer to answer, and remembers it longer than the answers', () => {
  const log = new AnswerLog();
  log.add({ atMs: 0, node: 'node1', delayMs: 2 });
  for (let atMs = 100; atMs < 70_000; atMs += 100) log.add({ atMs });
  for (let atMs = 70_000; atMs < 140_000; atMs += 100) log.add({ atMs, node: 'node2', delayMs: 5 });
  expect(log.view().lastOutageMs).toBe(70_003);
  expect(log.view().answers).toHaveLength(600);
});
