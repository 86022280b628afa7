/**
 * Sends the guardian's reports to the peer in place of a daemon that has died or hangs. A report lists the groups that
 * are still being stopped or whose stop failed. The final report lists none, or only unmanaged ones, which lets the
 * peer take over safely.
 *
 * The first report ends the daemon's incarnation (one run of the daemon): no agent host may carry out a start for it
 * afterwards, or a resource could run on both nodes. To guarantee that, this host holds the lock that makes it the only
 * one, and stores the incarnation in a file that the next host reads before it accepts operations.
 *
 * The guarantee fails if the inventory is incomplete, the file cannot be written, or the lock file was replaced. Then
 * the reports only state that something may still run, and no final report is sent.
 *
 * The guardian is the part of the agent host (the process that runs resource agents) that stops the resources if the
 * daemon dies or hangs. Its inventory lists what it has started and not stopped. A group is a line of haresources, or
 * one resource or promoted role in crm mode. The credentials are the daemon's identity, keys and links. Their
 * `listener` is the peer, and is absent if the peer is not known to read these reports.
 */

import type { GroupKey } from '../../core/base/types.ts';
import { createNonceSequence, type NonceSequence, nextNonce } from '../../core/transport/auth/encryption.ts';
import type { Hashes } from '../../core/transport/auth/mac.ts';
import { encodePacket, type PacketFormat } from '../../core/transport/auth/packet.ts';
import type { Message } from '../../core/transport/codec/message.ts';
import { anyGroup, guardianReport } from '../../core/transport/liveness/guardian-report.ts';
import { type GuardianHold, holdOf } from '../../core/transport/liveness/guardian-state.ts';
import { splitIntoParts } from '../../core/transport/reliability/parts.ts';
import type { GuardianCredentials } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';

export interface GuardianSenderSystem {
  readonly clock: Clock;
  readonly hashes: Hashes;
  /** At least 128 random bits, new in each process. */
  readonly entropy: string;
  /** Returns the groups that may still run here, and those with an operation in progress. */
  held(): { readonly groups: ReadonlySet<GroupKey>; readonly busy: ReadonlySet<GroupKey> };
  /** Returns the held groups that are unmanaged and are left running. */
  leftRunning?(): ReadonlySet<GroupKey>;
  /** Returns false if more may run than `held` reports. */
  isInventoryComplete(): boolean;
  /** Returns the incarnation that this host or an earlier one ended last. */
  endedIncarnation(): string | undefined;
  /**
   * Stores the incarnation as ended, for all later hosts. Returns false if that failed, or if another host may be
   * running.
   */
  endIncarnation(incarnation: string): boolean;
  open(credentials: GuardianCredentials): GuardianSockets;
  /** Calls `run` periodically. The returned function cancels the timer. */
  every(intervalMs: number, run: () => void): () => void;
}

export interface GuardianSockets {
  /** Sends one report. `encodeForSerial` returns it in the line-based format that serial links use. */
  send(datagrams: readonly Uint8Array[], encodeForSerial: () => Uint8Array): void;
  close(): void;
}

export interface GuardianSender {
  /**
   * Called when a daemon connects. A daemon that has only replaced its agent host passes its credentials. One that is
   * still starting has none and may fail to start, so the guardian goes on reporting for its predecessor until
   * `setCredentials` is called.
   */
  daemonConnected(credentials: GuardianCredentials | undefined): void;
  setCredentials(credentials: GuardianCredentials): void;
  /**
   * Returns true if the connected daemon has not passed its credentials yet, so that the reports still concern the
   * previous daemon.
   */
  isForPredecessor(): boolean;
  /** Returns true if no start of the current incarnation may be carried out any more. */
  isIncarnationEnded(): boolean;
  /**
   * Ends the incarnation and begins to send reports periodically. It does nothing if the peer does not read guardian
   * reports.
   */
  begin(): void;
  /** Sends a report at once if its content has changed. */
  sendIfChanged(): void;
  /** Records that every attempt to stop a resource of the group has failed. */
  stopFailed(group: GroupKey): void;
  /** Calls back once the final report has been repeated often enough, or at once if no reports are being sent. */
  afterFinalReport(callback: () => void): void;
  /** Stops the reports and forgets the credentials, after the daemon has left the cluster in order. */
  stopSending(): void;
}

/** How often the final report is sent, so that it also arrives over a lossy link. */
const finalReportCount = 12;
const longestIntervalMs = 500;

