/**
 * Runs `pairbeat link-test` without a daemon. It drives the transport state machine alone, with the configured keys and
 * links but on another UDP port, so that it does not disturb the UDP links of a running daemon. The command must run on
 * both nodes at the same time, and they find each other as two daemons would. No resource is started, and no file is
 * written.
 *
 * The transport is the daemon's pure state machine for packets and liveness: it takes events and returns effects. The
 * node state machine, which manages the resources, is not run.
 *
 * A probe is a numbered test packet. Each node sends probes over every link and answers those of the peer.
 */
import { randomBytes } from 'node:crypto';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { Configuration, LinkConfiguration, Timing } from '../../core/config/configuration.ts';
import type { TransportEffect } from '../../core/transport/effects.ts';
import type { TransportEvent } from '../../core/transport/events.ts';
import { step, transportDeadline } from '../../core/transport/machine.ts';
import type { TransportState } from '../../core/transport/state.ts';
import { createLinkTester } from '../../daemon/control/link-test.ts';
import { createEngine } from '../../daemon/engine-factory.ts';
import { createNetwork } from '../../io/network.ts';
import { createClock } from '../../io/system/clock.ts';
import { setMainThreadRealtime } from '../../io/system/realtime.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Network } from '../../ports/network.ts';
import type { LinkTestReport } from '../../protocol/link-test.ts';

export interface LinkTestAloneOptions {
  readonly durationMs: number;
  readonly port: number;
  /** How long to wait for the test to begin on the peer. */
  readonly peerWaitMs: number;
  readonly signal: AbortSignal;
}

const testDeadtimeMs = 30_000;
/** After this long without a probe, the peer's test counts as finished. */
const quietMs = 1500;
/** The limit for answering the peer's probes. It is a little more than the longest test. */
const longestAnswerMs = 130_000;

export async function testLinksAlone(
  configuration: Configuration,
  options: LinkTestAloneOptions,
): Promise<Result<LinkTestReport>> {
  // Without the daemon's priority, load on this machine would be measured as link delay.
  if (configuration.realtime.enabled) setMainThreadRealtime(configuration.realtime.priority);
  const links = configuration.links.map((link) => movedTo(link, options.port));
  const clock = createClock();
  // The engine is the daemon's two state machines, of which only `transport` is used. The identity is made up for this
  // run.
  const engine = createEngine(
    { ...configuration, links, timing: withLongDeadtime(configuration.timing) },
    {
      uuid: randomBytes(16).toString('hex'),
      // A generation must increase with each run. Nothing is stored here, so the clock supplies it.
      generation: clock.wallSeconds(),
      persistedPeers: [],
      seed: randomBytes(4).readUInt32LE(),
      entropy: randomBytes(32).toString('hex'),
      wallSeconds: clock.wallSeconds(),
      // Keepalives carry a line of /proc/loadavg. No decision depends on it, so a constant will do.
      loadAverage: '0.00 0.00 0.00 1/1 1',
    },
  );
  if (!engine.ok) return engine;
  const { transport } = engine.value;
  const loop = new TransportLoop(transport, createNetwork(links, { nowUs: () => clock.nowUs() }), clock);
  const opened = await loop.open();
  if (!opened.ok) return opened;
  try {
    const met = await loop.until(() => transport.peer?.heard === 'up', options.peerWaitMs, options.signal);
    if (!met) return failure('link-test-nobody', { peer: transport.peer?.name ?? '', port: options.port });
    const tester = createLinkTester(configuration, transport, (durationMs) =>
      loop.dispatch({ type: 'linkTest', nowUs: clock.nowUs(), durationMs }),
    );
    const report = await tester.run(options.durationMs);
    await loop.answerRemainingProbes(options.signal);
    // `sidePort` tells the report that the test used a separate port and not the daemon's.
    return report.ok ? success({ ...report.value, sidePort: options.port }) : report;
  } finally {
    loop.close();
  }
}

