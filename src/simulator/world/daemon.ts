/**
 * The simulated daemon process. It runs the product's real core (the engine), and carries out its effects on the
 * simulated network, disk, agent host and fence devices, as `src/daemon/driver/driver.ts` does on the real ones. While
 * the process is suspended, its input waits in queues.
 *
 * The engine consists of two pure state machines that take events and return effects: `transport` (packets and
 * liveness) and `node` (membership, fencing and resources). The agent host is the separate process that runs resource
 * agents; its guardian stops the resources if the daemon dies or hangs. A generation is the increasing number of a
 * daemon's run; a daemon that has stalled for longer than the deadtime rejoins with a new one.
 */

import type { LinkId } from '../../core/base/types.ts';
import type { Engine, EngineEffect, EngineEvent } from '../../core/engine.ts';
import type { HostLease } from '../../core/lease/host-lease.ts';
import { leaseFile } from '../../core/lease/record.ts';
import type { NodeCommand } from '../../core/node/events.ts';
import { recordsAlive } from '../../core/node/fencing/predecessor.ts';
import { peerWriteMs } from '../../daemon/driver/effect-executor.ts';
import type { StoredRecords } from '../../daemon/state/records.ts';
import { aliveIntervalUs } from '../../daemon/state/run-record.ts';
import type { GuardianCredentials, HostHello, InventoryEntry, OperationResult } from '../../ports/agents.ts';
import { modelOf } from '../checkers/reference-checker.ts';
import type { ReferenceModel } from '../checkers/reference-model.ts';
import { expectNoEffect } from '../checkers/s15-no-effect.ts';
import { expectRelease } from '../checkers/stall.ts';
import {
  bootEvent,
  cableEvent,
  describeBoot,
  planAnswered,
  resultEvent,
  wouldConfirmFalsely,
} from './daemon-events.ts';
import { createEngine, settingsOf, transportSettings } from './engine.ts';
import { DaemonHistory } from './history.ts';
import type { Machine } from './machine.ts';
import type { ScheduledEvent } from './queue.ts';
import { describeFiles, type Setup } from './setup.ts';
import type { Core } from './versions.ts';

/**
 * The input queues of the process. Order is kept within a queue but not between queues. `host` is the agent host,
 * `control` carries commands, and `outside` carries the replies of ping nodes and of the witness.
 */
export type Source = 'sockets' | 'host' | 'disk' | 'control' | 'outside';
const everySource: readonly Source[] = ['sockets', 'host', 'disk', 'control'];

/** The number of datagrams that fit into the receive buffer. */
const receiveBufferMax = 60;
/** The number of arrivals that are remembered for the checkers. */
const arrivalsMax = 256;

export interface Arrival {
  readonly atUs: number;
  readonly bytes: Uint8Array;
}

