/** When a peer whose packets still arrive counts as unresponsive, and when it counts as lost. */
import { expect, it } from 'vitest';
import { readPeerVisibility } from '../../../../../src/core/node/membership/one-way-link.ts';
import {
  hasWaitedForPeer,
  isPeerUnresponsive,
  lossOfUnresponsivePeer,
} from '../../../../../src/core/node/membership/unresponsive-peer.ts';
import {
  attempting,
  type Change,
  dbIs,
  disabled,
  inMaintenance,
  joining,
  leased,
  leaving,
  leftDbRunning,
  nodeWith,
  nowUs,
  ordered,
  silent,
  stalePeer,
  witnessOnly,
} from '../node-changes.ts';

const heard = (agoUs: number): Change => ({ peer: { lastHeardUs: nowUs - agoUs } });
const oneWay: Change = { peer: { notReceivingSinceUs: 1, notReceivingForUs: nowUs } };
const reports = (ownership: 'running' | 'stopped'): Change => ({
  peer: { latestReport: nodeWith(dbIs('stopped', { atPeer: { ownership } })).peer.report },
});

it.each<[boolean, string, Change[]]>([
  [false, 'was accepted a deadtime ago', [heard(300_000)]],
  [true, 'was last accepted before that', [heard(300_001)]],
  [false, 'is silent', [heard(300_001), silent]],
  [true, 'receives nothing', [oneWay, reports('stopped')]],
  [false, 'receives nothing, but still runs a resource', [oneWay, reports('running')]],
  [true, 'receives nothing, and runs only an unmanaged one', [oneWay, reports('running'), leftDbRunning]],
])('a peer is unresponsive (%s) if it %s', (isUnresponsive, _why, changes) => {
  expect(isPeerUnresponsive(nodeWith(heard(0), ...changes))).toBe(isUnresponsive);
});

it.each([
  [true, 'paused', 'stopped', -1],
  [false, 'paused', 'stopped', 0],
  [false, 'paused', 'running', -1],
  [false, 'member', 'stopped', -1],
] as const)(
  'a peer ignores this node (%s) if it is %s, with a %s group, for generation %i',
  (ignores, stage, ownership, offset) => {
    const state = nodeWith(reports(ownership));
    state.peer.latestReport = { ...state.peer.latestReport!, stage, ackGeneration: state.generation + offset };
    readPeerVisibility(state, 'up');
    expect(state.peer.notReceivingSinceUs !== undefined).toBe(ignores);
  },
);

it.each<[boolean, string, Change[]]>([
  [true, 'its watchdog has ended its lease', []],
  [false, 'it responds', [heard(0)]],
  [false, 'its lease lasts', [leased()]],
  [false, 'this node has no lease', [leased({ isValid: false, peerEndedBy: 'watchdog' })]],
  [false, 'nothing enforces its lease', [leased({ peerEndedBy: 'none' })]],
  [true, 'the pair accepts an unenforced lease', [leased({ peerEndedBy: 'none' }), witnessOnly, disabled]],
  [true, 'this node is joining', [joining]],
  [false, 'this node is leaving', [leaving]],
  [false, 'a device is at work', [attempting()]],
  [false, 'an operator has ordered its fencing', [ordered]],
  [false, 'the pair is in maintenance', [inMaintenance]],
  [false, 'a rejected incarnation is alive', [stalePeer]],
])('such a peer is lost (%s) if %s', (isLost, _why, changes) => {
  const state = nodeWith(heard(300_001), leased({ peerEndedBy: 'watchdog' }), ...changes);
  expect(lossOfUnresponsivePeer(state)?.type).toBe(isLost ? 'peerSilent' : undefined);
});

it.each([
  [false, 'only during the first deadtime', 299_999],
  [true, 'also after it', 300_000],
])('the wait for the peer is over (%s) if keepalives for an earlier incarnation arrive %s', (isOver, _why, afterUs) => {
  const waitingSinceUs = nowUs - 400_000;
  const state = nodeWith({ peer: { presence: 'never' }, state: { waitingSinceUs, waitMs: 30_000 } });
  const problem = { code: 'peer-does-not-hear-us', fields: {} };
  state.alarms.set(problem.code, { problem, sinceUs: waitingSinceUs + afterUs });
  expect(hasWaitedForPeer(state)).toBe(isOver);
});
