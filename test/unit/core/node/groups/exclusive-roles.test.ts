/** The rules for two Promoted roles, `a` and `b`, that exclude each other. */
import { describe, expect, it } from 'vitest';
import { mayOffer, yieldsToExclusiveRole } from '../../../../../src/core/node/groups/exclusive-roles.ts';
import type { Probe } from '../../../../../src/core/node/groups/group-state.ts';
import { decideVerdict } from '../../../../../src/core/node/groups/probe-verdict.ts';
import type { CopyRank } from '../../../../../src/core/node/ownership/report-state.ts';
import { type GroupSituation, type NodeSituation, probeOf, situation } from './situation.ts';

it.each<[GroupSituation, boolean]>([
  [{}, true],
  [{ is: 'offered' }, false],
  [{ atPeer: { ownership: 'stopping' } }, false],
  [{ set: { stopFailedAtPeer: true } }, false],
])('if the other role is %j, a role may be offered: %s', (b, expected) => {
  expect(mayOffer(...situation({ a: { excludes: 'b' }, b, unrelated: { is: 'running' } }))).toBe(expected);
});

describe('a role that a probe has found', () => {
  const yields = (a: GroupSituation, b: GroupSituation = {}, node: NodeSituation = {}) =>
    yieldsToExclusiveRole(...situation({ b: { excludes: 'a', found: {}, ...b }, a }, node));

  it.each(['starting', 'running', 'stopFailed'] as const)('yields to one that is %s on either node', (is) => {
    expect([yields({ is }), yields({ atPeer: { ownership: is } })]).toEqual([true, true]);
  });

  it('yields to one that is on offer', () => expect(yields({ is: 'offered' })).toBe(true));

  it('does not yield to one that is stopping or still being probed, or whose state may be outdated', () => {
    expect(yields({ is: 'stopping' })).toBe(false);
    expect(yields({ found: { running: [] } }, { found: { unconfirmed: [0] } })).toBe(false);
    expect(yields({ atPeer: { ownership: 'running', staysRunning: true } })).toBe(false);
    expect(yields({ atPeer: { ownership: 'running' } }, {}, { peer: { presence: 'silent' } })).toBe(false);
    expect(yields({ is: 'running' }, { isUnmanaged: true })).toBe(false);
  });
});

describe.each([
  ['a', 'b'],
  ['b', 'a'],
])('if probes find both %s and %s promoted', (first, second) => {
  const probes: Record<CopyRank, Partial<Probe>> = {
    failed: { unconfirmed: [0] },
    stray: {},
    cluster: { isClusterCopy: true },
  };
  const here = (rank: CopyRank): GroupSituation => ({ found: probes[rank] });
  const atPeer = (copyRank: CopyRank): GroupSituation => ({
    atPeer: { ownership: 'unknown', probeResult: 'service', copyRank },
  });

  function stays(self: 'node1' | 'node2', key: string, rank: CopyRank, other: GroupSituation): boolean {
    const excludes = key === first ? second : first;
    const groups = { [key]: { excludes, ...here(rank) }, [excludes]: other };
    return decideVerdict(...situation(groups, { self }), probeOf(probes[rank])) !== 'release';
  }

  it.each<[CopyRank, CopyRank, boolean]>([
    ['cluster', 'stray', true],
    ['stray', 'cluster', false],
    ['failed', 'stray', false],
    ['stray', 'stray', true],
  ])('exactly one stays of a %s copy on the coordinator and a %s copy on its peer', (one, two, isFirst) => {
    expect([stays('node1', first, one, atPeer(two)), stays('node2', second, two, atPeer(one))]).toEqual([
      isFirst,
      !isFirst,
    ]);
  });

  it.each<[CopyRank, CopyRank, boolean]>([
    ['cluster', 'stray', true],
    ['failed', 'stray', false],
    ['stray', 'stray', first === 'a'],
  ])('exactly one stays of a %s and a %s copy on the same node', (one, two, isFirst) => {
    expect([stays('node1', first, one, here(two)), stays('node1', second, two, here(one))]).toEqual([
      isFirst,
      !isFirst,
    ]);
  });
});
