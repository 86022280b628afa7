/**
 * Fence devices that do not answer, or say something else than what they have done. One thing is not tried: a device that says OFF
 * of a machine that runs. No manager can see that, and no line of a configuration prevents it (docs/configure/fencing.md).
 */
import type { FenceBehaviour } from '../../simulator/world/fence-devices.ts';
import { type FailureKind, seconds } from '../failure.ts';
import type { UserPair } from '../user-pair.ts';

const applies = ({ setup }: UserPair): boolean => setup.fencing !== undefined;

const unreachable: FailureKind = {
  name: 'fence-device-unreachable',
  title: 'a node lost power and its fence device did not answer',
  applies,
  draw: (draw, moment) => {
    const forMs = moment.lasting(draw, 1.5, 4);
    const devices = Array.from({ length: moment.pair.setup.fencing!.devices }, (_, index) => `fence${index}`);
    return {
      words: `${moment.nameOf(moment.serves)} and its fence device had no power for ${seconds(forMs)}`,
      faults: [
        moment.fault('fenceUnreachable', { devices, paths: [], forMs }),
        moment.fault('powerLoss', { nodes: [moment.serves], forMs }, 10),
      ],
    };
  },
};

const lies: readonly (readonly [FenceBehaviour, string])[] = [
  ['says no, does nothing', 'refused'],
  ['says no, but has done it', 'said that they had failed, and had not'],
  ['says nothing, has done it', 'did what they were told and did not answer'],
  ['says nothing, does nothing', 'did nothing and did not answer'],
  ['says nothing, does it later', 'did not answer, and did it much later'],
];

const misbehaves: FailureKind = {
  name: 'fence-device-lied',
  title: 'the nodes lost each other and fence devices did not do what they said',
  applies,
  draw: (draw, moment) => {
    const [behaviour, words] = draw.pick(lies);
    const forMs = moment.lasting(draw, 1.2, 4);
    return {
      words: `nothing got through between the nodes for ${seconds(forMs)}, and fence devices ${words}`,
      faults: [
        moment.fault('fenceMisbehaves', { behaviour, often: draw.pick([0.5, 1]), forMs }),
        moment.fault('cut', { paths: moment.everyPath(), forMs }, 10),
      ],
    };
  },
};

export const fenceFailures: readonly FailureKind[] = [unreachable, misbehaves];
