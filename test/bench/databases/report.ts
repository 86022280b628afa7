/** Formats the results of `npm run bench -- databases` as Markdown tables. */
import { summarize } from '../statistics.ts';
import { events, type Outage } from './rounds.ts';

const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;

function range(values: readonly number[]): string {
  const { medianMs, minMs, maxMs } = summarize(values);
  return `${Math.round(medianMs)} (${Math.round(minMs)} to ${Math.round(maxMs)})`;
}

/** The ratio of the medians, and the ratios of the most and the least favourable pair of runs. */
function ratio(ours: readonly Outage[], theirs: readonly Outage[]): string {
  if (ours.length === 0 || ours[0]!.product === theirs[0]!.product) return '';
  const [our, their] = [summarize(ours.map(({ ms }) => ms)), summarize(theirs.map(({ ms }) => ms))];
  const ratios = [our.medianMs / their.medianMs, our.minMs / their.maxMs, our.maxMs / their.minMs];
  const [median, lowest, highest] = ratios.map((value) => value.toFixed(2));
  return `${median} (${lowest} to ${highest})`;
}

function table(event: string, outages: readonly Outage[]): string {
  const products = [...new Set(outages.map(({ product }) => product))];
  const columns = products.map((name) => outages.filter(({ product }) => product === name));
  const ours = outages.filter(({ product }) => product === 'Pairbeat');
  const line = (title: string, cell: (runs: readonly Outage[]) => string): string => row([title, ...columns.map(cell)]);
  const phaseLine = (name: string): string =>
    line(name, (runs) =>
      runs.some(({ phases }) => phases.has(name)) ? range(runs.map(({ phases }) => phases.get(name) ?? 0)) : '',
    );
  const total = (runs: readonly Outage[], field: 'lost' | 'acknowledged'): number =>
    runs.reduce((sum, run) => sum + run[field], 0);
  return [
    row([`${event}, ms`, ...products]),
    line('---', () => '---'),
    ...[...new Set(outages.flatMap(({ phases }) => [...phases.keys()]))].map(phaseLine),
    line('outage', (runs) => range(runs.map(({ ms }) => ms))),
    line("Pairbeat's outage as a ratio", (runs) => ratio(ours, runs)),
    line('lost writes', (runs) => `${total(runs, 'lost')} of ${total(runs, 'acknowledged')}`),
  ].join('\n');
}

export function report(outages: readonly Outage[]): string {
  return events
    .map((name) =>
      table(
        name,
        outages.filter(({ event }) => event === name),
      ),
    )
    .join('\n\n');
}

export function progressLine({ product, event, ms, phases, lost }: Outage): string {
  const parts = [...phases].map(([name, share]) => `${name} ${Math.round(share)}`);
  return `${product}, ${event}: ${Math.round(ms)} ms (${parts.join(', ')}), ${lost} writes lost`;
}
