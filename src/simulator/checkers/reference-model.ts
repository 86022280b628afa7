/**
 * An independent model that checks the evidence of every start in a simulation (S2, every start has evidence).
 *
 * It does not use the node's ownership logic. It sees only the packets that the node received and sent, the results of
 * operators and fence devices, and the clock. From these it decides whether the evidence of a start exists and permits
 * the start:
 *
 * - `peerConfirmedStopped`: that report arrived, is addressed to this incarnation and is the newest accepted one. It
 *   shows the group as stopped, and it acknowledges the withdrawal of our last offer.
 * - `peerShutDown`: that incarnation of the peer announced a clean shutdown.
 * - `guardianStopped`: the guardian of that incarnation sent a report that no longer lists the group.
 * - `peerFenced`: a device confirmed a request of this node, and no newer incarnation was accepted since.
 * - `operator`: an operator sent this daemon a cleanup or a confirmation.
 * - `unprotected`: there are no fence devices, and the peer's deadtime has expired.
 *
 * `heldHere` (the group already runs here) and `shared` (a clone instance) need no proof. An incarnation is one run of
 * a daemon, until it exits or stalls; its generation is its increasing number. A report is the list of group states
 * that a node sends in every keepalive. A group is offered if its reported state lets the peer start it. The guardian
 * is the part of the agent host (the process that runs resource agents) that stops the resources if the daemon dies or
 * hangs.
 */

import { usPerMs } from '../../core/base/types.ts';
import type { EngineEffect, EngineEvent } from '../../core/engine.ts';
import type { StartEvidence } from '../../core/node/evidence.ts';
import { decodeReport } from '../../core/node/ownership/report.ts';
import type { Report } from '../../core/node/ownership/report-state.ts';
import { textOf } from '../../core/transport/codec/message.ts';
import type { VerifiedPacket } from '../../core/transport/codec/packet-header.ts';
import { guardianReportType } from '../../core/transport/liveness/guardian-report.ts';
import type { Daemon } from '../world/daemon.ts';
import { hasOutlastedPeerLease, isHeld, isOffered } from './definitions.ts';
import { isExcused } from './exceptions.ts';
import { ignoresItsDevices } from './fencing-disabled.ts';
import { WholePackets } from './whole-packets.ts';

type Confirmed = Extract<StartEvidence, { kind: 'peerConfirmedStopped' }>;
type Start = Extract<EngineEffect, { type: 'operation' }>;

/** The time for which a keepalive keeps the peer alive: until its arrival plus the deadtime that it announces. */
interface Lease {
  readonly deadtimeMs: number;
  readonly generation: number;
  /** The sequence number of the keepalive. A keepalive that arrives after a newer one does not extend the lease. */
  readonly sequence: number;
  readonly untilUs: number;
}

const reportsMax = 400;

export class ReferenceModel {
  readonly #daemon: Daemon;
  /** The reports that arrived, by generation and version. */
  readonly #reports = new Map<string, Report>();
  /** The highest report version that this node accepted from each incarnation of the peer. */
  readonly #accepted = new Map<number, number>();
  readonly #shutDown = new Set<number>();
  /** The newest guardian report of each generation. */
  readonly #guardians = new Map<number, { readonly number: number; readonly holds: string }>();
  /**
   * For each group, the version of our first report that no longer offered it. It is Infinity while the group is
   * offered.
   */
  readonly #withdrawnAt = new Map<string, number>();
  /** Parses datagrams, and joins the parts of a large message without using the daemon's reassembly. */
  readonly #packets = new WholePackets();
  /** The highest version of a report that this node has sent. */
  #highestSent = 0;
  #lease: Lease | undefined;
  /** The newest keepalive of a generation that is not yet on disk. The node accepts it when the write finishes. */
  #held: Pick<Lease, 'generation' | 'sequence'> | undefined;
  /** The highest generation of the peer from which this node has accepted a packet. */
  #highestAccepted = 0;
  /** This node's own generation. */
  #generation: number;
  #hasOperatorConfirmed = false;
  /** The numbers of this node's fence attempts. */
  #requests = new Set<number>();
  /** Whether either node has fence devices, according to the peer's last keepalive or the stored record. */
  #pairIsFenced = false;
  /**
   * The highest accepted generation at the time when a device, or the stored record, confirmed that the peer is off.
   */
  #proven: number | undefined;

