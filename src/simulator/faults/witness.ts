/**
 * Simulator faults for pairs with a witness: those of the witness itself, of the way to it, and of the things that must
 * end a node's lease. `fault.ts` defines what a kind of fault consists of, and `deadtimes(..., low, high)` draws a
 * duration in multiples of the deadtime.
 */
import type { Machine } from '../world/machine.ts';
import { restartInPlace } from '../world/restart-in-place.ts';
import { nodeNames, type Setup } from '../world/setup.ts';
import { firstWitnessName, type SimWitness } from '../world/witness.ts';
import { deadtimes, drawNodes, type FaultKind, type Repair, toUs } from './fault.ts';
import { type OnNodes, onNodes } from './nodes.ts';

const applies = ({ witness }: Setup): boolean => witness !== undefined;

/** Defines a fault of the witness's server. It has no target while an earlier one lasts. */
function serverFault(act: (witness: SimWitness) => Repair): FaultKind<{ readonly forMs: number }> {
  return {
    share: 2,
    applies,
    draw: (draw, pair) => ({ forMs: deadtimes(draw, pair, 0.1, 30) }),
    inject: ({ witness }) => (witness?.isWorking === true ? act(witness) : 'missed'),
  };
}

const witnessRestart = serverFault((witness) => {
  witness.stop();
  return () => witness.start();
});

const witnessFreeze = serverFault((witness) => {
  witness.freeze();
  return () => witness.thaw();
});

const witnessWiped: FaultKind = {
  share: 1,
  applies,
  draw: () => ({}),
  inject: ({ witness }) => void witness?.loseState(),
};

/** Drops the requests of these nodes, or only the answers to them. */
const witnessCut: FaultKind<OnNodes & { readonly drops: 'lostRequests' | 'lostAnswers' }> = {
  share: 3,
  applies,
  draw: (draw, pair) => ({
    nodes: drawNodes(draw, { ...pair, together: 0.3 }),
    drops: draw.pick(['lostRequests', 'lostRequests', 'lostAnswers'] as const),
    forMs: deadtimes(draw, pair, 0.3, 30),
  }),
  inject: (world, { nodes, drops }) =>
    onNodes(world, nodes, ({ index }) => {
      const counts = world.witness![drops];
      counts[index]!++;
      return () => void counts[index]!--;
    }),
};

const witnessSlow: FaultKind<{ readonly delayMs: number; readonly forMs: number }> = {
  share: 2,
  applies,
  draw: (draw, pair) => ({ delayMs: deadtimes(draw, pair, 0.05, 3), forMs: deadtimes(draw, pair, 1, 30) }),
  inject: ({ witness }, { delayMs }) => {
    witness!.extraDelayUs = toUs(delayMs);
    return () => {
      witness!.extraDelayUs = 0;
    };
  },
};

/** Freezes all of our processes on a machine whose kernel and watchdog keep running. */
const hang: FaultKind<OnNodes & { readonly order: number }> = {
  share: 3,
  applies,
  draw: (draw, pair) => ({
    nodes: drawNodes(draw, pair),
    forMs: deadtimes(draw, pair, 0.1, 20),
    order: draw.uint32(),
  }),
  inject: (world, { nodes, order }) =>
    onNodes(world, nodes, (machine) => {
      if (!machine.powered || machine.frozen) return 'missed';
      machine.hang();
      machine.drawAfterPause(order);
      return () => machine.thaw();
    }),
};

/** Reboots a machine without the driver of its watchdog. */
const watchdogMissing: FaultKind<OnNodes> = {
  share: 1,
  applies: ({ witness }) => witness?.hasWatchdog === true,
  draw: (draw, pair) => ({ nodes: drawNodes(draw, pair), forMs: deadtimes(draw, pair, 5, 60) }),
  inject: (world, { nodes }) =>
    onNodes(world, nodes, (machine) => {
      if (!machine.powered) return 'missed';
      machine.kernel.isWatchdogMissing = true;
      machine.crash();
      machine.powerOn();
      return () => {
        machine.kernel.isWatchdogMissing = false;
      };
    }),
};

interface LineChange {
  readonly first: string;
  /** The pair's new name at the witness. Without one, the line is removed. */
  readonly name?: string;
  /** The delay before the other node gets the change, and later its reversal. */
  readonly secondMs: number;
  readonly forMs: number;
}

/** Removes or replaces the `witness` line node by node, and later adds the original one again in the same way. */
const witnessLine: FaultKind<LineChange> = {
  share: 1,
  applies,
  draw: (draw, pair) => ({
    first: draw.pick(nodeNames),
    ...(draw.chance(0.3) ? { name: 'other' } : {}),
    secondMs: deadtimes(draw, pair, 0.01, 10),
    forMs: deadtimes(draw, pair, 1, 30),
  }),
  inject: (world, { first, name, secondMs }) => {
    const machine = world.machines.find((each) => each.name === first)!;
    if (!acceptsChange(machine)) return 'missed';
    const write = (written: string | undefined): void => {
      machine.writeWitnessLine(written);
      world.schedule(toUs(secondMs), () => machine.other.writeWitnessLine(machine.witnessName), 0);
    };
    write(name);
    return () => write(firstWitnessName);
  },
};

/** The daemon refuses to reload another witness while it does not know the state of its peer. */
function acceptsChange({ daemon }: Machine): boolean {
  const node = daemon?.engine.node;
  return node === undefined || ['up', 'left'].includes(node.peer.presence) || node.fencing.proof !== undefined;
}

/** Runs `heartbeat -R`. The new daemon needs `startMs` to start. */
const daemonRestart: FaultKind<{ readonly node: string; readonly startMs: number }> = {
  share: 1,
  applies,
  draw: (draw) => ({ node: draw.pick(nodeNames), startMs: Math.round(draw.logUniform(100, 8000)) }),
  inject: ({ machines }, { node, startMs }) => {
    const { daemon } = machines.find(({ name }) => name === node)!;
    return daemon === undefined || daemon.restart !== undefined ? 'missed' : void restartInPlace(daemon, startMs);
  },
};

export const witnessFaults = {
  witnessRestart,
  witnessFreeze,
  witnessWiped,
  witnessCut,
  witnessSlow,
  witnessLine,
  hang,
  watchdogMissing,
  daemonRestart,
} satisfies Record<string, FaultKind>;
