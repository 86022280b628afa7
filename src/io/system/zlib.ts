/**
 * Implements the core's `Zlib` interface with `node:zlib`, for compressing messages to the peer. The calls are
 * synchronous, because a message is small and must not wait for a helper thread. `decompress` returns undefined for
 * invalid data or for output beyond the limit.
 */
import { constants, deflateSync, inflateSync } from 'node:zlib';
import type { Zlib } from '../../core/transport/codec/compression.ts';

export const nodeZlib: Zlib = {
  compress: (bytes) => new Uint8Array(deflateSync(bytes, { level: constants.Z_BEST_SPEED })),
  decompress(bytes, limit) {
    try {
      return new Uint8Array(inflateSync(bytes, { maxOutputLength: limit }));
    } catch {
      return undefined;
    }
  },
};
