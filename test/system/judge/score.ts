/** Turns the observations into one line for each case, and into a score for each table. */
import type { VerdictReason } from '../../../src/protocol/cluster-model.ts';
import type { Result } from '../../support/results.ts';
import { type Case, titleOf } from './case.ts';

export type ClientResult =
  { readonly kind: 'served' | 'not cut' } | { readonly kind: 'hurt' | 'hurt before the cut'; readonly answer: string };

export interface Observation {
  /** The reasons that the change has added to the verdict. */
  readonly reasons: readonly VerdictReason[];
  /** Reasons that had gone again when the verdict was read. */
  readonly transient: readonly VerdictReason[];
  readonly delayMs: number;
  readonly client: ClientResult;
}

export interface Trial {
  readonly one: Case;
  readonly seen: Observation | Error;
}

/** 38 of 40. A selection with more misses could not reach that score either. */
const allowedMisses: number = 2;

export function names(one: Case, reasons: readonly VerdictReason[]): boolean {
  return 'cause' in one && reasons.some(({ text }) => one.cause.test(text));
}

function gradeOf({ one, seen }: Trial): 'named' | 'MISSED' | 'quiet' | 'FALSE' | 'HURT' | 'ERROR' {
  if (seen instanceof Error) return 'ERROR';
  if ('cause' in one) return names(one, seen.reasons) ? 'named' : 'MISSED';
  if ('answer' in seen.client) return 'HURT';
  return seen.reasons.length === 0 ? 'quiet' : 'FALSE';
}

const remarks: Readonly<Record<string, (seen: Observation, one: Case) => boolean>> = {
  'Neglect that did not hurt the client': ({ client }, one) => 'cause' in one && client.kind === 'served',
  'The client was hurt before the cut': ({ client }) => client.kind === 'hurt before the cut',
  'CANNOT FAIL OVER although the client was served': ({ client, reasons }) =>
    client.kind === 'served' && reasons.some(({ blocksFailover }) => blocksFailover),
  'Several reasons for one cause': ({ reasons }) => reasons.length > 1,
  'A transient reason for a harmless change': ({ transient }, one) => !('cause' in one) && transient.length > 0,
};

export function lineOf(trial: Trial, ms: number): string {
  const { one, seen } = trial;
  const head = `${gradeOf(trial).padEnd(6)} ${titleOf(one)} (${Math.round(ms / 1000)} s)`;
  if (seen instanceof Error) return `${head} | ${seen.message.replace(/\s+/g, ' ')}`;
  const { client, reasons, transient, delayMs } = seen;
  return [
    head,
    `client: ${client.kind}${'answer' in client ? `: ${client.answer}` : ''}`,
    `reasons after ${(delayMs / 1000).toFixed(1)} s: ${reasons.length}`,
    ...reasons.map(
      ({ state, blocksFailover, text }) => `[${state}${blocksFailover ? ', cannot fail over' : ''}] ${text}`,
    ),
    ...transient.map(({ text }) => `[transient] ${text}`),
  ].join(' | ');
}

const titlesOf = (trials: readonly Trial[]): string => trials.map(({ one }) => titleOf(one)).join(', ');

export function remarksOn(trials: readonly Trial[]): string[] {
  return Object.entries(remarks).map(([remark, applies]) => {
    const found = trials.filter(({ one, seen }) => !(seen instanceof Error) && applies(seen, one));
    return `${remark}: ${titlesOf(found) || 'none'}`;
  });
}

export function scoreOf(table: string, trials: readonly Trial[]): Result {
  const wrong = trials.filter((trial) => !['named', 'quiet'].includes(gradeOf(trial)));
  const right = trials.length - wrong.length;
  const passes = right > 0 && wrong.length <= allowedMisses && wrong.every((trial) => gradeOf(trial) === 'MISSED');
  return {
    name: `${table}: ${right} of ${trials.length} judged correctly`,
    outcome: passes ? 'passed' : 'failed',
    detail: wrong.length === 0 ? '' : `wrong: ${titlesOf(wrong)}`,
  };
}
