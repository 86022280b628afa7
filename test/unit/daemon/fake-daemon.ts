/**
 * A daemon for tests, with the real engine, driver, records and flight recorder, and an in-memory fake for every port.
 * It runs on fake timers (`vi.useFakeTimers`). Two of them on one fake cable form a cluster.
 */
import { createHash } from 'node:crypto';
import { vi } from 'vitest';
import { type Problem, type Result, success } from '../../../src/core/base/result.ts';
import type { Configuration, DatagramLink } from '../../../src/core/config/configuration.ts';
import { parseConfiguration } from '../../../src/core/config/parse-configuration.ts';
import type { Engine, EngineEffect } from '../../../src/core/engine.ts';
import type { StepSink } from '../../../src/core/journal/recording/step-writer.ts';
import type { JournalRecord } from '../../../src/core/journal/records.ts';
import type { PersistedPeer } from '../../../src/core/transport/settings.ts';
import { createDriver, type Driver } from '../../../src/daemon/driver/driver.ts';
import type { DriverPorts, DurableRecords } from '../../../src/daemon/driver/driver-ports.ts';
import { createEngine } from '../../../src/daemon/engine-factory.ts';
import { createFlightRecorder, type FlightRecorder } from '../../../src/daemon/journal/flight-recorder.ts';
import type { CheckpointContent } from '../../../src/io/journal/journal.ts';
import { describeLine } from '../../../src/messages/catalogue.ts';
import type { HostHello } from '../../../src/ports/agents.ts';
import type { Clock } from '../../../src/ports/clock.ts';
import type { Log } from '../../../src/ports/log.ts';
import { createFakeAgentHost, type FakeAgentHost, type VirtualTime } from '../../support/fakes/fake-agent-host.ts';
import { type Cable, createCable, type Station } from '../../support/fakes/fake-network.ts';
import { createFakePing } from '../../support/fakes/fake-ping.ts';

export const secret = 'known-only-to-this-pair-8d1c';
export const address = 'IPaddr::10.0.0.100/24/eth0';
export const haresources = `node1 ${address} web\nnode2 IPaddr::10.0.0.101/24/eth0\n`;

export interface Texts {
  readonly timing?: string;
  readonly haresources?: string;
  readonly authkeys?: string;
  readonly pairbeatConf?: string;
  readonly autoFailback?: string;
}

/** Returns a configuration from the real parser. */
export function configurationOf(node: string, texts: Texts = {}): Configuration {
  const haCf = [
    texts.timing ?? 'keepalive 100ms\ndeadtime 1000ms\nwarntime 500ms\ninitdead 2000ms',
    'bcast eth0',
    `ucast eth1 10.0.1.${node === 'node1' ? 2 : 1}`,
    `auto_failback ${texts.autoFailback ?? 'off'}`,
    'node node1 node2',
  ].join('\n');
  const parsed = parseConfiguration(
    {
      haCf: `${haCf}\n`,
      haresources: texts.haresources ?? haresources,
      pairbeatConf: texts.pairbeatConf ?? '',
      authkeys: texts.authkeys ?? `auth 1\n1 sha256 ${secret}\n`,
    },
    { nodeName: node, directory: '/etc/ha.d', sha256: (text) => createHash('sha256').update(text).digest('hex') },
  );
  if (parsed.configuration === undefined) throw new Error(JSON.stringify(parsed.findings));
  return parsed.configuration;
}

export function engineOf(
  configuration: Configuration,
  generation = 100,
  persistedPeers: readonly PersistedPeer[] = [],
): Engine {
  const uuid = (configuration.localNode === 'node1' ? '1' : '2').repeat(32);
  const engine = createEngine(configuration, {
    uuid,
    generation,
    persistedPeers,
    seed: 7,
    entropy: `entropy of ${configuration.localNode}`,
    wallSeconds: 1_800_000_000,
    loadAverage: '0.1',
  });
  if (!engine.ok) throw new Error(engine.problem.code);
  return engine.value;
}

export interface FollowingClock extends Clock {
  /** Advances the clock, as if the running code took this long. */
  spend(us: number): void;
}

/** Creates a clock that follows the fake timers, and advances a little at each reading, as real time does. */
export function createFollowingClock(): FollowingClock {
  let lastUs = 0;
  const nowUs = (): number => {
    lastUs = Math.max(lastUs + 20, Date.now() * 1000);
    return lastUs;
  };
  return {
    nowUs,
    spend(us) {
      lastUs = nowUs() + us;
    },
    wallSeconds: () => Math.floor(Date.now() / 1000),
  };
}

