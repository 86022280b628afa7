/**
 * Draws the events of a seed. They are dealt from a shuffled deck, so that every kind comes up once in each round and a
 * short run is varied. The details of each event are drawn freely.
 */
import { createRandom, type RandomState, randomBetween } from '../../../src/core/base/random.ts';
import {
  type Accident,
  type Action,
  commits,
  devices,
  type Happening,
  handicaps,
  losses,
  type Overlap,
  type Role,
  type Scope,
  scopes,
  type WeekEvent,
  type Work,
  witnessFaults,
} from './events.ts';
import { timing } from './timing.ts';

type Card = (random: RandomState) => Happening;

const pick = <T>(random: RandomState, from: readonly T[]): T => from[randomBetween(random, 0, from.length - 1)]!;
const chance = (random: RandomState, percent: number): boolean => randomBetween(random, 1, 100) <= percent;

const action =
  (...from: Action[]): Card =>
  (random) => ({ kind: 'action', action: pick(random, from) });

/** The lengths lie on both sides of the deadtime, where the races are. */
const accident =
  (name: Accident): Card =>
  (random) => {
    const lasts = name.startsWith('stall-') || name.startsWith('short-');
    const lastsMs = lasts ? randomBetween(random, timing.deadtime / 2, 2 * timing.deadtime) : 0;
    return { kind: 'accident', accident: name, lastsMs };
  };

const maintenance =
  (from: readonly Scope[], ...works: Work[]): Card =>
  (random) => ({ kind: 'maintenance', scope: pick(random, from), work: pick(random, works) });

const deck: readonly Card[] = [
  ...[...commits, ...commits].map((name) => action(name)),
  ...(['standby', 'move', 'move', 'stop', 'restart', 'reboot'] as const).map((name) => action(name)),
  action('cleanup', 'refresh'),
  ...losses.map(
    (loss): Card =>
      (random) => ({ kind: 'loss', loss, device: chance(random, 50) ? 'working' : pick(random, devices) }),
  ),
  ...(['slow', 'unreachable', 'absent'] as const).map(
    (device): Card =>
      (random) => ({ kind: 'loss', loss: pick(random, losses), device }),
  ),
  (random) => ({
    kind: 'loss',
    loss: pick(random, ['hang', 'power-cut'] as const),
    device: 'slow',
    onSurvivor: pick(random, ['kill-daemon', 'kill-daemon', 'kill-agent-host', 'kill-planner'] as const),
  }),
  ...(['kill-daemon', 'kill-agent-host', 'kill-planner', 'stall-daemon', 'stall-agent-host'] as const).map(accident),
  ...(['stall-planner', 'short-hang', 'short-split', 'pulled-cable'] as const).map(accident),
  (random) => ({ kind: 'failure', resource: pick(random, ['db', 'cache', 'files', 'app'] as const) }),
  (random) => ({
    kind: 'failure',
    resource: pick(random, ['cache', 'files', 'app'] as const),
    recovery: { action: pick(random, ['start', 'stop'] as const), does: chance(random, 25) ? 'hang' : 'fail' },
  }),
  (random) => ({
    kind: 'failure',
    resource: 'db',
    recovery: { action: pick(random, ['start', 'stop', 'promote', 'demote'] as const), does: 'fail' },
  }),
  maintenance(['cluster'], 'stop', 'restart'),
  // Only maintenance of the whole cluster forbids fencing a node that is silent.
  maintenance(['cluster'], 'split'),
  maintenance(['node', 'unmanaged'], 'stop', 'restart'),
  maintenance(scopes, 'kill-daemon', 'stall-daemon'),
  maintenance(scopes, 'reboot', 'stop-by-hand', 'kill-agent-host', 'kill-planner'),
  (random) => ({ kind: 'maintenance', scope: pick(random, scopes), work: 'stop', endsEarly: true }),
];

const witnessDeck: readonly Card[] = [
  ...deck,
  ...[...witnessFaults, 'cut' as const].map(
    (fault): Card =>
      () => ({ kind: 'witness', fault }),
  ),
];

export const roundLength: number = deck.length;
export const witnessRoundLength: number = witnessDeck.length;

/** A longer week of the same seed begins with the same events. */
export function* drawEvents(seed: number, hasWitness = false): Generator<WeekEvent, never> {
  const random = createRandom(seed);
  for (;;) {
    const cards = [...(hasWitness ? witnessDeck : deck)];
    while (cards.length > 0) {
      const [card] = cards.splice(randomBetween(random, 0, cards.length - 1), 1);
      yield complete(random, card!(random));
    }
  }
}

function complete(random: RandomState, happening: Happening): WeekEvent {
  const target: Role = needsPrimary(happening) || chance(random, 70) ? 'primary' : 'secondary';
  const handicap = pick(random, handicaps);
  const overlap: Overlap = {
    action: pick(random, [...commits, 'move', 'cleanup'] as const),
    typedOn: pick(random, ['primary', 'secondary'] as const),
    leadMs: randomBetween(random, 0, 900),
  };
  const isAccident = happening.kind === 'loss' || happening.kind === 'accident';
  // With a pulled cable and a second link lost, the event would be a split without a fence device.
  const isCable = happening.kind === 'accident' && happening.accident === 'pulled-cable';
  // `witness add` and `remove` must write files.
  const needsDisk = happening.kind === 'witness' && happening.fault === 'replace';
  const mayHaveHandicap = !(isCable && handicap.endsWith('eth1')) && !(needsDisk && handicap === 'full-disk');
  return {
    ...happening,
    target,
    ...(chance(random, 40) && mayHaveHandicap ? { handicap } : {}),
    ...(chance(random, 35) && isAccident ? { overlap } : {}),
  };
}

function needsPrimary(happening: Happening): boolean {
  if (happening.kind === 'maintenance') return happening.work === 'stop-by-hand';
  if (happening.kind !== 'failure') return happening.kind === 'action' && happening.action === 'move';
  return happening.resource !== 'cache' && (happening.resource !== 'db' || happening.recovery !== undefined);
}
