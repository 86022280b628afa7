/**
 * The simulator's checker for S20 (honest status). A node may report `PROTECTED` only while it is in contact with its
 * peer and both nodes have a fence device. A group that it reports as stopped must not be running in its agent host.
 *
 * `PROTECTED` is the status that tells the administrator that a takeover would be fenced. The agent host is the
 * separate process that runs resource agents, and its inventory lists what it has started.
 */

import { usPerMs } from '../../core/base/types.ts';
import { protectionOf } from '../../core/node/status/protection.ts';
import { ownershipOf, presentCore } from '../world/versions.ts';
import type { Checker } from './checker.ts';
import { areBothMembers } from './contact.ts';
import { isExcused } from './exceptions.ts';
import { hasFencingDisabled } from './fencing-disabled.ts';

/** The number of steps between two checks. A step is one event that a daemon processes. */
const every = 50;

export function createHonestStatusChecker(): Checker {
  let steps = 0;
  /** For each node, the time since which its peer has had no fence device. The node needs some time to learn that. */
  const lacksSinceUs = new Map<number, number>();
  return {
    stepped(world, daemon, event) {
      if (++steps % every !== 0 || world.violation !== undefined) return;
      const { machine, engine } = daemon;
      const { node } = engine;
      // A daemon learns the deadtime of a restart in place before it boots, and has no status yet.
      if (event?.event.type === 'reconfigure' && machine.lastBooted !== daemon) return;
      // Only the present release is checked; a simulated node may also run the previous one.
      if (
        !isExcused('S20: the node runs an earlier release', daemon.core !== presentCore) &&
        protectionOf(node).state === 'PROTECTED'
      ) {
        const why = node.options.fencing === undefined ? 'without fence devices' : 'without contact to its peer';
        if (node.options.fencing === undefined || node.peer.presence !== 'up')
          world.violate('S20', `${machine.name}: reports PROTECTED ${why}`);
        if (hasFencingDisabled(daemon) && protectionOf(node).code !== 'protection-witness')
          world.violate('S20', `${machine.name}: reports PROTECTED by devices although stonith-enabled is false`);
        const there = machine.other.daemon?.engine.node.options.fencing?.devices.length ?? 0;
        // `lease.ts` checks the protection by a witness.
        const needsDevice = !isExcused(
          'S20: a witness protects the pair',
          world.witness !== undefined && protectionOf(node).code === 'protection-witness',
        );
        if (there > 0 || !needsDevice || !areBothMembers(world)) lacksSinceUs.delete(machine.index);
        else if (!lacksSinceUs.has(machine.index)) lacksSinceUs.set(machine.index, world.nowUs);
        const sinceUs = lacksSinceUs.get(machine.index) ?? world.nowUs;
        // Three deadtimes plus the longest packet delay of the run are enough for the peer's keepalives to bring the
        // news.
        if (world.nowUs - sinceUs > 3 * world.longestDeadtimeMs * usPerMs + world.longestDelayUs)
          world.violate('S20', `${machine.name}: reports PROTECTED, but ${machine.other.name} has no fence device`);
      }
      // `acted`: the agent host has stopped everything by itself because the daemon hung, and the daemon does not know
      // it yet.
      if (machine.host?.alive !== true || isExcused('S20: the guardian has stopped the group', machine.host.acted))
        return;
      for (const group of node.groups) {
        const { key } = group.configuration;
        // A resource that is migrating to this node enters the inventory before it arrives.
        // Such a resource (`isArriving`) is skipped, and so is a group with a start or stop in progress (`inFlight`).
        if (
          ownershipOf(group) !== 'stopped' ||
          isExcused(
            'S20: an operation on the group is in progress',
            group.inFlight !== undefined || group.isArriving === true,
          )
        )
          continue;
        // `written` is a resource's ID. A resource on which an agent is working right now does not count.
        const held = [...machine.host.inventory.values()].filter((entry) => entry.group === key);
        const running = held.find(
          ({ state, resource }) => state === 'running' && machine.host?.isBusyWith(resource.written) !== true,
        );
        if (running !== undefined)
          world.violate(
            'S20',
            `${machine.name}: reports ${key} as stopped, but its agent host runs ${running.resource.written}`,
          );
      }
    },
  };
}
