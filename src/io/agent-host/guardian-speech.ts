/**
 * The guardian speaks for a daemon that is gone (core/transport/guardian-word.ts): what of its groups is still being stopped,
 * what could not be, and at last that nothing is left. From the first word on that incarnation is over: no start of it is let
 * through any more, by no host. This one holds the lock that makes it the only one, and writes down which incarnation it is;
 * the next one reads that before it takes any order. S2.
 *
 * Without that certainty (more may run than the record says, the file cannot be written, the lock file is another one) all
 * that it says is that something may still run, and when it has done what it can it falls silent.
 */

import type { GroupKey } from '../../core/base/types.ts';
import type { GuardianHold } from '../../core/transport/guardian-state.ts';
import { holdOf } from '../../core/transport/guardian-state.ts';
import { anyGroup, guardianWord } from '../../core/transport/guardian-word.ts';
import type { Hashes } from '../../core/transport/mac.ts';
import type { Message } from '../../core/transport/message.ts';
import { type PacketFormat, sealPacket } from '../../core/transport/packet.ts';
import { cutIntoParts } from '../../core/transport/parts.ts';
import { beginSealing, nextNonce, type Sealing } from '../../core/transport/sealed.ts';
import type { HostVoice } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';

export interface SpeechSystem {
  readonly clock: Clock;
  readonly hashes: Hashes;
  /** 128 random bits or more, new in each process. */
  readonly entropy: string;
  /** What may still run here, and what of it is being worked on. */
  held(): { readonly groups: ReadonlySet<GroupKey>; readonly busy: ReadonlySet<GroupKey> };
  /** The held groups that are unmanaged, and are left running. */
  leftRunning?(): ReadonlySet<GroupKey>;
  /** False: more may run than `held` knows. */
  knowsAll(): boolean;
  /** The incarnation that was ended last, by this host or one before it. */
  ended(): string | undefined;
  /** Writes it down for every later host; false when that, or being the only host, cannot be relied upon. */
  end(incarnation: string): boolean;
  open(voice: HostVoice): Mouth;
  /** Runs it again and again, until what it returns is called. */
  every(intervalMs: number, run: () => void): () => void;
}

export interface Mouth {
  /** `forLines`: the same for serial lines, which carry another form. */
  send(datagrams: readonly Uint8Array[], forLines: () => Uint8Array): void;
  close(): void;
}

export interface GuardianSpeech {
  /**
   * A daemon has connected. One that has only replaced its agent host brings its `voice`. One that is still starting has none and
   * may fail to start, so the guardian goes on reporting for its predecessor until `give` is called.
   */
  greet(voice: HostVoice | undefined): void;
  give(voice: HostVoice): void;
  /** The daemon that connected last has not begun to send, and the guardian is still responsible for the one before it. */
  isForPredecessor(): boolean;
  /** No start of the present incarnation may be carried out any more. */
  isOver(): boolean;
  /** The guardian acts: from now on, until another incarnation is there. */
  begin(): void;
  /** Something may have changed: said at once if so. */
  look(): void;
  /** Every attempt to stop something of it has failed. */
  gaveUp(group: GroupKey): void;
  /** Once the last word has been said often enough to arrive; at once when there is none to say. */
  afterLastWord(then: () => void): void;
  /** The node has left by itself, or another incarnation speaks. */
  fallSilent(): void;
}

/** Of "all stopped": enough to get through on a poor link. */
const lastWordTimes = 12;
const longestIntervalMs = 500;

