/**
 * Checks that each serial link in ha.cf is fast enough for the keepalives. A line carries `baud` bits per second in
 * each direction, and a byte takes 10 bits (start bit, 8 data bits, stop bit). One keepalive must fit into each
 * keepalive interval. With several serial lines two must fit, because a Heartbeat peer forwards on each line what it
 * receives on the others.
 */

import type { Authentication, GroupConfiguration } from '../configuration.ts';
import type { Reporter } from '../findings.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';
import { printTime } from '../syntax/values.ts';
import { effectiveTiming } from './timing.ts';

const bitsPerByte = 10;
/**
 * The maximum size of a keepalive without its signature and groups. `test/unit/core/config/parse/links.test.ts` measures it.
 */
const fixedBytes = 480;
/** The size of the signature or authentication tag as text, by method. */
const macBytes = { crc: 8, md5: 32, sha1: 40, sha256: 64, sha512: 128, aes256gcm: 80, chacha20poly1305: 80 } as const;

/** Returns the maximum size of a keepalive on a serial line, in bytes. */
export function keepaliveBytes(groups: readonly GroupConfiguration[], authentication: Authentication): number {
  const longestMac = Math.max(...authentication.keys.map(({ method }) => macBytes[method]));
  // A keepalive lists each group with its name and preferred node. The 5 bytes are for its state and the separators.
  const bytes = groups.reduce((sum, { key, owner }) => sum + key.length + owner.length + 5, fixedBytes + longestMac);
  // An encrypted packet is sent as base64.
  const isEncrypted = authentication.keys.some(({ method }) => method === 'aes256gcm' || method === 'chacha20poly1305');
  return isEncrypted ? Math.ceil((bytes * 4) / 3) : bytes;
}

export function checkSerial(
  haCf: ParsedDirectives,
  groups: readonly GroupConfiguration[],
  authentication: Authentication,
  reporter: Reporter,
): void {
  if (haCf.invalid.has('keepalive') || haCf.invalid.has('baud')) return;
  const lines = haCf.links.flatMap(({ link, place }) => (link.kind === 'serial' ? [{ link, place }] : []));
  const { keepaliveMs } = effectiveTiming(haCf);
  const bytes = keepaliveBytes(groups, authentication);
  const senders = lines.length > 1 ? 2 : 1;
  const bitsEach = bytes * bitsPerByte * senders;
  const needed = Math.ceil((bitsEach * 1000) / keepaliveMs);
  for (const { link, place } of lines) {
    const { device, baud } = link;
    const perSecond = Number((1000 / keepaliveMs).toFixed(2));
    const sources = senders === 1 ? 'in each direction' : 'in each direction, including those that the peer forwards,';
    const slowest = printTime(Math.ceil((bitsEach * 1000) / baud));
    const fields = { device, baud, bytes, perSecond, sources, needed, slowest };
    if (needed > baud) reporter.report('baud-too-slow', place, fields);
    else if (needed * 2 > baud) reporter.report('baud-tight', place, fields);
  }
}
