/**
 * The types behind the guardian's reports (guardian-report.ts), for both the sending and the receiving side. The
 * guardian is the part of the agent host that stops the resources when the daemon is gone. It then reports its progress
 * to the peer under the daemon's identity.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run. The agent host is the
 * separate process that runs resource agents and outlives the daemon.
 */
import type { NodeName } from '../../base/types.ts';
import type { Authentication } from '../../config/configuration.ts';
import { ByteBuilder } from '../codec/bytes.ts';
import type { TransportOptions } from '../settings.ts';

/** The data that the guardian needs to report for this incarnation. The driver adds the key and the links. */
export interface GuardianIdentity {
  readonly node: NodeName;
  readonly uuid: string;
  readonly generation: number;
  /** A random name that differs even between incarnations with the same generation. */
  readonly incarnation: string;
  readonly keepaliveMs: number;
  /** The peer that receives the reports. It is absent if no peer is known to read them. */
  readonly listener?: { readonly node: NodeName; readonly generation: number };
  /**
   * Set if the listener can reassemble split messages: a report above this size is split. An agent host of an earlier
   * release ignores it.
   */
  readonly datagramBytes?: number;
  /** The peer's addresses, for unicast in addition to the links, which may have been down for a long time. */
  readonly addresses: readonly string[];
}

/**
 * A group that the guardian has not released: `p` if it is stopping, `f` if its stop failed. The key `*` means any
 * group.
 */
export interface GuardianHold {
  /** The state as it is sent and journaled. Use `holdOf` and `stateOfHold`. */
  readonly letter: 'p' | 'f';
  /** The key that identifies the group. It is unrelated to the keys in authkeys. */
  readonly key: string;
  /** With `p`: the resource is unmanaged and is left running. An older release reads only the letter, and waits. */
  readonly isUnmanaged?: true;
}

export type HoldState = 'stopping' | 'stopFailed';

export const holdOf = (key: string, state: HoldState): GuardianHold => ({
  letter: state === 'stopFailed' ? 'f' : 'p',
  key,
});

export const stateOfHold = ({ letter }: GuardianHold): HoldState => (letter === 'f' ? 'stopFailed' : 'stopping');

/** The inputs of the identity that the guardian was last given, to detect changes. */
export interface IdentityInputs {
  readonly options: TransportOptions;
  readonly authentication: Authentication;
  readonly generation: number;
  /** The generation of the peer that the reports are addressed to, or 0. */
  readonly listening: number;
  readonly datagramBytes: number | undefined;
  readonly addresses: readonly string[];
}

/** The accepted incarnation of the peer, and whether its guardian has reported. */
export interface PeerIncarnation {
  readonly uuid: string;
  readonly generation: number;
  /** The name in its keepalives (`pbinc`). */
  readonly name: string | undefined;
  /** The number of the guardian's last report, or `undefined` if there was none. */
  readonly lastReportNumber: number | undefined;
}

/** The length of an incarnation's random name, in hexadecimal digits. */
export const nameDigits = 32;

/**
 * Returns the incarnation's random name. `entropy` is new in each process, and the generation separates the
 * incarnations of one process.
 */
export function incarnationOf({
  options,
  generation,
}: {
  readonly options: Pick<TransportOptions, 'hashes' | 'entropy'>;
  readonly generation: number;
}): string {
  const text = new ByteBuilder().text(`pairbeat incarnation ${generation}`).finish();
  return options.hashes.hmac('sha256', options.entropy, text).slice(0, nameDigits);
}

/** The last report that may have been a replay. Only a later one is considered again. */
export interface UnconfirmedGuardianReport {
  readonly generation: number;
  readonly number: number;
}
