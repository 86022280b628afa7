/** Tells whether a host has booted again. */
import { success } from '../../../core/base/result.ts';
import { bootId } from '../../../io/system/boot-id.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';

export const bootSteps: StepTable<{ readonly readId: NodeStep<object, string> }> = {
  name: 'boot',
  on: () => ({ readId: async () => success(bootId()) }),
};
