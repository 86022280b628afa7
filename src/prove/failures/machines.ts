/**
 * The machine failures that `pairbeat prove` injects: power loss, shutdown, a frozen machine, hung or killed Pairbeat
 * processes, full or slow disks, and clock jumps.
 *
 * `pairbeat prove` runs the simulator on a user's configuration. In an entry, `name` is a stable ID, `title` appears in
 * the report, and `draw` picks one concrete failure at random. `context.fault(kind, parameters, laterMs)` builds a
 * simulator fault, and `drawDurationMs` takes its bounds in multiples of the deadtime. The agent host is the process
 * that runs resource agents.
 */
import type { Draw } from '../../simulator/world/draw.ts';
import { bothNodes, type Failure, type FailureContext, type FailureKind, seconds } from '../failure.ts';

const powerLost = onOneNode('power-lost', 'a node lost power', 'powerLoss', [0.3, 4], 'lost power for');
const rebooted = onOneNode('rebooted', 'a node was shut down cleanly', 'gracefulStop', [0.5, 4], 'was shut down for');
const frozen = onOneNode(
  'stood-still',
  'a machine froze and then resumed',
  'freeze',
  [0.2, 4],
  'was frozen for',
  (draw) => ({
    order: draw.uint32(),
  }),
);
const daemonStopped = onOneNode(
  'daemon-hung',
  'the daemon hung',
  'daemonStop',
  [0.2, 4],
  'had a daemon that hung for',
  (draw) => ({ order: draw.uint32() }),
);
const daemonKilled = onOneNode('daemon-killed', 'the daemon was killed', 'daemonKill', [0.02, 3], 'had no daemon for');
const allKilled = onOneNode(
  'processes-killed',
  'all Pairbeat processes on a node were killed',
  'bothKill',
  [0.02, 3],
  'had neither daemon nor agent host for',
);

const bothLostPower: FailureKind = {
  name: 'both-lost-power',
  title: 'both nodes lost power, and one came back',
  draw: (draw, context) => {
    const first = draw.pick(bothNodes);
    const forMs = context.drawDurationMs(draw, 0.3, 2);
    // `initdeadMs` is how long a booting node waits for its peer. Adding it makes the first node decide alone.
    const laterMs = context.drawDurationMs(draw, 2, 8) + context.pair.setup.initdeadMs;
    return {
      description: `both nodes lost power; ${context.nameOf(first)} had it back after ${seconds(forMs)}, ${context.nameOf(context.peerOf(first))} ${seconds(laterMs)} later`,
      faults: [
        context.fault('powerLoss', { nodes: [first], forMs }),
        context.fault('powerLoss', { nodes: [context.peerOf(first)], forMs: forMs + laterMs }),
      ],
    };
  },
};

const oneAfterTheOther: FailureKind = {
  name: 'one-after-the-other',
  title: 'a node lost power soon after its peer had come back',
  draw: (draw, context) => {
    const first = draw.pick(bothNodes);
    const forMs = context.drawDurationMs(draw, 1.2, 3);
    const laterMs = forMs + context.drawDurationMs(draw, 0.1, 2);
    const secondMs = context.drawDurationMs(draw, 1, 3);
    return {
      description: `${context.nameOf(first)} lost power for ${seconds(forMs)}, and ${seconds(laterMs - forMs)} after it was back ${context.nameOf(context.peerOf(first))} did for ${seconds(secondMs)}`,
      faults: [
        context.fault('powerLoss', { nodes: [first], forMs }),
        context.fault('powerLoss', { nodes: [context.peerOf(first)], forMs: secondMs }, laterMs),
      ],
    };
  },
};

const diskFull: FailureKind = {
  name: 'disk-full',
  title: "a node died while its peer's disk was full",
  // A full disk is simulated as one that fails with the probability 1.
  draw: (draw, context) => takeoverWithDiskFault(draw, context, 'failingDisk', { probability: 1 }, 'had a full disk'),
};

const diskSlow: FailureKind = {
  name: 'disk-slow',
  title: "a node died while its peer's disk was slow",
  draw: (draw, context) => {
    const factor = Math.round(draw.logUniform(20, 500));
    return takeoverWithDiskFault(draw, context, 'slowDisk', { factor }, `had a disk ${factor} times slower than usual`);
  },
};

const clockJumped: FailureKind = {
  name: 'clock-jumped',
  title: 'the clock of a node jumped',
  draw: (draw, context) => {
    const node = context.drawNode(draw);
    const wallSeconds = draw.between(1, 4_000_000_000);
    const forMs = context.drawDurationMs(draw, 1, 4);
    // The drift is in parts per million, so the clock runs 0.5% too slowly or too fast.
    const ppm = draw.pick([-5000, 5000]);
    return {
      // 31,556,952 is the number of seconds in an average year.
      description: `the clock of ${context.nameOf(node)} jumped to the year ${1970 + Math.floor(wallSeconds / 31_556_952)}, and went ${ppm > 0 ? 'too fast' : 'too slowly'} for ${seconds(forMs)}`,
      faults: [
        context.fault('wallJump', { node, wallSeconds }),
        context.fault('clockDrift', { nodes: [node], ppm, forMs }),
      ],
    };
  },
};

export const machineFailures: readonly FailureKind[] = [
  powerLost,
  rebooted,
  frozen,
  daemonStopped,
  daemonKilled,
  allKilled,
  bothLostPower,
  oneAfterTheOther,
  diskFull,
  diskSlow,
  clockJumped,
];

/**
 * Defines a failure that applies the simulator fault `kind` to one node, for `low` to `high` deadtimes. The extra
 * parameter `order` of `freeze` (the whole machine) and `daemonStop` (SIGSTOP for the daemon) seeds the order in which
 * the events that piled up are handled afterwards.
 */
function onOneNode(
  name: string,
  title: string,
  kind: string,
  [low, high]: readonly [number, number],
  description: string,
  extraParameters: (draw: Draw) => object = () => ({}),
): FailureKind {
  return {
    name,
    title,
    draw: (draw, context) => {
      const node = context.drawNode(draw);
      const forMs = context.drawDurationMs(draw, low, high);
      return {
        description: `${context.nameOf(node)} ${description} ${seconds(forMs)}`,
        faults: [context.fault(kind, { nodes: [node], forMs, ...extraParameters(draw) })],
      };
    },
  };
}

/** The active node loses power while the disk of the node that must take over has a fault. */
function takeoverWithDiskFault(
  draw: Draw,
  context: FailureContext,
  kind: string,
  parameters: object,
  description: string,
): Failure {
  const forMs = context.drawDurationMs(draw, 1.5, 3);
  return {
    description: `${context.nameOf(context.activeNode)} lost power for ${seconds(forMs)} while ${context.nameOf(context.standbyNode)} ${description}`,
    faults: [
      context.fault(kind, { nodes: [context.standbyNode], ...parameters, forMs }),
      // The power fails 10 ms later, so that the disk fault is already in effect.
      context.fault('powerLoss', { nodes: [context.activeNode], forMs }, 10),
    ],
  };
}
