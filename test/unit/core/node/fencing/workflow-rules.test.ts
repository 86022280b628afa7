/** The next step of a fence request, one situation at a time. */
import { expect, it } from 'vitest';
import { type FencePhase, fencePhaseOf } from '../../../../../src/core/node/fencing/fencing-state.ts';
import type { FencePower } from '../../../../../src/core/node/fencing/settings.ts';
import {
  acceptLeaseEnd,
  confirmPeerOff,
  fenceResult,
  resetFencing,
  settleFencing,
} from '../../../../../src/core/node/fencing/workflow.ts';
import {
  after,
  alarmsOf,
  attempting,
  byDevice,
  byWatchdog,
  type Change,
  confirming,
  delayed,
  departed,
  disabled,
  effectsOf,
  guardianDone,
  inherited,
  inMaintenance,
  insisting,
  joining,
  justBooted,
  later,
  leased,
  leaving,
  leftDbRunning,
  logged,
  noDevices,
  nodeWith,
  noFencing,
  nowUs,
  ordered,
  proven,
  sbdDevice,
  silent,
  stalePeer,
  twoDevices,
  unheard,
  waiting,
  witnessOnly,
} from '../node-changes.ts';
import { acts, intents } from './intent-changes.ts';
import { sickPeer } from './sickness-changes.ts';

const settled = (...changes: Change[]) => after(settleFencing, ...changes);
const recording: Change = { phase: 'recording', fencing: { unrecorded: byDevice, dueUs: nowUs + 1 } };
const failedStop: Change = { fencing: { mustFencePeer: true } };
const unresponsive: Change = { fencing: { unresponsivePeer: 'due' } };
const leaseEnded = leased({ peerEndedBy: 'watchdog' });
const proofDemanded: Change = { fencing: { pairRule: { kind: 'proof' } } };
const acting = intents({}, { own: { kind: 'uncontested' } });
/** The peer does not hear this node, so it is this node that must yield. */
const bothAct: Change = { ...intents(acts, { own: { kind: 'uncontested' } }), peer: { notReceivingSinceUs: 1 } };
const latePeerWas = (power: FencePower): Change => ({
  ...silent,
  fencing: { lateQuery: { askedUs: 0, peerHeardUs: 0, answers: new Map([['ipmi', power]]) } },
});
const succeeded = (...changes: Change[]) =>
  after(
    (state) =>
      fenceResult(state, { type: 'fenceResult', nowUs, attempt: 1, outcome: 'confirmed', verified: true, detail: '' }),
    silent,
    ...changes,
  ).fencing;

