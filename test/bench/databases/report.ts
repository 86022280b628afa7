/** Formats the results of `npm run bench -- databases` as Markdown tables. */
import { summarize } from '../statistics.ts';
import type { Timing } from './phases.ts';
import type { Measurement, Trial } from './rounds.ts';

type Runs = readonly Measurement[];

const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;

const titleOf = ({ event, megabytes, changedMegabytes }: Trial): string =>
  `${event}, ${megabytes} MB${changedMegabytes > 0 ? `, ${changedMegabytes} MB changed` : ''}`;

function range(values: readonly number[]): string {
  const { medianMs, minMs, maxMs } = summarize(values);
  return `${Math.round(medianMs)} (${Math.round(minMs)} to ${Math.round(maxMs)})`;
}

/** The ratio of the medians, and the ratios of the most and the least favourable pair of runs. */
function ratio(ours: readonly number[], theirs: readonly number[]): string {
  const [our, their] = [summarize(ours), summarize(theirs)];
  const ratios = [our.medianMs / their.medianMs, our.minMs / their.maxMs, our.maxMs / their.minMs];
  const [median, lowest, highest] = ratios.map((value) => value.toFixed(2));
  return `${median} (${lowest} to ${highest})`;
}

function table(title: string, all: Runs): string {
  const products = [...new Set(all.map(({ product }) => product))];
  const columns = products.map((name) => all.filter(({ product }) => product === name));
  const ours = columns[products.indexOf('Pairbeat')];
  const line = (name: string, cell: (runs: Runs) => string): string => row([name, ...columns.map(cell)]);
  const section = (name: string, field: 'outage' | 'redundancy'): string[] => {
    const totals = (runs: Runs): number[] => runs.map((run) => run[field].ms);
    const share = (phase: string, runs: Runs): string =>
      runs.some((run) => run[field].phases.has(phase))
        ? range(runs.map((run) => run[field].phases.get(phase) ?? 0))
        : '';
    const phases = new Set(all.flatMap((run) => [...run[field].phases.keys()]));
    return [
      line(`**${name}**`, (runs) => range(totals(runs))),
      line("Pairbeat's as a ratio", (runs) => (ours && runs !== ours ? ratio(totals(ours), totals(runs)) : '')),
      ...[...phases].map((phase) => line(phase, (runs) => share(phase, runs))),
    ];
  };
  const total = (runs: Runs, field: 'lost' | 'acknowledged'): number => runs.reduce((sum, run) => sum + run[field], 0);
  return [
    row([`${title}; ms`, ...products]),
    line('---', () => '---'),
    ...section('outage', 'outage'),
    ...section('until redundant', 'redundancy'),
    line('**lost writes**', (runs) => `${total(runs, 'lost')} of ${total(runs, 'acknowledged')}`),
  ].join('\n');
}

export function report(all: Runs): string {
  const runsOf = (title: string): Runs => all.filter(({ trial }) => titleOf(trial) === title);
  return [...new Set(all.map(({ trial }) => titleOf(trial)))].map((title) => table(title, runsOf(title))).join('\n\n');
}

export function progressLines({ product, trial, outage, redundancy, lost }: Measurement): string {
  const describe = ({ ms, phases }: Timing): string =>
    `${Math.round(ms)} ms (${[...phases].map(([name, share]) => `${name} ${Math.round(share)}`).join('; ')})`;
  return `${product}, ${titleOf(trial)}: ${lost} writes lost\n  outage ${describe(outage)}\n  redundant after ${describe(redundancy)}`;
}
