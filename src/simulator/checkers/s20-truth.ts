/**
 * S20: what a node says of itself is so. `PROTECTED` only while a fence device stands behind each of the two nodes and the
 * peer is heard; a group that it calls stopped does not run here, one that it calls running was started here and has not been let go of.
 */

import { usPerMs } from '../../core/base/types.ts';
import { protectionOf } from '../../core/node/protection.ts';
import { ownershipOf, presentCore } from '../world/versions.ts';
import type { Checker } from './checker.ts';
import { agree } from './contact.ts';

/** Every so many steps. */
const every = 50;

export function createTruth(): Checker {
  let steps = 0;
  /** Since when the other node has had no device: it may not have been told yet. */
  const lacksSinceUs = new Map<number, number>();
  return {
    stepped(world, daemon) {
      if (++steps % every !== 0 || world.violation !== undefined) return;
      const { machine, engine } = daemon;
      const { node } = engine;
      if (daemon.core === presentCore && protectionOf(node).state === 'PROTECTED') {
        const why = node.options.fencing === undefined ? 'without fence devices' : 'without hearing its peer';
        if (node.options.fencing === undefined || node.peer.presence !== 'up')
          world.violate('S20', `${machine.name}: says PROTECTED ${why}`);
        const there = machine.other.daemon?.engine.node.options.fencing?.devices.length ?? 0;
        if (there > 0 || !agree(world)) lacksSinceUs.delete(machine.index);
        else if (!lacksSinceUs.has(machine.index)) lacksSinceUs.set(machine.index, world.nowUs);
        const sinceUs = lacksSinceUs.get(machine.index) ?? world.nowUs;
        if (world.nowUs - sinceUs > 3 * world.longestDeadtimeMs * usPerMs + world.longestDelayUs)
          world.violate('S20', `${machine.name}: says PROTECTED, and ${machine.other.name} has no fence device`);
      }
      if (machine.host?.alive !== true || machine.host.acted) return;
      for (const group of node.groups) {
        const { key } = group.configuration;
        // What is on its way here its guardian knows before it has come.
        if (ownershipOf(group) !== 'stopped' || group.inFlight !== undefined || group.isArriving === true) continue;
        const held = [...machine.host.inventory.values()].filter((entry) => entry.group === key);
        const running = held.find(
          ({ state, resource }) => state === 'running' && machine.host?.isAt(resource.written) !== true,
        );
        if (running !== undefined)
          world.violate('S20', `${machine.name}: calls ${key} stopped, and its host runs ${running.resource.written}`);
      }
    },
  };
}
