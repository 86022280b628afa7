/** Reads the record of the peer that the previous daemon left (core/node/fencing/predecessor.ts). */
import type { Result } from '../../core/base/result.ts';
import type { PeerContact } from '../../core/node/fencing/predecessor-state.ts';
import type { PersistedPeer } from '../../core/transport/settings.ts';

/**
 * A record that is damaged, of another boot, or about an earlier incarnation of the peer counts as missing. Unlike other records it never
 * prevents a start: without it the daemon only waits longer.
 */
export function peerContactIn(
  read: Result<Uint8Array | undefined>,
  thisBoot: string,
  peers: readonly PersistedPeer[],
): PeerContact | undefined {
  if (!read.ok || read.value === undefined) return undefined;
  const { bootId, contact } = fieldsOf(parseJson(new TextDecoder().decode(read.value)));
  const { kind, writerUs, generation, deadtimeMs, atUs } = fieldsOf(contact);
  if (bootId !== thisBoot || !isCount(writerUs) || !isCount(generation) || !isCount(deadtimeMs)) return undefined;
  if (generation < (peers.at(-1)?.generation ?? 0)) return undefined;
  if (kind === 'known') return { kind, writerUs, generation, deadtimeMs };
  return kind === 'lost' && isCount(atUs) ? { kind, writerUs, generation, deadtimeMs, atUs } : undefined;
}

/** `undefined` for text that is not JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};

export const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;
