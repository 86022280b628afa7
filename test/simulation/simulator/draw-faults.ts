/**
 * Draws the faults of a simulation run by swarm testing: each kind is omitted from half of the runs, so that one kind
 * cannot always hide another's bugs. Every kind has its own random stream.
 */
import { type Fault, type Pair, roundMs } from '../../../src/simulator/faults/fault.ts';
import { type FaultName, faultKinds, faultNames } from '../../../src/simulator/faults/kinds.ts';
import { allowsOldestRelease } from '../../../src/simulator/faults/upgrade.ts';
import { phases } from '../../../src/simulator/phase.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { drawTheme } from './themes.ts';

const meanMsMax = 25_000;
/** The longest mean interval between faults that always find a target. It keeps every run above one fault a minute. */
const sureMsMax = 45_000;
const neverMissing: readonly FaultName[] = [
  'loss',
  'duplicates',
  'reordering',
  'damage',
  'cut',
  'oneWay',
  'oneLink',
  'startFailure',
  'stopFailure',
  'slowAgents',
  'slowDisk',
  'failingDisk',
  'clockDrift',
  'reload',
];
/** The fraction of faults that wait for a busy phase of the pair. */
const steered = 0.3;
const themed = 0.4;

export interface DrawnFaults {
  readonly faults: readonly Fault[];
  readonly theme?: string;
}

/** Draws the faults. `meanMsMin` is the shortest mean interval between them, apart from those of a theme. */
export function drawFaults(seed: number, pair: Pair, faultsForMs: number, meanMsMin: number): DrawnFaults {
  const draw = new Draw(seed, 'faults');
  const meanMs = Math.min(meanMsMax, Math.max(meanMsMin, draw.logUniform(0.5, 30) * pair.setup.deadtimeMs));
  const fitting = faultNames.filter((name) => name !== 'fenceOrders' && fits(name, pair));
  const chosen = fitting.filter((name) => new Draw(seed, `whether ${name}`).chance(0.5));
  const names = chosen.length > 0 ? chosen : [draw.pick(fitting)];
  const shares = names.reduce((sum, name) => sum + faultKinds[name].share, 0);
  const faults = names.flatMap((name) =>
    drawKind(seed, name, pair, faultsForMs, (meanMs * shares) / faultKinds[name].share),
  );
  faults.push(...atLeast(draw, names, pair, faultsForMs, faults));
  // Each order takes a node away for a whole boot, so orders have a low rate of their own.
  if (fits('fenceOrders', pair) && new Draw(seed, 'whether fenceOrders').chance(0.3))
    faults.push(...drawKind(seed, 'fenceOrders', pair, faultsForMs, faultsForMs / 6));
  const theme = draw.chance(themed) ? drawTheme(new Draw(seed, 'theme'), pair, faultsForMs) : undefined;
  const all = [...faults, ...(theme?.faults ?? [])].sort((left, right) => left.atMs - right.atMs);
  return { faults: all, ...(theme === undefined ? {} : { theme: theme.name }) };
}

/** The upgrades that are drawn here use the oldest release. */
function fits(name: FaultName, { setup }: Pair): boolean {
  return name === 'upgrade' ? allowsOldestRelease(setup) : faultKinds[name].applies?.(setup) !== false;
}

function drawKind(seed: number, kind: FaultName, pair: Pair, faultsForMs: number, meanMs: number): Fault[] {
  const draw = new Draw(seed, `faults: ${kind}`);
  const faults: Fault[] = [];
  for (let atMs = draw.exponential(meanMs); atMs < faultsForMs; atMs += draw.exponential(meanMs))
    faults.push(drawOne(draw, kind, pair, atMs));
  return faults;
}

/** Returns whether the fault is always injected at its time. */
export const isSure = ({ kind, when }: Fault): boolean =>
  when === undefined && (neverMissing as readonly string[]).includes(kind);

/** Adds faults if too few were drawn. */
function atLeast(draw: Draw, names: readonly FaultName[], pair: Pair, faultsForMs: number, drawn: readonly Fault[]) {
  const sure = names.filter((name) => neverMissing.includes(name));
  const fitting = sure.length > 0 ? sure : [draw.pick(neverMissing)];
  const missing = Math.max(0, Math.ceil(faultsForMs / sureMsMax) - drawn.filter(isSure).length);
  return Array.from({ length: missing }, () => drawSure(draw, fitting, pair, faultsForMs));
}

/** Draws the faults that keep a plan at one fault a minute after its reloads were removed. */
export function forReloads(seed: number, pair: Pair, faultsForMs: number, left: readonly Fault[]): Fault[] {
  const draw = new Draw(seed, 'for reloads');
  const kinds = neverMissing.filter((name) => name !== 'reload');
  const missing = Math.max(0, Math.ceil(faultsForMs / 60_000) - left.filter(isSure).length);
  return Array.from({ length: missing }, () => drawSure(draw, kinds, pair, faultsForMs));
}

function drawSure(draw: Draw, kinds: readonly FaultName[], pair: Pair, faultsForMs: number): Fault {
  const { when: _, ...fault } = drawOne(draw, draw.pick(kinds), pair, draw.between(0, faultsForMs));
  return fault;
}

function drawOne(draw: Draw, kind: FaultName, pair: Pair, atMs: number): Fault {
  const when = draw.chance(steered) ? draw.pick(phases) : undefined;
  return {
    atMs: roundMs(atMs),
    ...(when === undefined ? {} : { when }),
    kind,
    ...faultKinds[kind].draw(draw, pair),
  };
}
