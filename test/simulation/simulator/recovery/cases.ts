/** Lists the cases of the recovery matrix that the simulator can model. */
import { Draw } from '../../../../src/simulator/world/draw.ts';
import { accidents, modes, protections, type RecoveryCase, states, targets } from '../../../support/recovery-cases.ts';

/** Name lookups happen in the witness client, which the simulator replaces with a model. */
export type SimulatedAccident = Exclude<RecoveryCase['accident'], 'silent-name-server'>;

interface Combination extends RecoveryCase {
  readonly accident: SimulatedAccident;
}

/** With a witness, addresses rely on their lifetimes, `no-watchdog` is a service that needs the device, and the others have a watchdog. */
const workloads = ['addresses', 'service', 'promotable', 'no-watchdog'] as const;

/** A variant of a combination. */
export interface SimulatedCase extends Combination {
  /** The node that is in the state. */
  readonly holder: RecoveryCase['target'] | 'both';
  readonly endsFirst: 'accident' | 'state';
  /** The node that serves at first. The order of the names breaks ties. */
  readonly first: 'node1' | 'node2';
  readonly workload: (typeof workloads)[number];
}

const absences: readonly RecoveryCase['state'][] = ['peer-stopped', 'peer-fenced', 'confirmed-off'];
const endlessStates: readonly RecoveryCase['state'][] = [
  'healthy',
  'restarted-in-place',
  'mixed-releases',
  'command-half-done',
];
const lastingAccidents: readonly SimulatedAccident[] = ['power-cut', 'hang', 'split'];

function holdersOf(state: RecoveryCase['state']): readonly SimulatedCase['holder'][] {
  if (state === 'witness-away') return [...targets, 'both'];
  if (absences.includes(state)) return ['passive'];
  return ['healthy', 'maintenance', 'command-half-done'].includes(state) ? ['active'] : targets;
}

/** Returns false for a combination that has nothing to strike. */
function isPossible({ state, accident, target, protection }: Combination): boolean {
  if (state === 'witness-away' && protection === 'none') return false;
  return !absences.includes(state) || target === 'active' || ['split', 'switch-reboot'].includes(accident);
}

function combinations(): Combination[] {
  return states
    .flatMap((state) => accidents.flatMap((accident) => (accident === 'silent-name-server' ? [] : { state, accident })))
    .flatMap((each) => targets.map((target) => ({ ...each, target })))
    .flatMap((each) => modes.map((mode) => ({ ...each, mode })))
    .flatMap((each) => protections.map((protection) => ({ ...each, protection })))
    .filter(isPossible);
}

function variantsOf(combination: Combination): SimulatedCase[] {
  const { state, accident, mode, protection } = combination;
  const hasTwoRepairs = lastingAccidents.includes(accident) && !endlessStates.includes(state);
  return holdersOf(state)
    .flatMap((holder) => (['accident', 'state'] as const).map((endsFirst) => ({ ...combination, holder, endsFirst })))
    .flatMap((each) => (['node1', 'node2'] as const).map((first) => ({ ...each, first })))
    .flatMap((each) => workloads.map((workload) => ({ ...each, workload })))
    .filter(({ endsFirst }) => endsFirst === 'accident' || hasTwoRepairs)
    .filter(({ workload }) => workload !== 'no-watchdog' || protection === 'device-and-witness')
    .filter(({ workload }) => workload !== 'promotable' || mode === 'crm');
}

/** Returns every combination in at most `count` of its variants. The order is mixed, and the same in every run. */
export function simulatedCases(count: number): SimulatedCase[] {
  return new Draw(1, 'combinations')
    .shuffled(combinations())
    .flatMap((each) => new Draw(1, Object.values(each).join(' ')).shuffled(variantsOf(each)).slice(0, count));
}

export function nameOf(each: SimulatedCase): string {
  const { state, holder, accident, target, mode, protection, endsFirst, first, workload } = each;
  return `${state}@${holder} ${accident}@${target} ${mode} ${protection} ${endsFirst}-first ${first} ${workload}`;
}
