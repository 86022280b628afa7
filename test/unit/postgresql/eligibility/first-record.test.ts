import { expect, it } from 'vitest';
import { type Copy, firstRecord } from '../../../../src/postgresql/eligibility/first-record.ts';

const primary = { kind: 'primary', systemId: '1', timeline: 2, checkpoint: '100' } as const;
const standby = { ...primary, kind: 'standby', end: '200' } as const;

it.each<[string, Copy, Copy, string[]]>([
  ['data on one node', { kind: 'empty' }, primary, ['b']],
  ['no data', { kind: 'empty' }, { kind: 'empty' }, []],
  ['an unreadable directory', { kind: 'unusable' }, primary, []],
  ['a primary and its standby', { ...standby, checkpoint: '99' }, primary, ['b']],
  ['a standby with a later checkpoint', { ...standby, checkpoint: '101' }, primary, []],
  ['a standby on a later timeline', { ...standby, timeline: 3 }, primary, []],
  ['a standby of another database', { ...standby, systemId: '2' }, primary, []],
  ['two primaries', primary, { ...primary, timeline: 3 }, []],
  ['two equal standbys', standby, standby, ['a']],
  ['a standby that is ahead', standby, { ...standby, end: '1000' }, ['b']],
  ['a standby that still replays', standby, { ...standby, end: undefined }, []],
  ['standbys on different timelines', standby, { ...standby, timeline: 3 }, []],
])('chooses the first primary with %s', (_name, one, other, expected) => {
  const [a, b] = [
    { node: 'a', copy: one },
    { node: 'b', copy: other },
  ];
  const chosen = (
    [
      [a, b],
      [b, a],
    ] as const
  ).filter(([own, peer]) => firstRecord(own, { ...peer, record: firstRecord(peer, own) })?.standing === 'alone');
  expect(chosen.map(([{ node }]) => node)).toEqual(expected);
});
