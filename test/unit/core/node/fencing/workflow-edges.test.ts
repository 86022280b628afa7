/** Tests edge cases of fencing, each of which catches a mutation that no other test did. */
import { describe, expect, it } from 'vitest';
import { fencePhaseOf } from '../../../../../src/core/node/fencing/fencing-state.ts';
import { delayBeforeFirstAttemptMs } from '../../../../../src/core/node/fencing/precedence.ts';
import { isOfFencedIncarnation } from '../../../../../src/core/node/fencing/proof.ts';
import type { FenceOutcome, FencingSettings } from '../../../../../src/core/node/fencing/settings.ts';
import { messageOf, textOf } from '../../../../../src/core/transport/codec/message.ts';
import { answering, emptyHello, LoneNode, ms, node2, vip } from '../lone-node.ts';
import { fencing } from './fenced-pair.ts';

const fenced = (changes: Partial<FencingSettings> = {}): LoneNode =>
  LoneNode.settled({ fencing: { ...fencing, ...changes } });
const strikes = (node: LoneNode): number[] => node.ofType('fence').map(({ attempt }) => attempt);
const answer = (node: LoneNode, attempt: number, outcome: FenceOutcome, detail = ''): LoneNode => {
  node.dispatch({ type: 'fenceResult', attempt, outcome, verified: false, detail });
  return node;
};
/** The record of the proof is on disk. */
const written = (node: LoneNode, recordId = node.state.fencing.recordId ?? 0): LoneNode => {
  node.dispatch({ type: 'recordPersisted', recordId, ok: true });
  return node;
};
/** Confirms that the peer is off, with devices that do not know its power state. */
function confirmOff(node: LoneNode): string[] {
  node.forget().command({ verb: 'confirmOff', node: node2 });
  for (const { device } of node.ofType('probeFenceDevice'))
    node.dispatch({ type: 'fenceDeviceProbed', device, ok: true, detail: '', power: 'unknown' });
  return node.replies;
}

describe('a device that is still busy with an attempt for an earlier silence', () => {
  const busy = (): LoneNode => fenced().silent().heard(true).peerReports().silent();

  it('is not used again before it has replied, and that reply proves nothing', () => {
    const node = busy();
    expect(strikes(node)).toEqual([1]);
    answer(node, 1, 'confirmed');
    expect(node.logged).toContain('fence-late-result');
    expect(node.state.fencing).toMatchObject({ proof: undefined, unrecorded: undefined });
    expect(strikes(node)).toEqual([1, 2]);
  });

  it('is used again after the timeout of that attempt', () => {
    const node = busy().pass(14_999);
    expect(strikes(node)).toEqual([1]);
    expect(strikes(node.pass(2))).toEqual([1, 2]);
  });
});

it('a result for an unknown attempt is only logged', () => {
  const node = answer(fenced(), 99, 'confirmed');
  expect(node.logged).toContain('fence-late-result');
  expect(node.state.fencing.unrecorded).toBeUndefined();
});

describe('the journal record of an attempt', () => {
  const words = (node: LoneNode): unknown[] =>
    node
      .ofType('send')
      .filter(({ message }) => textOf(message, 't') === 'stonith')
      .map(({ message }) => textOf(message, 'result'));

  it('has its outcome, and a fence phase that begins with the first attempt', () => {
    const node = fenced().silent();
    const firstUs = node.nowUs;
    answer(node.pass(1000), 1, 'failed', 'no route');
    expect(node.state.fencing.lastFailure).toBe('ipmi: failed (no route)');
    node.pass(1000);
    const secondUs = node.nowUs;
    answer(node.pass(500), 2, 'failed');
    expect(node.state.fencing.lastFailure).toBe('ipmi: failed');
    answer(node.pass(2000), 3, 'confirmed');
    expect(words(node)).toEqual(['bad', 'bad', 'OK']);
    const records = node
      .ofType('record')
      .flatMap(({ record }) => (record.kind === 'peerFenced' ? [record.startedUs] : []));
    expect(records).toEqual([firstUs, secondUs, firstUs]);
    expect(node.logged).toContain('peer-fenced');
  });
});