export function createGuardianSender(system: GuardianSenderSystem): GuardianSender {
  let credentials: GuardianCredentials | undefined;
  let isForPredecessor = false;
  /**
   * The peer as an earlier incarnation knew it. It is used until the current incarnation has received a packet from the
   * peer.
   */
  let formerPeer: KnownPeer | undefined;
  let sockets: GuardianSockets | undefined;
  /** The source of nonces for encrypted packets. It is created for the first report. */
  let encryption: NonceSequence | undefined;
  let isSending = false;
  /** The incarnation has been stored as ended, so no host will start anything for it. */
  let isStartBarred = false;
  let cancelTimer = (): void => undefined;
  let lastNumber = 0;
  let lastSentHolds = '';
  let finalReportsSent = 0;
  const failed = new Set<GroupKey>();
  const waiting: (() => void)[] = [];

  /** Ends the periodic reports, and runs the callbacks of `afterFinalReport`. It stops no resource. */
  const stop = (): void => {
    cancelTimer();
    isSending = false;
    failed.clear();
    for (const callback of waiting.splice(0)) callback();
  };

  const useCredentials = (next: GuardianCredentials | undefined): void => {
    if (next?.incarnation !== credentials?.incarnation) {
      stop();
      formerPeer = credentials === undefined ? undefined : peerOf(credentials);
    }
    if (next?.listener !== undefined) formerPeer = undefined;
    isForPredecessor = false;
    sockets?.close();
    credentials = next === undefined ? undefined : { ...next, ...formerPeer };
    sockets = credentials?.listener === undefined ? undefined : system.open(credentials);
  };

  /**
   * Returns the content of a report. It has one entry (a hold) for each group that may still run here, which says
   * whether the group is being stopped, failed to stop, or is unmanaged and left running.
   */
  const currentHolds = (): GuardianHold[] => {
    const { groups, busy } = system.held();
    const unmanaged = system.leftRunning?.();
    const all = [...new Set([...groups, ...busy])].map((key): GuardianHold => {
      // A hold must have a state, so an unmanaged group is listed as `stopping`. The flag says that it keeps running.
      if (unmanaged?.has(key) === true) return { ...holdOf(key, 'stopping'), isUnmanaged: true };
      return holdOf(key, failed.has(key) && !busy.has(key) ? 'stopFailed' : 'stopping');
    });
    if (isStartBarred && system.isInventoryComplete()) return all;
    // Without the guarantee, the list would not be reliable. `anyGroup` tells the peer that anything may still run. If
    // no managed group is left, the list is empty, and `sendReport` ends the reports without sending it.
    return all.every(({ isUnmanaged }) => isUnmanaged) ? [] : [holdOf(anyGroup, 'stopping')];
  };

  const sendReport = (): void => {
    if (!isSending || credentials === undefined) return;
    const holds = currentHolds();
    const isFinal = holds.every(({ isUnmanaged }) => isUnmanaged);
    // A final report would let the peer take over at once. Without the guarantee the guardian falls silent instead.
    if (isFinal && (!isStartBarred || !system.isInventoryComplete())) return stop();
    lastSentHolds = JSON.stringify(holds);
    transmit(credentials, holds);
    if (!isFinal) finalReportsSent = 0;
    else if (++finalReportsSent >= finalReportCount) stop();
  };

  const transmit = (sender: GuardianCredentials, holds: readonly GuardianHold[]): void => {
    const { clock, hashes, entropy } = system;
    const wallSeconds = clock.wallSeconds();
    // Reports are numbered by the boot-time clock, so that the numbers also increase from one host to the next.
    lastNumber = Math.max(lastNumber + 1, clock.nowUs());
    encryption ??= createNonceSequence(hashes, entropy, {
      generation: sender.generation,
      nowUs: clock.nowUs(),
      wallSeconds,
    });
    const encode = (sentHolds: readonly GuardianHold[], format: PacketFormat) => {
      const report = guardianReport(sender, sentHolds, { number: lastNumber, wallSeconds });
      return encodePacket(report, sender.authentication, hashes, format, nextNonce(encryption!));
    };
    // If the list of groups does not fit into a packet, the report only states that something is still held.
    const sentHolds: readonly GuardianHold[] = encode(holds, 'netstring').ok ? holds : [holdOf(anyGroup, 'stopping')];
    const packet = encode(sentHolds, 'netstring');
    if (!packet.ok) return;
    const report = guardianReport(sender, sentHolds, { number: lastNumber, wallSeconds });
    // `datagramBytes` is the largest datagram to send, and is set only if the peer can reassemble a report from parts.
    const { datagramBytes: limitBytes = Number.POSITIVE_INFINITY } = sender;
    const encodePart = (part: Message): Uint8Array | undefined => {
      const encoded = encodePacket(part, sender.authentication, hashes, 'netstring', nextNonce(encryption!));
      return encoded.ok ? encoded.value : undefined;
    };
    const wholeBytes = packet.value.length;
    // `splitIntoParts` cuts a report that is too large into messages that each fit into one datagram.
    const cutting = { plain: report, message: report, wholeBytes, limitBytes, hashes, encode: encodePart };
    sockets?.send(wholeBytes <= limitBytes ? [packet.value] : splitIntoParts(cutting), () => {
      // `classic` is Heartbeat's line-based packet format. UDP links get its `netstring` format.
      const line = encode(sentHolds, 'classic');
      return line.ok ? line.value : packet.value;
    });
  };

  return {
    daemonConnected(newCredentials) {
      isForPredecessor = newCredentials === undefined && credentials !== undefined;
      if (isForPredecessor) return;
      stop();
      useCredentials(newCredentials);
    },
    setCredentials: useCredentials,
    isForPredecessor: () => isForPredecessor,
    isIncarnationEnded: () =>
      !isForPredecessor && credentials !== undefined && system.endedIncarnation() === credentials.incarnation,
    begin() {
      if (isSending || credentials?.listener === undefined) return;
      isSending = true;
      finalReportsSent = 0;
      isStartBarred = system.endIncarnation(credentials.incarnation);
      cancelTimer = system.every(Math.min(longestIntervalMs, credentials.keepaliveMs), sendReport);
      sendReport();
    },
    sendIfChanged() {
      if (isSending && JSON.stringify(currentHolds()) !== lastSentHolds) sendReport();
    },
    stopFailed: (group) => void failed.add(group),
    afterFinalReport(callback) {
      if (isSending) waiting.push(callback);
      else callback();
    },
    stopSending() {
      stop();
      useCredentials(undefined);
    },
  };
}

type KnownPeer = Pick<GuardianCredentials, 'listener' | 'addresses' | 'datagramBytes'>;

/** Returns what an incarnation has learned about the peer, or undefined if the peer does not read guardian reports. */
function peerOf({ listener, addresses, datagramBytes }: GuardianCredentials): KnownPeer | undefined {
  if (listener === undefined) return undefined;
  return { listener, addresses, ...(datagramBytes === undefined ? {} : { datagramBytes }) };
}
