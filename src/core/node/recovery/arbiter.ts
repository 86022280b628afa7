/** Decides on one complaint, for both modes and every source (docs/reference/recovery.md). */
import { type Microseconds, usPerSecond } from '../../base/types.ts';
import type { Complaint } from './complaint.ts';

export interface Facts {
  readonly complaint: Pick<Complaint, 'stop' | 'restart' | 'isUnconfirmed'>;
  readonly sinceUs: Microseconds;
  readonly nowUs: Microseconds;
  /** Until then, a stall of a host may explain the complaint. */
  readonly stalledUntilUs: Microseconds;
  readonly canRestart: boolean;
  readonly restartedUs: Microseconds | undefined;
  readonly canPeerServe: boolean;
  readonly canFence: boolean;
  /** The earliest time that the ledger permits. */
  readonly nextMoveUs: Microseconds;
  /** When the move was ordered, if it has been. */
  readonly orderedUs: Microseconds | undefined;
}

export type Verdict =
  | {
      readonly action: 'wait';
      readonly reason: 'stall' | 'restarting' | 'no-better-host' | 'cannot-stop' | 'moved-too-often' | 'unconfirmed';
      /** When time alone changes the verdict. */
      readonly untilUs: Microseconds;
    }
  | { readonly action: 'restart'; readonly reason: 'may-help' }
  | { readonly action: 'move'; readonly reason: 'better-host'; readonly untilUs: Microseconds }
  | { readonly action: 'fence'; readonly reason: 'cannot-stop' | 'stop-overdue' };

export const never: Microseconds = Number.POSITIVE_INFINITY;
/** The time for the stops on a sick host on which they may work. */
export const stopUs: Microseconds = 10 * usPerSecond;
export const restartUs: Microseconds = 20 * usPerSecond;
const restartPauseUs = 300 * usPerSecond;

export function arbitrate(facts: Facts): Verdict {
  const { complaint, nowUs, restartedUs, orderedUs, canFence } = facts;
  const restartDueUs = nextRestartUs(facts);
  const wait = (reason: (Verdict & { action: 'wait' })['reason'], untilUs = never): Verdict => ({
    action: 'wait',
    reason,
    untilUs: Math.min(untilUs, restartDueUs > nowUs ? restartDueUs : never),
  });
  if (nowUs < facts.stalledUntilUs) return wait('stall', facts.stalledUntilUs);
  if (complaint.restart === 'now' && restartedUs !== undefined && nowUs < restartedUs + restartUs)
    return wait('restarting', restartedUs + restartUs);
  if (nowUs >= restartDueUs)
    return complaint.isUnconfirmed ? wait('unconfirmed') : { action: 'restart', reason: 'may-help' };
  if (!facts.canPeerServe) return wait('no-better-host');
  const isUnstoppable = complaint.stop === 'fails' || (complaint.stop === 'doubtful' && canFence);
  if (isUnstoppable && !canFence) return wait('cannot-stop');
  if (orderedUs === undefined && nowUs < facts.nextMoveUs) return wait('moved-too-often', facts.nextMoveUs);
  if (complaint.isUnconfirmed) return wait('unconfirmed');
  if (isUnstoppable) return { action: 'fence', reason: 'cannot-stop' };
  const overdueUs = complaint.stop === 'likely' && canFence ? (orderedUs ?? nowUs) + stopUs : never;
  if (nowUs >= overdueUs) return { action: 'fence', reason: 'stop-overdue' };
  return { action: 'move', reason: 'better-host', untilUs: Math.min(overdueUs, restartDueUs) };
}

function nextRestartUs({ complaint: { restart }, canRestart, sinceUs, restartedUs }: Facts): Microseconds {
  if (restart === 'never' || !canRestart) return never;
  return restart === 'now' && restartedUs === undefined ? sinceUs : (restartedUs ?? sinceUs) + restartPauseUs;
}
