/**
 * `npm test -- scheduler-random [--seeds N] [--first S] [--jobs J] [--features] [--strict]` runs random CIBs
 * through Pairbeat and `crm_simulate`. It prints the totals, the classes of disagreement and, on request, the table of
 * features. `--list` names the disagreeing seeds, and `--details` prints their differences.
 *
 * `--everyday` uses typical clusters with one ordinary event instead. `--live` uses running pairs with 25 such events
 * in a row, and compares their operations and the resulting placement. `--seed S --show` prints one case with both
 * results, and `--seed S --shrink` a small CIB with the same disagreement.
 */

import { parseArguments } from '../../support/arguments.ts';
import { exitCode, report, reportCheck } from '../../support/results.ts';
import { everyday } from './everyday/generate.ts';
import { reportWalks } from './live/report.ts';
import { oracleVersion } from './oracle.ts';
import { generate } from './random-cib/generate.ts';
import { nowS } from './random-cib/world.ts';
import { judgeSeeds, type Subject } from './seeds.ts';
import { show, shrinkAndShow } from './show.ts';
import { featureTable, summary } from './statistics.ts';

const { values } = parseArguments({
  options: {
    seeds: { type: 'string', default: '2000' },
    first: { type: 'string', default: '1' },
    jobs: { type: 'string', default: '2' },
    seed: { type: 'string' },
    show: { type: 'boolean', default: false },
    shrink: { type: 'boolean', default: false },
    strict: { type: 'boolean', default: false },
    features: { type: 'boolean', default: false },
    everyday: { type: 'boolean', default: false },
    live: { type: 'boolean', default: false },
    list: { type: 'boolean', default: false },
    details: { type: 'boolean', default: false },
  },
});

const version = oracleVersion();
if (version === undefined) {
  report({ name: 'the comparison', outcome: 'skipped', detail: 'crm_simulate is not installed' });
} else if (values.live) {
  console.log(await reportWalks(Number(values.first), Number(values.seeds), values.list));
} else if (values.seed !== undefined) {
  const subject = subjectOf(Number(values.seed));
  await (values.shrink ? shrinkAndShow(subject, values.strict) : show(subject));
} else {
  await main(version);
}
process.exitCode = exitCode();

async function main(oracle: string): Promise<void> {
  const first = Number(values.first);
  const count = Number(values.seeds);
  const { list, details, strict } = values;
  const resolutions = await judgeSeeds(subjectOf, { first, count, jobs: Number(values.jobs), list, details, strict });
  console.log(
    `${values.everyday ? 'everyday situations' : 'random CIBs'}, seeds ${first} to ${first + count - 1} against ${oracle}`,
  );
  console.log(summary(resolutions));
  if (values.features) console.log(featureTable(resolutions));
  const compared = resolutions.filter(({ kind }) => kind !== 'refused');
  // Random CIBs reach the deliberate differences, so only the everyday situations must agree.
  const wrong = compared.filter(({ kind }) => kind === 'product fails' || (values.everyday && kind === 'disagrees'));
  const name = values.everyday ? 'every everyday situation agrees' : 'the scheduler answers every CIB';
  const detail = `Of ${compared.length} compared seeds, these are wrong: ${wrong.map(({ seed }) => seed).join(' ')}`;
  reportCheck(name, compared.length > 0 && wrong.length === 0, detail);
}

function subjectOf(seed: number): Subject {
  if (values.everyday) return everyday(seed);
  const { cib, features } = generate(seed);
  return { seed, cib, nowS, features: [...features], title: `features: ${[...features].join(', ')}` };
}
