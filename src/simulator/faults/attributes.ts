/** An agent sets a node attribute, and often deletes it again, as it does with the promotion score of a stopped instance. */
import { nodeNames } from '../world/setup.ts';
import { deadtimes, type FaultKind, toUs } from './fault.ts';

interface AttributeChange {
  readonly node: string;
  readonly name: string;
  /** Absent: the attribute stays. */
  readonly deleteAfterMs?: number;
}

export const attributeChange: FaultKind<AttributeChange> = {
  share: 1,
  draw: (draw, pair) => ({
    node: draw.pick(nodeNames),
    name: draw.pick(['lag', 'state', 'weight']),
    ...(draw.chance(0.7) ? { deleteAfterMs: deadtimes(draw, pair, 0.01, 2) } : {}),
  }),
  strike: (world, { node, name, deleteAfterMs }) => {
    const machine = world.machines.find((each) => each.name === node)!;
    const { daemon } = machine;
    if (daemon === undefined || machine.version !== 'present') return 'missed';
    daemon.command({ verb: 'attribute', name, value: String(world.nowUs) });
    if (deleteAfterMs !== undefined)
      world.plan(toUs(deleteAfterMs), () => daemon.command({ verb: 'attribute', name }), 0);
    return undefined;
  },
};
