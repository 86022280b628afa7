/** Draws the pair and its rounds. Each round has a stream of its own, so that it can be repeated alone. */
import { Draw } from '../../../src/simulator/world/draw.ts';
import { cards, type Fault, isFault } from './cards.ts';
import { featureCards } from './features.ts';
import type { PairPlan } from './pair.ts';

export type Interruption = 'SIGINT' | 'SIGKILL' | 'power cut';

export interface Action {
  readonly card: string;
  /** `active` is the host that has the page's address when the round begins. */
  readonly on: 'active' | 'passive';
  readonly atMs: number;
  /** Without this, a fault lasts until the judge has decided on the outage, and a command is not interrupted. */
  readonly endsAfterMs?: number;
  readonly interruption?: Interruption;
}

export interface Round {
  readonly number: number;
  readonly actions: readonly Action[];
  /** If the status says PROTECTED while the faults last, the judge cuts the power of the host that serves. */
  readonly hasTrial: boolean;
}

export function drawPair(seed: number): PairPlan {
  const draw = new Draw(seed, 'pair');
  if (new Draw(seed, 'volume').chance(0.15))
    return { mode: 'crm', protection: draw.pick(['strip', 'etcd'] as const), features: ['volume'] };
  const base = {
    mode: draw.pick(['crm', 'crm', 'haresources'] as const),
    protection: draw.pick(['strip', 'strip', 'strip', 'etcd', 'etcd', 'qnetd', 'none'] as const),
  };
  // A feature has its own stream, so that a new one does not change the others.
  const isDrawn = (name: string): boolean => featureCards[name]!.fits(base) && new Draw(seed, name).chance(0.6);
  return { ...base, features: Object.keys(featureCards).filter(isDrawn) };
}

export function drawRound(seed: number, pair: PairPlan, number: number, only?: readonly string[]): Round {
  const draw = new Draw(seed, `round ${number}`);
  const deck = Object.entries(cards).flatMap(([name, { fits, weight = 1 }]) =>
    fits?.(pair) === false || only?.includes(name) === false ? [] : Array<string>(weight).fill(name),
  );
  const fitting = [...new Set(draw.shuffled(deck))];
  const isOfDisk = (name: string): boolean => 'isOfDisk' in cards[name]!;
  const names = fitting.filter((name) => !isOfDisk(name) || name === fitting.find(isOfDisk));
  // Most faults between features have this form: one host is unwell for a while, and meanwhile a host goes down.
  const isUnwell = (name: string): boolean => ((cards[name] as Fault).noticeS ?? 0) >= 15;
  const leading = [names.find(isUnwell), names.find((name) => ['power-cut', 'reboot', 'standby'].includes(name))];
  const first = draw.chance(0.4) ? leading.filter((name) => name !== undefined) : [];
  const count = Math.max(first.length, draw.pick([1, 2, 2, 2, 3, 3]));
  let atMs = 0;
  const actions = [...new Set([...first, ...names])].slice(0, count).map((name, index): Action => {
    const card = cards[name]!;
    // Races need short distances, and the reactions to a fault need long ones.
    if (index > 0) atMs += Math.round(draw.logUniform(50, 20_000));
    const action = { card: name, on: draw.pick(['active', 'active', 'passive'] as const), atMs };
    if (!draw.chance(isFault(card) ? 0.3 : 0.4)) return action;
    if (isFault(card)) return card.repair ? { ...action, endsAfterMs: draw.between(500, 12_000) } : action;
    const interruption = draw.pick(['SIGINT', 'SIGKILL', 'power cut'] as const);
    return { ...action, endsAfterMs: Math.round(draw.logUniform(300, 6000)), interruption };
  });
  return { number, actions, hasTrial: draw.chance(0.2) };
}

export const describePair = ({ mode, protection, features }: PairPlan): string =>
  `${mode} mode, protection: ${protection}, features: ${['page', ...features].join(' ')}`;

export function describeRound({ actions, hasTrial }: Round): string {
  const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
  const texts = actions.map(
    ({ card, on, atMs, endsAfterMs, interruption = 'repair' }) =>
      `${card} on the ${on} host${atMs > 0 ? ` at ${seconds(atMs)}` : ''}` +
      (endsAfterMs === undefined ? '' : ` (${interruption} after ${seconds(endsAfterMs)})`),
  );
  return [...texts, ...(hasTrial ? ['a power cut if PROTECTED'] : [])].join('; ');
}