export class Daemon {
  readonly machine: Machine;
  /** The code of the release that this daemon runs. `engine` is its state. */
  readonly core: Core;
  readonly engine: Engine;
  readonly bootedUs: number;
  /** The records that earlier daemons wrote to disk. */
  readonly written: StoredRecords;
  /** Whether this process is suspended (SIGSTOP) while its machine keeps running. */
  stopped = false;
  ended = false;
  /**
   * The credentials that were last given to the guardian, with which it sends reports to the peer in this daemon's
   * name.
   */
  guardianCredentials: GuardianCredentials | undefined;
  /** The world time from which `initdead`, or the wait after a rejoin, is counted. */
  waitingSinceUs: number;
  /** How long the node must wait from then on before it may take over from a peer that it has not seen. */
  waitMs: number;
  /** The undamaged datagrams that reached the socket, newest last. */
  readonly arrivals: Arrival[] = [];
  /** The states that the trace last showed. */
  tracedStates = '';
  /** The reference model that checks this daemon's starts, in runs that use it. */
  model: ReferenceModel | undefined;
  /** Groups that an operator has cleaned up through this daemon. */
  readonly operatorCleaned = new Set<string>();
  /** The last lease order to the agent host, once there has been one. */
  leaseOrder: { readonly lease: HostLease | undefined } | undefined;
  /** The progress of a `heartbeat -R`. */
  restart: 'preparing' | 'done' | undefined;
  readonly #queues: Record<Source, (() => void)[]> = {
    sockets: [],
    host: [],
    disk: [],
    control: [],
    outside: [],
  };
  /** Work that must wait until all effects of the current step have been carried out. */
  #afterStep: (() => void)[] = [];
  /** What `noteAlive` of the run record has last written, or 0. */
  aliveUs = 0;
  #timer: ScheduledEvent | undefined;
  #armedForUs: number | undefined;
  #nextRequestId = 1;

  constructor(machine: Machine, generation: number, written: StoredRecords) {
    const { world } = machine;
    this.machine = machine;
    machine.history.ofDaemon = new DaemonHistory();
    this.written = written;
    this.bootedUs = world.nowUs;
    this.waitingSinceUs = world.nowUs;
    this.waitMs = machine.files.initdeadMs;
    this.core = world.coreOf(machine.version);
    this.engine = createEngine(machine, generation);
  }

  boot(hello: HostHello): void {
    const { machine, engine } = this;
    machine.world.trace(machine, 'boot', () => describeBoot(engine.transport.generation, hello));
    const { deadtimeMs } = machine.files;
    const promisedMs = hello.promisedDeadtimeMs ?? 0;
    // The peer still applies the longer deadtime that was announced before the restart.
    if (promisedMs > deadtimeMs) this.reconfigure({ ...machine.files, deadtimeMs: promisedMs });
    const { files, index, version } = machine;
    // The peer can send keepalives to this address when all configured links are down. The oldest release cannot.
    if (files.serviceNetwork === true && version !== 'oldest') {
      const addresses = [`198.18.0.${index + 1}`];
      this.feed({ to: 'node', event: { type: 'ownAddresses', nowUs: machine.clock(), port: 694, addresses } });
    }
    this.feed({ to: 'node', event: bootEvent(this, hello) });
    this.reportCarrier();
    this.feed({ to: 'transport', event: { type: 'start', nowUs: machine.clock() } });
    if (promisedMs > deadtimeMs) this.reconfigure(machine.files);
  }

  /** Reports the carrier of the client network to the core. The oldest release does not watch the carrier. */
  reportCarrier(): void {
    const { machine } = this;
    // With a witness, the same event also names the addresses that have ended with a lease.
    const isOut = machine.world.network.unplugged[machine.index] ?? (machine.world.witness && false);
    if (isOut !== undefined && machine.version !== 'oldest')
      this.feed({ to: 'node', event: cableEvent(machine, isOut) });
  }

  /** Reloads the machine's configuration files. */
  reload(): void {
    this.deliver('control', () => {
      this.machine.world.trace(this.machine, 'command', () => `reload: ${describeFiles(this.machine.files)}`);
      this.reconfigure(this.machine.files);
    });
  }

  reconfigure(files: Setup): void {
    const nowUs = this.machine.clock();
    const settings = { ...settingsOf(this.machine), deadtimeMs: files.deadtimeMs };
    this.feed({ to: 'transport', event: { type: 'reconfigure', nowUs, settings: transportSettings(files) } });
    this.feed({ to: 'node', event: { type: 'reconfigure', nowUs, settings } });
  }

  get runs(): boolean {
    return !this.ended && !this.stopped && !this.machine.frozen;
  }

  end(): void {
    this.ended = true;
    // In crm mode, the store of the CIB ends together with the daemon.
    this.machine.world.configurations?.ended(this.machine);
    if (this.#timer !== undefined) this.#timer.cancelled = true;
  }

  stop(): void {
    if (this.stopped) return;
    this.machine.world.trace(this.machine, 'fault', () => 'daemon stopped (SIGSTOP)');
    this.stopped = true;
  }

  continue(): void {
    if (!this.stopped || this.ended) return;
    this.machine.world.trace(this.machine, 'fault', () => 'daemon continues');
    this.stopped = false;
    if (!this.machine.frozen) this.catchUp();
  }

  /** Processes the backlog after a suspension. Timers come first or last at random, as they do in a real event loop. */
  catchUp(): void {
    if (!this.runs) return;
    const { world, pauseDraw } = this.machine;
    // `caughtUp` checks that a daemon that stalled for longer than the deadtime has released its addresses by then.
    const caughtUp = expectRelease(world, this);
    const timersFirst = pauseDraw.chance(0.6);
    if (timersFirst) this.#runTimers();
    // Add that queue only if it is used, so that other runs keep their random sequence.
    const hasOutside = world.setup.pingNodes.length > 0 || world.witness !== undefined;
    const sources = hasOutside ? [...everySource, 'outside' as const] : everySource;
    for (const source of pauseDraw.shuffled(sources)) {
      const queue = this.#queues[source];
      while (queue.length > 0 && this.runs) queue.shift()!();
    }
    if (!timersFirst) this.#runTimers();
    caughtUp();
  }

  deliver(source: Source, run: () => void): void {
    if (this.ended) return;
    // Queued input must be handled first.
    if (this.runs && this.#queues[source].length === 0) run();
    else this.#queues[source].push(run);
  }

  /**
   * Receives a datagram. The flags are for the checkers: `intact` marks an undamaged one from the peer, and `forged`
   * one that must have no effect.
   */
  arrive(link: LinkId, bytes: Uint8Array, intact: boolean, forged: boolean): void {
    const { machine } = this;
    if (!this.runs && this.#queues.sockets.length >= receiveBufferMax) {
      machine.world.coverage.count('receive buffer full');
      return;
    }
    if (intact) {
      if (this.arrivals.length >= arrivalsMax) this.arrivals.splice(0, arrivalsMax / 2);
      this.arrivals.push({ atUs: machine.world.nowUs, bytes });
    }
    const take = (): void =>
      this.feed({
        to: 'transport',
        event: { type: 'datagram', nowUs: machine.clock(), link, bytes, source: machine.other.name },
      });
    this.deliver('sockets', () => {
      if (this.ended) return;
      if (forged) expectNoEffect(this, take);
      else this.#receive(bytes, take);
    });
  }

  /** Passes a datagram to the core, and shows it to the checkers that inspect packets. */
  #receive(bytes: Uint8Array, take: () => void): void {
    const { world, replayChecker } = this.machine;
    const model = modelOf(world, this);
    const read = model === undefined ? take : () => model.arrives(bytes, take);
    // With an attacker, the checker verifies that a replayed packet does not take effect a second time.
    if (world.adversary.active) replayChecker.expectOnce(this, bytes, read);
    else read();
  }

  operationResult(result: OperationResult): void {
    this.feed({ to: 'node', event: resultEvent(this.machine, result) });
  }

  hostLost(reason: string): void {
    this.feed({ to: 'node', event: { type: 'hostLost', nowUs: this.machine.clock(), reason } });
  }

  hostReady(hello: HostHello): void {
    this.feed({ to: 'node', event: { type: 'hostReady', nowUs: this.machine.clock(), hello } });
  }

  guardianActed(inventory: readonly InventoryEntry[]): void {
    this.machine.host?.acknowledgeGuardianAction();
    this.feed({ to: 'node', event: { type: 'guardianActed', nowUs: this.machine.clock(), inventory } });
  }

  command(command: NodeCommand): void {
    this.deliver('control', () => {
      // The simulated operator skips a cleanup that would falsely confirm that the group is stopped on the offline peer.
      if (command.verb === 'cleanup' && wouldConfirmFalsely(this, command.group)) return;
      this.machine.world.trace(this.machine, 'command', () => JSON.stringify(command));
      if (command.verb === 'cleanup')
        for (const { key } of this.engine.node.groups.map(({ configuration }) => configuration))
          if (command.group === undefined || command.group === key) this.operatorCleaned.add(key);
      this.feed({
        to: 'node',
        event: {
          type: 'command',
          nowUs: this.machine.clock(),
          requestId: this.#nextRequestId++,
          command,
          who: 'operator',
        },
      });
    });
  }

  requestStop(): void {
    this.deliver('control', () => {
      this.machine.world.trace(this.machine, 'command', () => 'stop');
      this.feed({ to: 'node', event: { type: 'stopRequested', nowUs: this.machine.clock() } });
    });
  }

  /**
   * Runs one step of the engine. The reference model sees the event first, and the world calls `carryOut` for each
   * effect.
   */
  feed(event: EngineEvent): void {
    if (this.ended) return;
    modelOf(this.machine.world, this)?.takes(event);
    this.machine.history.delivered(event);
    this.machine.world.step(this, event, () => this.core.stepEngine(this.engine, event, this.machine.clock()));
    this.#afterwards();
  }

  #runTimers(): void {
    const deadline = this.core.engineDeadline(this.engine);
    if (this.ended || deadline === undefined || deadline > this.machine.clock()) return;
    this.machine.world.step(this, undefined, () => this.core.stepTimers(this.engine, this.machine.clock()));
    this.#afterwards();
  }

  #afterwards(): void {
    while (this.#afterStep.length > 0 && !this.ended) this.#afterStep.shift()!();
    this.#arm();
  }

  /** Schedules the timer again after the clock's rate has changed. */
  rearm(): void {
    if (this.#timer !== undefined) this.#timer.cancelled = true;
    this.#timer = undefined;
    this.#armedForUs = undefined;
    this.#arm();
  }

  #arm(): void {
    if (this.ended) return;
    const deadlineUs = this.core.engineDeadline(this.engine);
    if (deadlineUs === this.#armedForUs && this.#timer !== undefined) return;
    if (this.#timer !== undefined) this.#timer.cancelled = true;
    this.#timer = undefined;
    this.#armedForUs = deadlineUs;
    if (deadlineUs === undefined) return;
    const { world } = this.machine;
    const { timerJitterUs } = world.setup;
    const jitterUs = timerJitterUs > 0 ? this.machine.streams.timers.between(0, timerJitterUs) : 0;
    const inUs = this.machine.worldUsFor(Math.max(0, deadlineUs - this.machine.clock()));
    this.#timer = world.schedule(inUs + jitterUs, () => {
      this.#timer = undefined;
      this.#armedForUs = undefined;
      if (this.runs) {
        this.#runTimers();
        this.#arm();
      }
    });
  }

  carryOut(effect: EngineEffect): void {
    const { machine } = this;
    const { world } = machine;
    machine.history.carriedOut(effect);
    switch (effect.type) {
      case 'transmit':
        return world.network.transmit(machine.index, effect.link, effect.bytes);
      case 'keepaliveSent':
        if (recordsAlive(this.engine.node) && machine.clock() >= this.aliveUs + aliveIntervalUs)
          this.aliveUs = machine.clock();
        return machine.host?.keepaliveSent();
      // The deadtime that the peer now applies to this node, from which the guardian computes when to act.
      case 'ownDeadtime':
        return machine.host?.setDeadtime(effect.deadtimeMs);
      case 'guardianIdentity':
        this.guardianCredentials = {
          ...effect.identity,
          authentication: this.engine.transport.authentication,
          links: [],
        };
        return machine.host?.setGuardianCredentials(this.guardianCredentials);
      case 'keep':
        // These resources were found running, and the agent host adds them to its inventory.
        return machine.host?.keep(effect.operations);
      // A reload has changed the order of a group's resources.
      case 'regroup':
        return machine.host?.reorder(effect.group, effect.resources);
      case 'rename':
        return machine.host?.rename(effect);
      case 'operation':
        return machine.host?.run(effect.operation, effect.evidence, this);
      case 'releaseAddresses':
        return machine.host?.release(effect.operations);
      case 'drainSockets':
        // Before it declares the peer dead, the transport asks for all waiting datagrams to be read.
        this.#afterStep.push(() => {
          const queue = this.#queues.sockets;
          while (queue.length > 0 && this.runs) queue.shift()!();
          this.feed({
            to: 'transport',
            event: { type: 'socketsDrained', nowUs: machine.clock(), token: effect.token },
          });
        });
        return;
      case 'fence':
        return world.fences.fence(machine, this, effect);
      case 'endFence':
        return world.fences.cancel(machine, effect.attempt);
      case 'probeFenceDevice':
        return world.fences.probe(machine, this, effect);
      // A request to the planner, the process that runs the scheduler in crm mode.
      case 'ask':
        return world.askPlanner(effect.question, (plan) => planAnswered(this, plan));
      case 'ping':
        for (const { address } of effect.targets) this.#ping(address);
        return;
      case 'log':
        if (effect.message.code === 'operator-confirmed-off') world.fences.operatorConfirmed(machine);
        return;
      // These effects go to other processes, the journal or a client, and change nothing in the simulated world.
      case 'storeMessage':
      case 'historyMessage':
      case 'clusterEvent':
      case 'record':
      case 'attribute':
      case 'reply':
        return;
      case 'exit':
        this.#afterStep.push(() => machine.daemonExited(effect.keepHost));
        return;
      case 'persistPeerGeneration':
        return this.#savePeer(effect);
      case 'persist':
        return machine.disk.save(effect.name, effect.content, (ok) =>
          this.deliver('disk', () =>
            this.feed({
              to: 'node',
              event: { type: 'recordPersisted', nowUs: machine.clock(), recordId: effect.recordId, ok },
            }),
          ),
        );
      case 'persistLease':
        return machine.disk.save(leaseFile, effect.content, (ok) =>
          this.deliver('disk', () =>
            this.feed({ to: 'lease', event: { type: 'recordPersisted', nowUs: machine.clock(), ok } }),
          ),
        );
      case 'hostLease':
        this.leaseOrder = { lease: effect.lease };
        return machine.host?.leasing?.order(effect.lease);
      // The peer has no fence device, and has asked this node to reset itself.
      case 'resetByWatchdog':
        return machine.host?.leasing?.watchdog.stopFeeding();
      case 'askWitness':
        return this.#askWitness(effect);
      case 'rejoin':
        return this.#rejoin(effect.atLeast);
    }
  }

  #savePeer(effect: Extract<EngineEffect, { type: 'persistPeerGeneration' }>): void {
    const { machine } = this;
    const confirm = (type: 'peerGenerationPersisted' | 'peerGenerationNoted'): void =>
      this.feed({ to: 'transport', event: { type, nowUs: machine.clock(), requestId: effect.requestId } });
    let isSaved = false;
    const note = (): void => {
      if (isSaved || machine.version !== 'present') return;
      machine.disk.notePeers();
      confirm('peerGenerationNoted');
    };
    machine.world.schedule(peerWriteMs * 1000, () => isSaved || this.deliver('disk', note), 0);
    machine.disk.savePeer(effect, (ok) => {
      isSaved = ok;
      this.deliver('disk', ok ? () => confirm('peerGenerationPersisted') : note);
    });
  }

  #askWitness({ id, ...question }: Extract<EngineEffect, { type: 'askWitness' }>): void {
    const { machine } = this;
    machine.world.witness?.ask(this, this.engine.node.options.witness?.id ?? '', question, (answer) =>
      this.deliver('outside', () =>
        this.feed({ to: 'lease', event: { type: 'witnessAnswer', nowUs: machine.clock(), id, answer } }),
      ),
    );
  }

  #ping(address: string): void {
    const { machine } = this;
    const { world } = machine;
    if (!world.network.reachesOutside(machine.index)) return;
    world.schedule(2 * world.setup.latencyUs, () => {
      if (!world.network.reachesOutside(machine.index)) return;
      this.deliver('outside', () =>
        this.feed({ to: 'node', event: { type: 'pingAnswer', nowUs: machine.clock(), address } }),
      );
    });
  }

  /** Writes a new generation, no lower than `atLeast`, to disk and joins again with it. */
  #rejoin(atLeast = 0): void {
    const { machine } = this;
    machine.disk.nextGeneration(atLeast, (generation) =>
      this.deliver('disk', () => {
        if (generation === undefined)
          return void machine.world.schedule(1_000_000, () => this.deliver('disk', () => this.#rejoin(atLeast)));
        machine.world.coverage.count('rejoined after a pause');
        this.waitingSinceUs = machine.world.nowUs;
        this.waitMs = 2 * this.engine.node.options.deadtimeMs;
        this.feed({ to: 'transport', event: { type: 'rejoin', nowUs: machine.clock(), generation } });
        this.feed({ to: 'node', event: { type: 'rejoined', nowUs: machine.clock(), generation } });
      }),
    );
  }
}
