/**
 * A setting that is equal on both nodes. Each node announces its value and adopts a newer one, so a peer that was
 * offline, full, upgraded later or replaced needs no command. A value becomes the current one only when it is stored.
 */
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import { pause, withinMs } from '../../io/system/within.ts';
import type { PeerSettingState } from '../../protocol/unit-guard.ts';
import type { PeerChannel } from './channel.ts';

/** Each command increases `serial`. */
interface Numbered {
  readonly serial: number;
}

export interface Announcement<Value> {
  readonly value: Value;
  /** `pending`, `failed`, or any other word if the value is stored and in effect. */
  readonly progress: string;
}

export interface SettingParts<Value> {
  readonly channel: PeerChannel;
  readonly capability: string;
  readonly initial: Value;
  /** After two changes without contact, the value with the greater text wins. */
  readonly format: (value: Value) => string;
  readonly write: (value: Value) => Promise<Result<unknown>>;
  readonly ofPeer: () => Announcement<Value> | undefined;
  /** Called whenever anything may have changed. */
  readonly announce: () => void;
  readonly waitMs: number;
  /** The problem code of a command that has met a hung disk, or a command on the peer. */
  readonly unconfirmed: string;
  /** The code for a peer that is online and does not confirm. The default is `unconfirmed`. */
  readonly unconfirmedByPeer?: string;
}

export interface SettingChange<Value> {
  readonly former: Value;
  readonly peer: PeerSettingState;
}

export const pollMs = 50;
const retryMs = 5000;

export class PairSetting<Value extends Numbered> {
  readonly #parts: SettingParts<Value>;
  #stored: Value | undefined;
  #isWriting = false;
  #retry: NodeJS.Timeout | undefined;
  #failure: Problem | undefined;

  constructor(parts: SettingParts<Value>) {
    this.#parts = parts;
  }

  get current(): Value {
    return this.#stored ?? this.#parts.initial;
  }

  get isLoaded(): boolean {
    return this.#stored !== undefined;
  }

  /** The peer's newer value, until it is stored here. */
  get pending(): Value | undefined {
    const value = this.#parts.ofPeer()?.value;
    return value !== undefined && this.#isNewer(value, this.current) ? value : undefined;
  }

  /** The reason why `pending` could not be stored. */
  get failure(): Problem | undefined {
    return this.pending && this.#failure;
  }

  /** Takes a value that is on the disk. Nothing is written before the first call. */
  load(value: Value): void {
    if (this.#stored === undefined || this.#isNewer(value, this.#stored)) this.#stored = value;
    this.update();
  }

  /** Adopts the peer's newer value. */
  update(): void {
    const { pending } = this;
    if (pending !== undefined && this.#isIdle() && this.#retry === undefined) void this.#adopt(pending);
    this.#parts.announce();
  }

  /** Succeeds once each node that can take the value has stored it. A failure on this node changes nothing. */
  async change(choose: (former: Value) => Omit<Value, 'serial'>): Promise<Result<SettingChange<Value>>> {
    const { channel, format, write, waitMs } = this.#parts;
    const unconfirmed = failure(this.#parts.unconfirmed, { node: channel.self });
    let leftMs = waitMs;
    for (; !this.#isIdle(); leftMs -= pollMs) {
      if (leftMs <= 0) return unconfirmed;
      await pause(pollMs);
    }
    const former = this.pending ?? this.current;
    const value = { serial: former.serial + 1, ...choose(former) } as Value;
    this.#isWriting = true;
    const writing = write(value);
    const written = (await withinMs(waitMs / 2, writing)) ?? unconfirmed;
    if (!written.ok) {
      void writing.then(({ ok }) => this.#takeBack(value, ok));
      return written;
    }
    this.#endWrite(value);
    for (; leftMs > 0 && this.#peerState(value) === undefined; leftMs -= pollMs) await pause(pollMs);
    const winner = this.pending ?? this.current;
    if (winner.serial === value.serial && format(winner) !== format(value)) return unconfirmed;
    const state = this.#peerState(value) ?? 'failed';
    if (state !== 'failed') return success({ former, peer: { name: channel.peer, state } });
    return failure(this.#parts.unconfirmedByPeer ?? this.#parts.unconfirmed, { node: channel.peer, reason: 'timeout' });
  }

  /** A write that has failed or hung may reach the disk all the same, where only a higher serial is sure to replace it. */
  async #takeBack({ serial }: Value, hasArrived: boolean): Promise<void> {
    const kept = this.pending ?? this.current;
    const value = hasArrived ? { ...kept, serial: Math.max(kept.serial, serial + 1) } : kept;
    const written = await this.#parts.write(value);
    this.#endWrite(written.ok ? value : this.current);
  }

  async #adopt(value: Value): Promise<void> {
    this.#isWriting = true;
    const written = await this.#parts.write(value);
    this.#failure = written.ok ? undefined : written.problem;
    const retry = (): void => {
      this.#retry = undefined;
      this.update();
    };
    if (!written.ok) this.#retry = setTimeout(retry, retryMs).unref();
    this.#endWrite(written.ok ? value : this.current);
  }

  #endWrite(stored: Value): void {
    this.#isWriting = false;
    this.load(stored);
  }

  #isIdle(): boolean {
    return this.isLoaded && !this.#isWriting;
  }

  #isNewer(value: Value, other: Value): boolean {
    const { format } = this.#parts;
    return value.serial === other.serial ? format(value) > format(other) : value.serial > other.serial;
  }

  /** Returns undefined while the peer's answer is awaited. */
  #peerState(value: Value): PeerSettingState['state'] | 'failed' | undefined {
    const { channel, capability, ofPeer } = this.#parts;
    if (!channel.has(capability)) return channel.isOnline ? 'outdated' : 'offline';
    const theirs = ofPeer();
    if (theirs === undefined || theirs.progress === 'pending' || this.#isNewer(value, theirs.value)) return undefined;
    return theirs.progress === 'failed' ? 'failed' : 'applied';
  }
}

export type Switch = Numbered & { readonly isOn: boolean };

/** `on` is the greater word, so it wins after opposite commands without contact. */
export const formatSwitch = ({ serial, isOn }: Switch): string => `${serial} ${isOn ? 'on' : 'off'}`;

export function parseSwitch(text = ''): Announcement<Switch> | undefined {
  const [, serial, word, progress] = /^(\d{1,12}) (on|off) (\w+)/.exec(text) ?? [];
  return progress === undefined ? undefined : { value: { serial: Number(serial), isOn: word === 'on' }, progress };
}
