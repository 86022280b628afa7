/** Runs many generated CIBs through Pairbeat and `crm_simulate`, and reports the results. */
import { classOf } from './classify.ts';
import { compare } from './compare.ts';
import { differOnlyInListing } from './listed-afterwards.ts';
import { askOracle, oracleTime } from './oracle.ts';
import { askProduct } from './product.ts';
import type { Feature } from './random-cib/features.ts';
import type { Verdict } from './statistics.ts';
import { type Element, writeXml } from './xml-tree.ts';

export interface Subject {
  seed: number;
  cib: Element;
  nowS: number;
  /** A description for the report. */
  title: string;
  features: readonly Feature[];
}

interface Run {
  first: number;
  count: number;
  jobs: number;
  /** Names each seed that disagrees. */
  list: boolean;
  /** With every difference. */
  details?: boolean;
  strict: boolean;
}

export async function judgeSeeds(make: (seed: number) => Subject, run: Run): Promise<Verdict[]> {
  const resolutions: Verdict[] = [];
  let next = run.first;
  const worker = async (): Promise<void> => {
    while (next < run.first + run.count) {
      const subject = make(next++);
      const verdict = await judge(subject);
      resolutions.push(verdict);
      const wrong =
        verdict.kind === 'disagrees' ||
        verdict.kind === 'product fails' ||
        (run.strict && verdict.kind === 'agrees loosely');
      if (run.details && wrong)
        console.log([`seed ${verdict.seed}: ${subject.title}`, ...(verdict.lines ?? [verdict.detail])].join('\n    '));
      else if (run.list && wrong) console.log(`seed ${verdict.seed}: ${verdict.detail}`);
    }
  };
  await Promise.all(Array.from({ length: run.jobs }, worker));
  return resolutions;
}

async function judge({ seed, cib, nowS, features }: Subject): Promise<Verdict> {
  const xml = writeXml(cib);
  const known = { seed, features };
  const expected = await askOracle(xml, oracleTime(nowS));
  if (expected.kind === 'rejected') return { ...known, kind: 'refused', detail: expected.why, idle: false };
  const idle = expected.answer.actions.length === 0;
  const actual = askProduct(xml, nowS);
  if (typeof actual === 'string') return { ...known, kind: 'product fails', detail: actual.slice(0, 150), idle };
  const found = compare(expected.answer, actual);
  if (found.agreesStrictly) return { ...known, kind: 'agrees', detail: '', idle };
  const lines = [...found.differences, ...found.transitionDifferences];
  if (found.agrees) return { ...known, kind: 'agrees loosely', detail: classOf(found), lines, idle };
  const onlyListed = differOnlyInListing(expected.answer, actual);
  const detail = onlyListed ? 'listed as running after its stop' : classOf(found);
  return { ...known, kind: 'disagrees', detail, lines, idle, onlyListed };
}