  constructor(daemon: Daemon) {
    this.#daemon = daemon;
    this.#generation = daemon.engine.transport.generation;
  }

  /** Wraps the step in which the daemon processes a datagram. */
  arrives(bytes: Uint8Array, take: () => void): void {
    const { transport } = this.#daemon.engine;
    const packet = this.#read(bytes);
    const isFromPeer = packet?.node === this.#daemon.machine.other.name;
    const isForUs = isFromPeer && this.#isMeantForUs(packet);
    const report = isForUs ? decodeReport(packet!.message) : undefined;
    if (report !== undefined) this.#keep(packet!.generation, report);
    // `shutdone` announces a completed shutdown, and a packet of type `status` is a keepalive.
    if (isForUs && packet!.type === 'shutdone') {
      this.#shutDown.add(packet!.generation);
      this.#daemon.machine.history.peerShutdowns.add(packet!.generation);
    }
    if (isForUs && packet!.type === guardianReportType) this.#recordGuardianReport(packet!);
    // `take` runs the daemon's step. A rise of the `accepted` counter across it shows that the packet was accepted.
    const before = transport.accounts.counters.accepted ?? 0;
    const nowUs = this.#daemon.machine.clock();
    take();
    // `pending` is a new generation of the peer that the transport is still writing to disk.
    if (isForUs && packet!.type === 'status' && transport.peer?.pending?.generation === packet!.generation)
      this.#hold(packet!);
    if (!isFromPeer || (transport.accounts.counters.accepted ?? 0) === before) return;
    const { generation } = packet;
    // This includes packets that the peer sent before it knew our current incarnation.
    this.#highestAccepted = Math.max(this.#highestAccepted, generation);
    if (packet.type === 'status') this.#readRule(packet, isForUs);
    if (!isForUs) return;
    if (packet.type === 'status') this.#extend(packet, nowUs);
    if (report !== undefined && report.version > (this.#accepted.get(generation) ?? 0))
      this.#accepted.set(generation, report.version);
  }

  /** Records an event from an operator, a fence device or the disk, before the daemon processes it. */
  takes(event: EngineEvent | undefined): void {
    if (event?.to !== 'node') return;
    const { event: what } = event;
    if (what.type === 'rejoined') this.#forget(what.generation);
    // At boot, `fencedPeer` is a stored confirmation that the peer is off, and `fencingRule.needsProof` is the stored
    // fact that the pair requires fencing.
    if (what.type === 'boot' && what.fencedPeer !== undefined) this.#proven = this.#highestKnown();
    if (what.type === 'command' && (what.command.verb === 'cleanup' || what.command.verb === 'confirmOff'))
      this.#hasOperatorConfirmed = true;
    const departed = what.type === 'boot' ? what.departure?.generation : undefined;
    if (departed !== undefined && this.#daemon.machine.history.peerShutdowns.has(departed))
      this.#shutDown.add(departed);
    if (what.type === 'boot' && what.fencedPeer?.by === 'operator') this.#hasOperatorConfirmed = true;
    if (what.type === 'boot' && what.fencingRule?.needsProof === true) this.#pairIsFenced = true;
    if (what.type === 'fenceDeviceProbed' && what.power === 'off') this.#proven = this.#highestKnown();
    if (what.type === 'fenceResult' && what.outcome === 'confirmed' && this.#requests.has(what.attempt))
      this.#proven = this.#highestKnown();
  }

  /** Observes an effect of the daemon: it records a fence request, and checks the evidence of a start. */
  does(effect: EngineEffect): void {
    if (effect.type === 'fence') this.#requests.add(effect.attempt);
    // Only the first resource of a group (`index` 0) needs evidence, because the others follow from the same decision.
    if (effect.type !== 'operation' || effect.operation.action !== 'start' || effect.operation.index > 0) return;
    if (effect.evidence !== undefined) this.#judge(effect, effect.evidence);
  }

  /**
   * Records a packet that the daemon sends. It is called for one link only, because the other links carry the same
   * packets.
   */
  sends(bytes: Uint8Array): void {
    const packet = this.#read(bytes);
    const report = packet === undefined ? undefined : decodeReport(packet.message);
    // A retransmitted old report is ignored, as the peer ignores it after a newer one.
    if (report === undefined || report.version < this.#highestSent) return;
    this.#highestSent = report.version;
    for (const { key, ownership } of report.groups) {
      const known = this.#withdrawnAt.get(key);
      if (isOffered(ownership)) this.#withdrawnAt.set(key, Number.POSITIVE_INFINITY);
      else if (known === Number.POSITIVE_INFINITY) this.#withdrawnAt.set(key, report.version);
    }
  }

  /**
   * Returns the highest generation of the peer. It includes one that was accepted only after its disk write finished.
   */
  #highestKnown(): number {
    return Math.max(this.#highestAccepted, this.#daemon.engine.transport.peer?.generation ?? 0);
  }

  #judge({ operation: { group } }: Start, evidence: StartEvidence): void {
    const refusal = this.#refusal(group, evidence);
    if (refusal === undefined) return;
    const { machine } = this.#daemon;
    machine.world.violate('reference', `${machine.name}: start of ${group} on ${evidence.kind}, but ${refusal}`);
  }

  /** Returns why the evidence does not permit the start, or undefined if it does. */
  #refusal(group: string, evidence: StartEvidence): string | undefined {
    const { machine, engine } = this.#daemon;
    switch (evidence.kind) {
      case 'heldHere':
      case 'shared':
      // The lease checker compares this evidence with the peer's real lease.
      case 'leaseEnded':
        return undefined;
      case 'peerConfirmedStopped':
        return this.#refusedByReport(group, evidence);
      case 'peerShutDown':
        return this.#shutDown.has(evidence.peerGeneration) ? undefined : 'the peer announced no shutdown';
      case 'guardianStopped':
        return this.#refusedByGuardian(group, evidence.peerGeneration);
      case 'operator':
        return this.#hasOperatorConfirmed ? undefined : 'no operator confirmed it';
      case 'peerFenced':
        if (this.#proven === undefined) return 'no device has confirmed';
        return this.#highestAccepted > this.#proven ? 'a newer incarnation was accepted since' : undefined;
      case 'unprotected':
        if (isExcused('reference: an unenforced lease has ended', hasOutlastedPeerLease(this.#daemon)))
          return undefined;
        if (!ignoresItsDevices(this.#daemon) && (engine.node.options.fencing !== undefined || this.#pairIsFenced))
          return 'there are fence devices';
        return this.#hasLease(machine.clock(), engine.node.peer.generation) ? 'its lease still runs' : undefined;
    }
  }

  /**
   * Tracks whether the pair requires fencing. Any keepalive can set the rule, but only one addressed to this
   * incarnation can clear it.
   */
  #readRule({ message }: VerifiedPacket, isForUs: boolean): void {
    // `pbprot` says what the sender does if we fall silent: `silence` (it takes over) or `proof STATE` (it needs
    // fencing, and its devices are in that state).
    const reported = textOf(message, 'pbprot') ?? 'silence';
    if (reported !== 'silence' && !reported.startsWith('proof unconfigured')) this.#pairIsFenced = true;
    else if (isForUs && this.#daemon.engine.node.options.fencing === undefined) this.#pairIsFenced = false;
  }

  /**
   * Keeps the newest report of a guardian. `pbnum` numbers the reports, and `pbhold` lists what may still run:
   * `p:GROUP` (still stopping), `f:GROUP` (the stop failed) or `p:*` (anything).
   */
  #recordGuardianReport({ generation, message }: VerifiedPacket): void {
    const number = Number.parseInt(textOf(message, 'pbnum') ?? '', 16);
    if (number > (this.#guardians.get(generation)?.number ?? 0))
      this.#guardians.set(generation, { number, holds: textOf(message, 'pbhold') ?? '*' });
  }

  #refusedByGuardian(group: string, generation: number): string | undefined {
    const report = this.#guardians.get(generation);
    if (report === undefined) return 'no guardian report has arrived';
    if (this.#highestAccepted > generation) return 'a newer incarnation was accepted since';
    const named = report.holds.split(' ').map((hold) => hold.slice(2));
    return named.includes(group) || named.includes('*') ? 'its guardian was still stopping it' : undefined;
  }

  #refusedByReport(
    group: string,
    { peerGeneration: generation, reportVersion: version, found }: Confirmed,
  ): string | undefined {
    const report = this.#reports.get(`${generation} ${version}`);
    if (report === undefined) return `no report ${version} of generation ${generation} has arrived`;
    if (report.ackGeneration !== this.#generation) return 'it was not written for this incarnation';
    const newest = this.#accepted.get(generation) ?? 0;
    if (newest > version) return `report ${newest} is newer than ${version}`;
    const statement = report.groups.find(({ key }) => key === group);
    if (statement === undefined) return 'the report does not name the group';
    if (isHeld(statement.ownership)) return `the report shows ${statement.ownership}`;
    const ours = this.#daemon.engine.node.groups.find(({ configuration }) => configuration.key === group)!;
    // `owner` is the preferred node in haresources. If the two nodes' files disagree, the lower name wins.
    const [owner] = [ours.configuration.owner, statement.owner].sort();
    // `found` means that the group was found running here, so this node need not be its preferred owner.
    if (
      !isExcused('reference: the group was found running', found === true) &&
      owner !== this.#daemon.machine.name &&
      !isOffered(statement.ownership)
    )
      return 'it is neither ours nor offered';
    const withdrawnAt = this.#withdrawnAt.get(group);
    // `ack` is the version of our newest report that the peer had seen when it wrote this one.
    if (withdrawnAt !== undefined && report.ack < withdrawnAt) return 'the peer may still accept our last offer';
    return undefined;
  }

  /**
   * Returns whether the peer's deadtime is still running. A lease ends when a newer generation of the peer is accepted.
   */
  #hasLease(nowUs: number, acceptedGeneration: number): boolean {
    return this.#lease !== undefined && this.#lease.generation >= acceptedGeneration && nowUs < this.#lease.untilUs;
  }

  #hold({ generation, sequence }: VerifiedPacket): void {
    if (this.#held?.generation !== generation || sequence > this.#held.sequence) this.#held = { generation, sequence };
  }

  /** Renews the peer's lease with an accepted keepalive, unless a newer one has already arrived. */
  #extend(packet: VerifiedPacket, nowUs: number): void {
    const { generation, sequence } = packet;
    // A replayed packet of an earlier incarnation does not extend the lease.
    if (this.#lease !== undefined && generation < this.#lease.generation) return;
    if (this.#lease?.generation === generation && sequence <= this.#lease.sequence) return;
    if (this.#held?.generation === generation && sequence < this.#held.sequence) return;
    // When the peer raises its deadtime, the shorter one applies until this node acknowledges the change. The packet
    // with the longer deadtime may have been dropped while the generation was being written to disk.
    const isSameGeneration = this.#lease?.generation === generation;
    const deadtimeMs = Math.min(
      deadtimeOf(packet),
      isSameGeneration ? this.#lease!.deadtimeMs : Number.POSITIVE_INFINITY,
    );
    this.#lease = { generation, sequence, deadtimeMs, untilUs: nowUs + deadtimeMs * usPerMs };
  }

  #read(bytes: Uint8Array): VerifiedPacket | undefined {
    return this.#packets.read(this.#daemon.engine.transport, bytes);
  }

  /**
   * Returns whether the sender has accepted our current generation. A keepalive from a sender that has accepted none
   * yet (0) also counts.
   */
  #isMeantForUs({ forPairbeat, type }: VerifiedPacket): boolean {
    if (forPairbeat?.acceptedGeneration === this.#generation) return true;
    return type === 'status' && forPairbeat?.acceptedGeneration === 0;
  }

  #keep(generation: number, report: Report): void {
    this.#reports.set(`${generation} ${report.version}`, report);
    if (this.#reports.size <= reportsMax) return;
    const [oldest] = this.#reports.keys();
    this.#reports.delete(oldest!);
  }

  /**
   * Resets the model when this node rejoins as a new incarnation, because evidence for the old one is no longer valid.
   */
  #forget(generation: number): void {
    this.#generation = generation;
    this.#reports.clear();
    this.#accepted.clear();
    this.#shutDown.clear();
    this.#guardians.clear();
    this.#withdrawnAt.clear();
    this.#highestSent = 0;
    this.#lease = undefined;
    this.#held = undefined;
    this.#proven = undefined;
    this.#hasOperatorConfirmed = false;
  }
}

/** Returns the sender's deadtime in milliseconds, from Heartbeat's hexadecimal `dt` field. */
function deadtimeOf({ message }: VerifiedPacket): number {
  return Number.parseInt(textOf(message, 'dt') ?? '0', 16);
}
