/**
 * The driver is the daemon's main loop around the pure core. It feeds events to the core, one at a time, and has the
 * resulting effects executed in order (`effect-executor.ts`). Log lines, hooks and pings are deferred until nothing
 * else is pending (`deferred-effects.ts`). The driver makes no decisions of its own.
 *
 * Any exception here means a broken invariant. The daemon then logs it and exits, the guardian in the agent host
 * releases this node's resources, and the peer takes over (S19, defined failure).
 *
 * The core (`Engine`) has two state machines: the transport handles packets and keepalives, and the node machine
 * handles membership, fencing and resources. The agent host is the separate process that runs resource agents.
 */
import {
  type EffectSink,
  type Engine,
  type EngineEffect,
  type EngineEvent,
  isKeepaliveDue,
  runEngine,
  runTimers,
} from '../../core/engine.ts';
import type { NetworkReachability } from '../../core/network/reachability.ts';
import type { NodeCommand } from '../../core/node/events.ts';
import type { HostHello } from '../../ports/agents.ts';
import { bootEvent, type PersistedState } from './boot-event.ts';
import { DeadlineTimer } from './deadline-timer.ts';
import { DeferredEffects, deferrableEffectTypes } from './deferred-effects.ts';
import type { DriverPorts } from './driver-ports.ts';
import { EffectExecutor } from './effect-executor.ts';
import { type CommandProgress, PendingCommands } from './pending-commands.ts';

export interface Driver {
  /**
   * Starts the core. `hello` is the agent host's greeting, which lists the resources that already run on this node.
   * `persisted` has the records of earlier daemons, and `network` says which network devices are usable.
   */
  boot(hello: HostHello, persisted: PersistedState, network?: NetworkReachability): void;
  feed(event: EngineEvent): void;
  /**
   * Passes an operator's command to the core. `who` describes the caller for the log. The result has one promise for
   * the command's acceptance and one for its end.
   */
  command(command: NodeCommand, who: string): CommandProgress;
  /** Asks the node to hand its resources over and leave the cluster. */
  requestStop(): void;
  /** Stops the driver. Later events are ignored. */
  close(): void;
}

export function createDriver(engine: Engine, ports: DriverPorts): Driver {
  const loop = new EventLoop(engine, ports);
  return {
    boot: (hello, persisted, network) => loop.boot(hello, persisted, network),
    feed: (event) => loop.feed(event),
    command: (command, who) => loop.command(command, who),
    requestStop: () => loop.feed({ to: 'node', event: { type: 'stopRequested', nowUs: ports.clock.nowUs() } }),
    close: () => loop.close(),
  };
}

/**
 * The minimum interval at which the wall clock and the load average, which packets carry, are read. It is just under a
 * second, so that each keepalive has fresh values at the default keepalive interval.
 */
const environmentIntervalUs = 900_000;

class EventLoop {
  readonly #engine: Engine;
  readonly #ports: DriverPorts;
  readonly #commands = new PendingCommands();
  readonly #deferred: DeferredEffects;
  readonly #executor: EffectExecutor;
  readonly #timer: DeadlineTimer;
  /** Receives each effect from the core. */
  readonly #effects: EffectSink = { push: (effect) => this.#onEffect(effect) };
  /** The steps that wait for the current step to end. */
  readonly #steps: (() => void)[] = [];
  #isStepping = false;
  #isClosed = false;
  #environmentReadUs = 0;

