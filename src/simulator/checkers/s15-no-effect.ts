/**
 * The simulator's checks for packets from an attacker.
 *
 * S15 (authenticate first) and S17 (no impostor): a packet without a valid signature, or with this node's own name,
 * must change no state and cause nothing but a log line. S16 (no replay): no message takes effect twice, even across
 * restarts.
 */
import type { Daemon } from '../world/daemon.ts';
import { isExcused } from './exceptions.ts';
import { WholePackets } from './whole-packets.ts';

/**
 * Wraps the step in which the daemon processes a forged datagram, and checks that it has no effect. `take` runs that
 * step.
 */
export function expectNoEffect(daemon: Daemon, take: () => void): void {
  const { machine, engine } = daemon;
  const { transport } = engine;
  // Any packet makes a stalled daemon (one that did not run for longer than its deadtime) notice its stall, which has
  // effects of its own.
  const hasStalled = machine.clock() - transport.lastKeepaliveUs > transport.ownDeadtime.deadtimeMs * 1000;
  const before = fingerprint(daemon);
  const seen: string[] = [];
  const stopWatching = machine.world.watchEffects((effect) => {
    if (effect.type !== 'log') seen.push(effect.type);
  });
  take();
  stopWatching();
  // The transport (the daemon's packet layer) is `paused` from a noticed stall until the daemon has rejoined, and is
  // not `started` until the daemon has finished booting. The check covers only normal operation.
  if (isExcused('S15: the daemon is booting or has stalled', hasStalled || transport.paused || !transport.started))
    return;
  if (seen.length > 0) machine.world.violate('S15', `${machine.name}: a forged packet causes ${seen.join(' ')}`);
  const after = fingerprint(daemon);
  if (after !== before) machine.world.violate('S15', `${machine.name}: a forged packet changes ${before} to ${after}`);
}

/**
 * Serializes the parts of the daemon's state that a valid packet could change, for a comparison before and after. These
 * are our own message counters, the stored run numbers (generations), what is known of the peer's liveness and of its
 * message numbers, and the membership state. Only equality matters, not the meaning of each value.
 */
function fingerprint({ engine: { transport, node } }: Daemon): string {
  const { peer } = transport;
  return JSON.stringify([
    transport.sequence,
    transport.linkViewVersion,
    transport.generation,
    [...transport.persistedGenerations],
    peer === undefined ? [] : [peer.heard, peer.generation, peer.lastStatusUs, peer.lastStatusSequence, peer.status],
    peer === undefined
      ? []
      : [peer.deadtimeMs, peer.window.last, peer.window.missing.size, peer.pending?.generation, peer.acknowledged],
    [node.reportVersion, node.peer.presence, node.peer.generation, node.alarms.size],
  ]);
}

/** The number of accepted packets that are remembered per machine, across restarts of its daemon. */
const remembered = 20_000;

export class ReplayChecker {
  readonly #seen = new Set<string>();
  readonly #packets = new WholePackets();

  /**
   * Wraps the step in which the daemon processes a datagram, and checks that it did not accept the same packet before.
   */
  expectOnce(daemon: Daemon, bytes: Uint8Array, take: () => void): void {
    const { transport } = daemon.engine;
    const { counters } = transport.accounts;
    const before = counters.accepted ?? 0;
    const packet = this.#packets.read(transport, bytes);
    take();
    // The counter of accepted packets has not risen if the daemon rejected this one.
    if ((counters.accepted ?? 0) === before || packet === undefined) return;
    const name = `${packet.uuid} ${packet.generation} ${packet.sequence}`;
    const { world, disk, name: node } = daemon.machine;
    // A machine that lost its record of the peer's generation (run number) to a disk fault cannot recognize a replay.
    if (this.#seen.has(name) && !isExcused('S16: a node that lost its record accepts a replay', disk.hasForgottenPeer))
      world.violate(
        'S16',
        `${node}: acts twice on ${packet.type} ${packet.sequence} of generation ${packet.generation}`,
      );
    if (this.#seen.size >= remembered) this.#seen.clear();
    this.#seen.add(name);
  }
}
