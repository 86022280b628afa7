/**
 * Operator actions that the simulator injects like faults: handover requests, cleanups, unmanaging a group, and editing
 * the configuration.
 *
 * In a kind of fault (`fault.ts`), `share` is its weight in the random choice, `draw` picks its parameters, and
 * `inject` applies it and returns the repair, if any, or `missed` if there is no target. `deadtimes(..., low, high)`
 * draws a duration in multiples of the deadtime.
 *
 * A last argument of 0 makes `world.schedule` run an event first among those of the same instant. Without it, the order
 * would be drawn at random, and that draw would change the rest of the run.
 */
import type { StandbyScope } from '../../core/node/groups/command-types.ts';
import { Draw } from '../world/draw.ts';
import { changedFiles } from '../world/files.ts';
import type { Machine } from '../world/machine.ts';
import { nodeNames, type Setup } from '../world/setup.ts';
import type { World } from '../world/world.ts';
import { deadtimes, type FaultKind, toUs } from './fault.ts';

interface Command {
  /** `acknowledgeSplit` dismisses the alarm that a split brain leaves behind. */
  readonly verb: 'standby' | 'takeover' | 'cleanup' | 'acknowledgeSplit' | 'beginStandby' | 'endStandby';
  readonly nodes: readonly string[];
  /**
   * As in `hb_standby`: all groups, those that prefer this node (`local`), or those that prefer the peer (`foreign`).
   */
  readonly scope?: StandbyScope;
  /** The index of the group. Without it, the command applies to all groups. */
  readonly group?: number;
  /**
   * Whether the operator runs the command on the node that is waiting for a cleanup because a stop failed on its peer.
   */
  readonly whereNeeded?: boolean;
}

export const operator: FaultKind<Command> = {
  share: 2,
  draw: (draw) => {
    const scope = draw.pick(['all', 'local', 'foreign'] as const);
    const nodes = [draw.pick(nodeNames)];
    // 40% standby, 10% standby on both nodes at once, 20% takeover, 20% cleanup, 10% acknowledgement.
    const which = draw.between(0, 9);
    const group = draw.between(0, 5);
    if (which < 4) return { verb: 'standby', nodes, scope };
    if (which < 5) return { verb: 'standby', nodes: draw.shuffled(nodeNames), scope };
    if (which < 7) return { verb: 'takeover', nodes, scope };
    if (which === 9) return { verb: 'acknowledgeSplit', nodes };
    return { verb: 'cleanup', nodes, whereNeeded: draw.chance(0.7), ...(draw.chance(0.5) ? { group } : {}) };
  },
  inject: (world, command) => {
    const there = command.nodes.map((node) => world.machines.find(({ name }) => name === node)!);
    if (command.verb !== 'cleanup' && there.every(({ daemon }) => daemon === undefined)) return 'missed';
    for (const machine of there) carryOut(world, machine, command);
    return undefined;
  },
};

function carryOut(world: World, machine: Machine, { verb, scope = 'all', group, whereNeeded }: Command): void {
  if (verb === 'standby' || verb === 'takeover') machine.daemon?.command({ verb, scope });
  else if (verb === 'beginStandby' || verb === 'endStandby')
    machine.daemon?.command({ verb: 'setStandby', isOn: verb === 'beginStandby' });
  else if (verb === 'acknowledgeSplit') machine.daemon?.command({ verb });
  else {
    const waits = ({ daemon }: Machine) =>
      daemon?.engine.node.groups.some(({ stopFailedAtPeer }) => stopFailedAtPeer) === true;
    const where = whereNeeded === true ? (world.machines.find(waits) ?? machine) : machine;
    const { groups } = world.files;
    cleanUp(world, where, group === undefined ? undefined : groups[group % groups.length]!.key);
  }
}

/**
 * Simulates a careful cleanup: the operator first stops the group by hand wherever its stop had failed, and repairs its
 * agents.
 */
export function cleanUp(world: World, machine: Machine, group: string | undefined): void {
  // `setup` has the groups at the start of the run and `files` the current ones. A group that a reload has removed may
  // still have a failed stop.
  for (const { key } of [...world.setup.groups, ...world.files.groups])
    if (group === undefined || group === key) world.stopByHand(key);
  machine.agents.repair(group);
  machine.other.agents.repair(group);
  machine.daemon?.command(group === undefined ? { verb: 'cleanup' } : { verb: 'cleanup', group });
}

/** Makes a group unmanaged, or managed again. */
export const workByHand: FaultKind<{
  readonly node: string;
  readonly verb: 'manage' | 'unmanage';
  readonly group: number;
}> = {
  share: 1,
  applies: ({ monitoring }) => monitoring.intervalMs > 0,
  draw: (draw) => ({
    node: draw.pick(nodeNames),
    verb: draw.chance(0.6) ? 'unmanage' : 'manage',
    group: draw.between(0, 5),
  }),
  inject: ({ machines, setup }, { node, verb, group: place }) => {
    const { daemon } = machines.find(({ name }) => name === node)!;
    if (daemon === undefined) return 'missed';
    const group = setup.groups[place % setup.groups.length]!.key;
    // `at` is the time of the request as a text, which is only displayed.
    daemon.command(verb === 'unmanage' ? { verb, group, at: 'now' } : { verb, group });
    return undefined;
  },
};

interface Edit {
  /** The seed from which the change to the current files is drawn. */
  readonly change: number;
  /** If this is set, it gives the new contents of the files instead. */
  readonly files?: Partial<Setup>;
  readonly first: string;
  /** The delay before the second node gets the files. Until then the nodes differ. */
  readonly secondMs: number;
}

/** Edits the configuration on the node `first` and reloads it, and later does the same on the other node. */
export const reload: FaultKind<Edit> = {
  share: 1,
  draw: (draw, pair) => ({
    change: draw.uint32(),
    first: draw.pick(nodeNames),
    secondMs: draw.chance(0.3) ? 0 : deadtimes(draw, pair, 0.01, 20),
  }),
  inject: (world, { change, files, first, secondMs }) => {
    const machine = world.machines.find(({ name }) => name === first)!;
    // With simulated CIB stores (crm mode), the change is a commit, which the stores replicate themselves.
    if (world.configurations !== undefined) return world.configurations.edit(machine, change);
    const written =
      files === undefined ? changedFiles(world.files, new Draw(change, 'files')) : { ...world.files, ...files };
    world.files = written;
    world.longestDeadtimeMs = Math.max(world.longestDeadtimeMs, written.deadtimeMs);
    world.count('configuration changed');
    // `write` replaces that machine's configuration files and makes its daemon reload them.
    machine.write(written);
    // If another change comes first, the second node gets only that newer change.
    world.schedule(toUs(secondMs), () => machine.other.write(world.files), 0);
    return undefined;
  },
};