it.each<[FencePhase, string, Change[]]>([
  ['attempting', 'the peer is silent', [silent]],
  ['idle', 'its packets are only rejected', [silent, stalePeer]],
  ['attempting', 'it is unresponsive', [unresponsive]],
  ['waiting', 'both nodes may be fencing', [silent, delayed]],
  ['attempting', 'the vote has decided the race', [silent, delayed, leased()]],
  [
    'waiting',
    'the peer may be free and need no vote',
    [silent, delayed, leased(), { state: { fallback: 'changing' } }],
  ],
  ['attempting', 'a failed stop leaves no race', [failedStop, delayed]],
  ['idle', 'the vote is lost during the request', [silent, waiting(), leased({ hasVote: false })]],
  ['waiting', 'a confirmation is being checked', [silent, waiting(0, nowUs), confirming()]],
  ['idle', 'a maintenance begins', [silent, waiting(), inMaintenance]],
  ['confirmed', 'a maintenance begins after the success', [silent, recording, later(1), inMaintenance]],
  ['recording', 'the lease of the peer has ended', [silent, leaseEnded, noDevices]],
  ['attempting', 'it has ended before a device was tried', [silent, leaseEnded]],
  ['recording', 'it has ended for an unheard peer, which no device may fence', [unheard, leaseEnded]],
  [
    'recording',
    'it has ended and this node lacks the vote to use a device',
    [silent, leased({ peerEndedBy: 'watchdog', hasVote: false })],
  ],
  ['confirmed', 'it ends after the success', [silent, leaseEnded, recording, later(1)]],
  ['attempting', 'it ends during an order', [silent, leaseEnded, ordered]],
  ['idle', 'it ends while this node leaves', [silent, leaseEnded, leaving]],
  ['waiting', 'it ends for an ordered peer that is alive', [silent, stalePeer, leaseEnded, ordered, noDevices]],
  ['attempting', 'a failed daemon has left a managed resource running', [silent, guardianDone, leftDbRunning]],
  ['idle', 'that peer sends rejected packets', [silent, guardianDone, leftDbRunning, stalePeer]],
  ['attempting', 'a peer that has shut down is named in an order', [departed, ordered]],
  [
    'attempting',
    'an administrator insists on a peer that left a resource running',
    [departed, leftDbRunning, insisting, waiting(0, nowUs)],
  ],
  ['attempting', 'an order overrides disabled fencing', [disabled, ordered]],
  ['recording', 'fencing is disabled after the success', [silent, disabled, recording]],
  ['confirmed', 'fencing is disabled after the proof', [silent, disabled, proven()]],
  ['idle', 'an inherited peer is still awaited', [unheard, inherited, justBooted]],
  ['attempting', 'that wait is over', [unheard, inherited, justBooted, later(600_000)]],
  ['attempting', 'a member has heard the peer earlier', [unheard, justBooted, { fencing: { peerSeen: true } }]],
])('the request is %s if %s', (phase, _, changes) => expect(fencePhaseOf(settled(...changes).fencing)).toBe(phase));

it('refuses to fence a peer that has shut down, even if a demand is left over', () => {
  expect(() => settled(departed, failedStop)).toThrow('S6');
});

it('reports suspended fencing only if the peer would be fenced otherwise', () => {
  expect(alarmsOf(settled(silent, inMaintenance))).toEqual(['fencing-suspended']);
  for (const change of [recording, proven(), guardianDone, noFencing])
    expect(alarmsOf(settled(silent, inMaintenance, change))).toEqual([]);
  expect(alarmsOf(settled(silent))).toEqual([]);
});

it('polls the power only once the proof is in use', () => {
  expect(settled(silent, proven()).effects).toMatchObject([{ type: 'probeFenceDevice' }]);
  expect(settled(silent, recording).effects).toEqual([]);
});

it('cancels an overtaken attempt only until its timeout, and the current one always', () => {
  const cancels = (...changes: Change[]) => effectsOf(after(resetFencing, attempting(), ...changes), 'endFence').length;
  expect([cancels(proven()), cancels(proven(), later(1)), cancels(later(1))]).toEqual([1, 0, 1]);
});

it('accepts the success of an SBD device only after msgwait and any second stage, and never as verified', () => {
  expect(succeeded(sbdDevice(), attempting('sbd'), later(7_999_999)).unrecorded).toBeUndefined();
  expect(succeeded(sbdDevice(), attempting('sbd'), later(8_000_000)).unrecorded?.verified).toBe(false);
  expect(succeeded(sbdDevice({ peer: '9 aa 2' }), attempting('sbd'), later(8_000_000)).unrecorded).toBeUndefined();
});

it('logs the reason of a forced confirmation', () => {
  const state = nodeWith(silent);
  confirmPeerOff(state, { node: 'node2', force: 'seen' }, 1, 'root');
  expect(effectsOf(state, 'log')[0]?.message.fields).toStrictEqual({ peer: 'node2', who: 'root', reason: 'seen' });
});

it('ends a request when fencing is disabled, unless it only waits for a proof that is still demanded', () => {
  const ends = (...changes: Change[]) =>
    logged(settled(silent, disabled, ...changes)).includes('warning fencing-disabled');
  expect([ends(waiting()), ends(waiting(1), proofDemanded)]).toEqual([true, true]);
  expect([ends(), ends(waiting(), proofDemanded)]).toEqual([false, false]);
});

