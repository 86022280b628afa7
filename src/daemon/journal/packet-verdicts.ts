/**
 * Computes by how much the transport's counters of unusual packets (bad signatures, duplicates, replays, losses) have
 * grown since the last call. The flight recorder adds the result to its packet record of each second.
 *
 * The transport is the daemon's state machine for packets, and the flight recorder writes the daemon's journal. For
 * example, a counter that has gone from 2 to 5 appears in `verdicts` with 3.
 */
import type { CounterName } from '../../core/transport/accounts-state.ts';

type Counters = Partial<Record<CounterName, number>>;

/** The counters that grow in normal operation, and are left out. */
const routineCounters: ReadonlySet<string> = new Set([
  'received',
  'accepted',
  'transmitted',
  'keepalives',
  'acknowledgements',
]);

/**
 * Returns the increases as `verdicts`, which is undefined if there are none, and the `counters` to pass as `before`
 * next time.
 */
export function newVerdicts(
  now: Counters,
  before: Counters,
): { readonly verdicts: Record<string, number> | undefined; readonly counters: Counters } {
  const increases = Object.entries(now)
    .filter(([name]) => !routineCounters.has(name))
    .map(([name, value]): [string, number] => [name, value - (before[name as CounterName] ?? 0)])
    .filter(([, increase]) => increase !== 0);
  return { verdicts: increases.length === 0 ? undefined : Object.fromEntries(increases), counters: { ...now } };
}
