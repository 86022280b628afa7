/** The checker for S5 (one survivor) between nodes in contact: neither fences while a device has a command against it. */
import { usPerMs, usPerSecond } from '../../core/base/types.ts';
import { presentCore } from '../world/versions.ts';
import type { World } from '../world/world.ts';
import type { Checker } from './checker.ts';
import { areInContact } from './contact.ts';

/** A node allows 30 s for the late effect of an abandoned attempt, by a clock that may be fast. */
const lateEffectUs = 29 * usPerSecond;

export function createMutualFencingChecker(): Checker {
  let apartUs = 0;
  return {
    stepped(world) {
      if (world.setup.fencing !== undefined && !canAnswerEachOther(world)) apartUs = world.nowUs;
    },
    effect(world, { machine }, effect) {
      if (effect.type !== 'fence' || !canAnswerEachOther(world)) return;
      if (world.nowUs - apartUs < world.longestDeadtimeMs * usPerMs + world.longestDelayUs) return;
      const { other } = machine;
      const sinceUs = Math.max(other.daemon!.bootedUs, world.nowUs - lateEffectUs);
      if (world.fences.pendingOf(other).some(({ beganUs }) => beganUs >= sinceUs))
        world.violate('S5', `${machine.name}: fences ${other.name}, which is in contact and about to power it off`);
    },
  };
}

function canAnswerEachOther(world: World): boolean {
  return (
    world.machines.every(({ daemon }) => daemon?.core === presentCore) &&
    areInContact(world) &&
    world.network.paths.every((direction) => direction.every(({ cut, loss, corrupt }) => !cut && loss + corrupt === 0))
  );
}
