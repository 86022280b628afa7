/**
 * The simulator's checker for S7 (wait for all). A daemon that starts alone must neither fence nor start a resource
 * until it has seen its peer, or an operator or a fence device confirms that the peer is off. After that, the daemon
 * counts as "released".
 *
 * A restarted daemon inherits the release of its predecessor in two cases: it starts within the peer's deadtime, or the
 * predecessor had lost the peer at most five minutes ago. After a clean stop, the first case needs a peer that was off or
 * had left, or the witness's vote. After `heartbeat -R`, or with that vote, it allows at least 5 s.
 *
 * `peer.presence` is a node's view of its peer: `never` heard, `up`, `silent` for its deadtime, or `left` cleanly.
 */

import { usPerMs } from '../../core/base/types.ts';
import { stageOf } from '../../core/node/state.ts';
import type { HostHello } from '../../ports/agents.ts';
import type { Daemon } from '../world/daemon.ts';
import type { Checker } from './checker.ts';
import { holdsCededVote } from './definitions.ts';
import { isExcused } from './exceptions.ts';
import { ignoresItsDevices } from './fencing-disabled.ts';

/** The five minutes for which the loss of the peer is inherited. */
const pendingForUs = 300_000_000;
/** After a clean stop, a daemon inherits only if it starts within this time or the deadtime, whichever is longer. */
const restartWithinUs = 5_000_000;