describe('a confirmation', () => {
  it('waits for its own record, not for any other', () => {
    const node = answer(fenced().silent(), 1, 'confirmed');
    written(node, 9999);
    expect(node.state.fencing.proof).toBeUndefined();
    expect(written(node).state.fencing.proof).toMatchObject({ by: 'device', name: 'ipmi' });
    expect(node.states).toBe('running running');
  });

  it('is kept for the next daemon while the node leaves, unlike an attempt', () => {
    const leaving = (node: LoneNode): LoneNode => {
      node.answer = answering({ 'stop vip#1': 'hold' });
      node.dispatch({ type: 'stopRequested' });
      expect(node.stage).toBe('leaving');
      return node;
    };
    const proven = leaving(written(answer(fenced().silent(), 1, 'confirmed')));
    expect(proven.state.fencing.proof).toBeDefined();
    const recording = leaving(answer(fenced().silent(), 1, 'confirmed'));
    expect(recording.state.fencing.unrecorded).toBeDefined();
    const attempting = leaving(fenced().silent());
    expect(fencePhaseOf(attempting.state.fencing)).toBe('idle');
    const waiting = leaving(answer(fenced().silent(), 1, 'failed'));
    expect(fencePhaseOf(waiting.state.fencing)).toBe('idle');
    expect(strikes(waiting.forget().pass(60_000))).toEqual([]);
  });
});

describe('a manual confirmation', () => {
  it('is refused on a leaving node, and is not needed after a proof or a clean shutdown', () => {
    const leaving = fenced().silent();
    leaving.answer = answering({ 'stop vip#1': 'hold' });
    leaving.dispatch({ type: 'stopRequested' });
    expect(confirmOff(leaving)).toEqual(['1 not-a-member final']);
    expect(confirmOff(written(answer(fenced().silent(), 1, 'confirmed')))).toEqual(['1 confirm-off-not-needed final']);
    expect(confirmOff(fenced().message(messageOf('shutdone')))).toEqual(['1 confirm-off-not-needed final']);
  });

  it('is timed from now if no attempt was made, and is not logged as fencing', () => {
    const node = new LoneNode({ fencing }).boot().pass(2000);
    expect(node.logged.filter((code) => code === 'waiting-for-peer')).toHaveLength(1);
    node.pass(10_000);
    expect(node.logged.filter((code) => code === 'waiting-for-peer')).toHaveLength(1);
    expect(strikes(node)).toEqual([]);
    confirmOff(node);
    const { unrecorded, proof } = node.state.fencing;
    expect(proof ?? unrecorded).toMatchObject({ by: 'operator', requestedUs: node.nowUs });
    expect(node.logged).not.toContain('peer-fenced');
  });

  it('is timed from the request if an attempt has failed', () => {
    const node = answer(fenced().silent(), 1, 'failed').pass(500);
    const { requestedUs } = node.state.fencing;
    confirmOff(node);
    const { unrecorded, proof } = node.state.fencing;
    expect((proof ?? unrecorded)?.requestedUs).toBe(requestedUs);
    expect(requestedUs).toBeLessThan(node.nowUs);
  });
});

describe('no fence attempt is made', () => {
  it('by a node that manages nothing', () => {
    for (const changes of [{ groups: [] }, { awaitsCib: true }]) {
      const node = LoneNode.settled({ fencing, ...changes })
        .silent()
        .pass(5000);
      expect(strikes(node)).toEqual([]);
      expect(node.alarms).not.toContain('waiting-for-peer');
    }
  });

  it('after a reload has removed fencing, and the missing device is reported', () => {
    const node = answer(fenced().silent(), 1, 'failed').forget();
    const { fencing: _, ...options } = node.state.options;
    node.state.options = options;
    node.pass(5000);
    expect(strikes(node)).toEqual([]);
    expect(node.operations).toEqual([]);
    expect(node.alarms).toContain('fencing-no-device');
  });

  it('without a device, which is logged once', () => {
    const node = fenced({ devices: [] }).silent().pass(10);
    node.command({ verb: 'acknowledgeSplit' });
    expect(node.logged.filter((code) => code === 'fencing-no-device')).toHaveLength(1);
    expect(node.alarms).toContain('fencing-no-device');
  });
});

