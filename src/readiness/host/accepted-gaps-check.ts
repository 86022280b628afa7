/** Lists the gaps in the fencing that an administrator has accepted. The daemon reads them from these notes. */
import { gapNames } from '../../core/config/fencing/fencing-gap.ts';
import { findingCodes } from '../../protocol/readiness.ts';
import type { Check } from '../check.ts';

export const acceptedGapsCheck: Check = {
  name: findingCodes.acceptedGaps,
  run: ({ isAlwaysAccepted }) => ({
    checked: [],
    findings: gapNames
      .filter((name) => isAlwaysAccepted?.(name))
      .map((name) => ({ level: 'note', subject: name, text: `Accepted: the fencing need not cover ${name}.` })),
  }),
};
