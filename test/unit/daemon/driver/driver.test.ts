import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { failure, type Result, success } from '../../../../src/core/base/result.ts';
import { type EngineEvent, stepEngine } from '../../../../src/core/engine.ts';
import { createReplay } from '../../../../src/core/journal/recording/replay.ts';
import type { DriverPorts } from '../../../../src/daemon/driver/driver-ports.ts';
import {
  bootPair,
  configurationOf,
  createFakeDaemon,
  engineOf,
  type FakeDaemon,
  nothingHeld,
  pass,
  restoreTime,
  stopTime,
} from '../fake-daemon.ts';

const started: FakeDaemon[] = [];

beforeEach(stopTime);
afterEach(() => {
  for (const daemon of started.splice(0)) daemon.kill();
  restoreTime();
});

const canWait = (type: string): boolean => ['log', 'clusterEvent', 'ping'].includes(type);

/** Boots a node whose peer never appears. After initdead it starts its groups without fencing. */
async function alone(options: Parameters<typeof createFakeDaemon>[1] = {}): Promise<FakeDaemon> {
  const daemon = createFakeDaemon('node1', options);
  started.push(daemon);
  await daemon.boot();
  return daemon;
}

async function pair(options: Parameters<typeof bootPair>[0] = {}): Promise<readonly [FakeDaemon, FakeDaemon]> {
  const nodes = await bootPair(options);
  started.push(...nodes);
  return nodes;
}

const codes = (daemon: FakeDaemon): string[] => daemon.logged.map(({ code }) => code);

