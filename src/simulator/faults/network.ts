/**
 * Simulator faults of the network: lost, duplicated, corrupted, reordered and replayed packets, cut links, and lost
 * connectivity to clients or ping nodes. A path is one direction of one link, written as `node1>node2#0`.
 *
 * In a kind of fault (`fault.ts`), `share` is its weight in the random choice, `draw` picks its parameters, and
 * `inject` applies it and returns the repair, if any, or `missed` if there is no target. `deadtimes(..., low, high)`
 * draws a duration in multiples of the deadtime.
 *
 * A last argument of 0 makes `world.schedule` run an event first among those of the same instant. Without it, the order
 * would be drawn at random, and that draw would change the rest of the run.
 */
import type { Draw } from '../world/draw.ts';
import type { PathFaults } from '../world/network.ts';
import { nodeNames, type Setup } from '../world/setup.ts';
import type { World } from '../world/world.ts';
import { deadtimes, drawNodes, type FaultKind, type Pair, type Repair, roundMs, toUs } from './fault.ts';

interface OnPaths {
  readonly paths: readonly string[];
  readonly forMs: number;
}

interface WithProbability extends OnPaths {
  readonly probability: number;
}

interface Delay extends WithProbability {
  readonly delayMs: number;
}

export const loss = noise('loss', 0.005, 0.6);
export const duplicates = noise('duplicate', 0.01, 0.5);
export const damage = noise('corrupt', 0.005, 0.3);

export const reordering: FaultKind<Delay> = {
  share: 1,
  draw: (draw, pair) => ({
    paths: somePaths(draw, pair),
    probability: draw.logUniform(0.02, 0.5),
    delayMs: deadtimes(draw, pair, 0.01, 3),
    forMs: deadtimes(draw, pair, 1, 30),
  }),
  inject: (world, { paths, probability, delayMs }) => {
    const reorderUs = toUs(delayMs);
    // The checkers allow for the longest delay of the run.
    world.longestDelayUs = Math.max(world.longestDelayUs, reorderUs);
    return episode(world, paths, { reorder: probability, reorderUs }, { reorder: 0 });
  },
};

/** `cut` cuts all links, `oneWay` everything that one node sends, and `oneLink` one link in both directions. */
export const cut = cutOf((_draw, { setup }) => allPaths(setup));
export const oneWay = cutOf((draw, { setup }) => {
  const from = draw.pick(nodeNames);
  return allPaths(setup).filter((path) => path.startsWith(from));
});
export const oneLink = cutOf((draw, { setup }) => {
  const link = draw.between(0, setup.links.length - 1);
  return allPaths(setup).filter((path) => path.endsWith(`#${link}`));
});

/** Replays packets that were recorded earlier in the run, one at a time. */
export const replay: FaultKind<{ readonly from: string; readonly packets: number; readonly everyMs: number }> = {
  share: 2,
  draw: (draw, pair) => ({
    from: draw.pick(nodeNames),
    packets: Math.round(draw.logUniform(1, 60)),
    everyMs: deadtimes(draw, pair, 0.02, 1),
  }),
  inject: (world, { from, packets, everyMs }) => {
    let left = packets;
    const play = (): void => {
      if (left === 0) return;
      world.network.replay(nodeIndex(from));
      if (--left > 0) world.schedule(toUs(everyMs), play, 0);
    };
    play();
    return () => {
      left = 0;
    };
  },
};

/** Cuts nodes off from the ping nodes. The heartbeat links keep working. */
export const outsideCut: FaultKind<{ readonly nodes: readonly string[]; readonly forMs: number }> = {
  share: 1,
  // A user's CIB may have a ping resource instead of ping nodes.
  applies: ({ pingNodes, daemonSettings }) => pingNodes.length > 0 || daemonSettings !== undefined,
  draw: (draw, pair) => ({
    // `together` is the chance that both nodes are hit.
    nodes: drawNodes(draw, { ...pair, together: 0.4 }),
    forMs: deadtimes(draw, pair, 0.3, 20),
  }),
  inject: ({ network }, { nodes }) => {
    for (const node of nodes) network.outsideCut[nodeIndex(node)] = true;
    return () => {
      for (const node of nodes) network.outsideCut[nodeIndex(node)] = false;
    };
  },
};

/** Unplugs the client network's cable on one node or both. The heartbeat links keep working. */
export const unplugged: FaultKind<{ readonly nodes: readonly string[]; readonly forMs: number }> = {
  share: 1,
  draw: (draw, pair) => ({
    nodes: drawNodes(draw, { ...pair, together: 0.3 }),
    forMs: roundMs(draw.logUniform(100, 20_000)),
  }),
  inject: ({ network }, { nodes }) => {
    // `true` pulls the cable out, and `false` plugs it in again.
    network.plug(nodes, true);
    return () => network.plug(nodes, false);
  },
};

/** Defines a fault that hits each packet with a probability between `low` and `high`. */
function noise(what: 'loss' | 'duplicate' | 'corrupt', low: number, high: number): FaultKind<WithProbability> {
  return {
    share: 1,
    draw: (draw, pair) => ({
      paths: somePaths(draw, pair),
      probability: draw.logUniform(low, high),
      forMs: deadtimes(draw, pair, 1, 30),
    }),
    inject: (world, { paths, probability }) => episode(world, paths, { [what]: probability }, { [what]: 0 }),
  };
}

function cutOf(paths: (draw: Draw, pair: Pair) => string[]): FaultKind<OnPaths> {
  return {
    share: 2,
    draw: (draw, pair) => ({ paths: paths(draw, pair), forMs: deadtimes(draw, pair, 0.3, 20) }),
    inject: (world, drawn) => episode(world, drawn.paths, { cut: true }, { cut: false }),
  };
}

/** Applies the settings `begin` to the paths, and returns a repair that applies `end`. */
export function episode(
  world: World,
  paths: readonly string[],
  begin: Partial<PathFaults>,
  end: Partial<PathFaults>,
): Repair | 'missed' {
  const chosen = paths.flatMap((path) => pathOf(world, path) ?? []);
  if (chosen.length === 0) return 'missed';
  for (const path of chosen) Object.assign(path, begin);
  return () => {
    for (const path of chosen) Object.assign(path, end);
  };
}

/** Returns the paths of these links in both directions, or only those that start at the nodes in `from`. */
export function pathsOver(links: readonly number[], from: readonly string[] = nodeNames): string[] {
  return from.flatMap((node) => links.map((link) => `${node}>${nodeNames.find((to) => to !== node)}#${link}`));
}

export const allPaths = ({ links }: Setup): string[] => pathsOver([...links.keys()]);

/** Draws a random, non-empty set of paths. */
export function somePaths(draw: Draw, { setup }: Pair): string[] {
  const all = allPaths(setup);
  const some = all.filter(() => draw.chance(0.6));
  return some.length > 0 ? some : [draw.pick(all)];
}

/** Returns the fault settings of a path, which the caller may change, or `undefined` if the pair has no such path. */
export function pathOf({ network }: World, path: string): PathFaults | undefined {
  const [nodes = '', link = ''] = path.split('#');
  return network.paths[nodeIndex(nodes.split('>')[0]!)]?.[Number(link)];
}

export function nodeIndex(name: string): number {
  return (nodeNames as readonly string[]).indexOf(name);
}
