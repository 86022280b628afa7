/** What Pairbeat answers about a CIB, with what its `crm_simulate` lists afterwards, in the form of answer.ts. */
import { createHash } from 'node:crypto';
import { parseCib } from '../../src/core/cib/xml.ts';
import { simulate } from '../../src/core/policy/simulate.ts';
import { resourceTable } from '../../src/core/policy/tables.ts';
import { listedAfterwards } from '../../src/tools/crm-simulate/listing.ts';
import type { Answer } from './answer.ts';

const md5 = (text: string): string => createHash('md5').update(text).digest('hex');

/** Words where it has no answer: why the CIB cannot be read, or which exception there was. */
export function askProduct(xml: string, nowS: number): Answer | string {
  try {
    const parsed = parseCib(xml);
    if (!parsed.ok) return `cannot be read: ${JSON.stringify(parsed)}`;
    const simulation = simulate(parsed.value.cib, { nowS, md5 });
    return { ...simulation.answer, revised: resourceTable(listedAfterwards(simulation), true) };
  } catch (error) {
    return `throws ${error instanceof Error ? (error.stack ?? error.message).split('\n').slice(0, 3).join(' ') : String(error)}`;
  }
}