it('does not repeat the warning about an unheard peer while fencing is disabled', () => {
  expect(
    logged(settled(unheard, disabled, proofDemanded, { alarm: 'waiting-for-peer', fencing: { attempts: 1 } })),
  ).toEqual([]);
});

it.each<[string, string, Change[]]>([
  ['a silent peer', 'warning fencing-needed', [silent]],
  ['an unresponsive peer', 'warning fencing-unresponsive', [unresponsive]],
  ['a failed stop', 'warning fencing-failed-stop', [failedStop]],
  ['a sick peer', 'warning fencing-sick-peer', [sickPeer()]],
  ['an order', 'notice fencing-attempt', [ordered]],
  ['a failed stop without a device', 'critical fencing-no-device', [failedStop, noDevices]],
  ['a failed stop with only a witness', 'critical fencing-no-watchdog', [failedStop, witnessOnly, leased()]],
  [
    'an order for a silent peer with only a witness',
    'critical fencing-no-device',
    [ordered, silent, witnessOnly, leased()],
  ],
])('the request for %s first logs %s', (_, line, changes) => expect(logged(settled(...changes))[0]).toBe(line));

it('asks again about a peer that was on only if there is a delay to skip', () => {
  const queries = (change: Change) => effectsOf(settled(latePeerWas('on'), change), 'probeFenceDevice').length;
  expect([queries(delayed), queries({})]).toEqual([1, 0]);
});

it('skips only the delay before the first attempt for a peer that is off', () => {
  const skips = (change: Change) =>
    logged(settled(latePeerWas('off'), waiting(), change)).includes('notice fence-delay-skipped');
  expect(skips({})).toBe(true);
  expect([skips(waiting(1)), skips(later(1)), skips({ fencing: { heldUpUs: 5 } })]).toEqual([false, false, false]);
});

it('gives an attempt the timeout of its device', () => {
  expect(effectsOf(settled(silent, twoDevices, waiting(1, nowUs)), 'fence')).toMatchObject([
    { device: 'pdu', timeoutMs: 7000 },
  ]);
});

it('remembers the last 32 attempts', () => {
  const past = { atUs: 0, device: 'ipmi', action: 'off', outcome: 'failed', who: undefined } as const;
  const kept = (length: number) =>
    succeeded(attempting(), { fencing: { history: Array.from({ length }, () => past) } }).history.length;
  expect([kept(31), kept(32)]).toEqual([32, 32]);
});

it('keeps the proof of a device when the lease of the peer ends', () => {
  expect(settled(silent, proven(), leaseEnded).fencing).toMatchObject({ proof: byDevice, unrecorded: undefined });
});

it('does not call a success verified unless the device says so', () => {
  const state = nodeWith(silent, attempting());
  fenceResult(state, { type: 'fenceResult', nowUs, attempt: 1, outcome: 'confirmed', verified: false, detail: '' });
  expect(state.fencing.unrecorded?.verified).toBe(false);
});

it('replaces the proof of a witness with an unverified confirmation', () => {
  const state = nodeWith(silent, leased(), proven(byWatchdog));
  confirmPeerOff(state, { node: 'node2', force: 'seen' }, 1, 'root');
  expect(state.fencing).toMatchObject({ proof: undefined, unrecorded: { by: 'operator', verified: false } });
});

it('carries out an order while it is joining', () => {
  expect(logged(settled(unheard, joining, ordered))).toEqual(['notice fencing-attempt']);
});

it('begins no request without the vote', () => {
  expect(logged(settled(silent, leased({ hasVote: false })))).toEqual([]);
});

it('yields to a peer that acts too: it cancels its attempt and waits, but never gives up a proof', () => {
  const state = settled(failedStop, attempting(), bothAct);
  expect(effectsOf(state, 'endFence')).toHaveLength(1);
  expect([fencePhaseOf(state.fencing), state.fencing.ordered]).toEqual(['waiting', undefined]);
  expect(settled(failedStop, attempting(), bothAct, proven(byWatchdog)).fencing.proof).toEqual(byWatchdog);
});

