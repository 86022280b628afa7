/**
 * Parses the record of the previous daemon's last contact with the peer. With it, a daemon that restarts while the peer
 * is silent knows how long the silence has lasted, and need not wait the whole `initdead`
 * (`core/node/fencing/predecessor.ts`).
 *
 * The kind `known` means that the peer was up or confirmed off. `lost` means that it was silent and not fenced yet, and
 * `atUs` is then the time of the last fencing activity. `writerUs` is the start time of the daemon that wrote the
 * record. `generation` is the increasing number of one run (incarnation) of the peer's daemon.
 *
 * `writerUs` lets the caller reject a record that the previous daemon failed to replace. `deadtimeMs` is the peer's own
 * deadtime, which may differ from this node's. The times count from the boot, so they mean nothing in another boot.
 */

import { jsonParser } from '../../core/base/json.ts';
import type { Result } from '../../core/base/result.ts';
import type { Departure, PeerContact } from '../../core/node/fencing/predecessor-state.ts';
import type { PersistedPeer } from '../../core/transport/settings.ts';
import { nonNegativeInteger } from './record-schemas.ts';

const parsePeerContact = jsonParser({
  type: 'object',
  properties: {
    bootId: { type: 'string' },
    contact: {
      type: 'object',
      properties: {
        kind: { enum: ['known', 'lost'] },
        writerUs: nonNegativeInteger,
        generation: nonNegativeInteger,
        deadtimeMs: nonNegativeInteger,
        atUs: nonNegativeInteger,
        sbd: { type: 'string' },
      },
      required: ['kind', 'writerUs', 'generation', 'deadtimeMs'],
    },
  },
  required: ['bootId', 'contact'],
});

/**
 * Returns undefined for a record that is damaged, from another boot, or about an earlier incarnation of the peer.
 * Unlike other records, it never prevents a start: without it, the daemon only waits longer.
 */
export function peerContactIn(
  read: Result<Uint8Array | undefined>,
  thisBoot: string,
  peers: readonly PersistedPeer[],
): PeerContact | undefined {
  if (!read.ok || read.value === undefined) return undefined;
  const record = parsePeerContact(new TextDecoder().decode(read.value));
  if (!record.ok || record.value.bootId !== thisBoot) return undefined;
  const { kind, writerUs, generation, deadtimeMs, atUs, sbd } = record.value.contact;
  // `peers` comes from a separate file, in which the daemon stores the generation that it has accepted from the peer.
  if (generation < (peers.at(-1)?.generation ?? 0)) return undefined;
  const incarnation = { writerUs, generation, deadtimeMs, ...(sbd === undefined ? {} : { sbd }) };
  if (kind === 'known') return { kind, ...incarnation };
  return atUs === undefined ? undefined : { kind, ...incarnation, atUs };
}

const parseDeparture = jsonParser({
  type: 'object',
  properties: {
    bootId: { type: 'string' },
    departure: {
      type: 'object',
      properties: { writerUs: nonNegativeInteger, generation: nonNegativeInteger, atUs: nonNegativeInteger },
      required: ['writerUs', 'generation', 'atUs'],
    },
  },
  required: ['bootId', 'departure'],
});

/** Returns the peer's clean shutdown, if the same file records one from this boot and the peer has not returned since. */
export function departureIn(
  read: Result<Uint8Array | undefined>,
  thisBoot: string,
  peers: readonly PersistedPeer[],
): Departure | undefined {
  if (!read.ok || read.value === undefined) return undefined;
  const record = parseDeparture(new TextDecoder().decode(read.value));
  if (!record.ok || record.value.bootId !== thisBoot) return undefined;
  const { writerUs, generation, atUs } = record.value.departure;
  return generation === peers.at(-1)?.generation ? { writerUs, generation, atUs } : undefined;
}
