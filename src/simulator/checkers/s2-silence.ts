/**
 * The simulator's checker for the silence part of S2 (evidence). When a node declares its peer dead, the peer's
 * deadtime must have expired, and no valid keepalive may have reached the node's sockets within that deadtime. The
 * checker parses the recorded arrivals again to verify this.
 *
 * A keepalive is a packet of type `status`. An incarnation is one run of a daemon, until it exits or stalls; its
 * generation is its increasing number.
 */

import { usPerMs } from '../../core/base/types.ts';
import { openPacket } from '../../core/transport/auth/packet.ts';
import { textOf } from '../../core/transport/codec/message.ts';
import { readHeader } from '../../core/transport/codec/packet-header.ts';
import type { Daemon } from '../world/daemon.ts';
import type { World } from '../world/world.ts';
import { type Checker, isLog } from './checker.ts';
import { isExcused } from './exceptions.ts';

export function createSilenceChecker(): Checker {
  return {
    effect(world, daemon, effect) {
      if (isLog(effect, 'peer-silent')) check(world, daemon);
    },
  };
}

function check(world: World, daemon: Daemon): void {
  const { machine, engine } = daemon;
  const { peer } = engine.transport;
  if (peer === undefined) return;
  // `lastStatusUs` is the arrival of the last keepalive that the transport (the daemon's packet layer) accepted.
  const heardUs = peer.lastStatusUs;
  const deadlineUs = heardUs + peer.deadtimeMs * usPerMs;
  if (machine.clock() < deadlineUs)
    world.violate('S2', `${machine.name}: the peer is declared dead before its deadtime has expired`);
  // `arrivals` are the undamaged datagrams that reached the socket. Their times are the simulation's own, and `clockOf`
  // converts them to this machine's clock.
  for (const { atUs, bytes } of daemon.arrivals) {
    const arrivedUs = machine.clockOf(atUs);
    // A keepalive that arrives within the last millisecond races with the deadtime's timer, and is not counted.
    if (
      arrivedUs <= heardUs ||
      isExcused('S2: the keepalive races with the deadtime', arrivedUs >= deadlineUs - usPerMs)
    )
      continue;
    if (isNewKeepalive(daemon, bytes))
      world.violate(
        'S2',
        `${machine.name}: the peer is declared dead, but a keepalive arrived ${(arrivedUs - heardUs) / usPerMs} ms after the last one`,
      );
  }
}

/**
 * Returns whether the transport should have accepted this datagram as a sign of life: it is authentic, comes from the
 * peer's current incarnation, is newer than the last keepalive, and is addressed to our incarnation.
 */
function isNewKeepalive({ engine }: Daemon, bytes: Uint8Array): boolean {
  const { transport } = engine;
  const { peer } = transport;
  const opened = openPacket(bytes, transport.authentication, transport.options.hashes);
  if (!opened.ok || peer === undefined) return false;
  const packet = readHeader(transport.options.links[0]!, opened.value);
  if (packet?.type !== 'status' || textOf(packet.message, 'src') !== peer.name) return false;
  if (packet.generation !== peer.generation || packet.sequence <= peer.lastStatusSequence) return false;
  if (isExcused('S2: the keepalive could be a replay', wasGivenUp(engine, packet.sequence))) return false;
  // `forPairbeat` has the header fields that Pairbeat adds to Heartbeat's: the ID of the sender's incarnation, and the
  // generation and ID of ours that the sender has accepted.
  const { acceptedGeneration, acceptedIncarnationId: acceptedId, incarnationId: senderId } = packet.forPairbeat ?? {};
  // 0 means that the sender has not accepted any generation of ours yet.
  if (acceptedGeneration === 0) return isSameIncarnation(senderId, peer.incarnationId);
  return (
    acceptedGeneration === transport.generation &&
    isSameIncarnation(senderId, peer.incarnationId) &&
    isSameIncarnation(acceptedId, transport.incarnationId)
  );
}

/**
 * Compares incarnation IDs, which distinguish two runs with the same generation after a restore. The oldest release
 * sends none, and a sender that has not accepted an ID of ours sends '0'. Both match any ID.
 */
function isSameIncarnation(reported: string | undefined, present: string | undefined): boolean {
  return reported === undefined || present === undefined || reported === '0' || reported === present;
}

/**
 * Returns whether the transport has given up waiting for this sequence number. It then treats the packet as a possible
 * replay.
 */
function wasGivenUp({ transport }: Daemon['engine'], sequence: number): boolean {
  const { peer, accounts } = transport;
  // The transport still accepts a number beyond the highest that it has seen (`last`), or one that it is `missing`.
  const isOpen = peer !== undefined && (sequence > peer.window.last || peer.window.missing.has(sequence));
  // The transport does not record which numbers it gave up, so any closed number counts once it has given up one.
  return !isOpen && (accounts.counters['given-up'] ?? 0) > 0;
}
