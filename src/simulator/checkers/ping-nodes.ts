/**
 * A simulator checker for ping nodes and ipfail. A node may declare a ping node dead only if it was really cut off from
 * it, or frozen, shortly before. It may hand over through ipfail only if the peer reaches more ping nodes.
 *
 * A frozen machine is suspended as a whole, like a paused virtual machine. Violations carry the label `outside`, the
 * simulator's word for the network that leads to the ping nodes.
 */
import { usPerMs } from '../../core/base/types.ts';
import type { World } from '../world/world.ts';
import { type Checker, isLog } from './checker.ts';
import { isExcused } from './exceptions.ts';

/** The allowance for replies in transit, late timers and a starting process. */
const slackUs = 2_000_000;

export function createPingNodeChecker(): Checker {
  const lastCutUs = [Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY];
  const update = (world: World): void => {
    // A frozen machine sends no pings, so the replies that it missed still count after it resumes.
    for (const { index, frozen, thawedUs } of world.machines) {
      if (isExcused('outside: the machine is frozen', frozen) || !world.network.reachesOutside(index))
        lastCutUs[index] = world.nowUs;
      // This checker may not have run while the machine was frozen, so it also uses the end of the last freeze
      // (`thawedUs`).
      lastCutUs[index] = Math.max(lastCutUs[index]!, thawedUs);
    }
  };
  return {
    effect(world, { machine }, effect) {
      update(world);
      const deadpingUs = world.setup.deadpingMs * usPerMs;
      const fineForUs = world.nowUs - lastCutUs[machine.index]!;
      if (isLog(effect, 'ping-node-dead') && fineForUs > deadpingUs + slackUs)
        world.violate('outside', `${machine.name}: declares a ping node dead that was reachable all the time`);
      if (!isLog(effect, 'ipfail-gives')) return;
      // `ipfail-gives` is logged when ipfail hands the resources over, with the number of ping nodes that each node
      // reaches.
      const { ours, theirs } = effect.message.fields;
      if (Number(ours) >= Number(theirs))
        world.violate(
          'outside',
          `${machine.name}: hands over although it reaches ${ours} ping nodes and the peer ${theirs}`,
        );
    },
    stepped: (world) => update(world),
  };
}