describe('a node that reads that it has been fenced', () => {
  const reads = (node: LoneNode): LoneNode =>
    node.forget().peerReports({}, { fields: { pbfen: node.state.generation.toString(16) } });

  it('releases its groups and rejoins, as a member and while joining', () => {
    expect(reads(fenced()).logged).toContain('fenced-but-alive');
    expect(reads(new LoneNode({ fencing }).boot().heard()).logged).toContain('fenced-but-alive');
  });

  it('continues to leave if it is leaving', () => {
    const node = fenced();
    node.answer = answering({ 'stop vip#1': 'hold' });
    node.dispatch({ type: 'stopRequested' });
    expect(reads(node).stage).toBe('leaving');
    expect(node.logged).not.toContain('fenced-but-alive');
  });
});

it('a fenced incarnation that keeps sending raises an alarm and is logged once', () => {
  const node = written(answer(fenced().silent(), 1, 'confirmed')).forget();
  node.peerReports().peerReports().peerReports();
  expect(node.alarms).toContain('fenced-peer-heard');
  expect(node.logged.filter((code) => code === 'fenced-peer-heard')).toHaveLength(1);
});

it('the claimed classes of a Heartbeat 3 peer count as its held groups for the fence delay', () => {
  const node = new LoneNode({ fencing: { ...fencing, delayMs: 5000 }, groups: [vip] }).boot().heard();
  node.message(messageOf('status', { st: 'active', dt: '12c' }));
  const { peer } = node.state;
  peer.heartbeat3 = { ...peer.heartbeat3, held: { ours: true, theirs: false } };
  expect(delayBeforeFirstAttemptMs(node.state)).toBe(5000);
  peer.heartbeat3 = { ...peer.heartbeat3, held: { ours: false, theirs: true } };
  expect(delayBeforeFirstAttemptMs(node.state)).toBe(0);
});

describe('a proof that an earlier daemon has left', () => {
  const proof = {
    by: 'operator',
    name: 'root',
    action: 'word',
    verified: false,
    peerGeneration: 50,
    requestedUs: 1,
    confirmedUs: 2,
  } as const;
  const successor = (lastBeatMs: number): LoneNode => {
    const node = new LoneNode({ fencing });
    const hello = { ...emptyHello, adopted: true, lastBeatUs: node.nowUs - ms(lastBeatMs) };
    node.dispatch({ type: 'boot', generation: 101, hello, stickyStopFailures: [], fencedPeer: proof });
    return node;
  };

  it('holds only where there was no gap, and then does not shorten the wait of a node that joins', () => {
    expect(successor(100).state.fencing.proof).toEqual(proof);
    expect(successor(100).stage).toBe('joining');
    expect(successor(1000).state.fencing.proof).toBeUndefined();
  });
});

it('a proof applies only to one machine, since generations are counted per machine', () => {
  const { state } = written(answer(fenced().silent(), 1, 'confirmed'));
  const { uuid, generation } = state.peer;
  expect(isOfFencedIncarnation(state, generation, uuid)).toBe(true);
  expect(isOfFencedIncarnation(state, generation + 1, uuid)).toBe(false);
  expect(isOfFencedIncarnation(state, generation, 'another')).toBe(false);
  state.peer.product = 'heartbeat';
  expect(isOfFencedIncarnation(state, generation, uuid)).toBe(false);
  state.peer.product = 'pairbeat';
  // The UUID of a peer that was never heard is unknown.
  state.peer.uuid = '';
  expect(isOfFencedIncarnation(state, generation, uuid)).toBe(true);
});
