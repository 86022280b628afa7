/**
 * The life that `pairbeat ra test` takes an agent through, and what each answer should have been (OCF Resource Agent API 1.1). Pure:
 * whoever calls the agent says what it answered.
 */
import type { Problem } from '../base/result.ts';
import { nearestWord } from '../config/syntax/nearest.ts';
import type { AgentSheet } from './sheet.ts';

export interface Step {
  readonly action: string;
  /** Exit codes that are right here. */
  readonly right: readonly number[];
  /** What is told when it is another one. */
  readonly fault: string;
  /** Without a right answer here nothing that follows would tell anything. */
  readonly isNeeded?: true;
}

export interface StepEnd {
  /** Undefined: it did not end in time, or was killed. */
  readonly exitCode: number | undefined;
  readonly said: string;
  readonly tookMs: number;
}

export interface KitReport {
  /** As it was called. */
  readonly agent: string;
  readonly steps: readonly (StepEnd & { readonly action: string; readonly isRight: boolean })[];
  readonly faults: readonly Problem[];
}

const lives = [
  { action: 'validate-all', right: [0, 3], fault: 'ra-refuses-parameters', isNeeded: true },
  // Whatever runs already is somebody's, and the last step would stop it.
  { action: 'monitor', right: [7], fault: 'ra-runs-before-start', isNeeded: true },
  { action: 'stop', right: [0], fault: 'ra-stop-of-stopped' },
  { action: 'start', right: [0], fault: 'ra-start-fails', isNeeded: true },
  { action: 'monitor', right: [0], fault: 'ra-not-seen-running' },
  { action: 'start', right: [0], fault: 'ra-start-of-started' },
  { action: 'monitor', right: [0], fault: 'ra-second-start-harms' },
] as const satisfies readonly Step[];

const promotion = [
  { action: 'promote', right: [0], fault: 'ra-promote-fails', isNeeded: true },
  { action: 'monitor', right: [8], fault: 'ra-not-seen-promoted' },
  { action: 'promote', right: [0], fault: 'ra-promote-of-promoted' },
  { action: 'demote', right: [0], fault: 'ra-demote-fails' },
  { action: 'monitor', right: [0], fault: 'ra-not-seen-demoted' },
] as const satisfies readonly Step[];

/** Also after a start that failed: nothing may be left behind. */
export const ending = [
  { action: 'stop', right: [0], fault: 'ra-stop-fails' },
  { action: 'monitor', right: [7], fault: 'ra-seen-running-after-stop' },
  { action: 'stop', right: [0], fault: 'ra-stop-of-stopped' },
] as const satisfies readonly Step[];

export function lifeOf(sheet: AgentSheet): readonly Step[] {
  const isPromotable = ['promote', 'demote'].every((name) => sheet.actions.some((action) => action.name === name));
  return isPromotable ? [...lives, ...promotion] : lives;
}

export function faultOf(step: Step, end: StepEnd): Problem | undefined {
  const { action, right, fault } = step;
  if (end.exitCode !== undefined && right.includes(end.exitCode)) return undefined;
  const said = end.said === '' ? {} : { said: end.said };
  if (end.exitCode === undefined) return { code: 'ra-does-not-end', fields: { action, ...said } };
  return { code: fault, fields: { exitCode: end.exitCode, meaning: meaningOf(end.exitCode), ...said } };
}

const meanings: Readonly<Record<number, string>> = {
  0: 'done, or running',
  1: 'failed',
  2: 'wrong arguments',
  3: 'no such action',
  4: 'not permitted',
  5: 'not installed here',
  6: 'wrongly configured',
  7: 'not running',
  8: 'running promoted',
  9: 'failed while promoted',
  126: 'it cannot be run',
  127: 'a command is missing',
};

const meaningOf = (exitCode: number): string => meanings[exitCode] ?? 'no code of the OCF API';

/** Names that the agent does not know, as of a mistyped one. Any cluster manager passes them on in silence. */
export function unknownParameters(sheet: AgentSheet, names: readonly string[]): readonly Problem[] {
  const known = sheet.parameters.map(({ name }) => name);
  return names
    .filter((name) => !known.includes(name) && !/^(trace_|CRM_meta_)/.test(name))
    .map((name): Problem => {
      const nearest = nearestWord(name, known);
      return {
        code: 'ra-parameter-unknown',
        fields: { parameter: name, ...(nearest === undefined ? {} : { nearest }) },
      };
    });
}

/** What the meta-data alone shows. */
export function faultsOfSheet(sheet: AgentSheet, name: string): readonly Problem[] {
  const missing = ['start', 'stop', 'monitor', 'meta-data'].filter(
    (action) => !sheet.actions.some((known) => known.name === action),
  );
  return [
    ...missing.map((action): Problem => ({ code: 'ra-action-untold', fields: { action } })),
    ...(sheet.name === name ? [] : [{ code: 'ra-other-name', fields: { name: sheet.name, file: name } }]),
    ...sheet.parameters
      .filter(({ about }) => about === '')
      .map(({ name: parameter }): Problem => ({ code: 'ra-parameter-untold', fields: { parameter } })),
    ...sheet.actions
      .filter(({ name: action, timeout }) => /^(start|stop|monitor)$/.test(action) && timeout === '')
      .map(({ name: action }): Problem => ({ code: 'ra-no-timeout', fields: { action } })),
  ];
}
