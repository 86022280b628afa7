/** The verdict on a group that was found running, one situation at a time. */
import { expect, it } from 'vitest';
import { decideVerdict } from '../../../../../src/core/node/groups/probe-verdict.ts';
import { type GroupSituation, type NodeSituation, probeOf, situation } from './situation.ts';

const verdict = (db: GroupSituation, node: NodeSituation = {}, others: Record<string, GroupSituation> = {}) =>
  decideVerdict(...situation({ db: { found: {}, ...db }, ...others }, node), probeOf(db.found));

const address = { resource: '10.0.0.1' };
const late = { set: { nowUs: 300_000 } };
const unseen = { peer: { presence: 'never', fresh: false, report: undefined } } as const;
const silent = { peer: { presence: 'silent' } } as const;
const notFresh = { peer: { fresh: false } };
const foundToo = { ownership: 'unknown', probeResult: 'service' } as const;
const awaitsCib = { crm: 'none', options: { awaitsCib: true } } as const;

it('leaves only an unmanaged resource running on a node that leaves', () => {
  expect(verdict({}, { stage: 'leaving' })).toBe('release');
  expect(verdict({ isUnmanaged: true }, { stage: 'leaving' })).toBe('wait');
});

it("keeps an address that another machine answers for only if it is the cluster's copy and no takeover is possible", () => {
  const found = { conflict: true, isClusterCopy: true } as const;
  const unmanaged = { found: { ...found, wasUnmanaged: true } } as const;
  const joining = { ...unseen, stage: 'joining' } as const;
  expect(verdict({ found: { conflict: true } })).toBe('release');
  expect(verdict({ found })).toBe('keep');
  expect(verdict({ found }, joining)).toBe('release');
  expect(verdict(unmanaged, joining)).toBe('keep');
  for (const node of [notFresh, silent, { ...joining, ...late }]) expect(verdict(unmanaged, node)).toBe('release');
});

it('stops even the better copy with multiple-active=stop_start', () => {
  expect(verdict({ atPeer: foundToo, stopsBothCopies: true })).toBe('release');
});

it('stops a resource whose probe timed out unless it is unmanaged, and never adopts such a role', () => {
  const found = { hasTimedOut: true } as const;
  expect(verdict({ found })).toBe('release');
  expect(verdict({ found, isUnmanaged: true })).toBe('keep');
  expect(verdict({ found, isUnmanaged: true, roleOf: 'instance' })).toBe('wait');
  expect(verdict({ roleOf: 'instance' })).toBe('keep');
});

it('stops a deleted resource in crm mode, unless the configuration keeps it or is still unknown', () => {
  const deleted = { set: { wanted: undefined } };
  expect(verdict(deleted)).toBe('release');
  for (const node of [{ crm: { keepsRemoved: true } }, awaitsCib, { crm: 'none' }] as const)
    expect(verdict(deleted, node)).toBe('keep');
});

it("keeps a clone instance despite the peer's, but lets a renamed one take its new name first", () => {
  const former = { set: { isShared: true, wanted: undefined } };
  const renamed = { set: { formerGroups: [{ key: 'db', name: 'next', ids: [] }] } };
  const next = { resource: 'db', set: { isShared: true, isNew: true } };
  expect(verdict({ set: { isShared: true }, atPeer: { ownership: 'running' } })).toBe('keep');
  expect(verdict(former, { crm: { keepsRemoved: true } })).toBe('keep');
  expect(verdict(former, renamed, { next })).toBe('wait');
  expect(verdict({ set: { isShared: true } }, renamed, { next })).toBe('keep');
});

it('stops an unmanaged resource only for a fresh report that holds it', () => {
  const db = { isUnmanaged: true, atPeer: { ownership: 'running' } } as const;
  expect([verdict(db), verdict(db, silent), verdict(db, notFresh)]).toEqual(['release', 'keep', 'keep']);
});

it.each<[NodeSituation, string]>([
  [notFresh, 'wait'],
  [{ peer: { report: undefined } }, 'wait'],
  [unseen, 'keep'],
])('waits one deadtime for a report, and then spares only an address at the first start: %j', (node, spared) => {
  const firstStart = { ...node, set: { ...late.set, firstStart: true } };
  expect(verdict({}, node)).toBe('wait');
  expect(verdict(address, { ...node, ...late })).toBe('release');
  expect(verdict({}, firstStart)).toBe('release');
  expect(verdict(address, firstStart)).toBe(spared);
});

it('keeps an added group without the peer if the gate has evidence', () => {
  for (const node of [silent, { ...unseen, set: { nowUs: 10_000_000 } }]) {
    expect(verdict({}, node)).toBe('release');
    expect(verdict({ set: { isNew: false } }, node)).toBe('keep');
    expect(verdict({ set: { isNew: false, stopFailedAtPeer: true } }, node)).toBe('release');
  }
});

it('waits for a peer that does not list the group only in crm mode', () => {
  expect(verdict({ atPeer: 'unlisted' })).toBe('wait');
  expect(verdict({ atPeer: 'unlisted' }, { crm: 'none' })).toBe('release');
});

it('waits for the CIB if the peer runs a resource that was a clone under the previous daemon', () => {
  const set = { formerOrder: { db: { after: [], timeoutMs: 1000, isShared: true } } } as const;
  const db = { atPeer: { ownership: 'running' } } as const;
  expect(verdict(db, { ...awaitsCib, set })).toBe('wait');
  expect(verdict({}, { ...awaitsCib, set })).toBe('keep');
  expect([verdict(db, awaitsCib), verdict(db, { set })]).toEqual(['release', 'release']);
});

it.each<[GroupSituation, string, string]>([
  [{}, 'keep', 'keep'],
  [{ atPeer: { ownership: 'stopping' } }, 'release', 'release'],
  [{ atPeer: { ownership: 'running', staysRunning: true } }, 'wait', 'wait'],
  [{ atPeer: { ...foundToo, probeResult: 'probing' } }, 'wait', 'wait'],
  [{ atPeer: { ...foundToo, probeResult: 'nothing' } }, 'wait', 'wait'],
  [{ atPeer: { ...foundToo, ownership: 'stopping' } }, 'wait', 'wait'],
  [{ atPeer: foundToo }, 'wait', 'release'],
  [{ atPeer: foundToo, found: { isClusterCopy: true } }, 'wait', 'release'],
  [{ atPeer: foundToo, ...address }, 'wait', 'wait'],
  [{ atPeer: { ...foundToo, probeResult: 'address' } }, 'release', 'release'],
  [{ atPeer: { ...foundToo, copyRank: 'cluster' }, ...address }, 'release', 'release'],
  [{ atPeer: { ...foundToo, copyRank: 'failed' } }, 'wait', 'wait'],
])('decides on %j: %s on the owner, and %s on the other node', (db, onOwner, onOther) => {
  expect([verdict(db), verdict(db, { self: 'node2' })]).toEqual([onOwner, onOther]);
});

it("waits for the peer's stop only after it has won the tie-break or held the group without a gap", () => {
  const verdicts = (db: GroupSituation) =>
    (['unknown', 'stopping', 'running'] as const)
      .map((ownership) => verdict({ ...db, atPeer: { ownership } }))
      .join(' ');
  expect(verdicts({ found: { keepsHere: true } })).toBe('wait wait release');
  expect(verdicts({ found: { wasUnmanaged: true, isClusterCopy: true } })).toBe('wait wait release');
  expect(verdicts({ found: { wasUnmanaged: true } })).toBe('release release release');
  expect(verdicts({ found: { isClusterCopy: true } })).toBe('release release release');
});
