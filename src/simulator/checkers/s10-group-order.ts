/**
 * The simulator's checker for S10 (order) within a group. A resource may start only after the resources before it in
 * the group, and may stop only after those behind it, whatever interrupts the sequence. The checker compares the
 * daemon's operations with the agent host's inventory. An urgent release of addresses is exempt, because S1 (single
 * owner) takes precedence.
 *
 * The agent host is the separate process that runs resource agents; its guardian stops the resources if the daemon dies
 * or hangs. The inventory is the agent host's list of the resources that it has started. `host.acted` means that the
 * guardian has stopped everything and the daemon does not know it yet. `written` is a resource as the configuration
 * spells it, and serves as its ID.
 */
import type { Daemon } from '../world/daemon.ts';
import type { World } from '../world/world.ts';
import type { Checker } from './checker.ts';
import { isExcused } from './exceptions.ts';

export function createGroupOrderChecker(): Checker {
  return {
    effect(world, daemon, effect) {
      if (effect.type !== 'operation') return;
      const { action, group, resource } = effect.operation;
      if (action !== 'start' && action !== 'stop') return;
      // A node that runs the oldest release is exempt, because that release is known to break the order: if a
      // resource fails to start after a reload, it still starts the ones behind it.
      if (action === 'start' && isExcused('S10: the node runs the oldest release', daemon.machine.version === 'oldest'))
        return;
      const state = daemon.engine.node.groups.find(({ configuration }) => configuration.key === group);
      if (state === undefined) return;
      const { resources } = state.configuration;
      const index = resources.findIndex(({ written }) => written === resource.written);
      if (index < 0) return;
      // `beingRemoved` lists the resources that a reload has removed from the group and that are still to be stopped.
      const before = resources
        .slice(0, index)
        .filter((each) => !isExcused('S10: a reload removes the earlier resource', state.beingRemoved.includes(each)));
      if (action === 'start') checkStartOrder(world, daemon, group, before, resource.written);
      // While a reload changes the group in place, single resources may stop out of order. The change is over once the
      // definition in use (`configuration`) is the configured one (`wanted`).
      else if (
        !isExcused(
          'S10: a reload changes the group',
          state.beingRemoved.length > 0 || state.configuration !== state.wanted,
        )
      )
        checkStopOrder(world, daemon, group, resources.slice(index + 1), resource.written);
    },
  };
}

function checkStopOrder(
  world: World,
  { machine }: Daemon,
  group: string,
  behind: readonly { readonly written: string }[],
  written: string,
): void {
  if (isExcused('S10: the guardian has stopped the group', machine.host?.acted === true)) return;
  const up = behind.filter((each) => machine.host?.inventory.get(each.written)?.state === 'running');
  if (up.length > 0)
    world.violate(
      'S10',
      `${machine.name}: stops ${written} of ${group} before ${up.map((each) => each.written).join(' ')}`,
    );
}

function checkStartOrder(
  world: World,
  { machine }: Daemon,
  group: string,
  before: readonly { readonly written: string }[],
  written: string,
): void {
  const { host } = machine;
  // After the guardian has stopped everything, it refuses every start until the daemon acknowledges that.
  if (host?.alive !== true || isExcused('S10: the agent host refuses the start', host.acted)) return;
  const missing = before.filter((each) => host.inventory.get(each.written) === undefined);
  if (missing.length > 0)
    world.violate(
      'S10',
      `${machine.name}: starts ${written} of ${group} before ${missing.map((each) => each.written).join(' ')}`,
    );
}