describe('the driver', () => {
  it("executes effects in the core's order, and deferred effects when it is idle", async () => {
    const daemon = createFakeDaemon('node1');
    started.push(daemon);
    const fake = engineOf(configurationOf('node1'));
    const nowUs = daemon.clock.nowUs() + 1000;
    const events: EngineEvent[] = [
      { to: 'node', event: { type: 'boot', nowUs, generation: 100, hello: nothingHeld, stickyStopFailures: [] } },
      { to: 'transport', event: { type: 'start', nowUs } },
      { to: 'node', event: { type: 'stopRequested', nowUs: nowUs + 1 } },
      { to: 'transport', event: { type: 'timer', nowUs: nowUs + 2_000_000 } },
    ];
    const types = events.flatMap((event) =>
      stepEngine(fake, event, (event.event as { nowUs: number }).nowUs).map(({ type }) => type),
    );
    const pressing = types.filter((type) => !canWait(type));
    const waiting = types.filter(canWait);
    for (const event of events) daemon.driver.feed(event);
    expect(daemon.carriedOut.slice(0, pressing.length)).toEqual(pressing);
    // A stop counts as a move, so deferred effects are held back for a moment.
    await pass(20);
    expect(daemon.carriedOut.filter(canWait).slice(0, waiting.length)).toEqual(waiting);
    expect(new Set(pressing).size).toBeGreaterThan(3);
    expect(waiting.length).toBeGreaterThan(3);
  });

  it('keeps the order when a port answers before the other effects of the step are executed', async () => {
    const order: string[] = [];
    const daemon = createFakeDaemon('node1', {
      ports: ({ host, clock }) => ({
        host: {
          ...host,
          run: (operation) => {
            order.push(`run ${operation.id}`);
            const nowUs = clock.nowUs();
            const result = { id: operation.id, outcome: 'not-running', startedUs: nowUs, finishedUs: nowUs } as const;
            daemon.driver.feed({ to: 'node', event: { type: 'operationResult', nowUs, result } });
          },
        },
        journal: {
          event: (_nowUs, { event }) =>
            void (event.type === 'operationResult' && order.push(`result ${event.result.id}`)),
          effect: () => {},
          milestone: () => {},
          settled: () => {},
        },
      }),
    });
    started.push(daemon);
    await daemon.boot();
    // All status queries at boot are sent before any answer is processed.
    expect(order).toEqual(['run 1', 'run 2', 'run 3', 'result 1', 'result 2', 'result 3']);
    expect(daemon.faults).toEqual([]);
  });

  it('joins two nodes into a pair in which each runs its own groups', async () => {
    const [node1, node2] = await pair();
    expect([node1.letters(), node2.letters()]).toEqual(['running stopped', 'stopped running']);
    expect(node1.agents.running()).toEqual(['IPaddr::10.0.0.100/24/eth0', 'web']);
    expect([...node1.faults, ...node2.faults]).toEqual([]);
  });

  it('detects the end of the deadtime within a fraction of a millisecond', async () => {
    const [node1, node2] = await pair();
    node2.kill();
    await pass(1500);
    const silent = node1.journal.find((record) => record.kind === 'peerSilent');
    expect(silent).toBeDefined();
    const { us, lastHeardUs } = silent as { us: number; lastHeardUs: number };
    expect(us - lastHeardUs).toBeGreaterThan(1_000_000);
    expect(us - lastHeardUs).toBeLessThan(1_000_300);
    expect(node1.letters()).toBe('running running');
  });

  it('waits for a keepalive with one timer instead of polling', async () => {
    const daemon = await alone();
    // Lets the status queries at boot finish.
    await pass(20);
    const immediates = vi.spyOn(globalThis, 'setImmediate');
    await pass(70);
    expect(immediates).not.toHaveBeenCalled();
    await pass(20);
    expect(daemon.carriedOut.filter((type) => type === 'keepaliveSent').length).toBeGreaterThan(1);
  });

  it("sends a due keepalive between two events, without waiting for Node's timer", async () => {
    let aheadUs = 0;
    const daemon = await alone({
      ports: ({ clock }) => ({ clock: { ...clock, nowUs: () => clock.nowUs() + aheadUs } }),
    });
    await pass(20);
    const keepalives = (): number => daemon.carriedOut.filter((type) => type === 'keepaliveSent').length;
    const before = keepalives();
    aheadUs = 100_000;
    daemon.driver.feed({ to: 'node', event: { type: 'timer', nowUs: daemon.clock.nowUs() + aheadUs } });
    expect(keepalives()).toBe(before + 1);
  });

  it('does nothing once it is closed', async () => {
    const loadAverage = vi.fn(() => '');
    const daemon = await alone({ ports: () => ({ loadAverage }) });
    await pass(1500);
    expect(loadAverage.mock.calls.length).toBeGreaterThan(1);
    const timers = vi.getTimerCount();
    daemon.kill();
    // The timer for the next deadline is gone.
    expect(vi.getTimerCount()).toBe(timers - 1);
    loadAverage.mockClear();
    const before = daemon.carriedOut.length;
    daemon.driver.requestStop();
    await pass(5000);
    expect(daemon.carriedOut.length).toBe(before);
    expect(loadAverage).not.toHaveBeenCalled();
  });

  it('drops the rest of the step and all queued steps when a port closes it', async () => {
    const daemon = createFakeDaemon('node1', {
      ports: ({ network }) => ({
        network: {
          ...network,
          transmit: () => {
            daemon.driver.requestStop();
            daemon.driver.close();
          },
        },
      }),
    });
    started.push(daemon);
    await daemon.boot();
    expect(daemon.carriedOut.filter((type) => type === 'transmit')).toHaveLength(1);
    const afterwards = daemon.carriedOut.slice(daemon.carriedOut.indexOf('transmit') + 1);
    // The deferred effects of earlier steps are still executed.
    expect(afterwards.filter((type) => !canWait(type))).toEqual([]);
    expect(JSON.stringify(daemon.journal)).not.toContain('stopRequested');
  });

  it('executes all deferred effects before the process exits', async () => {
    const reported = (): number => daemon.carriedOut.filter((type) => type === 'clusterEvent').length;
    let reportedAtExit = 0;
    const exit = (): void => queueMicrotask(() => (reportedAtExit = reported()));
    const daemon = await alone({ ports: () => ({ exit }) });
    await pass(2500);
    daemon.driver.requestStop();
    await pass(1000);
    expect(reportedAtExit).toBeGreaterThan(0);
    expect(reported()).toBe(reportedAtExit);
  });

  it('ends through `exit` after a stop, with everything stopped', async () => {
    const [node1, node2] = await pair();
    node1.driver.requestStop();
    await pass(500);
    expect(node1.exits).toEqual([{ code: 0, keepHost: false }]);
    expect(node1.agents.running()).toEqual([]);
    expect(node2.letters()).toBe('running running');
  });
});

describe('a command', () => {
  it('is accepted at once and finished when the groups have moved', async () => {
    const [node1, node2] = await pair();
    const outcomes: string[] = [];
    const { accepted, finished } = node1.driver.command({ verb: 'standby', scope: 'all' }, 'root');
    void accepted.then((problem) => outcomes.push(`accepted ${problem?.code ?? ''} ${node1.letters()}`));
    void finished.then((problem) => outcomes.push(`finished ${problem?.code ?? ''} ${node1.letters()}`));
    await pass(0);
    expect(outcomes).toEqual(['accepted  running stopped']);
    await pass(500);
    expect(outcomes.slice(1)).toEqual(['finished  stopped stopped']);
    expect(node2.letters()).toBe('running running');
  });

  it('that is refused has the reason in both promises', async () => {
    const daemon = await alone();
    const { accepted, finished } = daemon.driver.command({ verb: 'standby', scope: 'all' }, 'root');
    expect(await accepted).toMatchObject({ code: 'not-a-member' });
    expect(await finished).toMatchObject({ code: 'not-a-member' });
  });

  it('that fails later was accepted all the same', async () => {
    const [node1, node2] = await pair();
    const { accepted, finished } = node1.driver.command({ verb: 'standby', scope: 'all' }, 'root');
    node2.kill();
    await pass(12_000);
    expect(await accepted).toBeUndefined();
    expect(await finished).toMatchObject({ code: 'peer-gone' });
  });

  it('beyond the limit abandons the oldest one, with an answer', async () => {
    const daemon = await alone();
    // A closed driver runs no steps, so its commands never finish by themselves.
    daemon.kill();
    const [first, second] = Array.from({ length: 257 }, () => daemon.driver.command({ verb: 'cleanup' }, 'root'));
    expect(await first?.accepted).toEqual({ code: 'request-forgotten', fields: { limit: 256 } });
    expect(await first?.finished).toMatchObject({ code: 'request-forgotten' });
    const unanswered = Symbol('unanswered');
    expect(await Promise.race([second?.accepted, Promise.resolve(unanswered)])).toBe(unanswered);
  });
});

