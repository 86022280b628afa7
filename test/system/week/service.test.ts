/** Tests the checks of `npm test -- week` for a healthy service, an idle node and lost writes. */
import { describe, expect, it } from 'vitest';
import { type Counters, missingIdleness } from './idle.ts';
import { missingHealth, missingService, type NodeView } from './service.ts';
import { longestGapMs, lostVisits } from './story/visitor.ts';
import { recoveryBound, timing } from './timing.ts';

const running = (...names: string[]): Map<string, string> => new Map(names.map((name) => [name, '7']));
const primary: NodeView = {
  name: 'node1',
  isAlive: true,
  hasAddress: true,
  isPromoted: true,
  running: running('db', 'cache', 'files', 'app'),
};
const secondary: NodeView = {
  name: 'node2',
  isAlive: true,
  hasAddress: false,
  isPromoted: false,
  running: running('db', 'cache', 'extra1'),
};
const committed = { revision: 7, extras: ['extra1'] };

describe('service', () => {
  it('is healthy when everything runs as committed', () => {
    expect(missingHealth([primary, secondary], committed)).toBeUndefined();
  });

  it.each<[string, Partial<NodeView>]>([
    ['hangs', { isAlive: false }],
    ['lacks the address', { hasAddress: false }],
    ['is not promoted', { isPromoted: false }],
    ['lacks a member of the group', { running: running('db', 'cache', 'files') }],
  ])('is missing when the primary %s', (_, change) => {
    expect(missingService([{ ...primary, ...change }, secondary])).toMatch(/^no node serves/);
  });

  it('is missing when it has not moved to the expected node', () => {
    expect(missingService([primary, secondary], 'node2')).toBe('node1 serves instead of node2');
  });

  it('is not healthy without a clone instance, or with a lost commit', () => {
    expect(missingHealth([primary, { ...secondary, running: running('db', 'extra1') }], committed)).toMatch(/clone/);
    expect(missingHealth([primary, secondary], { ...committed, revision: 8 })).toMatch(/8 was committed/);
    expect(missingHealth([primary, secondary], { ...committed, extras: [] })).toMatch(/extra1 was removed/);
    expect(missingHealth([primary, secondary], { ...committed, extras: ['extra1', 'extra2'] })).toMatch(
      /extra2 was added/,
    );
  });

  it.each(['deadtime', 'initdead', 'fenceDelay', 'fenceTimeout', 'operationTimeout', 'failureTimeout'] as const)(
    'may take longer with a longer %s',
    (name) => {
      expect(recoveryBound({ ...timing, [name]: timing[name] + 1000 })).toBeGreaterThan(recoveryBound(timing));
    },
  );
});

describe('idleness', () => {
  const before: Counters = { atMs: 5000, processes: '1 2 3', cpuMs: 900, packets: 400, logLines: 30 };
  const idle: Counters = { ...before, atMs: 7000, cpuMs: 980, packets: 416 };

  it('accepts keepalives and monitors', () => {
    expect(missingIdleness(before, idle)).toBeUndefined();
  });

  it.each<[Partial<Counters>, RegExp]>([
    [{ cpuMs: 2100 }, /^60.0 % of a core/],
    [{ packets: 500 }, /^50.0 packets/],
    [{ logLines: 32 }, /^1.0 log lines/],
    [{ processes: '1 2 4' }, /processes/],
  ])('reports %o', (change, complaint) => {
    expect(missingIdleness(before, { ...idle, ...change })).toMatch(complaint);
  });
});

describe('the visits of the story', () => {
  const visits = ['node1', undefined, undefined, 'node2', 'node2'].map((servedBy, number) => ({
    number,
    endedAtMs: 1000 * number,
    servedBy,
  }));

  it('measure a gap across failed requests', () => {
    expect(longestGapMs(visits)).toBe(3000);
  });

  it('count as lost only if they were confirmed', () => {
    expect(lostVisits(visits, new Set([0, 1, 4]))).toEqual([3]);
  });
});
