/** Gives `pairbeat prove` the line of the status about the losses that no fence device can confirm. */
import { configuredEnforcement } from '../core/config/check/witness-protection.ts';
import type { Configuration } from '../core/config/configuration.ts';
import { fencingGaps } from '../core/config/fencing/fencing-gap.ts';
import { gapText } from '../messages/fencing-gap.ts';

export function configuredGapText(view: Configuration): string | undefined {
  const ofWitness = configuredEnforcement(view).kind === 'none' ? 'unenforced' : 'covers';
  const gaps = fencingGaps(view, () => (view.witness === undefined ? 'none' : ofWitness));
  return gaps.length === 0 ? undefined : gapText(gaps, view);
}
