/** The peer's presence and reports, one situation at a time. */
import { expect, it } from 'vitest';
import {
  heardByDetour,
  isOfPeer,
  peerDoesNotHearUs,
  peerHeard,
  peerLeft,
  peerMessage,
  peerSilent,
  settleMembership,
} from '../../../../../src/core/node/membership/membership.ts';
import type { OwnershipState } from '../../../../../src/core/node/ownership/ownership-state.ts';
import { encodeReport } from '../../../../../src/core/node/ownership/report.ts';
import type { GroupStatement, Report } from '../../../../../src/core/node/ownership/report-state.ts';
import { unmanagedAtPeer } from '../../../../../src/core/node/ownership/unmanaged-at-peer.ts';
import { type NodeState, stageOf, waitsUntilUs } from '../../../../../src/core/node/state.ts';
import { type Message, messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { node1, node2, uuids } from '../lone-node.ts';
import {
  after,
  alarmsOf,
  asking,
  byOperator,
  type Change,
  dbIs,
  heartbeatPeer,
  joining,
  justBooted,
  later,
  leased,
  logged,
  nodeWith,
  noFencing,
  notFresh,
  nowUs,
  proven,
  silent,
  unheard,
} from '../node-changes.ts';

const departedEarlier: Change = { peer: { presence: 'left', uuid: '' } };
const eventOf = (message: Message, generation = 50) =>
  ({ type: 'message', nowUs, from: node2, generation, message, linkViewVersion: 1 }) as const;
const keptRunning = { ownership: 'running', staysRunning: true } as const;

function deliver(state: NodeState, db: Partial<GroupStatement>, more: Partial<Report> = {}): NodeState {
  const groups = [{ key: 'db', ownership: 'stopped', takenUnfenced: false, owner: node1, ...db } as const];
  const report = encodeReport({ version: 2, ack: 1, ackGeneration: 100, stage: 'member', groups, ...more });
  peerMessage(state, eventOf({ fields: [{ name: 'pbto', value: '64' }, ...report] }));
  return state;
}

it('warns of a returning peer with the length of its silence', () => {
  const state = nodeWith(silent, { peer: { silentSinceUs: nowUs - 5000 } });
  peerHeard(state, {
    type: 'peerHeard',
    nowUs,
    node: node2,
    uuid: uuids.node2,
    generation: 50,
    returning: true,
    linkViewVersion: 1,
  });
  expect(state.effects).toMatchObject([{ level: 'warning', message: { fields: { silentMs: 5 } } }]);
});

it('ignores a second silence only after a fencing', () => {
  const event = {
    type: 'peerSilent',
    nowUs,
    node: node2,
    lastHeardUs: 0,
    deadtimeMs: 300,
    linkViewVersion: 1,
  } as const;
  const counts = asking((state) => peerSilent(state, event));
  expect([counts(silent, proven()), counts(silent), counts(proven())]).toEqual([false, true, true]);
});

it('waits for a peer that does not hear this node, even after an inherited shutdown, but not with a witness', () => {
  expect(waitsUntilUs(after(peerDoesNotHearUs, departedEarlier))).toEqual(nowUs + 600_000);
  expect(waitsUntilUs(after(peerDoesNotHearUs, unheard, leased()))).toBeLessThan(nowUs);
});

it('raises no second alarm if the peer rejects the generation of this node', () => {
  expect(alarmsOf(after(peerDoesNotHearUs, unheard, { alarm: 'own-state-is-old' }))).toEqual(['own-state-is-old']);
});

it('reports dead heartbeat links, and their return only if the peer is up', () => {
  const reported = (alone: boolean, change: Change) => {
    const state = nodeWith(change);
    heardByDetour(state, { type: 'detour', nowUs, node: node2, links: [], alone });
    return [...alarmsOf(state), ...logged(state)];
  };
  expect(reported(true, unheard)).toEqual(['heartbeat-links-dead', 'error heartbeat-links-dead']);
  expect(reported(false, { alarm: 'heartbeat-links-dead' })).toEqual(['notice heartbeat-links-back']);
  expect(reported(false, silent)).toEqual([]);
});

it('attributes a message only to the known incarnation of a peer that is up', () => {
  const isOf = (generation: number, change: Change = {}) =>
    isOfPeer(nodeWith(change), eventOf({ fields: [] }, generation));
  expect([isOf(50), isOf(49), isOf(50, silent)]).toEqual([true, false, false]);
});

it('no longer trusts the last report after a short status, and logs nothing', () => {
  const state = nodeWith();
  expect(peerMessage(state, eventOf(messageOf('status', { pbver: '1', pbshort: '1' })))).toBe(false);
  expect([state.peer.fresh, logged(state)]).toEqual([false, []]);
});

it('logs a plain shutdown of a peer that leaves nothing running', () => {
  expect(logged(after((state) => peerLeft(state, messageOf('shutdone', {}))))).toEqual(['notice peer-left']);
});

it('joins on inherited evidence after three keepalives, or when the wait is over', () => {
  const stage = (...changes: Change[]) => stageOf(after(settleMembership, joining, justBooted, unheard, ...changes));
  for (const evidence of [proven(), departedEarlier])
    expect([stage(evidence), stage(evidence, later(300_000))]).toEqual(['joining', 'member']);
  expect(stage(proven(), { alarm: 'peer-does-not-hear-us' }, later(600_000))).toBe('member');
});

it('joins at once if the peer is confirmed off during the wait', () => {
  const confirmed = proven({ ...byOperator, confirmedUs: nowUs });
  expect(stageOf(after(settleMembership, joining, justBooted, unheard, confirmed))).toBe('member');
});

it('does not join its peer before the first lease', () => {
  expect(stageOf(after(settleMembership, joining, leased({ isValid: false })))).toBe('joining');
});

it('warns of joining alone only if that permits starts without evidence', () => {
  const log = (...changes: Change[]) => logged(after(settleMembership, joining, ...changes));
  expect([log(), log(unheard, noFencing)]).toEqual([['notice joined'], ['warning joined-alone']]);
  expect([log(unheard), log(departedEarlier, noFencing)]).toEqual([[], []]);
});

it('accepts a repeated report, but none from Heartbeat 3', () => {
  expect(deliver(nodeWith(notFresh), {}, { version: 1 }).peer.fresh).toBe(true);
  expect(deliver(nodeWith(notFresh, heartbeatPeer), {}).peer.fresh).toBe(false);
});

it('learns of unmanaged resources from the latest report, even if it is meant for another incarnation', () => {
  const state = deliver(nodeWith(), {}, { version: 3, ackGeneration: 99 });
  expect(unmanagedAtPeer(deliver(state, keptRunning, { version: 2, ackGeneration: 99 }))).toEqual([]);
  expect(unmanagedAtPeer(deliver(state, keptRunning, { version: 4, ackGeneration: 99 }))).toEqual(['db']);
  expect(unmanagedAtPeer(deliver(state, {}, { version: 3 }))).toEqual(['db']);
  expect(unmanagedAtPeer(deliver(state, {}, { version: 5 }))).toEqual([]);
  expect(unmanagedAtPeer(deliver(state, keptRunning, { version: 6 }))).toEqual(['db']);
});

it('does not rebuild the list of unmanaged resources for an unchanged report', () => {
  const state = deliver(nodeWith(), keptRunning);
  const record = state.crm?.unmanagedAtPeer;
  expect(deliver(state, keptRunning).crm?.unmanagedAtPeer).toBe(record);
});

const runsAtPeer = dbIs('stopped', { atPeer: { ownership: 'running' } });

it('notes when a group stops running on the peer', () => {
  const isNoted = (ownership: OwnershipState) =>
    deliver(nodeWith(runsAtPeer), { ownership }).groups[0]?.ranUntilUs === nowUs;
  expect([isNoted('stopping'), isNoted('running')]).toEqual([true, false]);
});

it('logs once that the peer is leaving, also if a serving peer skips that stage', () => {
  const isLogged = (stage: Report['stage'], ...changes: Change[]) =>
    logged(deliver(nodeWith(...changes), {}, { stage })).includes('notice peer-leaving');
  const wasLeaving: Change = { report: { stage: 'leaving' } };
  expect([isLogged('leaving'), isLogged('left', runsAtPeer)]).toEqual([true, true]);
  expect([isLogged('leaving', wasLeaving), isLogged('left', runsAtPeer, wasLeaving)]).toEqual([false, false]);
  expect([isLogged('left'), isLogged('member', runsAtPeer)]).toEqual([false, false]);
});

it('counts the peer as up at its first message after a stall', () => {
  expect(deliver(nodeWith(unheard), {}).peer.presence).toBe('up');
});

it('distrusts the last report when a newer one comes from a peer that does not receive this node', () => {
  const isFresh = (version: number, notReceivingSinceUs?: number) =>
    deliver(nodeWith({ peer: { notReceivingSinceUs } }), {}, { version, ackGeneration: 99 }).peer.fresh;
  expect([isFresh(2, 5), isFresh(1, 5), isFresh(2)]).toEqual([false, true, true]);
});
