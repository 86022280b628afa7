/**
 * Records what the simulated world has given to one machine and seen it do: commands, answers of the witness and of
 * fence devices, and the results of agents. The checkers use it in place of the daemon's own conclusions.
 */
import type { EngineEffect, EngineEvent } from '../../core/engine.ts';
import type { Operation, OperationOutcome } from '../../ports/agents.ts';
import type { Machine } from './machine.ts';

/** The facts that end with a daemon's process. */
export class DaemonHistory {
  hasReceivedDatagram = false;
  /** Whether the witness's last answer about the holder gave this daemon the vote. */
  hasVote = false;
  /** The request numbers of the operator's `fence` and `confirm-off` commands that have no final reply yet. */
  readonly openOrders = new Set<number>();
  /** Those among them that are `fence` commands, which may name a live peer. */
  readonly openFenceOrders = new Set<number>();
  /** The numbers of the fence attempts that a device has confirmed. */
  readonly confirmedAttempts = new Set<number>();
  /** The groups that this daemon last started as a whole without fencing. */
  readonly startedUnfenced = new Set<string>();
}

export class MachineHistory {
  ofDaemon = new DaemonHistory();
  hasFailedStop = false;
  hasOperatorConfirmed = false;
  /** The last unmanaged resources that outlived a daemon here, with that daemon's generation. */
  leftRunning: { readonly groups: readonly string[]; readonly generation: number } | undefined;
  /** The generations of the peer whose shutdown message a daemon here has received. The reference model records them. */
  readonly peerShutdowns = new Set<number>();
  readonly #machine: Machine;
  #hasCededVote = false;
  /** The last boot in which a datagram arrived. */
  #contactBoot = 0;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  /** Whether the peer has ceded its vote and this machine can have learnt that. A cession does not survive a reboot. */
  get mayHoldCession(): boolean {
    return this.#machine.other.history.#hasCededVote && this.#contactBoot === this.#machine.boots;
  }

  /** Records an event before the daemon processes it. */
  delivered({ event }: EngineEvent): void {
    const { ofDaemon } = this;
    if (event.type === 'datagram') {
      ofDaemon.hasReceivedDatagram = true;
      this.#contactBoot = this.#machine.boots;
    } else if (event.type === 'witnessAnswer' && event.answer.ok && event.answer.holder !== 'unrecorded') {
      ofDaemon.hasVote = event.answer.holder === 'self';
    } else if (event.type === 'fenceResult' && event.outcome === 'confirmed') {
      ofDaemon.confirmedAttempts.add(event.attempt);
    } else if (event.type === 'command' && ['fence', 'confirmOff'].includes(event.command.verb)) {
      ofDaemon.openOrders.add(event.requestId);
      if (event.command.verb === 'fence') ofDaemon.openFenceOrders.add(event.requestId);
      this.hasOperatorConfirmed ||= event.command.verb === 'confirmOff';
    }
  }

  carriedOut(effect: EngineEffect): void {
    const { openOrders, startedUnfenced } = this.ofDaemon;
    if (effect.type === 'reply' && effect.final) {
      openOrders.delete(effect.requestId);
      this.ofDaemon.openFenceOrders.delete(effect.requestId);
    }
    if (effect.type === 'log' && effect.message.code === 'witness-vote-ceded') this.#hasCededVote = true;
    if (effect.type !== 'operation' || effect.evidence === undefined) return;
    if (effect.evidence.kind === 'unprotected') startedUnfenced.add(effect.operation.group);
    else if (effect.evidence.kind !== 'heldHere') startedUnfenced.delete(effect.operation.group);
  }

  operationEnded({ action }: Operation, outcome: OperationOutcome): void {
    this.hasFailedStop ||= action === 'stop' && outcome !== 'done';
  }

  /** Records that a daemon has exited in order, or that its guardian has reported its end. */
  daemonGone(): void {
    const { host, disk } = this.#machine;
    const held = [...(host?.inventory.values() ?? [])].map(({ group }) => group);
    const groups = held.filter((group) => host?.stopOrder?.[group]?.isUnmanaged === true);
    if (groups.length > 0) this.leftRunning = { groups, generation: disk.generation };
  }
}
