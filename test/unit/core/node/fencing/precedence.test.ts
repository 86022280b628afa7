/** Which node delays its first attempt. */
import { expect, it } from 'vitest';
import { delayBeforeFirstAttemptMs, ownFencePriority } from '../../../../../src/core/node/fencing/precedence.ts';
import type { CrmReport } from '../../../../../src/core/node/ownership/report-state.ts';
import type { GroupSituation } from '../groups/situation.ts';
import { asking, inherited, nodeWith } from '../node-changes.ts';

const delayMs = asking(delayBeforeFirstAttemptMs, { settings: { delayMs: 2000 } });

it('lets a live peer win against a daemon that has never heard it', () => {
  expect([delayMs(), delayMs(inherited)]).toEqual([0, 4000]);
});

it('does not count a group that is only probed at the end of a maintenance', () => {
  const against = (db: GroupSituation) => delayMs({ groups: { db, web: { atPeer: { ownership: 'running' } } } });
  const found = { wasUnmanaged: true, running: [] } satisfies GroupSituation['found'];
  expect(against({ found })).toBe(2000);
  expect(against({ found: { ...found, running: [0] } })).toBe(0);
  expect(against({ found: { running: [] } })).toBe(0);
  expect(against({ found, is: 'running' })).toBe(0);
});

it('compares priorities only if both nodes report one', () => {
  const ours = { crm: { fencePriorities: { db: 1 } } };
  const theirs = { report: { crm: { fencePriority: 5 } as CrmReport } };
  expect([delayMs(ours, theirs), delayMs(ours), delayMs(theirs)]).toEqual([2000, 0, 0]);
});

it('adds up the priorities of the held groups that have one', () => {
  const state = nodeWith({
    groups: { db: { is: 'running' }, web: {}, mail: { is: 'running' } },
    crm: { fencePriorities: { db: 1, web: 2 } },
  });
  expect(ownFencePriority(state)).toEqual({ fencePriority: 1 });
});
