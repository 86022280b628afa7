/**
 * Defines the conformance test of `pairbeat ra test`: the sequence of actions that an agent is put through, the exit
 * codes that the OCF Resource Agent API 1.1 requires, and the checks of its meta-data. The functions are pure; the
 * caller runs the agent and passes in each result.
 */
import type { Problem } from '../base/result.ts';
import { nearestWord } from '../config/syntax/nearest.ts';
import type { AgentSheet } from './sheet.ts';

export interface Step {
  readonly action: string;
  /** The exit codes that are correct for this step. */
  readonly right: readonly number[];
  /** The problem code to report for any other exit code. */
  readonly fault: string;
  /** Set if the test cannot continue after this step fails. */
  readonly isNeeded?: true;
}

export interface StepEnd {
  /** The exit code. It is `undefined` if the action timed out or was killed. */
  readonly exitCode: number | undefined;
  readonly said: string;
  readonly tookMs: number;
}

export interface KitReport {
  /** The agent's name, as the user gave it. */
  readonly agent: string;
  readonly steps: readonly (StepEnd & { readonly action: string; readonly isRight: boolean })[];
  readonly faults: readonly Problem[];
}

const lives = [
  { action: 'validate-all', right: [0, 3], fault: 'ra-refuses-parameters', isNeeded: true },
  // A resource that is already running is in use, and the test must not stop it.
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

/** The last steps. They also run after a failed start, so that the test leaves nothing running. */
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
  0: 'success, or running',
  1: 'failed',
  2: 'invalid arguments',
  3: 'unimplemented action',
  4: 'insufficient privileges',
  5: 'not installed',
  6: 'not configured',
  7: 'not running',
  8: 'running promoted',
  9: 'failed while promoted',
  126: 'not executable',
  127: 'command not found',
};

const meaningOf = (exitCode: number): string => meanings[exitCode] ?? 'not an OCF exit code';

/**
 * Returns a problem for each parameter that the agent does not declare. A cluster manager would pass a mistyped name on
 * without a warning.
 */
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

/** Returns the problems that the meta-data show without running the agent. */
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
