/**
 * The failures that `pairbeat prove` injects into a pair with a witness: the loss of the witness, alone and before that
 * of a node, splits, a power cut that no fence device confirms, and a node on which all of our processes hang.
 *
 * `pairbeat prove` runs the simulator on a user's configuration. In an entry, `name` is a stable ID, `title` appears in
 * the report, and `draw` picks one concrete failure at random. `context.fault(kind, parameters, laterMs)` builds a
 * simulator fault, and `drawDurationMs` takes its bounds in multiples of the deadtime.
 */
import { type FailureContext, type FailureKind, seconds } from '../failure.ts';
import type { UserPair } from '../user-pair.ts';

const applies = ({ setup }: UserPair): boolean => setup.witness !== undefined;

/** The time after which both nodes have noticed that the witness is lost. */
const noticedMs = 30_000;

/** Outlasts the lease, the watchdog and the start of the resources on the other node. A real driver may have two stages. */
const takeoverMs = ({ pair }: FailureContext): number =>
  (pair.setup.witness?.watchdogDriver === undefined ? 6 : 9) * pair.setup.deadtimeMs + 30_000;

const fenceWaitMs = ({ pair: { setup } }: FailureContext): number =>
  (setup.daemonSettings?.[0] ?? setup).fencing?.fenceWaitMs ?? 0;

const witnessLost: FailureKind = {
  name: 'witness-lost',
  title: 'the witness failed',
  applies,
  draw: (draw, context) => {
    const forMs = context.drawDurationMs(draw, 1, 6);
    const hangs = draw.chance(0.5);
    return {
      description: `the witness ${hangs ? 'hung' : 'was down'} for ${seconds(forMs)}`,
      faults: [context.fault(hangs ? 'witnessFreeze' : 'witnessRestart', { forMs })],
    };
  },
};

const witnessAndStandbyLost: FailureKind = {
  name: 'witness-and-standby-lost',
  title: 'the witness failed, and then the standby lost power',
  applies,
  draw: (draw, context) => {
    const forMs = context.drawDurationMs(draw, 2, 6);
    return {
      description: `the witness went down, and ${seconds(noticedMs)} later ${context.nameOf(context.standbyNode)} lost power for ${seconds(forMs)}`,
      faults: [
        context.fault('witnessRestart', { forMs: noticedMs + forMs }),
        context.fault('powerLoss', { nodes: [context.standbyNode], forMs }, noticedMs),
      ],
    };
  },
};

const split: FailureKind = {
  name: 'witness-split',
  title: 'the nodes lost contact for long, and the witness decided',
  applies,
  draw: (draw, context) => {
    const forMs = takeoverMs(context);
    const isolated = draw.chance(0.5) ? [context.drawNode(draw)] : [];
    const cutOff = isolated.map((node) => `, and ${context.nameOf(node)} did not reach the witness`).join('');
    return {
      description: `nothing got through between the nodes for ${seconds(forMs)}${cutOff}`,
      faults: [
        context.fault('cut', { paths: context.everyPath(), forMs }),
        ...isolated.map((node) => context.fault('witnessCut', { nodes: [node], drops: 'lostRequests', forMs })),
      ],
    };
  },
};

const powerCut: FailureKind = {
  name: 'power-lost-unconfirmed',
  title: 'a node lost power for long, and no fence device confirmed it',
  applies,
  draw: (_draw, context) => {
    const devices = context.fenceDevicesOf(context.standbyNode);
    const forMs = takeoverMs(context) + (devices.length > 0 ? fenceWaitMs(context) : 0);
    // The files do not tell whether a host is physical, which would spare it the wait.
    const kind = devices.length > 0 && fenceWaitMs(context) > 0 ? ' (simulated as a guest, with fence_wait)' : '';
    return {
      description: `${context.nameOf(context.activeNode)}${devices.length > 0 ? ' and its fence device' : ''} had no power for ${seconds(forMs)}${kind}`,
      faults: [
        context.fault('fenceUnreachable', { devices, paths: [], forMs }),
        context.fault('powerLoss', { nodes: [context.activeNode], forMs }, 10),
      ],
    };
  },
};

const hung: FailureKind = {
  name: 'processes-hung',
  title: 'all Pairbeat processes on a node hung',
  applies,
  draw: (draw, context) => {
    const node = context.drawNode(draw);
    const forMs = context.drawDurationMs(draw, 0.3, 6);
    return {
      description: `the daemon and the agent host of ${context.nameOf(node)} hung for ${seconds(forMs)}`,
      faults: [context.fault('hang', { nodes: [node], forMs, order: draw.uint32() })],
    };
  },
};

export const witnessFailures: readonly FailureKind[] = [witnessLost, witnessAndStandbyLost, split, powerCut, hung];
