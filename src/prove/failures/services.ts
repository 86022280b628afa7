/**
 * The resource failures that `pairbeat prove` injects: starts and stops that fail or are slow while resources must
 * move, and services that die by themselves.
 *
 * `pairbeat prove` runs the simulator on a user's configuration. In an entry, `name` is a stable ID, `title` appears in
 * the report, and `draw` picks one concrete failure at random. `context.fault(kind, parameters, laterMs)` builds a
 * simulator fault, and `drawDurationMs` takes its bounds in multiples of the deadtime.
 */
import type { Draw } from '../../simulator/world/draw.ts';
import { bothNodes, type Failure, type FailureContext, type FailureKind, seconds } from '../failure.ts';

/** The largest factor by which a slow script exceeds its usual time. */
export const scriptSlowdownMax = 20;

const startFails: FailureKind = {
  name: 'start-failed',
  title: 'a service failed to start on the node that was to take it over',
  draw: (draw, context) =>
    duringMove(
      draw,
      context,
      'startFailure',
      [context.standbyNode],
      `nothing could be started on ${context.nameOf(context.standbyNode)}`,
    ),
};

const startFailsEverywhere: FailureKind = {
  name: 'start-failed-everywhere',
  title: 'a service could be started on neither node',
  draw: (draw, context) =>
    duringMove(draw, context, 'startFailure', bothNodes, 'nothing could be started on either node'),
};

const stopFails: FailureKind = {
  name: 'stop-failed',
  title: 'a service could not be stopped',
  draw: (draw, context) =>
    duringMove(
      draw,
      context,
      'stopFailure',
      [context.activeNode],
      `nothing could be stopped on ${context.nameOf(context.activeNode)}`,
    ),
};

export const slowScripts: FailureKind = {
  name: 'slow-scripts',
  title: 'stops and starts took very long',
  draw: (draw, context) =>
    duringMove(
      draw,
      context,
      'slowAgents',
      bothNodes,
      `stops and starts took up to ${scriptSlowdownMax} times longer than usual`,
    ),
};

/** The simulator's fault `death` kills one running resource, which it picks by `which` modulo their number. */
const died: FailureKind = {
  name: 'service-died',
  title: 'a service died',
  applies: ({ setup }) => setup.monitoring.intervalMs > 0,
  draw: (draw, context) => ({
    description: `a service died on ${context.nameOf(context.activeNode)}`,
    faults: [context.fault('death', { node: context.activeNode, which: draw.between(0, 11) })],
  }),
};

const diedAndCannotRestart: FailureKind = {
  name: 'service-died-for-good',
  title: 'a service died and could not be started again on its node',
  applies: died.applies!,
  draw: (draw, context) => {
    const forMs = context.drawDurationMs(draw, 3, 6);
    const name = context.nameOf(context.activeNode);
    return {
      description: `a service died on ${name}, where nothing could be started for ${seconds(forMs)}`,
      faults: [
        context.fault('startFailure', { nodes: [context.activeNode], probability: 1, forMs }),
        context.fault('death', { node: context.activeNode, which: draw.between(0, 11) }, 10),
      ],
    };
  },
};

export const serviceFailures: readonly FailureKind[] = [
  startFails,
  startFailsEverywhere,
  stopFails,
  slowScripts,
  died,
  diedAndCannotRestart,
];

/** Injects a script fault while resources must move, because of `hb_standby` or because the active node loses power. */
function duringMove(
  draw: Draw,
  context: FailureContext,
  kind: string,
  nodes: readonly string[],
  description: string,
): Failure {
  const forMs = context.drawDurationMs(draw, 2, 4);
  const name = context.nameOf(context.activeNode);
  // A node without power runs no stop scripts, so a failing stop always needs `hb_standby`.
  const isPowerLoss = kind !== 'stopFailure' && draw.chance(0.5);
  return {
    description: `${description} while ${isPowerLoss ? `${name} lost power` : `an administrator ran hb_standby on ${name}`} (${seconds(forMs)})`,
    faults: [
      context.fault(kind, { nodes, probability: 1, forMs }),
      isPowerLoss
        ? context.fault('powerLoss', { nodes: [context.activeNode], forMs }, 10)
        : context.fault('operator', { verb: 'standby', nodes: [context.activeNode], scope: 'all' }, 10),
    ],
  };
}
