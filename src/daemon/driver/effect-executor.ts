/**
 * Executes the effects that the core returns, by calling the matching port: a packet goes to the network, a resource
 * operation to the agent host, a state file to the disk. The driver decides when an effect is executed; this file knows
 * how. The outcome of an effect returns to the core later, as an event.
 *
 * The core is the daemon's pure logic, which takes events and returns effects. It has two state machines: the transport
 * (packets and keepalives) and the node machine (membership, fencing and resources). The agent host is the separate
 * process that runs resource agents. A generation is the increasing number of one run of a daemon (an incarnation).
 */

import { type Result, success } from '../../core/base/result.ts';
import type { EngineEffect, EngineEvent } from '../../core/engine.ts';
import { leaseFile } from '../../core/lease/record.ts';
import { withinMs } from '../../io/system/within.ts';
import { sendToAgentHost } from './agent-host-effects.ts';
import type { DeferredEffects } from './deferred-effects.ts';
import type { DriverPorts } from './driver-ports.ts';
import type { PendingCommands } from './pending-commands.ts';

export interface EffectExecutorParts {
  readonly ports: DriverPorts;
  readonly deferred: DeferredEffects;
  readonly commands: PendingCommands;
  /** Passes an event to the core. */
  readonly feed: (...events: readonly EngineEvent[]) => void;
  /** Ends the daemon because of an error from which it cannot recover. */
  readonly fail: (error: unknown) => void;
  readonly isClosed: () => boolean;
}

const rejoinRetryMs = 1000;
/** The longest that a restarted peer waits for this node's disk. */
export const peerWriteMs = 500;

type EffectOf<Type extends EngineEffect['type']> = Extract<EngineEffect, { type: Type }>;

export class EffectExecutor {
  readonly #parts: EffectExecutorParts;
  /** The code of the last failed write of each record. */
  readonly #writeFailures = new Map<string, string | undefined>();

  constructor(parts: EffectExecutorParts) {
    this.#parts = parts;
  }

  /** Passes an effect to the journal. */
  record(effect: EngineEffect): void {
    const { journal, clock } = this.#parts.ports;
    journal.effect(clock.nowUs(), effect);
  }