it('counts every attempt of the new request toward an order after it has yielded', () => {
  const order = { who: 'root', action: 'off', requestId: 1, before: 1 } as const;
  expect(settled(attempting(), bothAct, { fencing: { ordered: order } }).fencing.ordered).toEqual({
    ...order,
    before: 0,
  });
});

it('ends its intent with a proof, unless that has overtaken an attempt', () => {
  const intent = (...changes: Change[]) =>
    after(acceptLeaseEnd, silent, leaseEnded, ...changes).fencing.intents?.own.kind;
  expect(intent(waiting(), intents({}, { own: { kind: 'resetting' } }))).toBe('idle');
  expect(intent(attempting(), acting)).toBe('uncontested');
});

it('ends the intent of an overtaken attempt when its result arrives', () => {
  expect(succeeded(attempting(), acting, proven(byWatchdog)).intents?.own.kind).toBe('idle');
});

it('keeps its intent after the result of an earlier request, and while an SBD device has yet to take effect', () => {
  const nextRequest = [waiting(), { fencing: { requestId: 1 } }, intents({}, { own: { kind: 'resetting' } })];
  expect(succeeded(attempting(), ...nextRequest).intents?.own.kind).toBe('resetting');
  expect(succeeded(sbdDevice(), attempting('sbd'), acting).intents?.own.kind).toBe('uncontested');
});

it('announces a reset by the watchdog only if the peer can be asked for it', () => {
  const intent = (change: Change) =>
    settled(ordered, witnessOnly, leased({ ability: 'watchdog' }), intents(), change).fencing.intents?.own.kind;
  expect([intent({}), intent(silent)]).toEqual(['asking', 'idle']);
});

it.each<[FencePhase, string, Change[]]>([
  ['recording', 'the lease has ended', [leaseEnded]],
  ['idle', 'the lease has not ended', [leased()]],
  ['idle', 'a device has an order to carry out', [leaseEnded, ordered]],
  ['recording', 'no device can carry out the order', [leaseEnded, ordered, noDevices]],
])('without the wait for the devices, the request is %s if %s', (phase, _, changes) =>
  expect(fencePhaseOf(after(acceptLeaseEnd, silent, ...changes).fencing)).toBe(phase),
);

it('bounds the wait for a request that begins after the end of the lease', () => {
  expect(settled(silent, leaseEnded).timers.armed.get('fence wait')).toBe(nowUs + 45_000_000);
});

it('warns that the wait for the devices is over only if there was one and an attempt still runs', () => {
  const overdue: Change = { fencing: { requestedUs: nowUs - 45_000_000 } };
  const log = (...changes: Change[]) => logged(settled(silent, leaseEnded, overdue, ...changes));
  expect(log(attempting())).toEqual(['warning fence-wait-over', 'notice peer-lease-ended']);
  expect(log(waiting(1))).toEqual(['notice peer-lease-ended']);
  expect(log(attempting(), { settings: { fenceWaitMs: 0 } })).toEqual(['notice peer-lease-ended']);
  const physical: Change = {
    settings: { trustsPhysicalPeer: true },
    peer: { uuid: 'peer', generation: 1, physicalIncarnation: 'peer 1', lastHeardUs: nowUs - 45_000_000 },
  };
  expect(log(attempting(), physical)).toEqual(['notice peer-lease-ended']);
});

it("stores no choice of the first device if that begins anyway, so that an earlier release's journal replays", () => {
  const { fencing } = settled(silent, acting, waiting(0, nowUs));
  expect(fencePhaseOf(fencing)).toBe('attempting');
  expect(fencing).not.toHaveProperty('firstDevice');
});

it.each(['joining', 'member'] as const)(
  'keeps waiting for a peer that is off but may have newer data, in the stage %s',
  (stage) => {
    const off: Change = { fencing: { power: { is: 'off', device: 'ipmi', repliedUs: nowUs } } };
    const phase = (fallback: 'active' | 'deferring') =>
      fencePhaseOf(settled(unheard, off, { stage, state: { fallback } }).fencing);
    expect([phase('active'), phase('deferring')]).toEqual(['recording', 'idle']);
  },
);