/** The time that receiving takes, so that deadlines after a datagram are not whole milliseconds. */
const receivingUs = 300;

export const nothingHeld: HostHello = {
  hostPid: 4712,
  adopted: false,
  inventory: [],
  guardianActed: false,
  lastBeatUs: 0,
};

export interface FakeDaemon {
  readonly configuration: Configuration;
  readonly engine: Engine;
  readonly driver: Driver;
  readonly clock: Clock;
  readonly station: Station;
  readonly agents: FakeAgentHost;
  readonly recorder: FlightRecorder;
  readonly journal: JournalRecord[];
  readonly logged: Problem[];
  readonly faults: unknown[];
  readonly exits: { readonly code: number; readonly keepHost: boolean }[];
  /** The type of every executed effect, in order. */
  readonly carriedOut: EngineEffect['type'][];
  boot(): Promise<void>;
  /** Simulates a crash of the process. */
  kill(): void;
  letters(): string;
}

export interface FakeDaemonOptions {
  readonly cable?: Cable;
  readonly texts?: Texts;
  readonly generation?: number;
  readonly records?: Partial<DurableRecords>;
  readonly ports?: (ports: DriverPorts, engine: Engine) => Partial<DriverPorts>;
}

export function createFakeDaemon(node: 'node1' | 'node2', options: FakeDaemonOptions = {}): FakeDaemon {
  const configuration = configurationOf(node, options.texts);
  let generation = options.generation ?? 100;
  const engine = engineOf(configuration, generation);
  const clock = createFollowingClock();
  const station = (options.cable ?? createCable()).plugIn(
    node === 'node1' ? '10.0.1.1' : '10.0.1.2',
    configuration.links.filter((link): link is DatagramLink => link.kind !== 'serial'),
  );
  const agents = createFakeAgentHost(timersOf(clock));
  const host = agents.createHost();
  const [journal, logged, faults]: [JournalRecord[], Problem[], unknown[]] = [[], [], []];
  const exits: { readonly code: number; readonly keepHost: boolean }[] = [];
  const carriedOut: EngineEffect['type'][] = [];
  const recorder: FlightRecorder = createFlightRecorder({
    self: configuration.localNode,
    engine,
    sink: inMemory(journal, () => recorder.checkpoint()),
    describeLine,
    onFault: (problem) => faults.push(problem),
  });
  engine.observer = recorder.observer;
  const log: Log = { write: (_level, message) => void logged.push(message) };
  const saved = async (): Promise<Result<void>> => success(undefined);
  const terms = { deadtimeMs: 60_000, marginMs: 1000, realtime: false, realtimePriority: 1 };
  const ports: DriverPorts = {
    clock,
    log,
    network: station,
    host,
    ping: createFakePing(),
    journal: recorder,
    records: {
      savePeerGeneration: saved,
      save: saved,
      nextGeneration: async () => success(++generation),
      ...options.records,
    },
    ownDeadtime: (deadtimeMs) => host.reconfigure({ guardianSettings: { ...terms, deadtimeMs } }),
    guardianIdentity: () => undefined,
    loadAverage: () => '0.2',
    clusterEvent: () => undefined,
    exit: (code, keepHost) => void exits.push({ code, keepHost }),
    fault: (error) => void faults.push(error),
  };
  const driver = createDriver(engine, noted({ ...ports, ...options.ports?.(ports, engine) }, carriedOut));
  return {
    ...{ configuration, engine, driver, clock, station, agents, recorder, journal, logged, faults, exits, carriedOut },
    async boot() {
      await station.open({
        datagram: (link, bytes, source) => {
          clock.spend(receivingUs);
          driver.feed({ to: 'transport', event: { type: 'datagram', nowUs: clock.nowUs(), link, bytes, source } });
        },
        linkProblem: () => {},
        linkRecovered: () => {},
      });
      const hello = await host.connect(terms, {
        result: (result) =>
          driver.feed({ to: 'node', event: { type: 'operationResult', nowUs: clock.nowUs(), result } }),
        lost: (reason) => driver.feed({ to: 'node', event: { type: 'hostLost', nowUs: clock.nowUs(), reason } }),
        ready: (again) => driver.feed({ to: 'node', event: { type: 'hostReady', nowUs: clock.nowUs(), hello: again } }),
        guardianActed: (inventory) =>
          driver.feed({ to: 'node', event: { type: 'guardianActed', nowUs: clock.nowUs(), inventory } }),
      });
      driver.boot(hello, {
        stickyStopFailures: [],
        takenUnfenced: [],
        splitGroups: [],
        stopFailedAtPeer: [],
        unmanaged: [],
        fencedPeer: undefined,
        fencingRule: undefined,
      });
    },
    kill() {
      driver.close();
      station.close();
    },
    letters: () => engine.node.groups.map((group) => String(group.snapshot.value)).join(' '),
  };
}

