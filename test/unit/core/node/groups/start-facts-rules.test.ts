/** The wait after the carrier has returned. */
import { expect, it } from 'vitest';
import { keepFactsFor } from '../../../../../src/core/node/groups/start-facts.ts';
import { asking, byUnenforcedLease, nodeWith, nowUs, proven } from '../node-changes.ts';

it('ends the wait only for a peer whose end is enforced', () => {
  const carrier = { ...nodeWith().carrier, cutOffUs: nowUs };
  const waits = asking((state) => keepFactsFor(state, state.groups[0]!).isCutOff, { state: { carrier } });
  expect([waits(), waits(proven(byUnenforcedLease)), waits(proven())]).toEqual([true, true, false]);
});
