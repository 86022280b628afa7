/**
 * The simulator's checker for S10 (order) in promotable clones. Only a running instance may be promoted, and a promoted
 * instance must be demoted before it is stopped. An instance that dies, or whose stop is killed, loses its role without
 * a demotion.
 *
 * The daemon models the Promoted role as a group of its own: its key is the instance's key plus `promotedSuffix`, and
 * `roleOf` names the instance. Starting that group promotes, and stopping it demotes. `world.truth` is what really
 * runs, as opposed to what the daemons believe.
 */
import { promotedSuffix } from '../../core/config/crm-configuration.ts';
import type { Checker } from './checker.ts';
import { isExcused } from './exceptions.ts';

export function createRoleOrderChecker(): Checker {
  return {
    effect(world, { machine, engine }, effect) {
      if (effect.type !== 'operation' || effect.operation.action !== 'stop') return;
      const { group } = effect.operation;
      const role = engine.node.groups.find(({ configuration }) => configuration.roleOf === group);
      if (role === undefined) return;
      if (world.truth.ofGroup(machine.index, role.key).length === 0) return;
      // An instance whose demotion has failed is stopped anyway.
      if (!isExcused('S10: the demotion has failed', role.ownership === 'stopFailed' && machine.history.hasFailedStop))
        world.violate('S10', `${machine.name}: stops ${group}, which is promoted (${role.ownership})`);
    },
    started(world, node, { group }) {
      if (!group.endsWith(promotedSuffix)) return;
      if (world.truth.ofGroup(node, group.slice(0, -promotedSuffix.length)).length === 0)
        world.violate('S10', `${world.machines[node]!.name}: ${group} without its instance`);
    },
  };
}