describe('the disk', () => {
  it('that fails to write a record is logged once, and reported to the core', async () => {
    const problem = failure('disk-full', { file: 'x' });
    const daemon = await alone({ records: { save: async () => problem } });
    await pass(2500);
    expect(daemon.letters()).toBe('running running');
    expect(codes(daemon)).toContain('disk-full');
    expect([...daemon.engine.node.alarms.keys()]).toContain('disk-failed');
    const lines = (): number => codes(daemon).filter((code) => code === 'disk-full').length;
    const before = lines();
    await pass(10_000);
    expect(lines()).toBe(before);
  });

  it('that works again ends the alarm with the next record', async () => {
    let answer: Result<void> = failure('disk-full', { file: 'x' });
    const daemon = await alone({ records: { save: async () => answer } });
    await pass(2500);
    answer = success(undefined);
    await daemon.driver.command({ verb: 'cleanup' }, 'root').finished;
    await pass(0);
    expect([...daemon.engine.node.alarms.keys()]).toEqual([]);
  });

  it.each([
    ['hangs', () => new Promise<Result<void>>(() => {})],
    ['fails', async () => failure('disk-failed', { file: 'peers.json' })],
  ])('that %s does not shut out a peer whose generation is noted for this boot', async (_, savePeerGeneration) => {
    const [node1] = await pair({ node1: { records: { savePeerGeneration, notePeers: () => true } } });
    await pass(1000);
    expect(codes(node1)).toContain('peer-heard');
  });

  it("that fails to write the peer's generation leaves the peer unaccepted, and is retried", async () => {
    let asked = 0;
    const savePeerGeneration = async (): Promise<Result<void>> => {
      asked += 1;
      return asked < 3 ? failure('disk-full', { file: 'peers.json' }) : success(undefined);
    };
    const [node1] = await pair({ node1: { records: { savePeerGeneration } } });
    expect(codes(node1)).toContain('disk-full');
    expect(codes(node1)).not.toContain('peer-heard');
    await pass(3000);
    expect(asked).toBe(3);
    expect(codes(node1)).toContain('peer-heard');
  });

  it('adapter that throws is a broken invariant', async () => {
    const broken = new Error('adapter');
    const daemon = await alone({ records: { save: () => Promise.reject(broken) } });
    void daemon.driver.command({ verb: 'cleanup' }, 'root');
    void daemon.driver.command({ verb: 'cleanup' }, 'root');
    expect(daemon.carriedOut.filter((type) => type === 'persist')).toHaveLength(2);
    await pass(100);
    expect(daemon.faults).toEqual([broken]);
  });
});

