/**
 * S10 between resources of crm mode: what rests on another one is started only where that runs, and stopped before it. Addresses
 * that are released at once, for S1, are out of turn on purpose.
 */
import { crmResource } from '../../core/config/crm-configuration.ts';
import { stageOf } from '../../core/node/state.ts';
import type { Daemon } from '../world/daemon.ts';
import type { Checker } from './checker.ts';

export function createChains(): Checker {
  return {
    effect(world, daemon, effect) {
      if (effect.type !== 'operation') return;
      const { machine } = daemon;
      const { action, group } = effect.operation;
      const orders = machine.files.orders ?? [];
      if (machine.host?.alive !== true || machine.host.acted) return;
      // What runs already is only taken into the cluster's care, and what does not run is no loss.
      const isThere = world.truth.ofGroup(machine.index, group).length > 0;
      const missing = orders.filter(([first, then]) => then === group && !isUp(daemon, first)).map(([first]) => first);
      if (action === 'start' && !isThere && missing.length > 0)
        world.violate('S10', `${machine.name}: starts ${group} before ${missing.join(' ')}`);
      const left = orders
        .filter(([first, then]) => first === group && isToStop(daemon, then, group))
        .map(([, then]) => then);
      if (action === 'stop' && isThere && left.length > 0)
        world.violate('S10', `${machine.name}: stops ${group} before ${left.join(' ')}`);
    },
  };
}

/** As far as the node knows: a service that has ended by itself is found out later. */
const isUp = ({ engine }: Daemon, key: string): boolean =>
  engine.node.groups.some((group) => group.key === key && group.ownership === 'running');

/**
 * What somebody has taken in hand is his, also when what it rests on has to go (S21), as with is-managed=false. But a node that
 * leaves stops it as well, so in its turn.
 */
function isToStop(daemon: Daemon, key: string, base: string): boolean {
  const group = daemon.engine.node.groups.find((each) => each.key === key);
  if (crmResource(daemon.engine.node.options.crm, key)?.isUnmanaged === true) return false;
  return group?.ownership === 'running' && (group.unmanaged === undefined || isLeavingInOrder(daemon, base));
}

/** And not giving way in a split. */
function isLeavingInOrder({ engine: { node } }: Daemon, key: string): boolean {
  if (stageOf(node) !== 'leaving') return false;
  const plan = node.crm?.plan;
  const planned = [...(plan?.begun ?? [])].map((at) => plan!.tasks[at]!);
  return (
    planned.some(({ task, resource, node: at }) => task === 'stop' && resource === key && at === node.options.self) ||
    node.peer.report?.crm?.stops.includes(key) === true
  );
}
