/**
 * `node test/compatibility/scheduler/make-sample.ts [COUNT]` writes test/compatibility/scheduler/sample, which tests the scheduler against Pacemaker
 * on machines without it. The sample has small random CIBs that cover every feature several times, and everyday
 * situations, each with the result of `crm_simulate`. Disagreements are left out; `npm test -- scheduler-random`
 * counts those.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Comparison, compare } from './compare.ts';
import { everyday } from './everyday/generate.ts';
import { askOracle, oracleTime } from './oracle.ts';
import { askProduct } from './product.ts';
import { type Feature, featureNames } from './random-cib/features.ts';
import { generate, type RandomCib } from './random-cib/generate.ts';
import { nowS } from './random-cib/world.ts';
import type { SimulationReport } from './report-types.ts';
import { writeXml } from './xml-tree.ts';

const wanted = Number(process.argv[2] ?? '40');
const folder = fileURLToPath(new URL('sample', import.meta.url));

/** Returns the result of `crm_simulate`, if Pairbeat agrees with it and it has actions. */
async function agreed(xml: string, agrees: (found: Comparison) => boolean): Promise<SimulationReport | undefined> {
  if (xml.length > 11_000) return undefined;
  const expected = await askOracle(xml, oracleTime(nowS));
  const actual = askProduct(xml, nowS);
  if (expected.kind !== 'answer' || typeof actual === 'string' || expected.answer.actions.length < 2) return undefined;
  return agrees(compare(expected.answer, actual)) ? expected.answer : undefined;
}

const candidates: { cib: RandomCib; answer: SimulationReport }[] = [];
for (let seed = 1; seed <= 500; seed++) {
  const cib = generate(seed);
  const answer = await agreed(cib.xml, (found) => found.agrees);
  if (answer !== undefined) candidates.push({ cib, answer });
}
const chosen: typeof candidates = [];
const times = new Map<Feature, number>(featureNames.map((feature) => [feature, 0]));
while (chosen.length < wanted && candidates.length > 0) {
  // Features that are still rare in the sample count most.
  const worth = ({ cib }: (typeof candidates)[number]): number =>
    [...cib.features].reduce((sum, feature) => sum + 1 / (1 + (times.get(feature) ?? 0)) ** 2, 0);
  candidates.sort((one, other) => worth(other) - worth(one) || one.cib.seed - other.cib.seed);
  const [best] = candidates.splice(0, 1);
  if (best === undefined) break;
  chosen.push(best);
  for (const feature of best.cib.features) times.set(feature, (times.get(feature) ?? 0) + 1);
}
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
const write = (name: string, xml: string, answer: SimulationReport): void => {
  writeFileSync(join(folder, `${name}.xml`), xml);
  writeFileSync(join(folder, `${name}.json`), `${JSON.stringify(answer)}\n`);
};
for (const { cib, answer } of chosen) write(`seed-${cib.seed}`, cib.xml, answer);
let situations = 0;
for (let seed = 1; situations < wanted; seed++) {
  const xml = writeXml(everyday(seed).cib);
  const answer = await agreed(xml, (found) => found.agreesStrictly);
  if (answer === undefined) continue;
  write(`everyday-${seed}`, xml, answer);
  situations++;
}
const missing = featureNames.filter((feature) => times.get(feature) === 0);
console.log(
  `${chosen.length} random CIBs, ${situations} situations; features that none has: ${missing.join(', ') || 'none'}`,
);
