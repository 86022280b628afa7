/**
 * `npm test -- scheduler-cases [--oracle] [--strict] [--show] [--class TEXT] [NAME...]` runs the development cases
 * through Pairbeat (or `crm_simulate`). It prints the disagreeing cases, grouped by class, and the totals for both
 * measures. `--show` prints every difference, and `--class start` selects the classes that contain that text.
 *
 * `--mutated N [--first S] [--jobs J] [--list]` compares N mutated cases with `crm_simulate`. `--seed S --show` prints
 * one of them with both results, and `--seed S --shrink` a small CIB with the same disagreement.
 */
import { parseArguments } from '../../support/arguments.ts';
import { caseNowS, casesFolder, inOlderVocabulary, loadCases, type SchedulerCase } from './cases.ts';
import { classOf } from './classify.ts';
import { type Comparison, compare } from './compare.ts';
import { askOracle } from './oracle.ts';
import { askProduct } from './product.ts';
import type { SimulationReport } from './report-types.ts';
import { runMutated } from './run-mutated.ts';

const { values, positionals } = parseArguments({
  allowPositionals: true,
  options: {
    oracle: { type: 'boolean', default: false },
    strict: { type: 'boolean', default: false },
    mutated: { type: 'string' },
    first: { type: 'string', default: '1' },
    jobs: { type: 'string', default: '2' },
    seed: { type: 'string' },
    show: { type: 'boolean', default: false },
    shrink: { type: 'boolean', default: false },
    list: { type: 'boolean', default: false },
    class: { type: 'string' },
  },
});

const folder = casesFolder();
if (folder === undefined) {
  console.log(
    'no scheduler cases here (PAIRBEAT_SCHEDULER_CASES, or ../shared/scheduler-cases/cases): nothing compared',
  );
} else if (values.mutated !== undefined || values.seed !== undefined) {
  await runMutated(loadCases(folder), { ...values, mutated: values.mutated, seed: values.seed });
} else {
  await main(folder);
}

interface Failing {
  readonly one: SchedulerCase;
  readonly kind: string;
  readonly lines: readonly string[];
}

async function main(folder: string): Promise<void> {
  const chosen = loadCases(folder).filter(({ name }) => positionals.length === 0 || positionals.includes(name));
  const failing: Failing[] = [];
  let agreed = 0;
  let strictly = 0;
  for (const one of chosen) {
    const actual = await answerTo(one);
    const found = typeof actual === 'string' ? actual : compare(one.expected, actual);
    if (typeof found !== 'string' && found.agrees) agreed++;
    if (typeof found !== 'string' && found.agreesStrictly) strictly++;
    const failed = failureOf(one, found);
    if (failed !== undefined) failing.push(failed);
  }
  report(failing);
  const share = (count: number): string =>
    `${count} of ${chosen.length} (${((100 * count) / chosen.length).toFixed(1)} %)`;
  console.log(
    `agree on actions, placement and nodes: ${share(agreed)}; on the operations of the transition too: ${share(strictly)}`,
  );
  process.exitCode = agreed === chosen.length ? 0 : 1;
}

async function answerTo(one: SchedulerCase): Promise<SimulationReport | string> {
  if (!values.oracle) return askProduct(one.xml, caseNowS(one));
  const answer = await askOracle(inOlderVocabulary(one.xml), one.now);
  return answer.kind === 'answer' ? answer.answer : `crm_simulate refuses it (${answer.why}) ${answer.message}`;
}

function failureOf(one: SchedulerCase, found: Comparison | string): Failing | undefined {
  if (typeof found === 'string') return { one, kind: found.slice(0, 110), lines: [found] };
  if (found.agrees && (found.agreesStrictly || !values.strict)) return undefined;
  return { one, kind: classOf(found), lines: [...found.differences, ...found.transitionDifferences] };
}

function report(failing: readonly Failing[]): void {
  const shown = failing.filter(({ kind }) => values.class === undefined || kind.includes(values.class));
  if (values.show) {
    for (const { one, lines } of shown)
      console.log(`${one.name} (${one.title})\n${lines.map((line) => `    ${line}`).join('\n')}`);
    return;
  }
  const kinds = grouped(shown);
  for (const [kind, those] of [...kinds].sort(([, one], [, other]) => other.length - one.length))
    console.log(
      `${String(those.length).padStart(4)}  ${kind}\n          ${those.map(({ one }) => one.name).join(' ')}`,
    );
}

function grouped(failing: readonly Failing[]): Map<string, Failing[]> {
  const kinds = new Map<string, Failing[]>();
  for (const each of failing) kinds.set(each.kind, [...(kinds.get(each.kind) ?? []), each]);
  return kinds;
}
