/** Checks that the chart of docs/reference/performance.md matches its table. `UPDATE_GOLDEN=1` draws it again. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expectGolden } from '../../support/golden.ts';
import { projectRoot } from '../../support/project-root.ts';
import { drawChart, readChart } from './outage-chart.ts';

const pageWith = (cell: string): string =>
  `| Product | Timers | Crash, ms | Failback, ms |\n|---|---|---|---|\n| One | 2 s | ${cell} | 2 (1 to 3) |\n\n| Other |\n`;

it('docs/images/outages.svg shows the first table of the page on performance', () => {
  const page = readFileSync(join(projectRoot, 'docs/reference/performance.md'), 'utf8');
  expectGolden(join(projectRoot, 'docs/images/outages.svg'), drawChart(readChart(page)));
});

it('reads the first column of times in the first table', () => {
  expect(readChart(pageWith('1,200 (900.5 to 2,000)'))).toEqual({
    title: 'Crash',
    bars: [{ label: 'One', medianMs: 1200, minMs: 900.5, maxMs: 2000 }],
  });
});

it('refuses a row without a figure', () => {
  expect(() => readChart(pageWith('unknown'))).toThrow('The row "One" has no figure');
});
