/**
 * A simulator fault in which an agent sets a transient node attribute, and often deletes it again, as agents do with
 * the promotion score of a stopped instance. It exercises the exchange of attributes between the nodes.
 *
 * In a kind of fault (`fault.ts`), `share` is its weight in the random choice, `draw` picks its parameters, and
 * `inject` applies it and returns the repair, if any, or `missed` if there is no target. `deadtimes(..., low, high)`
 * draws a duration in multiples of the deadtime.
 */
import { nodeNames } from '../world/setup.ts';
import { deadtimes, type FaultKind, toUs } from './fault.ts';

interface AttributeChange {
  readonly node: string;
  readonly name: string;
  /** The delay before the attribute is deleted. Without it, the attribute stays. */
  readonly deleteAfterMs?: number;
}

export const attributeChange: FaultKind<AttributeChange> = {
  share: 1,
  draw: (draw, pair) => ({
    node: draw.pick(nodeNames),
    name: draw.pick(['lag', 'state', 'weight']),
    ...(draw.chance(0.7) ? { deleteAfterMs: deadtimes(draw, pair, 0.01, 2) } : {}),
  }),
  inject: (world, { node, name, deleteAfterMs }) => {
    const machine = world.machines.find((each) => each.name === node)!;
    const { daemon } = machine;
    // The fault skips a node that runs the oldest release.
    if (daemon === undefined || machine.version === 'oldest') return 'missed';
    // The current time makes each value a new one. The same command without a value deletes the attribute.
    daemon.command({ verb: 'attribute', name, value: String(world.nowUs) });
    if (deleteAfterMs !== undefined)
      world.schedule(toUs(deleteAfterMs), () => daemon.command({ verb: 'attribute', name }), 0);
    return undefined;
  },
};
