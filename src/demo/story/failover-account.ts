/**
 * Describes one failover of the demo from two sources: the journal of the node that took over, and the client's outage.
 * Both use the boot-time clock, so they can be compared.
 */
import { join } from 'node:path';
import type { JournalRecord } from '../../core/journal/records.ts';
import { type FailoverReport, failovers } from '../../core/journal/waterfall.ts';
import { readRecords } from '../../io/journal/read.ts';
import { eventually } from '../lab/expect.ts';
import type { Host } from '../lab/host.ts';
import type { Outage } from '../lab/probe.ts';
import type { Paint } from './picture.ts';

export interface FailoverAccount {
  readonly report: FailoverReport;
  /** The time of the last keepalive or of the request, from which the phases are counted. */
  readonly zeroUs: number;
  /** The time at which the address was announced, according to the journal. */
  readonly announcedUs: number;
}

/** The largest difference at which the two sources count as agreeing. */
export const agreementMs = 2;

const barWidth = 44;

/** Reads the new owner's journal until it shows an address that started after `sinceUs`. */
export async function accountOf(host: Host, sinceUs: number): Promise<FailoverAccount> {
  const account = await eventually(
    `the journal of ${host.name} tells of the failover`,
    async () => accountFrom(await readRecords(join(host.stateDirectory, 'journal')), sinceUs),
    (found) => found !== undefined,
  );
  return account!;
}

/** Builds the description up to the start of the address, which is all that the client sees. */
function accountFrom(records: readonly JournalRecord[], sinceUs: number): FailoverAccount | undefined {
  const ofAddress = records.filter((record) => !('index' in record) || record.index === 0);
  // In crm mode every resource has the index 0, and only the address is announced.
  const served = ofAddress.findLast(
    (record) => record.kind === 'operationResult' && record.action === 'start' && record.announcedUs !== undefined,
  );
  if (served?.kind !== 'operationResult' || served.announcedUs === undefined || served.us < sinceUs) return undefined;
  const report = failovers(ofAddress.slice(0, ofAddress.indexOf(served) + 1), served.us).at(-1);
  if (report === undefined || report.totalMs === 0) return undefined;
  return { report, announcedUs: served.announcedUs, zeroUs: served.announcedUs - report.totalMs * 1000 };
}

/** Formats the phases as bars on one scale, with the client's outage on the same time axis. */
export function formatAccount(
  { report, zeroUs, announcedUs }: FailoverAccount,
  outage: Outage,
  paint: Paint,
): string[] {
  const since = (us: number) => (us - zeroUs) / 1000;
  const scaleMs = Math.max(report.totalMs, since(outage.toUs));
  const bar = (startMs: number, endMs: number) => {
    const from = Math.round((Math.max(0, startMs) / scaleMs) * barWidth);
    const to = Math.max(from + 1, Math.round((endMs / scaleMs) * barWidth));
    return `${' '.repeat(Math.min(from, barWidth - 1))}${'█'.repeat(Math.max(1, Math.min(to, barWidth) - from))}`;
  };
  const line = (name: string, startMs: number, endMs: number, tone: 'plain' | 'strong') => {
    const figure = (endMs - startMs).toFixed(1).padStart(8);
    return `             ${name.padEnd(9)}${figure} ms  ${paint(tone, bar(startMs, endMs))}`;
  };
  const phases = report.phases.filter((phase) => phase.endMs > phase.startMs);
  const zero = report.kind === 'crash' ? 'the last keepalive' : 'the request';
  return [
    '',
    `             From ${zero} (0) to the address on the other node, by its journal:`,
    ...phases.map((phase) => line(phase.name, phase.startMs, phase.endMs, 'plain')),
    line('client', since(outage.fromUs), since(outage.toUs), 'strong'),
    `             ${agreement(since(announcedUs), since(outage.toUs))}`,
    '',
  ];
}

function agreement(announcedMs: number, answeredMs: number): string {
  const apart = Math.abs(answeredMs - announcedMs);
  const both = `announced at ${announcedMs.toFixed(1)} ms, first answer to the client at ${answeredMs.toFixed(1)} ms`;
  if (apart <= agreementMs) return `The journal and the client agree: ${both} (${apart.toFixed(1)} ms apart).`;
  return `The journal and the client differ by ${apart.toFixed(1)} ms: ${both}.`;
}