/** Lengthens the timers, so that a delay of this process is not taken for a dead link. */
function withLongDeadtime(timing: Timing): Timing {
  const deadtimeMs = Math.max(timing.deadtimeMs, testDeadtimeMs);
  return { ...timing, deadtimeMs, warntimeMs: deadtimeMs, initdeadMs: deadtimeMs, deadpingMs: deadtimeMs };
}

function movedTo(link: LinkConfiguration, port: number): LinkConfiguration {
  return link.kind === 'serial' ? link : { ...link, port };
}

/**
 * Passes events to the transport, and executes its effects. There is no node state machine, so events for it are
 * dropped.
 */
class TransportLoop {
  readonly #transport: TransportState;
  readonly #network: Network;
  readonly #clock: Clock;
  #timer: NodeJS.Timeout | undefined;

  constructor(transport: TransportState, network: Network, clock: Clock) {
    this.#transport = transport;
    this.#network = network;
    this.#clock = clock;
  }

  async open(): Promise<Result<void>> {
    const opened = await this.#network.open({
      datagram: (link, bytes, source) =>
        this.dispatch({ type: 'datagram', nowUs: this.#clock.nowUs(), link, bytes, source }),
      linkProblem: () => {},
      linkRecovered: () => {},
    });
    if (!opened.ok) return opened;
    this.dispatch({ type: 'start', nowUs: this.#clock.nowUs() });
    return success(undefined);
  }

  dispatch(event: TransportEvent): void {
    for (const effect of step(this.#transport, event)) this.#execute(effect);
    clearTimeout(this.#timer);
    const deadline = transportDeadline(this.#transport);
    if (deadline === undefined) return;
    const waitMs = Math.max(0, (deadline - this.#clock.nowUs()) / 1000);
    this.#timer = setTimeout(() => this.dispatch({ type: 'timer', nowUs: this.#clock.nowUs() }), waitMs);
  }

  /** Polls until `met` returns true, and returns false on a timeout or an interruption. */
  async until(met: () => boolean, timeoutMs: number, signal: AbortSignal): Promise<boolean> {
    const endUs = this.#clock.nowUs() + timeoutMs * 1000;
    while (!met() && !signal.aborted && this.#clock.nowUs() < endUs)
      await new Promise((resolve) => setTimeout(resolve, 50));
    return met();
  }

  /** Keeps answering the peer's probes until none has arrived for a while, because the peer may have begun later. */
  async answerRemainingProbes(signal: AbortSignal): Promise<void> {
    const receivedProbes = (): number => {
      const links = this.#transport.peer?.probes?.links.values() ?? [];
      return [...links].reduce((sum, { got }) => sum + got, 0);
    };
    const endUs = this.#clock.nowUs() + longestAnswerMs * 1000;
    for (let before = -1; before !== receivedProbes() && this.#clock.nowUs() < endUs;) {
      before = receivedProbes();
      if (!(await this.until(() => receivedProbes() > before, quietMs, signal))) return;
    }
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#network.close();
  }

  #execute(effect: TransportEffect): void {
    const nowUs = this.#clock.nowUs();
    if (effect.type === 'transmit') this.#network.transmit(effect.link, effect.bytes);
    // A daemon would store the peer's generation on disk. Here it is confirmed without being stored. The reply is
    // deferred, because the transport is still inside the step that asked for it.
    if (effect.type === 'persistPeerGeneration')
      queueMicrotask(() => this.dispatch({ type: 'peerGenerationPersisted', nowUs, requestId: effect.requestId }));
    // Before it declares the peer silent, the transport has all waiting datagrams read.
    if (effect.type === 'drainSockets')
      this.#network.drain(() =>
        this.dispatch({ type: 'socketsDrained', nowUs: this.#clock.nowUs(), token: effect.token }),
      );
    // This process has stalled. That is harmless in a test, so it continues with a new generation.
    if (effect.type === 'toNode' && effect.event.type === 'stall')
      queueMicrotask(() => this.dispatch({ type: 'rejoin', nowUs, generation: this.#transport.generation + 1 }));
  }
}
