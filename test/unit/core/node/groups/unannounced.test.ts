/** Tests the alarm for an announcement that could not be sent. */
import { expect, it } from 'vitest';
import { TwoNodes } from '../two-nodes.ts';

function failed() {
  const pair = TwoNodes.settled();
  const { node } = pair.members.node1.engine;
  const { key, resources } = node.options.groups[0]!;
  const unannounced = { group: key, index: 0, resource: resources[0]!, reason: 'EPERM' };
  const retries: number[] = [];
  const usual = pair.outcome;
  pair.outcome = (name, operation) => {
    if (operation.action === 'announce') retries.push(operation.id);
    return usual(name, operation);
  };
  const answer = (isSent: boolean): void => {
    const result = { id: retries.at(-1) ?? 0, outcome: 'done', startedUs: 0, finishedUs: 0 } as const;
    pair.sendEvent('node1', { type: 'operationResult', result: isSent ? result : { ...result, unannounced } });
  };
  answer(false);
  return { pair, retries, answer, alarms: () => [...node.alarms.values()].map(({ problem }) => problem.code) };
}

it('lasts until a repetition succeeds, and repeats with a growing delay', () => {
  const { pair, retries, answer, alarms } = failed();
  pair.run(2100);
  answer(false);
  pair.run(10_000);
  expect([alarms(), retries.length]).toEqual([['address-unannounced'], 2]);
  answer(true);
  pair.run(5000);
  expect([alarms(), retries.length]).toEqual([[], 2]);
});

it('ends when the address stops', () => {
  const { pair, alarms } = failed();
  pair.sendEvent('node1', { type: 'stopRequested' }).run(500);
  expect(alarms()).toEqual([]);
});
