/**
 * S7: a daemon that has started alone neither fences nor starts anything before it has seen its peer, an operator has
 * spoken, or a device has said that the peer is off. What the daemon before it knew counts only where it follows within
 * the time in which the peer would have waited for it, or where that daemon had lost the peer a few minutes ago at most.
 */

import { usPerMs } from '../../core/base/types.ts';
import { stageOf } from '../../core/node/state.ts';
import type { HostHello } from '../../ports/agents.ts';
import type { Daemon } from '../world/daemon.ts';
import type { Checker } from './checker.ts';

const pendingForUs = 300_000_000;
const restartWithinUs = 5_000_000;

export function createWaitsForAll(): Checker {
  const released = new WeakSet<Daemon>();
  /** By a device's word: that holds until the peer is heard, which waits for this node meanwhile. */
  const mayStart = new WeakSet<Daemon>();
  /** When a released daemon last did not hear its peer and had no proof, by the clock of its machine. */
  const lostUs = new WeakMap<Daemon, number>();
  const continues = ({ machine }: Daemon, { lastBeatUs, promisedDeadtimeMs = 0 }: HostHello): boolean => {
    const before = machine.lastBooted;
    if (before === undefined || !released.has(before)) return false;
    const nowUs = machine.clock();
    const deadtimeUs = Math.max(machine.files.deadtimeMs, promisedDeadtimeMs) * usPerMs;
    const wasPending = nowUs - (lostUs.get(before) ?? Number.NEGATIVE_INFINITY) <= pendingForUs;
    const { node } = before.engine;
    if (stageOf(node) === 'left') return wasPending && nowUs - node.nowUs <= Math.max(deadtimeUs, restartWithinUs);
    return wasPending || (lastBeatUs > 0 && nowUs - lastBeatUs <= deadtimeUs);
  };
  return {
    effect(world, daemon, effect) {
      const { machine, engine } = daemon;
      if (engine.node.options.fencing?.waitForAll !== true) return;
      const isStart = effect.type === 'operation' && effect.operation.action === 'start';
      if (!isStart && effect.type !== 'fence') return;
      const { presence } = engine.node.peer;
      if (released.has(daemon) || presence === 'up' || presence === 'left') return;
      // Part of what an earlier daemon of this boot had started.
      if (isStart && effect.evidence?.kind === 'heldHere') return;
      if (isStart && world.fences.saidOff(machine)) mayStart.add(daemon);
      if (isStart && mayStart.has(daemon)) return;
      world.violate(
        'S7',
        `${machine.name}: ${isStart ? 'starts' : 'fences'} although nobody has released it since it was started (${stageOf(engine.node)})`,
      );
    },
    stepped(world, daemon, event) {
      // It may have nothing to start until the peer has its power back.
      // A device may say ON again while its OFF is still being written down.
      const { proof, unrecorded } = daemon.engine.node.fencing;
      if ((proof ?? unrecorded) !== undefined && world.fences.saidOff(daemon.machine)) mayStart.add(daemon);
      const { presence } = daemon.engine.node.peer;
      const what = event?.to === 'node' ? event.event : undefined;
      const isWord = what?.type === 'command' && what.command.verb === 'confirmOff';
      const follows =
        what?.type === 'boot' &&
        ((what.fencedPeer !== undefined &&
          what.nowUs - what.hello.lastBeatUs <= daemon.machine.files.deadtimeMs * usPerMs) ||
          continues(daemon, what.hello));
      if (presence === 'up' || presence === 'left' || presence === 'silent' || isWord || follows) released.add(daemon);
      const isLost = (presence === 'silent' || presence === 'never') && proof === undefined;
      if (isLost && released.has(daemon)) lostUs.set(daemon, daemon.machine.clock());
    },
  };
}
