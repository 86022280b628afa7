/**
 * The simulator's checker for the memory part of S18 (bounded resources). At intervals, it compares the size of every
 * collection in a daemon's state with its limit.
 */
import type { Daemon } from '../world/daemon.ts';
import type { Checker } from './checker.ts';

/** The number of steps of a daemon between two checks. */
const everySteps = 200;

/**
 * Returns the name, current size and limit of each collection that can grow. Some limits depend on the number of
 * groups. `transport` is the daemon's packet layer, and `node` its membership and resource logic.
 */
function sizes({ engine: { transport, node } }: Daemon): readonly (readonly [string, number, number])[] {
  const groups = node.groups.length;
  return [
    // For retransmission: the messages that we have sent, and the numbers of those that we have not received.
    ['sent messages kept', transport.history.length, 500],
    ['missing messages', transport.peer?.window.missing.size ?? 0, 250],
    // The peers' run numbers (generations) on disk, and the state of the rate limits per log message and per sender.
    ['persisted generations', transport.persistedGenerations.size, 17],
    ['log limits', transport.accounts.logged.size, 60],
    ['packet sources', transport.accounts.admission.sources.size, 64],
    ['counters', Object.keys(transport.accounts.counters).length, 40],
    // A simulated node may run the oldest release, which does not have the next three collections.
    ['messages waiting to be sent', transport.outbox?.messages.length ?? 0, 256],
    ['incomplete messages', transport.accounts.parts?.size ?? 0, 32],
    ['changed attributes', node.attributes.outgoing?.changes.size ?? 0, 100],
    ['timers', node.timers.armed.size, 30 + 10 * groups],
    ['alarms', node.alarms.size, 20 + 10 * groups],
    // Pending checks of whether a resource already runs.
    ['probes', node.probes.size, 50 * Math.max(1, groups)],
    ['fence devices', node.fencing.devices.size, 10],
    // Unanswered questions to the peer about whether a client program runs there.
    ['client questions', node.questions.waiting.size, 100],
    ['effects of one step', node.effects.length, 500],
  ];
}

export function createMemoryChecker(): Checker {
  const steps = new WeakMap<Daemon, number>();
  return {
    stepped(world, daemon) {
      const count = (steps.get(daemon) ?? 0) + 1;
      steps.set(daemon, count);
      if (count % everySteps !== 0) return;
      for (const [what, size, most] of sizes(daemon))
        if (size > most) world.violate('S18', `${daemon.machine.name}: ${size} ${what}, at most ${most}`);
    },
  };
}
