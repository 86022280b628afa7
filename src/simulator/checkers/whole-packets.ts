/**
 * Parses datagrams for the simulator's checkers. Large messages travel in several parts, and this class joins them with
 * its own code, so that the checkers do not depend on the daemon's reassembly.
 */
import { openPacket } from '../../core/transport/auth/packet.ts';
import { ByteBuilder } from '../../core/transport/codec/bytes.ts';
import { bytesOf, textOf } from '../../core/transport/codec/message.ts';
import { decodeNetstring } from '../../core/transport/codec/netstring.ts';
import { readHeader, type VerifiedPacket } from '../../core/transport/codec/packet-header.ts';
import { partType } from '../../core/transport/reliability/parts.ts';
import type { TransportState } from '../../core/transport/state.ts';

/** The number of split messages that are remembered. */
const messagesMax = 1000;

export class WholePackets {
  readonly #parts = new Map<string, Map<number, Uint8Array>>();

  /**
   * Returns the verified message in a datagram. For a part, it returns the whole message once all parts have been seen,
   * and again at each repeated part.
   */
  read({ authentication, options }: TransportState, bytes: Uint8Array): VerifiedPacket | undefined {
    const opened = openPacket(bytes, authentication, options.hashes);
    // `readHeader` wants the link on which the packet arrived. The checkers do not use it, so any link will do.
    const link = options.links[0]!;
    const packet = opened.ok ? readHeader(link, opened.value) : undefined;
    if (packet?.type !== partType) return packet;
    // `pbpart` begins with the digest of the whole message, this part's index and the number of parts. `data` is the
    // slice.
    const [digest, index, count] = (textOf(packet.message, 'pbpart') ?? '').split(' ');
    const key = `${digest} ${count}`;
    const parts = this.#parts.get(key) ?? new Map<number, Uint8Array>();
    this.#parts.set(key, parts.set(Number(index), bytesOf(packet.message, 'data') ?? new Uint8Array()));
    if (this.#parts.size > messagesMax) this.#parts.delete(this.#parts.keys().next().value!);
    if (parts.size < Number(count)) return undefined;
    const joined = new ByteBuilder();
    for (let at = 0; at < parts.size; at++) joined.raw(parts.get(at)!);
    const body = joined.finish();
    const message = decodeNetstring(body, body.length);
    return message.ok ? readHeader(link, { message: message.value, keyIndex: packet.keyIndex }) : undefined;
  }
}