  constructor(engine: Engine, ports: DriverPorts) {
    this.#engine = engine;
    this.#ports = ports;
    this.#deferred = new DeferredEffects(ports.clock, (effect) => this.#runStep(() => this.#executor.execute(effect)));
    this.#executor = new EffectExecutor({
      ports,
      deferred: this.#deferred,
      commands: this.#commands,
      feed: (...events) => this.feed(...events),
      fail: (error) => this.#fail(error),
      isClosed: () => this.#isClosed,
    });
    this.#timer = new DeadlineTimer(engine, ports.clock, {
      expired: () => this.#runStep(() => this.#runTimers()),
      // The timer has fired before the core's deadline. An empty step is enough, because the timer is armed again after
      // every step.
      wokeEarly: () => this.#runStep(() => undefined),
    });
  }

  boot(hello: HostHello, persisted: PersistedState, network: NetworkReachability | undefined): void {
    const { clock } = this.#ports;
    this.#runStep(() => this.#readEnvironment(clock.nowUs()));
    // The node machine boots before the transport starts, so that the first keepalive already reports what runs on this
    // node.
    const { generation } = this.#engine.transport;
    this.feed({ to: 'node', event: bootEvent({ nowUs: clock.nowUs(), generation, hello, persisted, network }) });
    this.feed({ to: 'transport', event: { type: 'start', nowUs: clock.nowUs() } });
  }

  /** No timer runs between the events of one call. */
  feed(...events: readonly EngineEvent[]): void {
    this.#runStep(() => {
      for (const event of events) {
        const nowUs = 'nowUs' in event.event ? event.event.nowUs : this.#ports.clock.nowUs();
        this.#ports.journal.event(nowUs, event);
        runEngine(this.#engine, event, nowUs, this.#effects);
      }
    });
  }

  command(command: NodeCommand, who: string): CommandProgress {
    const { requestId, progress } = this.#commands.begin();
    this.feed({ to: 'node', event: { type: 'command', nowUs: this.#ports.clock.nowUs(), requestId, command, who } });
    return progress;
  }

  close(): void {
    this.#isClosed = true;
    this.#timer.disarm();
    // Deferred log lines and hooks are still executed, so that the log shows what led to the exit.
    for (const effect of this.#deferred.close()) if (effect.type !== 'ping') this.#executor.execute(effect);
  }

  /**
   * Runs a step, or queues it if another step is running. A port may feed an event while an effect is being executed;
   * that event waits until all effects of the current step have been executed.
   */
  #runStep(step: () => void): void {
    if (this.#isClosed) return;
    this.#steps.push(step);
    if (this.#isStepping) return;
    this.#isStepping = true;
    try {
      let nowUs = 0;
      for (let next = this.#steps.shift(); next !== undefined && !this.#isClosed; next = this.#steps.shift()) {
        next();
        nowUs = this.#ports.clock.nowUs();
        this.#sendKeepaliveIfDue(nowUs);
        this.#executeOverdueEffects();
      }
      if (!this.#isClosed) {
        // No step is waiting, so schedule the next deferred effect, and set the timer to the core's next deadline.
        this.#deferred.scheduleNext();
        this.#timer.arm();
      }
      // The journal and its listeners may now do slower work.
      this.#ports.journal.settled(nowUs);
    } catch (error) {
      this.#fail(error);
    } finally {
      this.#isStepping = false;
    }
  }

  /**
   * Node.js delivers up to 32 datagrams, or all output of the agent host, before it runs a timer. A keepalive must not
   * wait for that.
   */
  #sendKeepaliveIfDue(nowUs: number): void {
    if (this.#isClosed || !isKeepaliveDue(this.#engine, nowUs)) return;
    runEngine(this.#engine, { to: 'transport', event: { type: 'timer', nowUs } }, nowUs, this.#effects);
  }

  /** Executes the deferred effects that cannot wait for an idle moment: too many have piled up, or the daemon exits. */
  #executeOverdueEffects(): void {
    for (let effect = this.#deferred.takeOverdue(); effect !== undefined; effect = this.#deferred.takeOverdue())
      this.#executor.execute(effect);
  }

  #onEffect(effect: EngineEffect): void {
    if (this.#isClosed) return;
    if (!deferrableEffectTypes.has(effect.type)) return this.#executor.execute(effect);
    // A deferred effect is recorded now, so that alerts, which watch the journal, keep the order in which things
    // happened. Pings are routine, and are not recorded.
    if (effect.type !== 'ping') this.#executor.record(effect);
    if (effect.type === 'clusterEvent') this.#ports.clusterEventAtOnce?.(effect.event);
    this.#deferred.add(effect);
  }

  #runTimers(): void {
    const nowUs = this.#ports.clock.nowUs();
    if (nowUs - this.#environmentReadUs >= environmentIntervalUs) this.#readEnvironment(nowUs);
    runTimers(this.#engine, nowUs, this.#effects);
  }

  /** Passes the wall clock and the load average to the transport. */
  #readEnvironment(nowUs: number): void {
    this.#environmentReadUs = nowUs;
    const wallSeconds = this.#ports.clock.wallSeconds();
    const event = { type: 'environment', wallSeconds, loadAverage: this.#ports.loadAverage() } as const;
    runEngine(this.#engine, { to: 'transport', event }, nowUs, this.#effects);
  }

  /** Closes the driver and reports the error. Only the first error is reported. */
  #fail(error: unknown): void {
    if (this.#isClosed) return;
    try {
      this.close();
    } finally {
      this.#ports.fault(error);
    }
  }
}
