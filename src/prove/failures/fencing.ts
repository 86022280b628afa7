/**
 * The fencing failures that `pairbeat prove` injects: devices that do not respond, or report something other than what
 * they did. A device that reports OFF for a running node is not tried, because no cluster manager can detect that and
 * no configuration prevents it (docs/configure/fencing.md).
 *
 * `pairbeat prove` runs the simulator on a user's configuration. In an entry, `name` is a stable ID, `title` appears in
 * the report, and `draw` picks one concrete failure at random. `context.fault(kind, parameters, laterMs)` builds a
 * simulator fault, and `drawDurationMs` takes its bounds in multiples of the deadtime.
 */
import type { FenceBehaviour } from '../../simulator/world/fence-devices.ts';
import { type FailureKind, seconds } from '../failure.ts';
import type { UserPair } from '../user-pair.ts';

const applies = ({ setup }: UserPair): boolean => setup.fencing !== undefined;

const unreachable: FailureKind = {
  name: 'fence-device-unreachable',
  title: 'a node lost power and its fence device did not respond',
  applies,
  draw: (draw, context) => {
    const forMs = context.drawDurationMs(draw, 1.5, 4);
    const devices = context.fenceDevicesOf(context.standbyNode);
    return {
      description: `${context.nameOf(context.activeNode)} and its fence device had no power for ${seconds(forMs)}`,
      faults: [
        // `paths` would be heartbeat links that fail with the devices. The power fails 10 ms after the devices.
        context.fault('fenceUnreachable', { devices, paths: [], forMs }),
        context.fault('powerLoss', { nodes: [context.activeNode], forMs }, 10),
      ],
    };
  },
};

/** The simulator's name for each behaviour of a device, and its wording in the report. */
const misbehaviours: readonly (readonly [FenceBehaviour, string])[] = [
  ['says no, does nothing', 'refused'],
  ['says no, but has done it', 'reported failure although they had succeeded'],
  ['says nothing, has done it', 'succeeded but did not respond'],
  ['says nothing, does nothing', 'did nothing and did not respond'],
  ['says nothing, does it later', 'did not respond, and acted much later'],
];

const misbehaves: FailureKind = {
  name: 'fence-device-lied',
  title: 'the nodes lost contact and fence devices misbehaved',
  applies,
  draw: (draw, context) => {
    const [behaviour, description] = draw.pick(misbehaviours);
    const forMs = context.drawDurationMs(draw, 1.2, 4);
    return {
      description: `nothing got through between the nodes for ${seconds(forMs)}, and fence devices ${description}`,
      faults: [
        // `often` is the probability that a device handles a command in this way.
        context.fault('fenceMisbehaves', { behaviour, often: draw.pick([0.5, 1]), forMs }),
        context.fault('cut', { paths: context.everyPath(), forMs }, 10),
      ],
    };
  },
};

export const fenceFailures: readonly FailureKind[] = [unreachable, misbehaves];
