/** Checks that the end of a lease does not overtake a fence device that would end a suspended machine in time. */
import { usPerMs } from '../../core/base/types.ts';
import type { Daemon } from '../world/daemon.ts';
import { presentCore } from '../world/versions.ts';
import { type Checker, isLog } from './checker.ts';

/** The default of `fence_wait`, as the manual states it. */
const statedWaitMs = 45_000;

export function createDeviceWaitChecker(): Checker {
  return {
    effect(world, daemon, effect) {
      const { name, other } = daemon.machine;
      if (isLog(effect, 'peer-lease-ended') && other.frozen && !other.isPhysical && hasDeviceAtWork(daemon))
        world.violate('lease', `${name}: relies on the lease of ${other.name}, which a device is about to power off`);
    },
  };
}

/** Returns whether a device is going to confirm this daemon's attempt within the bound. Earlier releases do not wait. */
export function hasDeviceAtWork({ machine, engine, core, bootedUs }: Daemon): boolean {
  const { world } = machine;
  const { options, fencing } = engine.node;
  if (core !== presentCore || options.fencing === undefined || options.fencing.devices.length === 0) return false;
  const leftUs = fencing.requestedUs + (options.fencing.fenceWaitMs ?? statedWaitMs) * usPerMs - machine.clock();
  return world.fences
    .pendingOf(machine)
    .some(({ beganUs, confirmsUs = Infinity }) => beganUs >= bootedUs && confirmsUs < world.nowUs + leftUs);
}
