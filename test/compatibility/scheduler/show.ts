/** Prints one CIB with the results of both schedulers, optionally shrunk to the part that causes their disagreement. */

import { classOf } from './classify.ts';
import { compare } from './compare.ts';
import { askOracle, oracleTime } from './oracle.ts';
import { askProduct } from './product.ts';
import type { Subject } from './seeds.ts';
import { shrink } from './shrink.ts';
import { parseXml, writeXml } from './xml-tree.ts';

export async function show({ cib, nowS, title }: Subject): Promise<void> {
  await showAnswers(writeXml(cib), nowS);
  console.log(title);
}

async function showAnswers(xml: string, nowS: number): Promise<void> {
  console.log(xml);
  const expected = await askOracle(xml, oracleTime(nowS));
  if (expected.kind === 'rejected') {
    console.log(`crm_simulate refuses it (${expected.why})\n${expected.message}`);
    return;
  }
  console.log(`crm_simulate: ${JSON.stringify(expected.answer, undefined, 1)}`);
  const actual = askProduct(xml, nowS);
  if (typeof actual === 'string') {
    console.log(`Pairbeat: ${actual}`);
    return;
  }
  console.log(`Pairbeat: ${JSON.stringify(actual, undefined, 1)}`);
  const { differences, transitionDifferences } = compare(expected.answer, actual);
  console.log(['- crm_simulate, + Pairbeat', ...differences, ...transitionDifferences].join('\n'));
}

export async function shrinkAndShow({ seed, cib, nowS }: Subject, strict: boolean): Promise<void> {
  const wanted = await disagreement(writeXml(cib), nowS, strict);
  if (wanted === undefined) {
    console.log(`seed ${seed} agrees`);
    return;
  }
  const small = await shrink(
    parseXml(writeXml(cib)),
    async (candidate) => (await disagreement(writeXml(candidate), nowS, strict)) === wanted,
  );
  await showAnswers(writeXml(small), nowS);
}

/** The class of the disagreement about a CIB that the oracle accepts. */
async function disagreement(xml: string, nowS: number, strict: boolean): Promise<string | undefined> {
  const expected = await askOracle(xml, oracleTime(nowS));
  if (expected.kind === 'rejected') return undefined;
  const actual = askProduct(xml, nowS);
  if (typeof actual === 'string') return actual.slice(0, 60);
  const found = compare(expected.answer, actual);
  return found.agrees && (!strict || found.agreesStrictly) ? undefined : classOf(found);
}
