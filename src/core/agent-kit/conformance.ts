/**
 * Defines the conformance test of `pairbeat ra test`: the sequence of actions that an agent is put through, the exit
 * codes that the OCF Resource Agent API 1.1 requires, and the checks of its meta-data. The functions are pure; the
 * caller runs the agent and passes in each result.
 */
import type { Problem } from '../base/result.ts';
import { nearestWord } from '../config/syntax/nearest.ts';
import type { AgentMetaData } from './meta-data.ts';

export interface ConformanceStep {
  readonly action: string;
  /** The exit codes that are correct for this step. */
  readonly expected: readonly number[];
  /** The problem code to report for any other exit code. */
  readonly problemCode: string;
  /** Set if the test cannot continue after this step fails. */
  readonly isRequired?: true;
}

export interface StepResult {
  /** The exit code. It is `undefined` if the action timed out or was killed. */
  readonly exitCode: number | undefined;
  /** The agent's message, for the report, or an empty string. */
  readonly outputSummary: string;
  readonly tookMs: number;
}

export interface ConformanceReport {
  /** The agent's name, as the user gave it. */
  readonly agent: string;
  readonly steps: readonly (StepResult & { readonly action: string; readonly isRight: boolean })[];
  readonly faults: readonly Problem[];
}

const startSteps = [
  // The action is optional, so an agent may answer 3 (unimplemented).
  { action: 'validate-all', expected: [0, 3], problemCode: 'ra-refuses-parameters', isRequired: true },
  // A resource that is already running is in use, and the test must not stop it.
  { action: 'monitor', expected: [7], problemCode: 'ra-runs-before-start', isRequired: true },
  { action: 'stop', expected: [0], problemCode: 'ra-stop-of-stopped' },
  { action: 'start', expected: [0], problemCode: 'ra-start-fails', isRequired: true },
  { action: 'monitor', expected: [0], problemCode: 'ra-not-seen-running' },
  { action: 'start', expected: [0], problemCode: 'ra-start-of-started' },
  { action: 'monitor', expected: [0], problemCode: 'ra-second-start-harms' },
] as const satisfies readonly ConformanceStep[];

const promotionSteps = [
  { action: 'promote', expected: [0], problemCode: 'ra-promote-fails', isRequired: true },
  { action: 'monitor', expected: [8], problemCode: 'ra-not-seen-promoted' },
  { action: 'promote', expected: [0], problemCode: 'ra-promote-of-promoted' },
  { action: 'demote', expected: [0], problemCode: 'ra-demote-fails' },
  { action: 'monitor', expected: [0], problemCode: 'ra-not-seen-demoted' },
] as const satisfies readonly ConformanceStep[];

/** The last steps. They also run after a failed start, so that the test leaves nothing running. */
export const stopSteps = [
  { action: 'stop', expected: [0], problemCode: 'ra-stop-fails' },
  { action: 'monitor', expected: [7], problemCode: 'ra-seen-running-after-stop' },
  { action: 'stop', expected: [0], problemCode: 'ra-stop-of-stopped' },
] as const satisfies readonly ConformanceStep[];

export function conformanceSteps(metaData: AgentMetaData): readonly ConformanceStep[] {
  const isPromotable = ['promote', 'demote'].every((name) => metaData.actions.some((action) => action.name === name));
  return isPromotable ? [...startSteps, ...promotionSteps] : startSteps;
}

export function problemOfStep(step: ConformanceStep, result: StepResult): Problem | undefined {
  const { action, expected, problemCode } = step;
  if (result.exitCode !== undefined && expected.includes(result.exitCode)) return undefined;
  // The report quotes the agent's own message from the field `said`.
  const outputField = result.outputSummary === '' ? {} : { said: result.outputSummary };
  if (result.exitCode === undefined) return { code: 'ra-does-not-end', fields: { action, ...outputField } };
  return {
    code: problemCode,
    fields: { exitCode: result.exitCode, meaning: meaningOf(result.exitCode), ...outputField },
  };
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
export function unknownParameters(metaData: AgentMetaData, names: readonly string[]): readonly Problem[] {
  const known = metaData.parameters.map(({ name }) => name);
  return (
    names
      // The tracing options and the cluster manager's `CRM_meta_` variables are valid without being declared.
      .filter((name) => !known.includes(name) && !/^(trace_|CRM_meta_)/.test(name))
      .map((name): Problem => {
        const nearest = nearestWord(name, known);
        return {
          code: 'ra-parameter-unknown',
          fields: { parameter: name, ...(nearest === undefined ? {} : { nearest }) },
        };
      })
  );
}

/** Returns the problems that the meta-data show without running the agent. */
export function problemsOfMetaData(metaData: AgentMetaData, name: string): readonly Problem[] {
  // In the codes below, `untold` means that the meta-data do not list the action or do not describe the parameter.
  const missing = ['start', 'stop', 'monitor', 'meta-data'].filter(
    (action) => !metaData.actions.some((known) => known.name === action),
  );
  return [
    ...missing.map((action): Problem => ({ code: 'ra-action-untold', fields: { action } })),
    ...(metaData.name === name ? [] : [{ code: 'ra-other-name', fields: { name: metaData.name, file: name } }]),
    ...metaData.parameters
      .filter(({ about }) => about === '')
      .map(({ name: parameter }): Problem => ({ code: 'ra-parameter-untold', fields: { parameter } })),
    ...metaData.actions
      .filter(({ name: action, timeout }) => /^(start|stop|monitor)$/.test(action) && timeout === '')
      .map(({ name: action }): Problem => ({ code: 'ra-no-timeout', fields: { action } })),
  ];
}
