import { describe, expect, it } from 'vitest';
import { expiredSets } from '../../../../src/postgresql/rejoin/diverged-wal.ts';
import { choosePlan, isRewindImpossible } from '../../../../src/postgresql/rejoin/plan.ts';
import { formatLsn } from '../../../../src/postgresql/server/lsn.ts';
import {
  compareHistories,
  type History,
  parseHistory,
  segmentFileName,
} from '../../../../src/postgresql/server/timelines.ts';

/** Takes the end of each timeline, by its number. */
function history(ends: Readonly<Record<number, number | undefined>>): History {
  const entries = Object.entries(ends).map(([timeline, end]) => [Number(timeline), BigInt(end!)] as const);
  const lines = entries.slice(0, -1).map(([timeline, end]) => `${timeline}\t${formatLsn(end)}\tno recovery target\n`);
  return parseHistory(lines.join('\n'), ...entries.at(-1)!);
}

describe('the comparison of WAL histories', () => {
  it.each([
    ['a lagging replica', { 1: 50 }, { 1: 90 }, 'behind', 50],
    ['a planned move', { 1: 50 }, { 1: 50, 2: 90 }, 'behind', 50],
    ['several missed promotions', { 1: 40 }, { 1: 50, 2: 60, 3: 90 }, 'behind', 40],
    ['a crash with unsent WAL', { 1: 51 }, { 1: 50, 2: 90 }, 'diverged', 50],
    ['an abandoned timeline', { 1: 50, 2: 70 }, { 1: 60, 3: 90 }, 'diverged', 50],
    ['one number for two timelines', { 1: 50, 2: 70 }, { 1: 60, 2: 90 }, 'conflicting', 50],
    ['a primary that was restored from a backup', { 1: 90 }, { 1: 50 }, 'conflicting', 50],
    ['a standby that was promoted manually', { 1: 50, 2: 60 }, { 1: 90 }, 'conflicting', 50],
  ])('recognises %s', (_, local, primary, relation, common) => {
    expect(compareHistories(history(local), history(primary))).toEqual({ relation, common: BigInt(common) });
  });

  it('reads the segment of a promotion from the newer timeline', () => {
    const promoted = history({ 1: 0x1_0300_0100, 10: 0x2_0000_0000 });
    expect(segmentFileName(promoted, 0x1_0300_0000n, 2 ** 24)).toBe('0000000A0000000100000003');
    expect(segmentFileName(promoted, 0x1_02ff_ffffn, 2 ** 24)).toBe('000000010000000100000002');
  });
});

describe('the method of a rejoin', () => {
  it.each([
    ['behind', 'equal', false, { method: 'follow' }],
    ['diverged', 'equal', false, { method: 'rewind' }],
    ['behind', 'removed', false, { method: 'copy', isUnique: false }],
    ['diverged', 'removed', false, { method: 'copy', isUnique: true }],
    ['behind', 'different', false, { method: 'copy', isUnique: true }],
    ['diverged', 'different', false, { method: 'copy', isUnique: true }],
    ['conflicting', 'equal', false, { method: 'copy', isUnique: true }],
    ['behind', 'equal', true, { method: 'copy', isUnique: true }],
  ] as const)('is chosen for a history that is %s, with %s WAL (damaged: %s)', (relation, wal, isDamaged, plan) => {
    expect(choosePlan(relation, wal, isDamaged)).toMatchObject(plan);
  });

  it.each([
    ['could not find previous WAL record at 0/3000060', true],
    ['target server needs to use either data checksums or "wal_log_hints = on"', true],
    ['could not fetch file list: server closed the connection unexpectedly', false],
    ['permission denied for function pg_read_binary_file', false],
  ])('falls back to a copy after "%s": %s', (error, expected) => {
    expect(isRewindImpossible(`pg_rewind: connected to server\npg_rewind: error: ${error}`)).toBe(expected);
  });
});

describe('saved WAL', () => {
  const expired = (sizes: number[], limit: number): number[] =>
    expiredSets(
      sizes.map((bytes, index) => ({ bytes, index })),
      limit,
    ).map(({ index }) => index);

  it('expires by number and by size, except for the newest set', () => {
    expect(expired(new Array(12).fill(1), 100)).toEqual([0, 1]);
    expect(expired([10, 60, 40], 100)).toEqual([0]);
    expect(expired([10, 500], 100)).toEqual([0]);
  });
});
