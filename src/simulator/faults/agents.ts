/**
 * Simulator faults of resources and disks: agents that fail, are slow or report a wrong status, resources that die, and
 * disks that are slow or fail.
 *
 * In a kind of fault (`fault.ts`), `share` is its weight in the random choice, `draw` picks its parameters, and
 * `inject` applies it and returns the repair, if any, or `missed` if there is no target. `deadtimes(..., low, high)`
 * draws a duration in multiples of the deadtime.
 *
 * `applies` limits a fault to certain setups. A dead resource or a wrong status needs periodic monitoring (`intervalMs`
 * above 0) to be noticed.
 */
import type { Draw } from '../world/draw.ts';
import type { Machine } from '../world/machine.ts';
import { nodeNames } from '../world/setup.ts';
import type { World } from '../world/world.ts';
import { deadtimes, drawNodes, type FaultKind, type Pair, roundMs } from './fault.ts';
import { type OnNodes, onNodes } from './nodes.ts';

interface Unreliable extends OnNodes {
  readonly probability: number;
}

export const startFailure = unreliable(0.02, 1, ({ agents }, probability) => {
  agents.faults.startFails = probability;
});
export const stopFailure = unreliable(0.02, 1, ({ agents }, probability) => {
  agents.faults.stopFails = probability;
});
export const slowAgents = unreliable(0.02, 1, ({ agents }, probability) => {
  agents.faults.slow = probability;
});
/** Makes status checks return a wrong result. */
export const lyingStatus: FaultKind<Unreliable> = {
  ...unreliable(0.02, 0.6, ({ agents }, probability) => {
    agents.faults.wrongStatus = probability;
  }),
  applies: ({ monitoring }) => monitoring.intervalMs > 0,
};

export const failingDisk = unreliable(0.05, 1, ({ disk }, probability) => {
  disk.faults.fails = probability;
});

export const slowDisk: FaultKind<OnNodes & { readonly factor: number }> = {
  share: 1,
  draw: (draw, pair) => ({
    nodes: drawNodes(draw, pair),
    // The factor multiplies the duration of each write. `roundMs` only rounds it to three decimals.
    factor: roundMs(draw.logUniform(2, 500)),
    forMs: deadtimes(draw, pair, 1, 20),
  }),
  inject: (world, { nodes, factor }) =>
    onNodes(world, nodes, ({ disk }) => {
      disk.faults.slowness = factor;
      return () => {
        disk.faults.slowness = 1;
      };
    }),
};

/** Makes a running resource die. `which` selects one of the resources on that node. */
export const death: FaultKind<{ readonly node: string; readonly which: number }> = {
  share: 2,
  applies: ({ monitoring }) => monitoring.intervalMs > 0,
  draw: (draw) => ({ node: draw.pick(nodeNames), which: draw.between(0, 11) }),
  inject: (world, { node, which }) => {
    const machine = world.machines.find(({ name }) => name === node)!;
    const candidates = resourcesThatMayDie(world, machine);
    if (candidates.length === 0) return 'missed';
    const { group, index } = candidates[which % candidates.length]!;
    world.count('service died by itself');
    const known = machine.daemon?.engine.node.groups.find(({ configuration }) => configuration.key === group);
    if (known?.unmanaged !== undefined) world.count('died while unmanaged');
    machine.agents.die(machine, group, index);
    return undefined;
  },
};

/**
 * Returns the resources that may die now. One with an operation in flight is excluded, because that would be a failed
 * start. `truth` is what really runs, and `host` is the process that runs the agents.
 */
function resourcesThatMayDie({ truth }: World, { index, host }: Machine) {
  return [...truth.all(index)].filter(
    ({ written, isAddress }) =>
      host?.isBusyWith(written) !== true &&
      // If a resource dies before its status has reported "running" once, the node cannot distinguish that from a
      // broken status script.
      (isAddress || host?.inventory.get(written)?.statusSeenRunning === true),
  );
}

/**
 * Defines a fault that makes something misbehave with a probability between `low` and `high`. `set` applies the
 * probability to a machine, and 0 repairs it. `together` is the chance that both nodes are hit.
 */
function unreliable(low: number, high: number, set: (machine: Machine, probability: number) => void) {
  return {
    share: 1,
    draw: (draw: Draw, pair: Pair): Unreliable => ({
      nodes: drawNodes(draw, { ...pair, together: 0.4 }),
      probability: draw.logUniform(low, high),
      forMs: deadtimes(draw, pair, 1, 30),
    }),
    inject: (world: World, { nodes, probability }: Unreliable) =>
      onNodes(world, nodes, (machine) => {
        set(machine, probability);
        return () => set(machine, 0);
      }),
  };
}
