/** What both sides keep of a guardian that speaks for a daemon that is gone (guardian-report.ts). */
import type { NodeName } from '../../base/types.ts';
import type { Authentication } from '../../config/configuration.ts';
import { ByteBuilder } from '../codec/bytes.ts';
import type { TransportOptions } from '../settings.ts';

/** What a guardian must know to speak for this incarnation. Its key and links are the driver's to add. */
export interface GuardianIdentity {
  readonly node: NodeName;
  readonly uuid: string;
  readonly generation: number;
  /** Random: no other life of this node, not even one with the same generation, has the same. */
  readonly incarnation: string;
  readonly keepaliveMs: number;
  /** Absent: nobody is there who would understand it. */
  readonly listener?: { readonly node: NodeName; readonly generation: number };
  /** Set if the listener reads parts: a larger packet is cut. An agent host of an earlier release ignores it. */
  readonly datagramBytes?: number;
  /** Of the peer, for unicasts besides the links: the cable of the heartbeat may have been cut for days. */
  readonly addresses: readonly string[];
}

/** A group that the guardian has not let go of. `*`: any. */
export interface GuardianHold {
  /** The state as it is sent and journaled. Use `holdOf` and `stateOfHold`. */
  readonly letter: 'p' | 'f';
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

/** The voice as last given, with what it was made from. */
export interface IdentityInputs {
  readonly options: TransportOptions;
  readonly authentication: Authentication;
  readonly generation: number;
  readonly listening: number;
  readonly datagramBytes: number | undefined;
  readonly addresses: readonly string[];
}

/** What is believed of the peer's guardian: both parts speak of one generation. */
export interface PeerIncarnation {
  readonly uuid: string;
  readonly generation: number;
  /** As its keepalives name it. */
  readonly name: string | undefined;
  /** Number of the guardian's last word; `undefined`: it has not spoken. */
  readonly lastReportNumber: number | undefined;
}

export const nameDigits = 32;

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

export interface UnconfirmedGuardianReport {
  readonly generation: number;
  readonly number: number;
}
