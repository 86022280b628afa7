/** Runs Pairbeat's scheduler on a CIB, for comparison with the oracle. */
import { createHash } from 'node:crypto';
import { parseCib } from '../../../src/core/cib/xml.ts';
import { simulate } from '../../../src/core/scheduler/simulate.ts';
import type { SimulationReport } from './report-types.ts';

const md5 = (text: string): string => createHash('md5').update(text).digest('hex');

/** Returns the report, or a text that says why the CIB cannot be read or which exception occurred. */
export function askProduct(xml: string, nowS: number): SimulationReport | string {
  try {
    const parsed = parseCib(xml);
    if (!parsed.ok) return `cannot be read: ${JSON.stringify(parsed)}`;
    return simulate(parsed.value.cib, { nowS, md5 }).report;
  } catch (error) {
    return `throws ${error instanceof Error ? (error.stack ?? error.message).split('\n').slice(0, 3).join(' ') : String(error)}`;
  }
}