export function createGuardianSpeech(system: SpeechSystem): GuardianSpeech {
  let voice: HostVoice | undefined;
  let isForPredecessor = false;
  /** The peer as an earlier incarnation knew it. It is used until the present incarnation has heard the peer itself. */
  let formerPeer: PeerOfVoice | undefined;
  let mouth: Mouth | undefined;
  let sealing: Sealing | undefined;
  let speaking = false;
  let certain = false;
  let endTimer = (): void => undefined;
  let lastNumber = 0;
  let said = '';
  let finals = 0;
  const failed = new Set<GroupKey>();
  const waiting: (() => void)[] = [];

  const stop = (): void => {
    endTimer();
    speaking = false;
    failed.clear();
    for (const then of waiting.splice(0)) then();
  };

  const take = (next: HostVoice | undefined): void => {
    if (next?.incarnation !== voice?.incarnation) {
      stop();
      formerPeer = voice === undefined ? undefined : peerOf(voice);
    }
    if (next?.listener !== undefined) formerPeer = undefined;
    isForPredecessor = false;
    mouth?.close();
    voice = next === undefined ? undefined : { ...next, ...formerPeer };
    mouth = voice?.listener === undefined ? undefined : system.open(voice);
  };

  const holds = (): GuardianHold[] => {
    const { groups, busy } = system.held();
    const left = system.leftRunning?.();
    const all = [...new Set([...groups, ...busy])].map((key): GuardianHold => {
      if (left?.has(key) === true) return { ...holdOf(key, 'stopping'), isUnmanaged: true };
      return holdOf(key, failed.has(key) && !busy.has(key) ? 'stopFailed' : 'stopping');
    });
    if (certain && system.knowsAll()) return all;
    return all.every(({ isUnmanaged }) => isUnmanaged) ? [] : [holdOf(anyGroup, 'stopping')];
  };

  const speak = (): void => {
    if (!speaking || voice === undefined) return;
    const now = holds();
    const isLast = now.every(({ isUnmanaged }) => isUnmanaged);
    if (isLast && (!certain || !system.knowsAll())) return stop();
    said = JSON.stringify(now);
    say(voice, now);
    if (!isLast) finals = 0;
    else if (++finals >= lastWordTimes) stop();
  };

  const say = (speaker: HostVoice, now: readonly GuardianHold[]): void => {
    const { clock, hashes, entropy } = system;
    const wallSeconds = clock.wallSeconds();
    lastNumber = Math.max(lastNumber + 1, clock.nowUs());
    sealing ??= beginSealing(hashes, entropy, { generation: speaker.generation, nowUs: clock.nowUs(), wallSeconds });
    const seal = (what: readonly GuardianHold[], format: PacketFormat) => {
      const word = guardianWord(speaker, what, { number: lastNumber, wallSeconds });
      return sealPacket(word, speaker.authentication, hashes, format, nextNonce(sealing!));
    };
    // More groups than a packet holds: that something is still held is what counts.
    const what: readonly GuardianHold[] = seal(now, 'netstring').ok ? now : [holdOf(anyGroup, 'stopping')];
    const packet = seal(what, 'netstring');
    if (!packet.ok) return;
    const word = guardianWord(speaker, what, { number: lastNumber, wallSeconds });
    const { datagramBytes: limitBytes = Number.POSITIVE_INFINITY } = speaker;
    const sealPart = (part: Message): Uint8Array | undefined => {
      const sealed = sealPacket(part, speaker.authentication, hashes, 'netstring', nextNonce(sealing!));
      return sealed.ok ? sealed.value : undefined;
    };
    const wholeBytes = packet.value.length;
    const cutting = { plain: word, message: word, wholeBytes, limitBytes, hashes, seal: sealPart };
    mouth?.send(wholeBytes <= limitBytes ? [packet.value] : cutIntoParts(cutting), () => {
      const line = seal(what, 'classic');
      return line.ok ? line.value : packet.value;
    });
  };

  return {
    greet(given) {
      isForPredecessor = given === undefined && voice !== undefined;
      if (isForPredecessor) return;
      stop();
      take(given);
    },
    give: take,
    isForPredecessor: () => isForPredecessor,
    isOver: () => !isForPredecessor && voice !== undefined && system.ended() === voice.incarnation,
    begin() {
      if (speaking || voice?.listener === undefined) return;
      speaking = true;
      finals = 0;
      certain = system.end(voice.incarnation);
      endTimer = system.every(Math.min(longestIntervalMs, voice.keepaliveMs), speak);
      speak();
    },
    look() {
      if (speaking && JSON.stringify(holds()) !== said) speak();
    },
    gaveUp: (group) => void failed.add(group),
    afterLastWord(then) {
      if (speaking) waiting.push(then);
      else then();
    },
    fallSilent() {
      stop();
      take(undefined);
    },
  };
}

type PeerOfVoice = Pick<HostVoice, 'listener' | 'addresses' | 'datagramBytes'>;

/** The facts that an incarnation has learned about the peer; undefined if the peer does not read the guardian's reports. */
function peerOf({ listener, addresses, datagramBytes }: HostVoice): PeerOfVoice | undefined {
  if (listener === undefined) return undefined;
  return { listener, addresses, ...(datagramBytes === undefined ? {} : { datagramBytes }) };
}
