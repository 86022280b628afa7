import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { nodeName } from '../../../../src/core/base/types.ts';
import type { JournalRecord } from '../../../../src/core/journal/records.ts';
import { type FailoverReport, failovers, phaseNames } from '../../../../src/core/journal/waterfall.ts';
import type { StartEvidence } from '../../../../src/core/node/evidence.ts';
import type { FailoverRecord } from '../../../../src/core/node/milestones.ts';

const node1 = nodeName('node1');
const node2 = nodeName('node2');
const unprotected: StartEvidence = {
  kind: 'unprotected',
  peerSeen: true,
  silentSinceUs: 0,
  deadtimeMs: 300,
  linkViewVersion: 1,
};
const stoppedByPeer: StartEvidence = { kind: 'peerShutDown', peerGeneration: 5 };

describe('failover waterfall', () => {
  it('of a crash counts from the last keepalive to the announcement of the address', () => {
    const [report] = failovers(
      [
        { kind: 'peerSilent', us: 1_300_400, node: node1, lastHeardUs: 1_000_000 },
        start(1_300_500, 'vip'),
        result(1_302_000, 'vip', { startedUs: 1_300_700, announcedUs: 1_301_100, finishedUs: 1_301_500 }),
      ],
      4_301_100,
    );
    expect(report).toEqual({
      kind: 'crash',
      from: 'node1',
      agoMs: 3000,
      groups: ['vip'],
      protection: 'UNPROTECTED',
      totalMs: 301.1,
      phases: [
        { name: 'detect', startMs: 0, endMs: 300.4 },
        { name: 'decide', startMs: 300.4, endMs: 300.5 },
        { name: 'fence', startMs: 300.5, endMs: 300.5 },
        { name: 'stop', startMs: 300.5, endMs: 300.5 },
        { name: 'start', startMs: 300.5, endMs: 301.1 },
        { name: 'announce', startMs: 301.1, endMs: 301.1 },
      ],
    });
  });

  it('is not changed by the fencing of a peer that is still heard', () => {
    const handover: JournalRecord[] = [
      { kind: 'moved', us: 2000, from: node1, group: 'vip', leftUs: 0, releasedUs: 1000 },
      start(2000, 'vip', 0, stoppedByPeer),
      result(3000, 'vip', { finishedUs: 3000 }),
    ];
    const times = { us: 30_000_000, startedUs: 29_000_000, finishedUs: 30_000_000 };
    expect(only([...handover, { kind: 'peerFenced', node: node1, confirmed: true, ...times }]).totalMs).toBe(3);
  });

  it('does not take the start of a resource that was stopped long ago for a move', () => {
    const moved = { kind: 'moved', us: 90_000_000, from: node1, group: 'vip', leftUs: 0, releasedUs: 1000 } as const;
    expect(failovers([moved, start(90_000_000, 'vip', 0, stoppedByPeer)], 91_000_000)).toEqual([]);
  });

  it('does not take a restart after the loss of the passive node for a takeover', () => {
    const records: JournalRecord[] = [
      { kind: 'peerSilent', us: 300_000, node: node1, lastHeardUs: 0 },
      { kind: 'stop', us: 9_000_000, group: 'web', index: 0 },
      start(9_100_000, 'web'),
    ];
    expect(failovers(records, 10_000_000)).toEqual([]);
  });

  it('is not made longer by a start in place half a minute later', () => {
    const crash: JournalRecord[] = [
      { kind: 'peerSilent', us: 300_000, node: node1, lastHeardUs: 0 },
      start(300_000, 'vip'),
      result(302_000, 'vip', { finishedUs: 302_000 }),
    ];
    const inPlace = start(30_000_000, 'vip', 0, { kind: 'heldHere', sinceUs: 302_000, first: 'unprotected' });
    const late = { finishedUs: 30_100_000, announcedUs: 30_100_000 };
    expect(only([...crash, inPlace, result(30_100_000, 'vip', late)]).phases).toEqual(only(crash).phases);
  });

  it.each(['web', 'other'])('is not made longer by a restart of %s, which the returned peer offers', (group) => {
    const offered: StartEvidence = { kind: 'peerConfirmedStopped', peerGeneration: 2, reportVersion: 9, letter: 'o' };
    const handover: JournalRecord[] = [
      { kind: 'handoverRequested', us: 0, reason: 'stop', from: node1, to: node2 },
      start(1000, 'web', 0, offered),
      result(2000, 'web', {}),
    ];
    const restart: JournalRecord[] = [
      { kind: 'stop', us: 18_000_000, group, index: 0 },
      start(18_100_000, group, 0, offered),
      result(18_200_000, group, {}),
    ];
    expect(only([...handover, ...restart])).toEqual(only(handover));
  });

  it('is not made longer by a later start on the node that a failure has made give up a group', () => {
    const trouble = { cause: 'it fails', sinceUs: 0, noticedUs: 0 };
    const given: JournalRecord[] = [
      { kind: 'boot', us: 0, node: node1 },
      { kind: 'moved', us: 2000, from: node1, group: 'vip', leftUs: 0, releasedUs: 1000, trouble },
    ];
    const replica = [start(30_000_000, 'db', 0, { kind: 'shared', configuration: '' }), result(31_000_000, 'db', {})];
    expect(only([...given, ...replica])).toEqual(only(given));
  });

  it('lasts until the slowest resource serves, and to the last announcement', () => {
    const report = only([
      { kind: 'peerSilent', us: 300_000, node: node1, lastHeardUs: 0 },
      start(300_000, 'vip', 0),
      start(300_000, 'web', 0),
      result(302_000, 'vip', { announcedUs: 301_000, finishedUs: 302_000 }),
      start(302_000, 'vip', 1),
      result(320_000, 'web', { finishedUs: 310_000, announcedUs: 315_000 }),
      result(350_000, 'vip', { finishedUs: 350_000 }, 1),
    ]);
    expect(durations(report)).toEqual({ detect: 300, decide: 0, fence: 0, stop: 0, start: 50, announce: 0 });
    expect(report.groups).toEqual(['vip', 'web']);
  });

  it('has an announce phase when the announcement follows the start', () => {
    const report = only([
      { kind: 'peerSilent', us: 300_000, node: node1, lastHeardUs: 0 },
      start(300_000, 'vip'),
      result(303_000, 'vip', { finishedUs: 301_000, announcedUs: 302_500 }),
    ]);
    expect(durations(report)).toMatchObject({ start: 1, announce: 1.5 });
    expect(report.totalMs).toBe(302.5);
  });

  it('has a fence phase between the decision and the start', () => {
    const report = only([
      { kind: 'peerSilent', us: 300_000, node: node1, lastHeardUs: 0 },
      { kind: 'peerFenced', us: 900_000, node: node1, startedUs: 301_000, finishedUs: 899_000, confirmed: true },
      start(900_000, 'vip', 0, { kind: 'operator', who: 'root' }),
      result(902_000, 'vip', { finishedUs: 901_000 }),
    ]);
    expect(durations(report)).toEqual({ detect: 300, decide: 1, fence: 598, stop: 0, start: 2, announce: 0 });
    expect(report.protection).toBe('PROTECTED');
  });

  it('does not count fencing that was not confirmed', () => {
    const report = only([
      { kind: 'peerSilent', us: 300_000, node: node1, lastHeardUs: 0 },
      { kind: 'peerFenced', us: 400_000, node: node1, startedUs: 301_000, finishedUs: 399_000, confirmed: false },
      start(900_000, 'vip'),
    ]);
    expect(durations(report)).toMatchObject({ decide: 600, fence: 0 });
  });

  it.each([
    ['standby', 'standby'],
    ['failback', 'standby'],
    ['stop', 'stop'],
  ] as const)('of a handover (%s) counts from the request', (reason, kind) => {
    const report = only([
      { kind: 'handoverRequested', us: 1000, reason, from: node1, to: node2 },
      { kind: 'handoverReleased', us: 3000, from: node1 },
      start(3100, 'vip', 0, stoppedByPeer),
      result(4200, 'vip', { finishedUs: 4100, announcedUs: 4000 }),
    ]);
    expect(report).toMatchObject({ kind, from: 'node1', protection: 'PROTECTED', totalMs: 3 });
    expect(durations(report)).toEqual({ detect: 0, decide: 0, fence: 0, stop: 2, start: 1, announce: 0 });
  });

  it('of a request that was repeated before anything was released counts from the first', () => {
    const requested = (us: number) =>
      ({ kind: 'handoverRequested', us, reason: 'standby', from: node1, to: node2 }) as const;
    const all = failovers(
      [requested(0), requested(1000), { kind: 'handoverReleased', us: 3000, from: node1 }, requested(5000)],
      0,
    );
    expect(all).toHaveLength(1);
    expect(durations(all[0]!)).toMatchObject({ stop: 3 });
  });

  it('on the giver ends with its release', () => {
    const report = only([
      { kind: 'handoverRequested', us: 0, reason: 'standby', from: node1, to: node2 },
      { kind: 'stop', us: 100, group: 'vip', index: 0 },
      result(900, 'vip', { finishedUs: 800 }, 0, 'stop'),
      { kind: 'handoverReleased', us: 1000, from: node1 },
    ]);
    expect(report).toMatchObject({ groups: [], protection: '', totalMs: 1 });
  });

  it('of a cold start counts from the boot of the daemon', () => {
    const report = only([
      { kind: 'boot', us: 0, node: node2 },
      start(1_000_000, 'vip'),
      result(1_002_000, 'vip', { finishedUs: 1_001_000 }),
    ]);
    expect(report).toMatchObject({ kind: 'start', from: 'node2', totalMs: 1001 });
  });

  it('leaves out a group whose start failed', () => {
    const report = only([
      { kind: 'peerSilent', us: 300_000, node: node1, lastHeardUs: 0 },
      start(300_000, 'vip'),
      start(300_000, 'web'),
      result(301_000, 'vip', { finishedUs: 301_000 }),
      { ...result(305_000, 'web', { finishedUs: 305_000 }), outcome: 'failed' },
    ]);
    expect(report).toMatchObject({ groups: ['vip'], totalMs: 301 });
  });

  it('leaves out a group of which only the first member started', () => {
    const report = only([
      { kind: 'peerSilent', us: 300_000, node: node1, lastHeardUs: 0 },
      start(300_000, 'web'),
      result(301_000, 'web', { finishedUs: 301_000 }),
      { ...start(301_000, 'web'), index: 1 },
      { ...result(305_000, 'web', { finishedUs: 305_000 }), index: 1, outcome: 'failed' },
    ]);
    expect(report).toMatchObject({ groups: [] });
  });

  it('is none when silence led to no start, and when there was nothing at all', () => {
    expect(failovers([], 0)).toEqual([]);
    expect(failovers([{ kind: 'peerSilent', us: 300_000, node: node1, lastHeardUs: 0 }], 0)).toEqual([]);
  });

  it('does not count a start long after everything was quiet', () => {
    const report = only([
      { kind: 'peerSilent', us: 300_000, node: node1, lastHeardUs: 0 },
      start(300_000, 'vip'),
      result(301_000, 'vip', { finishedUs: 301_000 }),
      start(100_000_000, 'web'),
      result(100_001_000, 'web', { finishedUs: 100_001_000 }),
    ]);
    expect(report).toMatchObject({ groups: ['vip'], totalMs: 301 });
  });

  it('keeps one failover apart from the next, oldest first', () => {
    const crash: JournalRecord[] = [
      { kind: 'peerSilent', us: 300_000, node: node1, lastHeardUs: 0 },
      start(300_000, 'vip'),
      result(301_000, 'vip', { finishedUs: 301_000 }),
    ];
    const failback: JournalRecord[] = [
      { kind: 'packets', us: 400_000, periodUs: 1_000_000, links: [] },
      { kind: 'handoverRequested', us: 500_000, reason: 'failback', from: node2, to: node1 },
      { kind: 'handoverReleased', us: 502_000, from: node2 },
    ];
    expect(failovers([...crash, ...failback], 0).map(({ kind, totalMs }) => [kind, totalMs])).toEqual([
      ['crash', 301],
      ['standby', 2],
    ]);
  });

  it('that follows a handover is a separate failover, with its own kind and time', () => {
    const failedThere: StartEvidence = {
      kind: 'peerConfirmedStopped',
      peerGeneration: 1,
      reportVersion: 9,
      letter: 'x',
    };
    const taken = { ...start(6_000_000, 'vip', 0, failedThere), peer: node1 };
    const all = failovers(
      [
        { kind: 'boot', us: 0, node: node2 },
        { kind: 'handoverRequested', us: 1_000_000, reason: 'standby', from: node2, to: node1 },
        { kind: 'handoverReleased', us: 1_002_000, from: node2 },
        taken,
        result(6_004_000, 'vip', { finishedUs: 6_004_000 }),
        { ...taken, us: 6_004_000, index: 1 },
        result(6_024_000, 'vip', { finishedUs: 6_024_000 }, 1),
      ],
      7_000_000,
    );
    expect(all.map(({ kind, from, totalMs }) => [kind, from, totalMs])).toEqual([
      ['standby', 'node2', 2],
      ['failure', 'node1', 24],
    ]);
  });

  it('is not reported for resources that were configured after the node started', () => {
    const boot: JournalRecord = { kind: 'boot', us: 0, node: node1 };
    const started = [start(26_000_000, 'vip'), result(26_280_000, 'vip', { finishedUs: 26_280_000 })];
    expect(failovers([boot, { kind: 'configured', us: 25_000_000 }, ...started], 0)).toEqual([]);
    expect(failovers([boot, ...started, { kind: 'configured', us: 27_000_000 }], 0)).toMatchObject([{ kind: 'start' }]);
  });

  it('is not made longer by what starts on the giver, or when everything had started', () => {
    const stopped: StartEvidence = { kind: 'peerConfirmedStopped', peerGeneration: 1, reportVersion: 9, letter: '-' };
    const given = failovers(
      [
        { kind: 'boot', us: 0, node: node1 },
        { kind: 'handoverRequested', us: 1_000_000, reason: 'standby', from: node1, to: node2 },
        start(20_000_000, 'vip', 0, stopped),
        result(20_001_000, 'vip', { finishedUs: 20_001_000 }),
      ],
      0,
    );
    expect(given).toEqual([]);
    const crash: JournalRecord[] = [
      { kind: 'peerSilent', us: 300_000, node: node1, lastHeardUs: 0 },
      start(300_000, 'vip'),
      result(302_000, 'vip', { finishedUs: 302_000 }),
    ];
    const later = [start(9_000_000, 'new'), result(9_001_000, 'new', { finishedUs: 9_001_000 })];
    expect(only([...crash, ...later]).totalMs).toBe(302);
  });

  it('has six phases without gap or overlap, for any records', async () => {
    const times = fc.nat(10_000_000);
    const records = fc.array(
      fc.oneof<fc.Arbitrary<FailoverRecord>[]>(
        times.map((us) => ({ kind: 'boot', us, node: node1 })),
        fc.tuple(times, times).map(([us, lastHeardUs]) => ({ kind: 'peerSilent', us, node: node1, lastHeardUs })),
        times.map((us) => ({ kind: 'handoverRequested', us, reason: 'stop', from: node1, to: node2 })),
        times.map((us) => ({ kind: 'handoverReleased', us, from: node1 })),
        fc.tuple(times, times).map(([us, finishedUs]) => ({
          kind: 'peerFenced',
          us,
          node: node1,
          startedUs: us,
          finishedUs,
          confirmed: true,
        })),
        times.map((us) => start(us, 'vip')),
        fc
          .tuple(times, times, times)
          .map(([us, finishedUs, announcedUs]) => result(us, 'vip', { finishedUs, announcedUs })),
      ),
    );
    await fc.assert(
      fc.property(records, (given) => {
        for (const { phases, totalMs } of failovers(given, 0)) {
          expect(phases.map(({ name }) => name)).toEqual(phaseNames.filter((name) => name !== 'lease'));
          expect(phases[0]!.startMs).toBe(0);
          for (const [position, phase] of phases.entries()) {
            expect(phase.endMs).toBeGreaterThanOrEqual(phase.startMs);
            if (position > 0) expect(phase.startMs).toBe(phases[position - 1]!.endMs);
          }
          expect(phases.at(-1)!.endMs).toBe(totalMs);
        }
      }),
    );
  });
});

