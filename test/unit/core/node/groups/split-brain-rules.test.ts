/** How a dispute begins and ends, one situation at a time. */
import { expect, it } from 'vitest';
import { resourceId } from '../../../../../src/core/node/groups/resource-lists.ts';
import {
  competingPeerStatement,
  republishHolds,
  settleDisputes,
} from '../../../../../src/core/node/groups/split-brain.ts';
import { unpublished } from '../../../../../src/core/node/ownership/ownership-record.ts';
import { node1, resourceOf } from '../lone-node.ts';
import {
  after,
  awaitsCib,
  type Change,
  dbIs,
  effectsOf,
  heartbeatPeer,
  logged,
  nodeWith,
  notFresh,
  nowUs,
} from '../node-changes.ts';
import type { GroupSituation } from './situation.ts';

const atPeer = { ownership: 'running' } as const;
const taken = { takenUnfenced: true, heldAtVersion: 1 };
const settled = (...changes: Change[]) => after(settleDisputes, ...changes);
const yields = (...changes: Change[]) => logged(settled(...changes)).includes('critical split-yielded');
const competitor = (groups: Record<string, GroupSituation>, change: Change = {}) => {
  const state = nodeWith({ groups }, change);
  return competingPeerStatement(state, state.groups[0]!)?.key;
};
const disputed = { set: { ...taken, disputedSinceUs: 5 } };

it('publishes again only the groups that start or run', () => {
  const version = (is: 'starting' | 'running' | 'stopping') =>
    after(republishHolds, dbIs(is, { set: taken })).groups[0]?.heldAtVersion;
  expect([version('starting'), version('running'), version('stopping')]).toEqual([unpublished, unpublished, 1]);
});

it('yields only to a fresh report', () => {
  const both = dbIs('running', { atPeer, set: taken });
  expect([yields(both), yields(both, notFresh)]).toEqual([true, false]);
});

it('disputes only a group that was taken without fencing until there is a CIB', () => {
  expect(yields(awaitsCib, dbIs('running', { atPeer, set: taken }))).toBe(true);
  expect(logged(settled(awaitsCib, dbIs('running', { atPeer })))).toEqual([]);
});

it('competes first with the same group, and then with an exclusive role that the peer holds', () => {
  expect(competitor({ db: { excludes: 'other', atPeer }, other: { atPeer } })).toBe('db');
  expect(competitor({ db: { excludes: 'other' }, other: { atPeer } })).toBe('other');
  expect(competitor({ db: { excludes: 'other' }, other: {} })).toBe('db');
});

it('competes with its resource under another name only if either node took it without fencing', () => {
  const resources = [{ id: resourceId(resourceOf('db')), reserved: false }];
  const renamed = (takenUnfenced: boolean): Change => ({
    report: { groups: [{ key: 'renamed', ...atPeer, owner: node1, takenUnfenced, resources }] },
  });
  expect(competitor({ db: { is: 'running' } }, renamed(true))).toBe('renamed');
  expect(competitor({ db: { is: 'running', set: taken } }, renamed(false))).toBe('renamed');
  expect(competitor({ db: { is: 'running' } }, renamed(false))).toBeUndefined();
});

it('yields to Heartbeat 3 at once, or a second after its return', () => {
  const yieldsAfter = (returnedUs?: number) =>
    yields(heartbeatPeer, dbIs('running', { atPeer }), { peer: { returnedUs } });
  expect([yieldsAfter(), yieldsAfter(nowUs - 1_000_000), yieldsAfter(nowUs - 999_999)]).toEqual([true, true, false]);
});

it('yields an active group to a peer that starts it behind a one-way link', () => {
  const latestReport = nodeWith(dbIs('stopped', { atPeer: { ownership: 'starting' } })).peer.report;
  const oneWay = { peer: { fresh: false, latestReport, notReceivingSinceUs: 0, notReceivingForUs: nowUs } };
  expect([dbIs('starting'), dbIs('running'), dbIs('stopping', disputed)].map((db) => yields(db, oneWay))).toEqual([
    true,
    true,
    false,
  ]);
});

it('ends a dispute and names the keeper once the peer is known not to hold the resource', () => {
  const keeper = (...changes: Change[]) => effectsOf(settled(...changes), 'log')[0]?.message.fields['keeper'];
  expect([keeper(dbIs('running', disputed)), keeper(dbIs('stopped', disputed))]).toEqual(['node1', 'node2']);
  expect(keeper(dbIs('running', { ...disputed, atPeer: { ownership: 'stopping' } }))).toBeUndefined();
  expect(keeper(dbIs('running', disputed), { report: { lists: 'other' } })).toBeUndefined();
});

it('keeps an active group marked as taken without fencing until a Pairbeat peer has acknowledged it', () => {
  const isMarked = (is: 'starting' | 'running' | 'stopped', change: Change = {}) =>
    settled(dbIs(is, disputed), { report: { ack: 0 } }, change).groups[0]?.takenUnfenced;
  expect([isMarked('starting'), isMarked('running')]).toEqual([true, true]);
  expect([
    isMarked('stopped'),
    isMarked('running', heartbeatPeer),
    isMarked('running', { report: { ack: 1 } }),
  ]).toEqual([false, false, false]);
});

it('logs a dispute once, and none for a clone instance or a group that is stopping already', () => {
  for (const db of [
    dbIs('running', { atPeer, set: { disputedSinceUs: 5 } }),
    dbIs('running', { atPeer, set: { isShared: true } }),
    dbIs('stopping', { atPeer, ...disputed }),
  ])
    expect(logged(settled(db))).toEqual([]);
});

it('ignores an exclusive role that the peer does not list', () => {
  expect(competitor({ db: { excludes: 'other' } })).toBe('db');
});

it('leaves a group that yields in crm mode to the stop order', () => {
  expect(settled(dbIs('running', { atPeer, set: taken })).groups[0]?.ownership).toBe('unknown');
});

it('yields behind a one-way link to an exclusive role or a renamed copy, but not to another resource', () => {
  const yieldsTo = (key: string, resource: string) => {
    const resources = [{ id: resourceId(resourceOf(resource)), reserved: false }];
    const latestReport = nodeWith(dbIs('stopped', { atPeer: { ...atPeer, key, resources } })).peer.report;
    return yields(dbIs('running', { excludes: 'role', set: taken }), {
      peer: { fresh: false, latestReport, notReceivingSinceUs: 0, notReceivingForUs: nowUs },
    });
  };
  expect([yieldsTo('role', 'role'), yieldsTo('renamed', 'db'), yieldsTo('web', 'web')]).toEqual([true, true, false]);
});
