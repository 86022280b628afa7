import { expect, it } from 'vitest';
import { timersFor } from '../../../src/admin/procedures/init/link-choice.ts';
import { initTimers } from '../../../src/protocol/demo.ts';

it('runs the demo with the timers that init chooses on a good network', () => {
  expect(timersFor()).toMatchObject({ ...initTimers });
});
