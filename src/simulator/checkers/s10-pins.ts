/**
 * The simulator's checker for the part of S10 (order) that concerns unmanaged resources: while one runs, neither a
 * daemon nor a guardian stops a running resource that it depends on. S1 (single owner) takes precedence.
 */
import { crmResource } from '../../core/config/crm-configuration.ts';
import type { Machine } from '../world/machine.ts';
import type { Checker } from './checker.ts';
import { dependentsOf } from './definitions.ts';
import { isExcused } from './exceptions.ts';
import { isActiveOnPeer } from './s21-maintenance.ts';

export function createPinChecker(): Checker {
  /** For each machine, the running resources that an unmanaged one needs, each with that dependent. */
  const pins = [new Map<string, string>(), new Map<string, string>()];
  return {
    stepped(world, { machine, engine: { node } }) {
      const here = pins[machine.index]!;
      const isUnmanaged = (key: string): boolean => crmResource(node.options.crm, key)?.isUnmanaged === true;
      const runs = (key: string): boolean =>
        node.groups.some((group) => group.key === key && group.ownership === 'running') &&
        world.truth.ofGroup(machine.index, key).length > 0;
      for (const [key, dependent] of here) if (!isUnmanaged(dependent)) here.delete(key);
      if (!node.groups.some(({ key }) => isUnmanaged(key))) return;
      for (const { key } of node.groups) {
        const dependent = dependentsOf(machine, key).find((name) => isUnmanaged(name) && runs(name));
        if (dependent !== undefined && !isUnmanaged(key) && runs(key)) here.set(key, dependent);
      }
      if (
        hasDuplicate(
          machine,
          [...here.keys()].filter((key) => !runs(key)),
        )
      )
        here.clear();
    },
    // A chain of dependencies that is broken anyway may be stopped or restarted.
    stopped(_, node, { group }) {
      if ([...pins[node]!].flat().includes(group)) pins[node]!.clear();
    },
    stopOrdered(world, machine, group) {
      const here = pins[machine.index]!;
      const dependent = here.get(group);
      if (dependent === undefined) return;
      const isManaged = machine.host?.stopOrder?.[dependent]?.isUnmanaged !== true;
      if (isExcused('S10: the guardian knows the dependent as managed', isManaged)) return;
      if (hasDuplicate(machine, [...here.keys()])) return;
      world.violate('S10', `${machine.name}: stops ${group} under the unmanaged ${dependent}`);
    },
  };
}

/** The stop of a duplicate also stops the resources between it and the unmanaged one. */
const hasDuplicate = (machine: Machine, keys: readonly string[]): boolean =>
  isExcused(
    'S10: the peer runs a pinned resource too',
    keys.some((key) => isActiveOnPeer(machine, key)),
  );