describe('after a stall', () => {
  async function pausedNode(nextGeneration: () => Promise<Result<number>>) {
    const daemon = await alone({ records: { nextGeneration } });
    await pass(2500);
    expect(daemon.letters()).toBe('running running');
    // The process stalls for five seconds, during which no timer runs.
    vi.setSystemTime(Date.now() + 5000);
    daemon.driver.feed({
      to: 'node',
      event: { type: 'recordPersisted', nowUs: daemon.clock.nowUs(), recordId: 1, ok: true },
    });
    expect(daemon.agents.runs('IPaddr::10.0.0.100/24/eth0')).toBe(false);
    await pass(50);
    return daemon;
  }

  it('requests a new generation once, and passes it to both state machines', async () => {
    let asked = 0;
    const daemon = await pausedNode(async () => success(4711 + asked++));
    expect(asked).toBe(1);
    expect(daemon.engine.transport.generation).toBe(4711);
    expect(daemon.engine.node.generation).toBe(4711);
    const reported = daemon.journal.flatMap((record) =>
      record.kind === 'event' ? [(record as unknown as { event: { type: string } }).event.type] : [],
    );
    expect(reported.filter((type) => type === 'rejoin' || type === 'rejoined')).toEqual(['rejoin', 'rejoined']);
    expect(daemon.faults).toEqual([]);
  });

  it('sends keepalives again if it stalls once more while it rejoins', async () => {
    let written = (_result: Result<number>): void => undefined;
    const daemon = await pausedNode(() => new Promise((resolve) => (written = resolve)));
    vi.spyOn(daemon.recorder, 'event').mockImplementationOnce(() => void vi.setSystemTime(Date.now() + 5000));
    for (const generation of [4711, 4712]) {
      written(success(generation));
      await pass(5000);
    }
    expect(daemon.engine.transport).toMatchObject({ paused: false, generation: 4712 });
    expect(daemon.letters()).toBe('running running');
  });

  it('runs nothing while the new generation cannot be written, and serves again when the disk works', async () => {
    let result: Result<number> = failure('disk-read-only', { file: 'hb_generation' });
    const daemon = await pausedNode(async () => result);
    await pass(10_000);
    expect(daemon.letters()).toBe('stopped stopped');
    expect(codes(daemon).filter((code) => code === 'disk-read-only')).toHaveLength(1);
    result = success(4711);
    await pass(10_000);
    expect(daemon.engine.node.generation).toBe(4711);
    expect(daemon.letters()).toBe('running running');
    expect(daemon.faults).toEqual([]);
  });

  it('can be stopped while the new generation cannot be written', async () => {
    const daemon = await pausedNode(async () => failure('disk-read-only', { file: 'hb_generation' }));
    daemon.driver.feed({ to: 'node', event: { type: 'stopRequested', nowUs: daemon.clock.nowUs() } });
    await pass(5000);
    expect(daemon.carriedOut).toContain('exit');
  });
});

describe('a broken invariant', () => {
  const impossible: EngineEvent = { to: 'node', event: { type: 'stopRequested', nowUs: 1 } };

  it('calls `fault` once, and nothing is executed afterwards', async () => {
    const loadAverage = vi.fn(() => '');
    const daemon = await alone({ ports: () => ({ loadAverage }) });
    await pass(150);
    const before = daemon.carriedOut.length;
    loadAverage.mockClear();
    daemon.driver.feed(impossible);
    expect(daemon.faults).toMatchObject([{ name: 'BrokenInvariant' }]);
    daemon.driver.feed(impossible);
    daemon.driver.requestStop();
    void daemon.driver.command({ verb: 'cleanup' }, 'root');
    await pass(5000);
    expect(daemon.faults).toHaveLength(1);
    expect(daemon.carriedOut.length).toBe(before);
    expect(loadAverage).not.toHaveBeenCalled();
  });

  it('in a port leaves the other effects of the step undone', async () => {
    const broken = new Error('a broken port');
    let boots = false;
    const ports = ({ network }: DriverPorts): Partial<DriverPorts> => ({
      network: {
        ...network,
        transmit: () => {
          if (boots) throw broken;
        },
      },
    });
    const daemon = await alone({ ports });
    boots = true;
    const before = daemon.carriedOut.length;
    await pass(150);
    expect(daemon.faults).toEqual([broken]);
    expect(daemon.carriedOut.slice(before)).toEqual(['transmit']);
  });

  it("in a port leaves the core's decision in the journal", async () => {
    let breaks = false;
    const ports = ({ host }: DriverPorts): Partial<DriverPorts> => ({
      host: {
        ...host,
        run: (operation) => {
          if (breaks) throw new Error('a broken port');
          return host.run(operation);
        },
      },
    });
    const daemon = await alone({ ports });
    await pass(2500);
    breaks = true;
    daemon.driver.requestStop();
    expect(daemon.faults).toHaveLength(1);
    daemon.recorder.flush();
    const replay = createReplay();
    for (const record of daemon.journal) replay.take(record);
    expect(replay.report().divergence).toBeUndefined();
    expect(daemon.journal.findLast(({ kind }) => kind === 'event')).toMatchObject({
      event: { type: 'stopRequested' },
      effects: expect.arrayContaining([expect.objectContaining({ type: 'operation' })]),
    });
  });

  it("while handling a port's answer also ends the driver", async () => {
    const daemon = createFakeDaemon('node1', {
      ports: ({ host }) => ({
        host: {
          ...host,
          keepaliveSent: () => {
            daemon.driver.feed(impossible);
            daemon.driver.requestStop();
          },
        },
      }),
    });
    started.push(daemon);
    await daemon.boot();
    expect(daemon.faults).toMatchObject([{ name: 'BrokenInvariant' }]);
    const before = daemon.carriedOut.length;
    await pass(5000);
    expect(daemon.carriedOut.length).toBe(before);
    expect(daemon.faults).toHaveLength(1);
    expect(daemon.exits).toEqual([]);
  });
});
