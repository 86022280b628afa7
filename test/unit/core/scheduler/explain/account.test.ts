/** Tests how the reasons of several nodes are joined. */
import { expect, it } from 'vitest';
import { type Account, acrossNodes } from '../../../../../src/core/scheduler/explain/account.ts';

const advising = (advice: string): Account => ({ steps: [], root: 'it is stopped', advice });
const across = (node1: Account, node2: Account) => acrossNodes(new Map(Object.entries({ node1, node2 })))!;

it('gives each piece of advice once, also if one reason already covers both nodes', () => {
  const offline = advising('Start the cluster on node1.');
  const primary = across(offline, advising('Check 10.0.0.1 on node2.'));
  expect(across(offline, primary).advice).toBe('Start the cluster on node1. Check 10.0.0.1 on node2.');
});

it('gives the reason of a node once, also if the reason of its peer already ends with it', () => {
  const offline: Account = { steps: [], root: 'node2 is offline' };
  const primary = across({ steps: [], root: 'node1 is in standby' }, offline);
  expect(across({ ...primary, steps: ['it needs db, but '] }, offline).root).toBe(
    'it needs db, but node1 is in standby; node2 is offline',
  );
});