export function createWaitForAllChecker(): Checker {
  const released = new WeakSet<Daemon>();
  /** The daemons that may start resources because a device reported the peer as off. They may not fence yet. */
  const mayStart = new WeakSet<Daemon>();
  /** The daemons that had the witness's vote at their last step. */
  const withVote = new WeakSet<Daemon>();
  const everWithVote = new WeakSet<Daemon>();
  /** The fence attempts that each daemon began while `wait_for_all` was off. */
  const earlyAttempts = new WeakMap<Daemon, readonly number[]>();
  /**
   * The last time at which a released daemon had lost its peer without proof that it is off, by its machine's clock.
   */
  const lostUs = new WeakMap<Daemon, number>();
  /**
   * Returns whether a booting daemon inherits the release. The agent host, a process that outlives the daemon, tells it
   * the time of the predecessor's last keepalive and the deadtime that was announced in it.
   */
  const inheritsRelease = ({ machine }: Daemon, { lastBeatUs, promisedDeadtimeMs = 0 }: HostHello): boolean => {
    // `lastBooted` is the predecessor. A power loss clears it, so nothing is inherited across a reboot.
    const before = machine.lastBooted;
    if (before === undefined || !released.has(before)) return false;
    const nowUs = machine.clock();
    const deadtimeUs = Math.max(machine.files.deadtimeMs, promisedDeadtimeMs) * usPerMs;
    const wasPending = nowUs - (lostUs.get(before) ?? Number.NEGATIVE_INFINITY) <= pendingForUs;
    const { node } = before.engine;
    // The stage `left` means that the predecessor stopped cleanly, and `node.nowUs` is then the time of its last step.
    const knewPeerIsOff =
      node.peer.presence === 'left' || (node.fencing.proof ?? node.fencing.unrecorded) !== undefined;
    const isPrompt = nowUs - node.nowUs <= Math.max(deadtimeUs, restartWithinUs);
    if (isPrompt && withVote.has(before)) return true;
    if (stageOf(node) === 'left' || (knewPeerIsOff && before.restart === 'done'))
      return (wasPending || knewPeerIsOff) && isPrompt;
    // After `heartbeat -R`, the agent host of an idle node may know no last keepalive.
    const hasKnownEnd = (before.aliveUs > 0 && everWithVote.has(before)) || before.restart === 'done';
    if (hasKnownEnd && isPrompt) return true;
    return wasPending || [lastBeatUs, before.aliveUs].some((atUs) => atUs > 0 && nowUs - atUs <= deadtimeUs);
  };
  /** A prompt restart keeps a device's report that the peer was off. The peer may have booted since, but then waits. */
  const inheritsReport = ({ machine }: Daemon): boolean => {
    const before = machine.lastBooted;
    if (before === undefined || !mayStart.has(before) || before.engine.node.fencing.proof === undefined) return false;
    return machine.clock() - before.engine.node.nowUs <= Math.max(machine.files.deadtimeMs * usPerMs, restartWithinUs);
  };
  return {
    effect(world, daemon, effect) {
      const { machine, engine } = daemon;
      if (engine.node.options.fencing?.waitForAll !== true || ignoresItsDevices(daemon)) {
        // The result of this attempt still counts if a reload turns `wait_for_all` on meanwhile.
        if (effect.type === 'fence') earlyAttempts.set(daemon, [...(earlyAttempts.get(daemon) ?? []), effect.attempt]);
        return;
      }
      const isStart = effect.type === 'operation' && effect.operation.action === 'start';
      if (!isStart && effect.type !== 'fence') return;
      const { confirmedAttempts, hasVote, hasReceivedDatagram } = machine.history.ofDaemon;
      const wasFenced = earlyAttempts.get(daemon)?.some((attempt) => confirmedAttempts.has(attempt)) === true;
      if (
        isStart &&
        effect.evidence?.kind === 'peerFenced' &&
        isExcused('S7: a fencing from before wait_for_all has succeeded', wasFenced)
      )
        return;
      // The vote of a witness with state shows that the peer has not served alone since the nodes were together.
      if (
        (isStart || world.setup.witness?.hasWatchdog === false) &&
        isExcused('S7: a witness with state has given its vote', hasVote && world.setup.witness?.kind === 'etcd')
      )
        return;
      // So does a vote that the peer has ceded, which a daemon inherits only together with a valid lease.
      if (isStart && isExcused('S7: the peer has ceded its vote', holdsCededVote(daemon))) return;
      const { presence } = engine.node.peer;
      if (released.has(daemon) || (hasReceivedDatagram && (presence === 'up' || presence === 'left'))) return;
      // `heldHere` means that the start is inside a group that already runs here, because an earlier daemon of this
      // boot started it.
      if (isStart && isExcused('S7: the group already runs here', effect.evidence?.kind === 'heldHere')) return;
      // `hasReportedOff` is true if the latest power report that this machine got since its boot says that the peer is
      // off.
      if (isStart && world.fences.hasReportedOff(machine)) mayStart.add(daemon);
      if (isStart && isExcused('S7: a device has reported the peer as off', mayStart.has(daemon))) return;
      world.violate(
        'S7',
        `${machine.name}: ${isStart ? 'starts' : 'fences'} although it has not seen its peer or a confirmation since it started (${stageOf(engine.node)})`,
      );
    },
    stepped(world, daemon, event) {
      // `proof` is a confirmation that the peer is off, and `unrecorded` is one that is not on disk yet. Record it now:
      // the first start may come after the peer has power again, and a device may report ON while its OFF is still
      // being written to disk.
      const { proof, unrecorded } = daemon.engine.node.fencing;
      if ((proof ?? unrecorded) !== undefined && world.fences.hasReportedOff(daemon.machine)) mayStart.add(daemon);
      const { presence } = daemon.engine.node.peer;
      const what = event?.to === 'node' ? event.event : undefined;
      if (what?.type === 'boot' && what.fencedPeer !== undefined && inheritsReport(daemon)) mayStart.add(daemon);
      const isConfirmation = what?.type === 'command' && what.command.verb === 'confirmOff';
      // A booting daemon is released if it inherits the release, or if it finds on disk that the peer was fenced
      // (`fencedPeer`) and its predecessor sent a keepalive within the last deadtime.
      const follows =
        what?.type === 'boot' &&
        ((what.fencedPeer !== undefined &&
          what.nowUs - what.hello.lastBeatUs <= daemon.machine.files.deadtimeMs * usPerMs) ||
          inheritsRelease(daemon, what.hello));
      // `silent` releases the daemon too, because only a peer that was heard before can fall silent.
      const hasSeenPeer = presence !== 'never' && daemon.machine.history.ofDaemon.hasReceivedDatagram;
      if (hasSeenPeer || isConfirmation || isExcused('S7: the daemon follows one that was released', follows))
        released.add(daemon);
      if (daemon.engine.node.lease?.hasVote === true) everWithVote.add(daemon);
      if (daemon.machine.history.ofDaemon.hasVote) withVote.add(daemon);
      else withVote.delete(daemon);
      const isLost = (presence === 'silent' || presence === 'never') && proof === undefined;
      if (isLost && released.has(daemon)) lostUs.set(daemon, daemon.machine.clock());
      // Without a device, no fencing can be pending once the peer's lease has ended.
      if (proof?.by === 'witness' && world.setup.fencing === undefined) lostUs.delete(daemon);
    },
  };
}