/** Wraps the ports so that each call is recorded under its effect type. */
function noted(ports: DriverPorts, carriedOut: EngineEffect['type'][]): DriverPorts {
  const { network, host, log, records, journal } = ports;
  const note = (type: EngineEffect['type']): void => void carriedOut.push(type);
  return {
    ...ports,
    attributeChanged: (said) => {
      note('attribute');
      ports.attributeChanged?.(said);
    },
    guardianIdentity: (voice) => {
      note('guardianIdentity');
      ports.guardianIdentity(voice);
    },
    network: {
      ...network,
      transmit: (link, bytes) => {
        note('transmit');
        network.transmit(link, bytes);
      },
      drain: (done) => {
        note('drainSockets');
        network.drain(done);
      },
    },
    host: {
      ...host,
      keepaliveSent: (sentUs) => {
        note('keepaliveSent');
        host.keepaliveSent(sentUs);
      },
      run: (operation) => {
        note('operation');
        host.run(operation);
      },
      releaseAddresses: (operations) => {
        note('releaseAddresses');
        host.releaseAddresses(operations);
      },
    },
    log: {
      write: (level, message) => {
        note('log');
        log.write(level, message);
      },
    },
    records: {
      ...records,
      savePeerGeneration: (...record) => {
        note('persistPeerGeneration');
        return records.savePeerGeneration(...record);
      },
      save: (...record) => {
        note('persist');
        return records.save(...record);
      },
      nextGeneration: () => {
        note('rejoin');
        return records.nextGeneration();
      },
    },
    journal: {
      event: (nowUs, event) => journal.event(nowUs, event),
      effect: (nowUs, effect) => journal.effect(nowUs, effect),
      milestone: (record) => {
        note('record');
        journal.milestone(record);
      },
      settled: (nowUs) => journal.settled(nowUs),
    },
    clusterEvent: (event) => {
      note('clusterEvent');
      ports.clusterEvent(event);
    },
    exit: (code, keepHost) => {
      note('exit');
      ports.exit(code, keepHost);
    },
  };
}

/** Creates an in-memory journal with one segment that begins with a checkpoint. */
function inMemory(journal: JournalRecord[], checkpoint: () => CheckpointContent): StepSink {
  let begun = false;
  return {
    append: (record) => void journal.push(structuredClone(record)),
    isSegmentDue: () => !begun,
    beginSegment() {
      begun = true;
      journal.push(structuredClone({ kind: 'checkpoint', us: 0, ...checkpoint() }));
    },
  };
}

function timersOf(clock: Clock): VirtualTime {
  return {
    nowUs: () => clock.nowUs(),
    after(delayUs, task) {
      const timer = setTimeout(task, Math.ceil(delayUs / 1000));
      return () => clearTimeout(timer);
    },
  };
}

/** Freezes timers and the clock until `pass` is called. An iteration of the event loop takes no time. */
export function stopTime(): void {
  vi.useFakeTimers({
    now: 1_000_000,
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date'],
  });
  vi.stubGlobal('setImmediate', (task: () => void) => {
    const turn = { cancelled: false };
    queueMicrotask(() => void (turn.cancelled || task()));
    return turn;
  });
  vi.stubGlobal('clearImmediate', (turn: { cancelled: boolean } | undefined) => {
    if (turn !== undefined) turn.cancelled = true;
  });
}

export function restoreTime(): void {
  vi.useRealTimers();
  vi.unstubAllGlobals();
}

export const pass = (milliseconds: number): Promise<unknown> => vi.advanceTimersByTimeAsync(milliseconds);

export async function bootPair(
  options: { readonly node1?: FakeDaemonOptions; readonly node2?: FakeDaemonOptions; readonly texts?: Texts } = {},
): Promise<readonly [FakeDaemon, FakeDaemon]> {
  const cable = createCable();
  const texts = options.texts ?? {};
  const node1 = createFakeDaemon('node1', { cable, texts, ...options.node1 });
  const node2 = createFakeDaemon('node2', { cable, texts, ...options.node2 });
  await node1.boot();
  // This keeps the two nodes' keepalives from falling on the same millisecond.
  await pass(30);
  await node2.boot();
  await pass(1000);
  return [node1, node2];
}