  execute(effect: EngineEffect): void {
    const { ports, deferred } = this.#parts;
    switch (effect.type) {
      case 'transmit':
        this.record(effect);
        return ports.network.transmit(effect.link, effect.bytes, effect.to);
      // Crm mode: requests a plan from the scheduler.
      case 'ask':
        this.record(effect);
        return ports.ask?.(effect.question);
      case 'resetByWatchdog':
        this.record(effect);
        return ports.host.resetByWatchdog?.();
      case 'unfence':
        this.record(effect);
        return ports.unfence?.(effect);
      // A node attribute has changed. It is not recorded in the journal, because such changes can be frequent.
      case 'attribute':
        return ports.attributeChanged?.(effect);
      // Crm mode: a message from the peer that replicates the CIB.
      case 'storeMessage':
      case 'historyMessage':
        return ports.peerMessage?.(effect.message);
      case 'ping':
        return ports.ping.send(effect.targets);
      // These two recur several times a second, so they are not recorded.
      case 'hostLease':
        return ports.host.setLease(effect.lease);
      case 'askWitness':
        return void this.#askWitness(effect).catch(this.#parts.fail);
      // The agent host takes each keepalive as a sign that this daemon still works.
      case 'keepaliveSent':
        ports.host.keepaliveSent(effect.sentUs);
        return ports.keepaliveSent?.();
      // This and the next effect are for the guardian, which stops the resources if this daemon dies: its deadline, and
      // the identity under which it then reports to the peer.
      case 'ownDeadtime':
        this.record(effect);
        return ports.ownDeadtime(effect.deadtimeMs);
      case 'guardianIdentity':
        this.record(effect);
        return ports.guardianIdentity(effect.identity);
      // These go to the agent host. `endFence` cancels a fencing attempt, `outdate` marks a DRBD copy as outdated,
      // `keep` registers resources that already run, and `regroup` and `rename` change a running group's order and
      // name. `releaseAddresses` removes all service addresses at once.
      case 'fence':
      case 'endFence':
      case 'probeFenceDevice':
      case 'outdate':
      case 'keep':
      case 'regroup':
      case 'rename':
      case 'operation':
      case 'releaseAddresses':
        this.record(effect);
        return sendToAgentHost(ports.host, effect);
      // Before the peer is declared silent, packets that are already waiting are read. The token lets the transport
      // match the answer to its request.
      case 'drainSockets':
        return ports.network.drain(() => {
          this.#parts.feed({
            to: 'transport',
            event: { type: 'socketsDrained', nowUs: ports.clock.nowUs(), token: effect.token },
          });
        });
      case 'log':
        return ports.log.write(effect.level, effect.message);
      // A milestone of a failover, for its timeline; the name is unrelated to the method `record`. Log lines and hooks
      // then wait a moment, so that an address moves first.
      case 'record':
        deferred.holdBackFrom(effect.record.us);
        return ports.journal.milestone(effect.record);
      // A status change or cluster message, for the hooks in rc.d.
      case 'clusterEvent':
        return ports.clusterEvent(effect.event);
      // The answer to an operator's command.
      case 'reply':
        return this.#parts.commands.answer(effect);
      case 'exit':
        this.record(effect);
        // Deferred hooks must run now, because the agent host, which runs them, is about to be dismissed. With
        // `keepHost`, that process stays for the next daemon.
        deferred.makeAllOverdue();
        return ports.exit(effect.code, effect.keepHost);
      // The remaining effects write to the state directory, and report back with an event.
      default:
        this.record(effect);
        this.#executeDiskEffect(effect).catch(this.#parts.fail);
    }
  }

  async #askWitness({ id, request, timeoutMs, agreedId }: EffectOf<'askWitness'>): Promise<void> {
    const { ports, feed } = this.#parts;
    const answer = await ports.witness?.ask(request, timeoutMs, agreedId);
    if (answer !== undefined)
      feed({ to: 'lease', event: { type: 'witnessAnswer', nowUs: ports.clock.nowUs(), id, answer } });
  }

  async #persistLease({ content }: EffectOf<'persistLease'>): Promise<void> {
    const { ports, feed } = this.#parts;
    const saved = await ports.records.save(leaseFile, content);
    this.#logWrite(leaseFile, saved);
    feed({ to: 'lease', event: { type: 'recordPersisted', nowUs: ports.clock.nowUs(), ok: saved.ok } });
  }

  /** A failed write is repeated every second, and is logged only once. */
  #logWrite(name: string, saved: Result<unknown>): void {
    if (!saved.ok && ![...this.#writeFailures.values()].includes(saved.problem.code))
      this.#parts.ports.log.write('error', saved.problem);
    this.#writeFailures.set(name, saved.ok ? undefined : saved.problem.code);
  }

  #executeDiskEffect(effect: EffectOf<'persistPeerGeneration' | 'persist' | 'persistLease' | 'rejoin'>): Promise<void> {
    switch (effect.type) {
      case 'persistLease':
        return this.#persistLease(effect);
      case 'persistPeerGeneration':
        return this.#persistPeerGeneration(effect);
      case 'persist':
        return this.#persistRecord(effect);
      case 'rejoin':
        return this.#rejoin(effect);
    }
  }

  /**
   * Stores the peer's generation, or notes it for this boot if the write is late or fails. `unwritten` marks a
   * generation that is implausibly far ahead, which is confirmed without being stored.
   */
  async #persistPeerGeneration(effect: EffectOf<'persistPeerGeneration'>): Promise<void> {
    const { ports, feed } = this.#parts;
    const answer = () => ({ nowUs: ports.clock.nowUs(), requestId: effect.requestId });
    const saving = effect.unwritten
      ? Promise.resolve(success(undefined))
      : ports.records.savePeerGeneration(effect.node, effect.uuid, effect.generation, effect.incarnationId);
    if (!(await withinMs(peerWriteMs, saving))?.ok && ports.records.notePeers?.())
      feed({ to: 'transport', event: { type: 'peerGenerationNoted', ...answer() } });
    const saved = await saving;
    this.#logWrite('peers', saved);
    if (saved.ok) feed({ to: 'transport', event: { type: 'peerGenerationPersisted', ...answer() } });
  }

  async #persistRecord(effect: EffectOf<'persist'>): Promise<void> {
    const { ports, feed } = this.#parts;
    const saved = await ports.records.save(effect.name, effect.content);
    this.#logWrite(effect.name, saved);
    feed({
      to: 'node',
      event: { type: 'recordPersisted', nowUs: ports.clock.nowUs(), recordId: effect.recordId, ok: saved.ok },
    });
  }

  /**
   * Stores a new generation for this node and lets it rejoin as a new incarnation. That is needed after the daemon has
   * hung for longer than the deadtime, or when the peer rejects its generation as outdated. `atLeast` is the lowest
   * generation that the peer would accept. A failed write is repeated, since a new daemon could not start either.
   */
  async #rejoin(effect: EffectOf<'rejoin'>, isRetry = false): Promise<void> {
    const { ports, feed, fail, isClosed } = this.#parts;
    if (isClosed()) return;
    const generation = await ports.records.nextGeneration(effect.atLeast);
    if (!generation.ok) {
      if (!isRetry) ports.log.write('critical', generation.problem);
      setTimeout(() => this.#rejoin(effect, true).catch(fail), rejoinRetryMs).unref();
      return;
    }
    // A stall between the two events would pause the transport for good, because the node would not rejoin again.
    const fields = { nowUs: ports.clock.nowUs(), generation: generation.value };
    feed(
      { to: 'transport', event: { type: 'rejoin', ...fields } },
      { to: 'node', event: { type: 'rejoined', ...fields } },
    );
  }
}
