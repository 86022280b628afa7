/**
 * The guardian speaks for a daemon that is gone (core/transport/liveness/guardian-report.ts): what of its groups is still being stopped,
 * what could not be, and at last that nothing is left. From the first word on that incarnation is over: no start of it is let
 * through any more, by no host. This one holds the lock that makes it the only one, and writes down which incarnation it is;
 * the next one reads that before it takes any order. S2.
 *
 * Without that certainty (more may run than the record says, the file cannot be written, the lock file is another one) all
 * that it says is that something may still run, and when it has done what it can it falls silent.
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
  /** 128 random bits or more, new in each process. */
  readonly entropy: string;
  /** What may still run here, and what of it is being worked on. */
  held(): { readonly groups: ReadonlySet<GroupKey>; readonly busy: ReadonlySet<GroupKey> };
  /** The held groups that are unmanaged, and are left running. */
  leftRunning?(): ReadonlySet<GroupKey>;
  /** False: more may run than `held` knows. */
  isInventoryComplete(): boolean;
  /** The incarnation that was ended last, by this host or one before it. */
  endedIncarnation(): string | undefined;
  /** Writes it down for every later host; false when that, or being the only host, cannot be relied upon. */
  endIncarnation(incarnation: string): boolean;
  open(credentials: GuardianCredentials): GuardianSockets;
  /** Runs it again and again, until what it returns is called. */
  every(intervalMs: number, run: () => void): () => void;
}

export interface GuardianSockets {
  /** `encodeForSerial`: the same for serial lines, which carry another form. */
  send(datagrams: readonly Uint8Array[], encodeForSerial: () => Uint8Array): void;
  close(): void;
}

export interface GuardianSender {
  /**
   * A daemon has connected. One that has only replaced its agent host brings its `voice`. One that is still starting has none and
   * may fail to start, so the guardian goes on reporting for its predecessor until `give` is called.
   */
  daemonConnected(credentials: GuardianCredentials | undefined): void;
  setCredentials(credentials: GuardianCredentials): void;
  /** The daemon that connected last has not begun to send, and the guardian is still responsible for the one before it. */
  isForPredecessor(): boolean;
  /** No start of the present incarnation may be carried out any more. */
  isIncarnationEnded(): boolean;
  /** The guardian acts: from now on, until another incarnation is there. */
  begin(): void;
  /** Something may have changed: said at once if so. */
  sendIfChanged(): void;
  /** Every attempt to stop something of it has failed. */
  stopFailed(group: GroupKey): void;
  /** Once the last word has been said often enough to arrive; at once when there is none to say. */
  afterFinalReport(callback: () => void): void;
  /** The node has left by itself, or another incarnation speaks. */
  stopSending(): void;
}

/** Of "all stopped": enough to get through on a poor link. */
const finalReportCount = 12;
const longestIntervalMs = 500;

export function createGuardianSender(system: GuardianSenderSystem): GuardianSender {
  let credentials: GuardianCredentials | undefined;
  let isForPredecessor = false;
  /** The peer as an earlier incarnation knew it. It is used until the present incarnation has heard the peer itself. */
  let formerPeer: KnownPeer | undefined;
  let sockets: GuardianSockets | undefined;
  let sealing: NonceSequence | undefined;
  let isSending = false;
  let isStartBarred = false;
  let cancelTimer = (): void => undefined;
  let lastNumber = 0;
  let lastSentHolds = '';
  let finalReportsSent = 0;
  const failed = new Set<GroupKey>();
  const waiting: (() => void)[] = [];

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

  const currentHolds = (): GuardianHold[] => {
    const { groups, busy } = system.held();
    const unmanaged = system.leftRunning?.();
    const all = [...new Set([...groups, ...busy])].map((key): GuardianHold => {
      if (unmanaged?.has(key) === true) return { ...holdOf(key, 'stopping'), isUnmanaged: true };
      return holdOf(key, failed.has(key) && !busy.has(key) ? 'stopFailed' : 'stopping');
    });
    if (isStartBarred && system.isInventoryComplete()) return all;
    return all.every(({ isUnmanaged }) => isUnmanaged) ? [] : [holdOf(anyGroup, 'stopping')];
  };

  const sendReport = (): void => {
    if (!isSending || credentials === undefined) return;
    const holds = currentHolds();
    const isFinal = holds.every(({ isUnmanaged }) => isUnmanaged);
    if (isFinal && (!isStartBarred || !system.isInventoryComplete())) return stop();
    lastSentHolds = JSON.stringify(holds);
    transmit(credentials, holds);
    if (!isFinal) finalReportsSent = 0;
    else if (++finalReportsSent >= finalReportCount) stop();
  };

  const transmit = (sender: GuardianCredentials, holds: readonly GuardianHold[]): void => {
    const { clock, hashes, entropy } = system;
    const wallSeconds = clock.wallSeconds();
    lastNumber = Math.max(lastNumber + 1, clock.nowUs());
    sealing ??= createNonceSequence(hashes, entropy, {
      generation: sender.generation,
      nowUs: clock.nowUs(),
      wallSeconds,
    });
    const seal = (sentHolds: readonly GuardianHold[], format: PacketFormat) => {
      const report = guardianReport(sender, sentHolds, { number: lastNumber, wallSeconds });
      return encodePacket(report, sender.authentication, hashes, format, nextNonce(sealing!));
    };
    // More groups than a packet holds: that something is still held is what counts.
    const sentHolds: readonly GuardianHold[] = seal(holds, 'netstring').ok ? holds : [holdOf(anyGroup, 'stopping')];
    const packet = seal(sentHolds, 'netstring');
    if (!packet.ok) return;
    const report = guardianReport(sender, sentHolds, { number: lastNumber, wallSeconds });
    const { datagramBytes: limitBytes = Number.POSITIVE_INFINITY } = sender;
    const sealPart = (part: Message): Uint8Array | undefined => {
      const sealed = encodePacket(part, sender.authentication, hashes, 'netstring', nextNonce(sealing!));
      return sealed.ok ? sealed.value : undefined;
    };
    const wholeBytes = packet.value.length;
    const cutting = { plain: report, message: report, wholeBytes, limitBytes, hashes, encode: sealPart };
    sockets?.send(wholeBytes <= limitBytes ? [packet.value] : splitIntoParts(cutting), () => {
      const line = seal(sentHolds, 'classic');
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

/** The facts that an incarnation has learned about the peer; undefined if the peer does not read the guardian's reports. */
function peerOf({ listener, addresses, datagramBytes }: GuardianCredentials): KnownPeer | undefined {
  if (listener === undefined) return undefined;
  return { listener, addresses, ...(datagramBytes === undefined ? {} : { datagramBytes }) };
}
