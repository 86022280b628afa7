/**
 * The simulator's checker for S21 (unmanaged means untouched) in crm mode. While the configuration makes a resource
 * unmanaged, neither a daemon nor a guardian may start or stop it, and no node may be fenced automatically in
 * maintenance mode. The only exception is a resource that also runs on the peer (S1, single owner).
 *
 * The guardian is the part of the agent host (the process that runs resource agents) that stops the resources if the
 * daemon dies or hangs. `world.truth` is what really runs, as opposed to what the daemons believe.
 */
import { crmResource } from '../../core/config/crm-configuration.ts';
import { isShared } from '../world/clones.ts';
import type { Machine } from '../world/machine.ts';
import type { Checker } from './checker.ts';
import { isHeld } from './definitions.ts';
import { isExcused } from './exceptions.ts';

export function createMaintenanceChecker(): Checker {
  /** For each machine, the resources that were running there when its daemon last knew them as unmanaged. */
  const unmanaged = [new Set<string>(), new Set<string>()];
  return {
    stepped(world, { machine, engine: { node } }) {
      if (node.options.crm === undefined) return;
      const here = unmanaged[machine.index]!;
      // In crm mode, each of the daemon's `groups` is one resource, and `ownership` is its state on this node.
      for (const { key, ownership } of node.groups) {
        if (crmResource(node.options.crm, key)?.isUnmanaged !== true) here.delete(key);
        else if (ownership === 'running' && world.truth.ofGroup(machine.index, key).length > 0) here.add(key);
        // A resource that the peer holds too may be stopped here, so it loses its protection.
        else if (here.has(key) && isActiveOnPeer(machine, key)) here.delete(key);
      }
    },
    stopped: (_, node, { group }) => void unmanaged[node]!.delete(group),
    // Called whenever a daemon or a guardian asks for a stop.
    stopOrdered(world, machine, group) {
      // `stopOrder` is the guardian's copy of the configuration, which can differ from the daemon's. A stop is a
      // violation only if that copy also marks the resource as unmanaged.
      if (
        !unmanaged[machine.index]!.has(group) ||
        isExcused('S21: the guardian has another configuration', machine.host?.stopOrder?.[group]?.isUnmanaged !== true)
      )
        return;
      if (!isExcused('S21: the peer runs the resource too', isActiveOnPeer(machine, group)))
        world.violate('S21', `${machine.name}: stop of ${group}, which is unmanaged`);
    },
    effect(world, { machine, engine: { node } }, effect) {
      const { crm } = node.options;
      // An administrator has ordered the fencing, or has confirmed that the peer is off. That is allowed in
      // maintenance.
      const isOrdered = isExcused(
        'S21: an operator has ordered the fencing',
        machine.history.ofDaemon.openOrders.size > 0,
      );
      if (effect.type === 'fence' && crm?.maintenance?.isClusterWide === true && !isOrdered)
        world.violate('S21', `${machine.name}: fences ${effect.target} in maintenance mode`);
      if (effect.type !== 'operation' || effect.operation.action !== 'start') return;
      if (crmResource(crm, effect.operation.group)?.isUnmanaged === true)
        world.violate('S21', `${machine.name}: start of ${effect.operation.group}, which is unmanaged`);
    },
  };
}

/**
 * Returns whether the peer's keepalives say that it holds the resource too. A clone instance (`isShared`) never counts.
 * To hold it is to run it, or possibly run it. `report` is the last list of states that the peer addressed to this run
 * of our daemon, and `latestReport` is its newest list, whichever run that was for.
 */
export function isActiveOnPeer({ world, daemon }: Machine, group: string): boolean {
  const peer = daemon?.engine.node.peer;
  if (peer?.presence !== 'up' || isShared(world, group)) return false;
  return [peer.report, peer.latestReport].some((report) =>
    report?.groups.some(({ key, ownership }) => key === group && isHeld(ownership)),
  );
}
