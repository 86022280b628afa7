/** The conditions that the gate adds to the evidence, and the types that keep every start behind it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, expectTypeOf, it } from 'vitest';
import type { Result } from '../../../../../src/core/base/result.ts';
import type { Operation } from '../../../../../src/core/node/agents.ts';
import type { NodeEffect } from '../../../../../src/core/node/effects.ts';
import type { Permit, StartEvidence } from '../../../../../src/core/node/evidence.ts';
import type { sendToGroup, startGroup } from '../../../../../src/core/node/groups/group-driver.ts';
import type { GroupState } from '../../../../../src/core/node/groups/group-state.ts';
import {
  type PeerFacts,
  permitArrival,
  permitKeep,
  permitPart,
  permitStart,
  type StartFacts,
} from '../../../../../src/core/node/ownership/gate.ts';
import { projectRoot } from '../../../../support/project-root.ts';
import { sourceFiles } from '../../../tidy/imports.ts';
import { facts, startFacts } from './gate-facts.ts';
import { explorePromotions, type PromotionSearch } from './promotion-model.ts';

const answerOf = (result: Result<Permit>) => (result.ok ? result.value.kind : result.problem.code);
const start = (changes: Partial<StartFacts>, peer: Partial<PeerFacts> = {}) =>
  answerOf(permitStart(startFacts({ group: facts({}, peer), ...changes })));
const keep = (changes: Partial<StartFacts>, peer: Partial<PeerFacts> = {}, readsReports = true) =>
  answerOf(permitKeep(startFacts({ group: facts({ ownState: 'unknown' }, peer), ...changes }), readsReports));

describe('a permit', () => {
  it('is refused for each condition, although there is evidence', () => {
    expect(start({})).toBe('peerConfirmedStopped');
    expect(start({ awaitsResources: true })).toBe('start-refused-resources-reserved');
    expect(start({ lacksInstance: true })).toBe('start-refused-no-instance');
    expect(start({ isBackingOff: true })).toBe('start-refused-backing-off');
  });

  const proof = { name: 'a', verified: true, peerGeneration: 5, requestedUs: 0, confirmedUs: 0 };
  it.each<[string, boolean, Partial<PeerFacts>]>([
    ['unprotected', false, { presence: 'silent' }],
    ['peerFenced', false, { presence: 'silent', proof: { ...proof, by: 'device', action: 'reset' } }],
    ['leaseEnded', false, { presence: 'silent', proof: { ...proof, by: 'witness', action: 'watchdog' } }],
    ['operator', true, { presence: 'silent', proof: { ...proof, by: 'operator', action: 'word' } }],
    ['peerShutDown', true, { presence: 'left' }],
    ['peerConfirmedStopped', true, {}],
  ])('on the evidence %s is issued to a node without a carrier: %s', (kind, isIssued, peer) => {
    for (const ask of [start, keep]) {
      expect(ask({}, peer)).toBe(kind);
      expect(ask({ isCutOff: true }, peer)).toBe(isIssued ? kind : 'start-refused-cut-off');
    }
  });

  it('to keep a group waits until a peer that reads reports has seen the probe', () => {
    expect(keep({ heldAtVersion: 5 }, { ack: 4 })).toBe('start-refused-probe-not-seen');
    expect(keep({ heldAtVersion: 5 }, { ack: 5 })).toBe('peerConfirmedStopped');
    expect(keep({ heldAtVersion: 5 }, { ack: 4 }, false)).toBe('peerConfirmedStopped');
    expect(keep({ heldAtVersion: 5 }, { ack: 4, presence: 'left' })).toBe('peerShutDown');
  });

  const fenced = { ...proof, by: 'device', action: 'reset' } as const;
  const leaseEnded = { ...proof, by: 'witness', action: 'watchdog' } as const;
  it.each<[string, Partial<PeerFacts>]>([
    ['start-refused-unknown-to-peer', { presence: 'up', statement: undefined }],
    ['start-refused-peer-refused', { isStalePeerAlive: true }],
    ['peerConfirmedStopped', { presence: 'up', isStalePeerAlive: true }],
    ['start-refused-unmanaged-at-peer', { mayRunUnmanaged: true, proof: leaseEnded }],
    ['peerFenced', { mayRunUnmanaged: true, proof: fenced }],
    ['peerFenced', { presence: 'never', generation: 0, proof: fenced }],
    ['start-refused-peer-not-fenced', { generation: 6, proof: fenced }],
    ['unprotected', { proof: { ...leaseEnded, action: 'none' } }],
    ['start-refused-peer-still-stopping', { guardian: 'stopping' }],
    ['guardianStopped', { guardian: 'stopped' }],
  ])('to start or keep in a pair with fencing gets the answer %s for %j', (expected, peer) => {
    for (const ask of [start, keep])
      expect(ask({}, { presence: 'silent', fencingRequired: true, ...peer })).toBe(expected);
  });

  it('is refused for the lack of evidence before the lack of a carrier', () => {
    expect(start({ group: facts({ mayAct: false }), isCutOff: true })).toBe('start-refused-not-member');
  });

  it('to keep a group needs no offer from an owner that reads reports, and records that', () => {
    const ofPeer = { statement: { ownership: 'stopped', owner: 'node0' } } as const;
    const kept = (peer: Partial<PeerFacts>) =>
      permitKeep(startFacts({ group: facts({ ownState: 'unknown' }, peer) }), true);
    expect(kept(ofPeer)).toHaveProperty('value.found', true);
    expect(kept({ presence: 'left' })).toEqual({ ok: true, value: { kind: 'peerShutDown', peerGeneration: 5 } });
    expect(keep({}, ofPeer, false)).toBe('start-refused-not-offered');
  });

  it('for an arrival needs a stopped group and a fresh report that it has migrated', () => {
    const arrive = (...[own, peer]: Parameters<typeof facts>) =>
      answerOf(permitArrival(facts(own, { statement: { ownership: 'migrated', owner: 'node1' }, ...peer })));
    expect(arrive()).toBe('migration');
    expect(arrive({ mayAct: false })).toBe('start-refused-not-member');
    expect(arrive({ ownState: 'running' })).toBe('start-refused-not-stopped-here');
    expect(arrive({}, { presence: 'silent' })).toBe('start-refused-no-fresh-report');
    expect(arrive({}, { fresh: false })).toBe('start-refused-no-fresh-report');
    expect(arrive({}, { statement: undefined })).toBe('start-refused-not-offered');
  });

  it('for part of a group is refused while the peer may run the group', () => {
    const held = { sinceUs: 0, first: undefined };
    expect(answerOf(permitPart('starting', held, false, false))).toBe('heldHere');
    expect(answerOf(permitPart('starting', held, true, false))).toBe('start-refused-may-run-at-peer');
  });

  it('is refused for a service that the terms of the lease do not cover', () => {
    const part = answerOf(permitPart('starting', { sinceUs: 0, first: undefined }, false, true));
    const answers = [start({ breaksLeaseTerms: true }), keep({ breaksLeaseTerms: true }), part];
    expect(answers).toEqual(Array(3).fill('start-refused-lease-terms'));
  });

  it('is made by no other file than the gate', () => {
    const casts = (file: string) => /\bas (\w+<)*Permit\b/.test(readFileSync(join(projectRoot, file), 'utf8'));
    expect(sourceFiles(projectRoot, ['src']).filter(casts)).toEqual(['src/core/node/ownership/gate.ts']);
  });
});

// The type checker evaluates these statements. A start without its permit, or a misspelt state, must not compile.
type StartEffect<Evidence> = { type: 'operation'; operation: Operation<'start'>; evidence: Evidence };
expectTypeOf<StartEffect<Permit>>().toExtend<NodeEffect>();
expectTypeOf<StartEffect<StartEvidence>>().not.toExtend<NodeEffect>();
expectTypeOf<StartEffect<undefined>>().not.toExtend<NodeEffect>();
expectTypeOf<Permit<'start'>>().toExtend<Parameters<typeof startGroup<'start'>>[3]>();
expectTypeOf<Permit<'arrival'>>().not.toExtend<Parameters<typeof startGroup<'start'>>[3]>();
expectTypeOf<{ type: 'start' }>().not.toExtend<Parameters<typeof sendToGroup>[2]>();
expectTypeOf<'filling'>().toExtend<GroupState['snapshot']['value']>();
expectTypeOf<'filing'>().not.toExtend<GroupState['snapshot']['value']>();

// A timeout cannot interrupt a synchronous search. It would only fail a finished one on a busy machine.
describe('every order of events', { timeout: 0 }, () => {
  const offers: PromotionSearch = { roles: 2, changes: 5, initial: 'stopped', events: ['offers'] };
  const elections: PromotionSearch = { roles: 2, changes: 4, initial: 'stopped', events: ['offers', 'elections'] };
  const boot: PromotionSearch = { roles: 2, changes: 5, initial: 'unknown', events: [] };
  const cleanups: PromotionSearch = { roles: 1, changes: 5, initial: 'stopped', events: ['offers', 'probes'] };
  const roleProbes: PromotionSearch = { roles: 2, changes: 4, initial: 'stopped', events: ['probes'] };

  it.each([
    ['offers of two roles', offers, 'promotes 1'],
    ['changes of the coordinator', elections, 'promotes 1'],
    ['the probes at the start of both daemons', boot, 'keeps 1'],
    ['probes of one resource at any time', cleanups, 'keeps 0'],
    ['probes of two roles at any time', roleProbes, 'keeps 1'],
  ])('leaves at most one primary with %s', (_, search, step) => {
    const { twoPrimaries, steps } = explorePromotions(search);
    expect(twoPrimaries).toBeUndefined();
    expect([...steps]).toEqual(expect.arrayContaining([`node1 ${step}`, `node2 ${step}`]));
  });

  const withoutRoles = (known: StartFacts) => ({ ...known, exclusiveRoles: [] });
  const withoutWithdrawals = (known: StartFacts) => ({
    ...known,
    exclusiveRoles: known.exclusiveRoles.map((role) => ({ ...role, withdrawnAtVersion: 0 })),
  });
  it.each([
    ['a promotion ignores the other role', offers, withoutRoles],
    ['a role that was found ignores the other role', boot, withoutRoles],
    ['a withdrawn offer of the other role needs no acknowledgement', offers, withoutWithdrawals],
    ['a probe needs no acknowledgement', cleanups, (known: StartFacts) => ({ ...known, heldAtVersion: 0 })],
  ])('includes two primaries if %s', (_, search, falsify) => {
    expect(explorePromotions({ ...search, falsify }).twoPrimaries).toBeDefined();
  });
});
