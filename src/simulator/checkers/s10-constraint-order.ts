/**
 * The simulator's checker for S10 (order) between resources in crm mode. A resource that is ordered after another may
 * start only where that one runs, and must stop before it. Only agent operations are checked. The urgent release of
 * addresses after a stall is another effect type, and may break the order because S1 (single owner) takes precedence.
 *
 * In crm mode, each `group` of the daemon is a single resource. `world.truth` is what really runs, as opposed to what
 * the daemons believe.
 */
import { crmResource } from '../../core/config/crm-configuration.ts';
import { stageOf } from '../../core/node/state.ts';
import type { Daemon } from '../world/daemon.ts';
import type { Instance } from '../world/truth.ts';
import type { Checker } from './checker.ts';
import { isExcused } from './exceptions.ts';

export function createConstraintOrderChecker(): Checker {
  return {
    effect(world, daemon, effect) {
      if (effect.type !== 'operation') return;
      const { machine } = daemon;
      const { action, group } = effect.operation;
      // Each order constraint is a pair `[first, then]`: `then` may run only while `first` runs on the same node.
      const orders = machine.files.orders ?? [];
      // Order cannot be kept if the agent host (the process that runs the agents) is dead, or has `acted`: stopped
      // everything by itself because the daemon died or hung.
      if (isExcused('S10: the agent host cannot keep a constraint', machine.host?.alive !== true || machine.host.acted))
        return;
      // Starting a running resource only adopts it, and stopping a stopped one changes nothing, so order does not
      // matter for these.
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

/** Returns whether the node considers the resource running. It may not have noticed yet that the resource has died. */
const isUp = ({ engine }: Daemon, key: string): boolean =>
  engine.node.groups.some((group) => group.key === key && group.ownership === 'running');

/**
 * Returns whether resource `key` must stop before `base` does. An unmanaged resource keeps running even if `base` stops
 * (S21, unmanaged means untouched), except on a node that is shutting down.
 */
function isToStop(daemon: Daemon, key: string, base: string): boolean {
  const group = daemon.engine.node.groups.find((each) => each.key === key);
  // `isUnmanaged` comes from the CIB and always exempts the resource. `group.unmanaged` comes from the command
  // `pairbeat unmanage`, which a shutdown overrides.
  if (
    isExcused(
      'S10: the CIB makes the dependent unmanaged',
      crmResource(daemon.engine.node.options.crm, key)?.isUnmanaged === true,
    )
  )
    return false;
  if (group === undefined) return false;
  // The daemon's state already shows the stops that follow in this step, but the agent host has not received them yet.
  const { world, index, host } = daemon.machine;
  const isUntouched = ({ written }: Instance): boolean =>
    host?.inventory.get(written)?.state === 'running' && !host.isBusyWith(written);
  const isStoppedLater = group.ownership === 'stopping' && world.truth.ofGroup(index, key).some(isUntouched);
  return (
    (group.ownership === 'running' || isStoppedLater) &&
    !isExcused(
      'S10: a command has made the dependent unmanaged',
      group.unmanaged !== undefined && !isLeavingInOrder(daemon, base),
    )
  );
}

/**
 * Returns whether the stop is part of a planned shutdown. A node that is shutting down can also stop a resource outside
 * any plan, when it finds that the peer runs it too.
 */
function isLeavingInOrder({ engine: { node } }: Daemon, key: string): boolean {
  if (stageOf(node) !== 'leaving') return false;
  // The stop is planned in two cases. This node is executing a transition (`plan`) and has begun that stop (`begun`
  // holds indexes into `tasks`). Or the peer is executing the transition, and its keepalives ask for the stop
  // (`stops`).
  const plan = node.crm?.plan;
  const planned = [...(plan?.begun ?? [])].map((at) => plan!.tasks[at]!);
  return (
    planned.some(({ task, resource, node: at }) => task === 'stop' && resource === key && at === node.options.self) ||
    node.peer.report?.crm?.stops.includes(key) === true
  );
}
