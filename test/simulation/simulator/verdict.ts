/**
 * Defines the coverage that the standard simulator batch must reach, in addition to having no violation. A batch that
 * reaches few situations proves little, and must not pass.
 */

import { type CoveragePoint, complaintPoints, coveragePoints, witnessPoints } from '../../../src/simulator/coverage.ts';
import { faultNames } from '../../../src/simulator/faults/kinds.ts';
import { witnessFaults } from '../../../src/simulator/faults/witness.ts';
import { emptyCells } from '../../../src/simulator/matrix.ts';
import { notInCrmMode } from './crm-runs.ts';
import { whyNoEarlierCores } from './previous/release.ts';
import type { Totals } from './totals.ts';

export interface Standard {
  readonly seeds: number;
  readonly hoursMin: number;
  readonly faultsMin: number;
  /** The faults that do not apply in this mode. */
  readonly spared?: readonly string[];
  /** The coverage points that are required. The default is those of haresources mode without a witness. */
  readonly points?: readonly CoveragePoint[];
  /** The lowest average rate of faults. The default is one a minute. */
  readonly faultsPerMinute?: number;
}

/** The batch of the rotation. */
export const standard: Standard = {
  seeds: 900,
  hoursMin: 100,
  faultsMin: 5000,
  spared: [...Object.keys(witnessFaults), 'complaint'],
};

/** Returns the standard of a batch. One with a witness is smaller, so it is judged by fewer points. */
export function standardOf({
  crm,
  witness,
  complaints,
}: Partial<Record<'crm' | 'witness' | 'complaints', boolean>>): Standard {
  // A complaint lasts for up to hours, so there are few of them.
  if (complaints)
    return {
      seeds: 1000,
      hoursMin: 100,
      faultsMin: 2000,
      spared: faultNames,
      points: complaintPoints,
      faultsPerMinute: 0.01,
    };
  const hasReleases = whyNoEarlierCores() === undefined;
  const ofReleases = hasReleases ? releasePoints : [];
  if (witness)
    return { seeds: 150, hoursMin: 15, faultsMin: 2000, spared: faultNames, points: [...witnessPoints, ...ofReleases] };
  if (crm) return { ...standard, spared: [...standard.spared!, ...notInCrmMode], points: ofReleases };
  if (hasReleases) return standard;
  const points = coveragePoints.filter((name) => !releasePoints.includes(name));
  return { ...standard, spared: [...standard.spared!, 'upgrade'], points };
}

/** Every mode must reach these, unless the batch has reported its pairs with an earlier release as skipped. */
const releasePoints: readonly CoveragePoint[] = [
  'went back to the previous release',
  'upgraded to the present release',
  'two releases in one cluster',
];

/** One in this many seeds is run twice. */
export const repeatEvery = 75;
const faultsPerMinuteMin = 1;

export interface Check {
  readonly text: string;
  readonly ok: boolean;
  /** The unmet requirements. */
  readonly problems: readonly string[];
}

/** Returns the checks of a batch. `asked` is absent for a batch that is too small to need full coverage. */
export function checksOf(totals: Totals, asked: Standard | undefined): Check[] {
  const { violations, notRepeatable, repeated, seeds } = totals;
  const always = [
    check(`${violations.length} violations in ${seeds} runs`, violations.length === 0 && seeds > 0),
    check(
      `${repeated} seeds run twice, ${notRepeatable.length} of them came out otherwise`,
      notRepeatable.length === 0,
      notRepeatable.map((seed) => `NOT THE SAME TWICE seed ${seed}`),
    ),
  ];
  return asked === undefined ? always : [...always, ...coverage(totals, asked)];
}

function coverage(totals: Totals, asked: Standard): Check[] {
  const { hoursMin, faultsMin, spared = [], points = coveragePoints } = asked;
  const never = points.filter((name) => !(totals.sometimes[name]! > 0));
  const empty = emptyCells(
    Object.fromEntries(Object.entries(totals.matrix).filter(([kind]) => !spared.includes(kind))),
  );
  const hours = totals.simulatedUs / 3.6e9;
  const states = check(
    `${never.length} of ${points.length} states never reached`,
    never.length === 0,
    never.map((name) => `NEVER REACHED ${name}`),
  );
  return [
    ...(points.length > 0 ? [states] : []),
    check(
      `${empty.length} kinds of faults never struck in some phase`,
      empty.length === 0,
      empty.map((cell) => `NEVER STRUCK ${cell}`),
    ),
    check(`${hours.toFixed(1)} simulated hours of at least ${hoursMin}`, hours >= hoursMin),
    check(`${totals.faults} faults of at least ${faultsMin}`, totals.faults >= faultsMin),
    check(
      `at least ${totals.leastFaultsPerMinute.toFixed(2)} faults a minute in the first phase of every run`,
      totals.leastFaultsPerMinute >= faultsPerMinuteMin,
    ),
    faultRate(totals, asked),
    check(`at least 1 % of the seeds run twice`, totals.repeated * 100 >= totals.seeds),
  ];
}

/** Even a small batch must show that faults strike. */
export function faultRate(
  { faults, simulatedUs }: Totals,
  { faultsPerMinute = faultsPerMinuteMin }: Standard = standard,
): Check {
  const perMinute = faults / (simulatedUs / 6e7);
  return check(`${perMinute.toFixed(1)} faults a simulated minute on average`, perMinute >= faultsPerMinute);
}

function check(text: string, ok: boolean, problems: readonly string[] = []): Check {
  return { text, ok, problems };
}
