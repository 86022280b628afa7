/** Checks that this checkout has every command, flag, code, verb and directive of the frozen releases. */
import { beforeAll, describe, expect, it } from 'vitest';
import { productFile } from '../../../src/io/system/product-files.ts';
import { departures } from './departures.ts';
import { type Fact, fieldFacts, formatFacts, metricFacts, missingFrom, parseFacts } from './facts.ts';
import { frozenFacts, recordedFacts, releases } from './releases.ts';
import { releasesWith, scenarios } from './scenarios.ts';
import { readTables } from './tables.ts';

describe('the tables of this checkout', () => {
  let present: ReadonlySet<Fact>;
  beforeAll(async () => {
    present = await readTables({ root: productFile('.'), fileOf: (module) => productFile(`src/${module}.ts`) });
  });

  it.each(releases)('have everything of release %s', (release) => {
    const frozen = frozenFacts(release, 'tables');
    expect(frozen).not.toEqual([]);
    expect(missingFrom(present, frozen)).toEqual([]);
  });

  it('have no departure that is not needed', () => {
    const recorded = [
      ...releases.flatMap((release) => recordedFacts(release, 'tables')),
      ...scenarios.flatMap((one) => releasesWith(one).flatMap((release) => recordedFacts(release, one.name))),
    ];
    expect(missingFrom(recorded, [...departures])).toEqual([]);
    expect([...departures].filter((fact) => present.has(fact))).toEqual([]);
  });
});

describe('the comparison', () => {
  const node = { name: 'node1', weight: 100 };
  const frozen = parseFacts(formatFacts(fieldFacts('status', { nodes: [node], alarms: ['disk'] })));
  const missingIn = (answer: object): Fact[] => missingFrom(fieldFacts('status', answer), frozen);

  it('accepts new fields and other values', () => {
    expect(missingIn({ nodes: [{ name: 'other', weight: 1, site: '' }], alarms: ['link'], more: true })).toEqual([]);
  });

  it.each([
    ['a removed field', { nodes: [{ name: 'node1' }], alarms: ['disk'] }, 'status .nodes[] | weight:number'],
    ['a renamed field', { nodes: [{ id: 'node1', weight: 1 }], alarms: ['disk'] }, 'status .nodes[] | name:string'],
    ['another type', { nodes: [{ ...node, weight: '100' }], alarms: ['disk'] }, 'status .nodes[] | weight:number'],
    [
      'a field that has become null',
      { nodes: [{ ...node, name: null }], alarms: ['disk'] },
      'status .nodes[] | name:string',
    ],
    ['another type of element', { nodes: [node], alarms: [{ code: 'disk' }] }, 'status .alarms | []:string'],
  ])('reports %s', (_, answer, fact) => {
    expect(missingIn(answer)).toEqual([fact]);
  });

  it('reports a metric with another type, and a renamed label', () => {
    const before = metricFacts('page', '# TYPE up gauge\nup{node="a, b=\\"c\\"",link="eth0"} 1\n');
    const after = metricFacts('page', '# TYPE up counter\nup{peer="a",link="eth0",more="1"} 1\n');
    expect(missingFrom(after, before)).toEqual(['page | up:gauge', 'page | up{node}']);
  });
});
