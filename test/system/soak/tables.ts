/** Formats the samples and trends of a soak. */
import { trendsOf } from './growth.ts';
import type { Sample } from './sample.ts';

type Row = readonly (string | number)[];

const minutes = (seconds: number): string => (seconds / 60).toFixed(1);
const mib = (kiB: number): string => (kiB / 1024).toFixed(2);

/** Returns a table of the processes, and one of the disk use. */
function sampleTables(samples: readonly Sample[]): string {
  const ofNodes = samples
    .flatMap(({ seconds, rounds, nodes }) => nodes.map((node) => ({ ...node, when: [minutes(seconds), rounds] })))
    .sort((one, other) => one.node.localeCompare(other.node));
  const processes = ofNodes.flatMap(({ node, when, processes }) =>
    processes.map(({ program, ageSeconds, pssKiB, anonymousKiB, descriptors, threads }): Row => {
      return [`${node} ${program}`, ...when, minutes(ageSeconds), mib(pssKiB), mib(anonymousKiB), descriptors, threads];
    }),
  );
  processes.sort(([one], [other]) => String(one).localeCompare(String(other)));
  const disks = ofNodes.map(({ node, when, stateKiB, journalKiB, runKiB, logsKiB }): Row => {
    return [node, ...when, ...[stateKiB, journalKiB, runKiB, logsKiB].map(mib)];
  });
  return [
    table(
      ['process', 'minute', 'rounds', 'age (min)', 'PSS (MiB)', 'anonymous (MiB)', 'descriptors', 'threads'],
      processes,
    ),
    table(['disk (MiB)', 'minute', 'rounds', 'state', 'journal', '/run', 'logs'], disks),
  ].join('\n\n');
}

/** Returns the first and the last sample, and the trends. */
export function summaryOf(samples: readonly Sample[]): string {
  const marks = [samples[0], samples.at(-1)];
  const trends = trendsOf(samples).map(({ subject, samples, rise, allowed }) => [
    subject,
    samples,
    rise ?? '-',
    allowed,
  ]);
  return [
    sampleTables(samples.filter((sample) => marks.includes(sample))),
    table(['subject', 'samples', 'rise', 'allowed'], trends),
  ].join('\n\n');
}

function table(head: Row, body: readonly Row[]): string {
  const rows = [head, ...body].map((row) => row.map(String));
  const widths = head.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  const pad = (cell: string, column: number): string => cell[column === 0 ? 'padEnd' : 'padStart'](widths[column]!);
  return rows.map((row) => row.map(pad).join('  ')).join('\n');
}
