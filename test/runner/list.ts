/** Prints the tables of suites and benchmarks. */
import { formatTable } from '../../src/demo/lab/table.ts';
import { requirements } from './requirements.ts';
import type { Benchmark, Suite } from './suite.ts';

export function listSuites(suites: readonly Suite[]): string {
  const rows = suites.flatMap(({ name, tier, needs = [], someNeed = [], purpose, program }) => {
    const all = [...needs, ...someNeed.map((need) => `(${need})`)];
    const parts = Object.entries(program.kind === 'parts' ? program.parts : {});
    return [
      [name, tier, purpose, all.join(' ')],
      ...parts.map(([part, own]) => [`${name} ${part}`, '', own.purpose, own.needs?.join(' ') ?? '']),
    ];
  });
  return [
    textTable(['SUITE', 'TIER', 'PURPOSE', 'NEEDS'], rows),
    'The gate includes the ci tier, which includes the quick tier. Only some tests need a requirement in parentheses.',
    'A row without a tier is a part of the suite above it, and can run alone.',
    listRequirements(),
  ].join('\n\n');
}

export function listBenchmarks(benchmarks: readonly Benchmark[]): string {
  const rows = benchmarks.map(({ name, purpose, needs = [] }) => [name, purpose, needs.join(' ')]);
  return `${textTable(['BENCHMARK', 'MEASURES', 'NEEDS'], rows)}\n\n${listRequirements()}`;
}

function textTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  return formatTable(header, rows, header.length);
}

function listRequirements(): string {
  const rows = Object.entries(requirements).map(([name, { purpose, files = {} }]) => [
    name,
    purpose,
    [...new Set(Object.values(files))].join(' '),
  ]);
  return textTable(['REQUIREMENT', 'MEANING', 'DEBIAN PACKAGES'], rows);
}
