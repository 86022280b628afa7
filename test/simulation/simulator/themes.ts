/**
 * Defines themes for simulation runs. A run with a theme gets a burst of related faults in one period, in addition to
 * its other faults.
 */
import { type Fault, type Pair, roundMs } from '../../../src/simulator/faults/fault.ts';
import { type FaultName, faultKinds } from '../../../src/simulator/faults/kinds.ts';
import type { Draw } from '../../../src/simulator/world/draw.ts';

interface Theme {
  readonly kinds: readonly FaultName[];
  /** The range of the mean interval between the faults, in deadtimes. */
  readonly everyDeadtimes: readonly [number, number];
  /** The range of each fault's duration in deadtimes, if it overrides the fault's own. */
  readonly lastDeadtimes?: readonly [number, number];
}

export const themes: Readonly<Record<string, Theme>> = {
  'boot storm': { kinds: ['powerLoss', 'daemonKill', 'bothKill', 'gracefulStop'], everyDeadtimes: [1, 12] },
  'flapping link': { kinds: ['oneLink', 'cut', 'oneWay'], everyDeadtimes: [0.5, 6], lastDeadtimes: [0.3, 3] },
  'slow disk': {
    kinds: ['slowDisk', 'slowDisk', 'failingDisk', 'daemonKill', 'plugPulled', 'bitRot'],
    everyDeadtimes: [2, 15],
  },
  'pause storm': { kinds: ['freeze', 'daemonStop'], everyDeadtimes: [1, 8], lastDeadtimes: [0.5, 3] },
  'clock trouble': { kinds: ['clockDrift', 'clockDrift', 'freeze', 'cut'], everyDeadtimes: [1, 10] },
  'edit storm': { kinds: ['reload', 'reload', 'operator'], everyDeadtimes: [1, 10] },
  'fencing storm': {
    kinds: ['cut', 'cut', 'oneWay', 'fenceMisbehaves', 'fenceUnreachable', 'powerLoss', 'operatorConfirms'],
    everyDeadtimes: [3, 20],
  },
  'other fence devices': {
    kinds: ['fenceLines', 'fenceLines', 'cut', 'powerLoss', 'daemonKill', 'operatorConfirms'],
    everyDeadtimes: [2, 15],
  },
  'witness trouble': {
    kinds: ['cut', 'cut', 'oneWay', 'witnessCut', 'witnessRestart', 'witnessSlow', 'witnessFreeze', 'witnessWiped'],
    everyDeadtimes: [1, 8],
    lastDeadtimes: [0.5, 8],
  },
  'lost nodes and a lost witness': {
    kinds: ['hang', 'bothKill', 'powerLoss', 'cut', 'witnessCut', 'witnessRestart', 'daemonRestart'],
    everyDeadtimes: [2, 10],
  },
  'outside trouble': { kinds: ['outsideCut', 'outsideCut', 'cut'], everyDeadtimes: [2, 12] },
  'failing agents': {
    kinds: ['startFailure', 'stopFailure', 'slowAgents', 'operator', 'hostKill'],
    everyDeadtimes: [2, 15],
  },
};

/** Returns whether the theme's faults apply to the pair. */
function fits({ kinds }: Theme, { setup }: Pair): boolean {
  return kinds.every((kind) => faultKinds[kind].applies?.(setup) !== false);
}

/** The limit on the faults of one theme. */
const faultsMax = 200;

export function drawTheme(draw: Draw, pair: Pair, faultsForMs: number): { name: string; faults: Fault[] } {
  const name = draw.pick(Object.keys(themes).filter((each) => fits(themes[each]!, pair)));
  const { kinds, everyDeadtimes, lastDeadtimes } = themes[name]!;
  const { deadtimeMs } = pair.setup;
  const meanMs = draw.logUniform(...everyDeadtimes) * deadtimeMs;
  const beginMs = draw.between(0, faultsForMs / 2);
  const endMs = beginMs + draw.between(faultsForMs / 4, faultsForMs / 2);
  const faults: Fault[] = [];
  for (let atMs = beginMs; atMs < endMs && faults.length < faultsMax; atMs += draw.exponential(meanMs)) {
    const kind = draw.pick(kinds);
    const drawn: Partial<Fault> = faultKinds[kind].draw(draw, pair);
    const forMs = lastDeadtimes === undefined ? drawn.forMs : roundMs(draw.logUniform(...lastDeadtimes) * deadtimeMs);
    faults.push({ atMs: roundMs(atMs), kind, ...drawn, ...(forMs === undefined ? {} : { forMs }) });
  }
  return { name, faults };
}
