/**
 * Simulator faults of fencing: fence devices that are unreachable or misbehave, changes of the fence lines in ha.cf,
 * and operators who confirm that a node is off, rightly or wrongly.
 *
 * In a kind of fault (`fault.ts`), `share` is its weight in the random choice, `draw` picks its parameters, and
 * `inject` applies it and returns the repair, if any, or `missed` if there is no target. `deadtimes(..., low, high)`
 * draws a duration in multiples of the deadtime.
 *
 * A last argument of 0 makes `world.schedule` run an event first among those of the same instant. Without it, the order
 * would be drawn at random, and that draw would change the rest of the run.
 */
import { type FenceBehaviour, fenceBehaviours } from '../world/fence-devices.ts';
import type { Machine } from '../world/machine.ts';
import { nodeNames, type Setup } from '../world/setup.ts';
import { deadtimes, drawNodes, type FaultKind, toUs } from './fault.ts';
import { allPaths, episode } from './network.ts';

const insistsAfterUs = 2_000_000;

const hasFencing = ({ fencing }: Setup): boolean => fencing !== undefined;

/** Makes devices unreachable from one node or both. Sometimes the heartbeat links fail too, as with a shared switch. */
export const fenceUnreachable: FaultKind<{
  readonly devices: readonly string[];
  readonly paths: readonly string[];
  readonly forMs: number;
}> = {
  share: 2,
  applies: hasFencing,
  draw: (draw, pair) => {
    // `node1/fence0` is unreachable from node1 only, and `fence0` from both nodes.
    const from = draw.pick(['', 'node1/', 'node2/']);
    const names = Array.from({ length: pair.setup.fencing?.devices ?? 0 }, (_, index) => `${from}fence${index}`);
    return {
      devices: draw.chance(0.7) ? names : [draw.pick(names)],
      paths: draw.chance(0.4) ? allPaths(pair.setup) : [],
      forMs: deadtimes(draw, pair, 1, 40),
    };
  },
  inject: (world, { devices, paths }) => {
    for (const device of devices) world.fences.unreachable.add(device);
    // A path is one direction of one heartbeat link. `episode` cuts the paths and returns their repair.
    const repairPaths = paths.length === 0 ? undefined : episode(world, paths, { cut: true }, { cut: false });
    return () => {
      for (const device of devices) world.fences.unreachable.delete(device);
      if (repairPaths !== undefined && repairPaths !== 'missed') repairPaths();
    };
  },
};

/** Makes the devices handle a command in the given way, such as "says yes, does nothing", with probability `often`. */
export const fenceMisbehaves: FaultKind<{
  readonly behaviour: FenceBehaviour;
  readonly often: number;
  readonly forMs: number;
}> = {
  share: 3,
  applies: hasFencing,
  draw: (draw, pair) => ({
    behaviour: draw.pick(fenceBehaviours),
    often: draw.logUniform(0.1, 1),
    forMs: deadtimes(draw, pair, 3, 60),
  }),
  inject: ({ fences }, { behaviour, often }) => {
    const mine = { is: behaviour, often };
    fences.behaviour = mine;
    return () => {
      // A later fault of this kind may have replaced the behaviour, and this repair must not end that one.
      if (fences.behaviour === mine) fences.behaviour = undefined;
    };
  },
};

/** Temporarily changes the fence lines of one node: adds a device, removes one or all, or changes their parameters. */
export const fenceLines: FaultKind<{
  readonly node: string;
  /** The number of devices in that node's ha.cf. If it is absent, the file has no fence lines at all. */
  readonly devices?: number;
  readonly forMs: number;
}> = {
  share: 2,
  applies: hasFencing,
  draw: (draw, pair) => {
    const all = pair.setup.fencing?.devices ?? 0;
    const devices = draw.pick([undefined, undefined, 0, draw.between(1, all), all + 1]);
    return {
      node: draw.pick(nodeNames),
      ...(devices === undefined ? {} : { devices }),
      forMs: deadtimes(draw, pair, 1, 60),
    };
  },
  inject: (world, { node, devices }) => {
    const machine = world.machines.find(({ name }) => name === node)!;
    world.count(devices === undefined ? 'fence devices on one node only' : 'fence devices changed');
    // `areNew` marks the devices' parameters as changed.
    machine.writeFenceLines({ devices, areNew: devices !== undefined });
    return () => machine.writeFenceLines({ devices: world.setup.fencing?.devices, areNew: false });
  },
};

/**
 * An operator powers the peer off and confirms that. A mistaken operator confirms it while the peer is still running.
 */
export const operatorConfirms: FaultKind<{
  readonly to: string;
  readonly mistaken: boolean;
  /** Whether the operator repeats the command after two seconds. */
  readonly insists?: boolean;
}> = {
  share: 1,
  draw: (draw) => ({ to: draw.pick(nodeNames), mistaken: draw.chance(0.3), insists: draw.chance(0.5) }),
  inject: (world, { to, mistaken, insists }) => {
    // A mistaken operator works on a node that has lost its peer, if there is one.
    const hasLostPeer = ({ daemon }: Machine) => daemon !== undefined && daemon.engine.node.peer.presence !== 'up';
    const named = world.machines.find(({ name }) => name === to)!;
    const { daemon, other } = mistaken ? (world.machines.find(hasLostPeer) ?? named) : named;
    if (daemon === undefined) return 'missed';
    if (!mistaken) other.crash();
    if (other.powered) world.count('operator was mistaken');
    const confirm = (): void => daemon.command({ verb: 'confirmOff', node: other.name });
    confirm();
    // A daemon refuses the first confirmation if a fence device reports the peer as on. Repeating it is insisting.
    if (insists === true) world.schedule(insistsAfterUs, confirm, 0);
    return () => other.powerOn();
  },
};

/** An operator on each of these nodes orders the fencing of its live peer, one `gapMs` after the other. */
export const fenceOrders: FaultKind<{ readonly nodes: readonly string[]; readonly gapMs: number }> = {
  share: 1,
  applies: hasFencing,
  draw: (draw, pair) => ({
    nodes: drawNodes(draw, { ...pair, together: 0.7 }),
    gapMs: draw.chance(0.3) ? 0 : deadtimes(draw, pair, 0.001, 3),
  }),
  inject: (world, { nodes, gapMs }) => {
    for (const [at, node] of nodes.entries()) {
      const machine = world.machines.find(({ name }) => name === node)!;
      world.schedule(at * toUs(gapMs), () => orderFencing(machine), 0);
    }
    return undefined;
  },
};

export function orderFencing({ daemon, other }: Machine): void {
  if (daemon?.runs === true && daemon.engine.node.peer.presence === 'up')
    daemon.command({ verb: 'fence', node: other.name, action: 'reset' });
}