function start(
  us: number,
  group: string,
  index = 0,
  evidence: StartEvidence = unprotected,
): Extract<FailoverRecord, { kind: 'start' }> {
  return { kind: 'start', us, group, index, evidence };
}

type Result = Extract<FailoverRecord, { kind: 'operationResult' }>;

function result(
  us: number,
  group: string,
  times: Partial<Result>,
  index = 0,
  action: 'start' | 'stop' = 'start',
): Result {
  return {
    kind: 'operationResult',
    us,
    group,
    index,
    action,
    outcome: 'done',
    startedUs: us,
    finishedUs: us,
    ...times,
  };
}

function only(records: readonly JournalRecord[]): FailoverReport {
  const all = failovers(records, 0);
  expect(all).toHaveLength(1);
  return all[0]!;
}

function durations(report: FailoverReport): Record<string, number> {
  return Object.fromEntries(
    report.phases.map(({ name, startMs, endMs }) => [name, Math.round((endMs - startMs) * 1000) / 1000]),
  );
}

it.each([4, 90])('shows a wait of %d s for the lease of the peer as a phase of its own', (seconds) => {
  const [node, silentUs, endedUs] = [nodeName('node2'), 1e6, (1 + seconds) * 1e6];
  const evidence = { kind: 'leaseEnded', enforcement: 'watchdog', peerGeneration: 1, confirmedUs: endedUs } as const;
  const [report] = failovers(
    [
      { kind: 'peerSilent', us: silentUs, node, lastHeardUs: 0 },
      { kind: 'peerLeaseEnded', us: endedUs, node, startedUs: silentUs, enforcement: 'watchdog' },
      { kind: 'start', us: endedUs, group: 'vip', index: 0, evidence },
    ],
    endedUs,
  );
  const lasting = report!.phases.filter(({ startMs, endMs }) => endMs > startMs);
  expect(lasting).toEqual([
    { name: 'detect', startMs: 0, endMs: 1000 },
    { name: 'lease', startMs: 1000, endMs: endedUs / 1000 },
  ]);
});

describe('a start after a commit', () => {
  const silent: JournalRecord = { kind: 'peerSilent', us: 300_000, node: node1, lastHeardUs: 0 };
  const configured: JournalRecord = { kind: 'configured', us: 30_000_000 };

  it('is no takeover from the peer that was lost before', () => {
    expect(failovers([silent, configured, start(30_100_000, 'web')], 40_000_000)).toEqual([]);
  });

  it('is a takeover if it had been waiting for the fencing', () => {
    const us = 31_000_000;
    const fenced: JournalRecord = {
      kind: 'peerFenced',
      us,
      node: node1,
      startedUs: us,
      finishedUs: us,
      confirmed: true,
    };
    expect(failovers([silent, configured, fenced, start(us, 'web')], us)).toMatchObject([{ kind: 'crash' }]);
  });
});
