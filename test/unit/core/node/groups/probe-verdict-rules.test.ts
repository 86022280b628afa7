/** How standby and fencing change the verdict on a group that was found running. */
import { expect, it } from 'vitest';
import { decideVerdict } from '../../../../../src/core/node/groups/probe-verdict.ts';
import { asking, awaitsCib, dbIs, joining, nowUs, proven, unheard } from '../node-changes.ts';
import { probeOf } from './situation.ts';

const verdict = asking(
  (state) => decideVerdict(state, state.groups[0]!, probeOf({ sinceUs: nowUs })),
  dbIs('found', { found: {} }),
);

it('keeps nothing in standby', () => {
  expect([verdict(), verdict({ state: { standby: true } })]).toEqual(['keep', 'release']);
});

it('does not wait for a peer that is off once this node is a member with a configuration', () => {
  expect(verdict(unheard, proven())).toBe('release');
  expect([verdict(unheard), verdict(unheard, proven(), joining), verdict(unheard, proven(), awaitsCib)]).toEqual([
    'wait',
    'wait',
    'wait',
  ]);
});
