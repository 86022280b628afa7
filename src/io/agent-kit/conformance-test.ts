/**
 * Runs the conformance test of `pairbeat ra test`. It calls an OCF agent as a cluster manager would, one action after
 * another, and collects the violations of the OCF API. The steps and their expected exit codes are defined in
 * `src/core/agent-kit`. The test really starts and stops the resource.
 */
import { mkdirSync } from 'node:fs';
import {
  type ConformanceReport,
  type ConformanceStep,
  conformanceSteps,
  problemOfStep,
  problemsOfMetaData,
  type StepResult,
  stopSteps,
  unknownParameters,
} from '../../core/agent-kit/conformance.ts';
import { type AgentMetaData, parseMetaData } from '../../core/agent-kit/meta-data.ts';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import { parseDurationMs } from '../../core/cib/values.ts';
import { agentEnvironment } from '../agents/agent-environment.ts';
import { runAgentProcess } from '../process/agent-process.ts';
import { summarizeOutput } from '../process/output-summary.ts';
import type { CallableAgent } from './callable-agents.ts';

/** The state directory that the distribution's agents expect. */
const defaultStateDirectory = '/run/resource-agents';
const defaultTimeoutMs = 20_000;
const slowMonitorMs = 2000;
const noSuchAction = 'nonsense';

/** `outputSummary` is the most relevant line of the agent's output, and `output` is its whole standard output. */
type CallResult = StepResult & { readonly output: string };

async function call(
  { command, provider, type }: CallableAgent,
  action: string,
  parameters: Readonly<Record<string, string>>,
  timeoutMs: number,
  stateDirectory: string = defaultStateDirectory,
): Promise<CallResult> {
  const [file, ...args] = command;
  const settings = { haDir: '/etc/ha.d', agentStateDir: stateDirectory, environment: {} };
  const beganAt = performance.now();
  const end = await runAgentProcess({
    file,
    args: [...args, action],
    timeoutMs,
    started: () => undefined,
    environment: {
      // `byhand` takes the place of the operation ID that marks the processes of the cluster's own operations.
      ...agentEnvironment(settings, 'byhand'),
      OCF_ROOT: '/usr/lib/ocf',
      OCF_RA_VERSION_MAJOR: '1',
      OCF_RA_VERSION_MINOR: '1',
      OCF_RESOURCE_INSTANCE: `ra-test-${type}`,
      OCF_RESOURCE_TYPE: type,
      OCF_RESOURCE_PROVIDER: provider,
      // Pacemaker sets this and the following two variables, and some agents depend on them.
      OCF_RESKEY_crm_feature_set: '3.10.0',
      OCF_RESKEY_CRM_meta_timeout: String(timeoutMs),
      OCF_RESKEY_CRM_meta_interval: action === 'monitor' ? '10000' : '0',
      ...Object.fromEntries(Object.entries(parameters).map(([name, value]) => [`OCF_RESKEY_${name}`, value])),
    },
  }).ended;
  const tookMs = Math.round(performance.now() - beganAt);
  // 126 is the shell's exit code for a program that cannot be run.
  if (end.kind === 'not-started') return { exitCode: 126, outputSummary: end.reason, tookMs, output: '' };
  const outputSummary = summarizeOutput(end.output, end.errorOutput) ?? '';
  return { exitCode: end.kind === 'exited' ? end.exitCode : undefined, outputSummary, tookMs, output: end.output };
}

/** Runs `meta-data` and parses its output. Fails with the problem code `ra-no-meta-data`. */
export async function fetchMetadata(agent: CallableAgent): Promise<Result<AgentMetaData>> {
  // An agent that was killed, for example at the timeout, has no exit code. It is judged by its output alone.
  const { exitCode = 0, output, outputSummary } = await call(agent, 'meta-data', {}, defaultTimeoutMs);
  const metadata = exitCode === 0 ? parseMetaData(output) : undefined;
  if (metadata !== undefined) return success(metadata);
  return failure('ra-no-meta-data', { exitCode, ...(outputSummary === '' ? {} : { said: outputSummary }) });
}

export async function runConformanceTest(
  agent: CallableAgent,
  parameters: Readonly<Record<string, string>>,
  stateDirectory: string = defaultStateDirectory,
): Promise<Result<ConformanceReport>> {
  mkdirSync(stateDirectory, { recursive: true });
  const metadata = await fetchMetadata(agent);
  if (!metadata.ok) return metadata;
  const steps: ConformanceReport['steps'][number][] = [];
  const faults: Problem[] = [
    ...unknownParameters(metadata.value, Object.keys(parameters)),
    ...problemsOfMetaData(metadata.value, agent.type),
  ];
  const timeoutOf = (action: string): number => {
    const advised = metadata.value.actions.find(({ name }) => name === action)?.timeout ?? '';
    return parseDurationMs(advised) || defaultTimeoutMs;
  };
  const runStep = async (step: ConformanceStep): Promise<boolean> => {
    const { output: _, ...end } = await call(agent, step.action, parameters, timeoutOf(step.action), stateDirectory);
    // A step has a fault if the agent did not exit, or exited with a code that the step does not expect.
    const fault = problemOfStep(step, end);
    steps.push({ action: step.action, ...end, isRight: fault === undefined });
    if (fault !== undefined) faults.push(fault);
    return fault === undefined;
  };

  let isStarted = false;
  for (const step of conformanceSteps(metadata.value)) {
    isStarted ||= step.action === 'start';
    // The later steps make no sense after a required step has failed.
    if (!(await runStep(step)) && step.isRequired === true) break;
  }
  // Once a start has been tried, the resource is stopped again, even after a failure.
  if (isStarted) {
    for (const step of stopSteps) await runStep(step);
    const unknown = await call(agent, noSuchAction, parameters, defaultTimeoutMs, stateDirectory);
    // An unknown action must exit with 3 (OCF_ERR_UNIMPLEMENTED).
    const isRefused = { action: noSuchAction, expected: [3], problemCode: 'ra-accepts-anything' };
    const fault = problemOfStep(isRefused, { ...unknown, outputSummary: '' });
    if (fault !== undefined) faults.push(fault);
  }
  const slowest = Math.max(0, ...steps.filter(({ action }) => action === 'monitor').map(({ tookMs }) => tookMs));
  if (slowest > slowMonitorMs) faults.push({ code: 'ra-slow-monitor', fields: { ms: slowest } });
  return success({ agent: agent.name, steps, faults: withoutDuplicates(faults) });
}

const withoutDuplicates = (faults: readonly Problem[]): Problem[] =>
  faults.filter((fault, at) => faults.findIndex((other) => JSON.stringify(other) === JSON.stringify(fault)) === at);
