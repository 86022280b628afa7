/** What the node machine concludes from the stage of a fallback. */
import { expect, it } from 'vitest';
import { reliesOnDevices } from '../../../../src/core/lease/view.ts';

it('relies on the fence devices only once the change is complete, even while it defers to the peer', () => {
  const stages = [undefined, 'pending', 'changing', 'active', 'deferring'] as const;
  expect(stages.filter(reliesOnDevices)).toEqual(['active', 'deferring']);
});
