/** Selects the cases of the recovery matrix that run on whole hosts, and derives the pair of each. All of it is pure. */
import { accidents, modes, protections, type RecoveryCase, states, targets } from '../../../support/recovery-cases.ts';
import type { WitnessKind } from '../../lab/witness/server.ts';

export type Role = RecoveryCase['target'];

/** A case with the choices that the dimensions leave open. They depend only on the case, so it can be repeated alone. */
export interface Plan extends RecoveryCase {
  readonly activeIndex: 0 | 1;
  readonly witness: WitnessKind | undefined;
  readonly hasDevice: boolean;
  /** The device leaves a node off, because a reset would end the lasting fault. */
  readonly fencesOff: boolean;
  /** The hosts have no watchdog, so a witness alone can protect only addresses. */
  readonly hasService: boolean;
  /** The nodes that begin with the earlier release. */
  readonly earlier: readonly Role[];
}

const casesMin = 150;

const valuesOf = (one: RecoveryCase): string[] => [one.state, one.accident, one.target, one.mode, one.protection];
export const nameOf = (one: RecoveryCase): string => valuesOf(one).join('/');

export function planOf(one: RecoveryCase): Plan {
  const { state, accident, target, protection } = one;
  const variant = states.indexOf(state) + accidents.indexOf(accident);
  const hasOnlyWitness = protection === 'etcd' || protection === 'qnetd';
  const hasDevice = protection.startsWith('device');
  const besideDevice = variant % 2 === 0 ? 'etcd' : 'qnetd';
  // Release 1.0.0, which --from may name, cannot reach its witness past a silent name server, so it must not be the survivor.
  const mixedIn = accident === 'silent-name-server' ? target : 'passive';
  return {
    ...one,
    activeIndex: (modes.indexOf(one.mode) + protections.indexOf(protection)) % 2 === 0 ? 0 : 1,
    witness: hasOnlyWitness ? protection : protection === 'device-and-witness' ? besideDevice : undefined,
    hasDevice,
    fencesOff: hasDevice && (state === 'peer-fenced' || accident === 'power-cut' || accident === 'silent-name-server'),
    hasService: !hasOnlyWitness || accident === 'failed-stop',
    earlier: targets.filter(
      (role) => (state === 'mixed-releases' && role === mixedIn) || (accident === 'upgrade' && role === target),
    ),
  };
}

function isValid(one: RecoveryCase): boolean {
  const { state, accident, target, protection, witness, hasDevice } = planOf(one);
  if (state === 'witness-away' && witness === undefined) return false;
  if ((state === 'peer-fenced' || state === 'confirmed-off') && protection === 'none') return false;
  // dpkg cannot write to the full disk.
  if (state === 'full-disk' && accident === 'upgrade') return target === 'active';
  if (accident !== 'failed-stop') return true;
  // A stop can fail only on the node that serves, and only if the cluster manages the service.
  if (state === 'maintenance') return false;
  if (state === 'peer-stopped' || state === 'confirmed-off') return true;
  if (state === 'peer-fenced') return hasDevice;
  if (state === 'one-way-link') return witness === undefined ? target === 'passive' : hasDevice && target === 'active';
  return target === (state === 'standby' ? 'passive' : 'active');
}

export function validCases(): RecoveryCase[] {
  const pairs = modes.flatMap((mode) => protections.map((protection) => ({ mode, protection })));
  const events = states.flatMap((state) =>
    accidents.flatMap((accident) => targets.map((target) => ({ state, accident, target }))),
  );
  return events.flatMap((event) => pairs.map((pair) => ({ ...event, ...pair }))).filter(isValid);
}

function combinations(values: readonly string[], size: number): string[] {
  if (size === 1) return [...values];
  return values.flatMap((value, index) =>
    combinations(values.slice(index + 1), size - 1).map((rest) => `${value} ${rest}`),
  );
}

/** Returns cases in which every two values meet that can meet. Among equally good cases, it prefers new triples. */
export function pairwiseCases(): RecoveryCase[] {
  const weights = new Map<string, { value: number }>();
  const weightOf = (key: string, value: number): { value: number } => {
    const weight = weights.get(key) ?? { value };
    weights.set(key, weight);
    return weight;
  };
  const pairWeight = 100;
  const candidates = validCases().map((one) => ({
    one,
    covers: [
      // States and accidents have the most pairs, so they decide how many cases are needed.
      weightOf(`${one.state}/${one.accident}`, 10 * pairWeight),
      ...combinations(valuesOf(one), 2).map((key) => weightOf(key, pairWeight)),
      ...combinations(valuesOf(one), 3).map((key) => weightOf(key, 1)),
    ],
  }));
  const chosen: RecoveryCase[] = [];
  for (;;) {
    const gains = candidates.map(({ covers }) => covers.reduce((sum, { value }) => sum + value, 0));
    const gain = Math.max(...gains);
    const best = candidates[gains.indexOf(gain)];
    if (best === undefined || (gain < pairWeight && chosen.length >= casesMin)) return chosen;
    chosen.push(best.one);
    for (const weight of best.covers) weight.value = 0;
  }
}

export interface Shard {
  /** From 1 to `count`. */
  readonly number: number;
  readonly count: number;
}

/** Plans with the same key have the same files and releases, so they can share a running pair. */
export function pairKeyOf({ earlier, activeIndex, mode, protection, witness, hasService, fencesOff }: Plan): string {
  const earlierHosts = earlier.map((role) => (role === 'active' ? activeIndex : 1 - activeIndex));
  return [earlier.length, ...earlierHosts, protection, mode, witness, hasService, fencesOff].join(' ');
}

/** These cases leave another release, a long lease or an interrupted command behind. */
export function spoilsPair({ state, accident, witness, mode }: Plan): boolean {
  if (accident === 'upgrade') return true;
  return state === 'restarted-in-place' ? witness !== undefined : state === 'command-half-done' && mode === 'crm';
}

/** Returns the plans of one shard, in an order that saves installations and starts. */
export function plansOf(cases: readonly RecoveryCase[], { number, count }: Shard): Plan[] {
  const plans = cases.map(planOf).sort((first, second) => Number(spoilsPair(first)) - Number(spoilsPair(second)));
  const shards = Array.from({ length: Math.min(count, plans.length) }, (): Plan[] => []);
  for (const key of [...new Set(plans.map(pairKeyOf))].sort()) {
    const shortest = shards.reduce((best, shard) => (shard.length < best.length ? shard : best));
    shortest.push(...plans.filter((plan) => pairKeyOf(plan) === key));
  }
  return shards[number - 1] ?? [];
}
