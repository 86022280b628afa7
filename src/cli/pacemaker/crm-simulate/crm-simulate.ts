/**
 * `crm_simulate`: runs Pairbeat's scheduler on a CIB, with the options, output and exit codes of Pacemaker's command.
 * This file turns the options into a simulation request for src/admin, orders the result as Pacemaker does, and writes
 * the output and the requested files.
 */

import { type OrderCycle, orderCyclesIn } from '../../../admin/preview/cycles.ts';
import {
  type PreparedSimulation,
  prepareSimulation,
  type SimulationRequest,
} from '../../../admin/preview/prepare-simulation.ts';
import { selectedCibFile } from '../../../admin/shadows.ts';
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { printCib } from '../../../core/cib/xml.ts';
import { readClusterState } from '../../../core/scheduler/cluster-state/read-cluster-state.ts';
import type { ClusterState, Resource } from '../../../core/scheduler/model.ts';
import type { ActionEntry, TransitionEntry } from '../../../core/scheduler/report/report.ts';
import { outputDurably } from '../../../durable/files.ts';
import { describe } from '../../../messages/catalogue.ts';
import { exitCodeOf, exitCodes } from '../../../protocol/exit-codes.ts';
import { printProblem } from '../../common/report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { capacityLines, type ScoreLine, scoreLines } from './details.ts';
import { graphDot, graphXml } from './graph-files.ts';
import { ticketChanges, withOption } from './modifications.ts';
import { type CrmSimulateOptions, readOptions, usage } from './options.ts';
import { resultXml, type SimulationResult, textOf, xmlOf } from './output.ts';

export async function runCrmSimulate(argv: readonly string[], terminal: Terminal, version: string): Promise<number> {
  const warn = (warning: string): void => terminal.error(`crm_simulate: warning: ${warning}\n`);
  const options = readOptions(argv, warn, selectedCibFile(terminal.environment));
  if (!options.ok) return refuse(terminal, options.problem, undefined, argv);
  // `ask` is set if the user only wants the help or the version.
  const { ask } = options.value;
  if (ask !== undefined) {
    terminal.out(ask === 'help' ? usage() : `Pairbeat ${version} (crm_simulate, as in Pacemaker 2.1)\n`);
    return exitCodes.ok;
  }
  const done = await runSimulation(options.value, terminal);
  if (!done.ok) return refuse(terminal, done.problem, options.value, argv);
  return printResult(options.value, done.value, argv, terminal);
}

async function runSimulation(
  options: CrmSimulateOptions,
  { environment, interrupted }: Terminal,
): Promise<Result<PreparedSimulation>> {
  const { input } = options;
  if (input === undefined)
    return failure('usage', { reason: 'An input is needed: -x FILE, or -p for standard input.' });
  if (options.inPlace && (input.kind === 'live' || input.file === '-'))
    return failure('usage', { reason: '-X needs an input file (-x FILE).' });
  const request = requestOf(options, input.kind === 'live' ? 'the cluster' : input.file);
  if (!request.ok) return request;
  // With `cluster`, the CIB is read from the running cluster, which is found through these environment variables.
  return prepareSimulation(
    input.kind === 'live' ? { ...request.value, cluster: environment } : request.value,
    interrupted,
  );
}

function requestOf(options: CrmSimulateOptions, file: string): Result<SimulationRequest> {
  const { quorum, watchdog, now } = options;
  const haveQuorum = parseBoolean(quorum);
  if (quorum !== undefined && haveQuorum === undefined)
    return failure('usage', { reason: `--quorum takes true or false, not '${quorum}'.` });
  if (watchdog !== undefined && parseBoolean(watchdog) === undefined)
    return failure('usage', { reason: `--watchdog takes true or false, not '${watchdog}'.` });
  return success({
    file,
    ...(now === undefined ? {} : { now }),
    nodesUp: options.nodesUp,
    nodesDown: options.nodesDown,
    nodesFailed: options.nodesFailed,
    ...(haveQuorum === undefined ? {} : { quorum: haveQuorum }),
    operations: options.operations,
    failures: options.failures,
    // These are the tickets that the options grant, revoke, activate or put on standby.
    tickets: ticketChanges(options),
    ...(watchdog === undefined ? {} : { change: (cib: Cib) => withOption(cib, 'have-watchdog', watchdog) }),
  });
}

async function printResult(
  options: CrmSimulateOptions,
  prepared: PreparedSimulation,
  argv: readonly string[],
  terminal: Terminal,
): Promise<number> {
  // Actions that wait for each other in a cycle can never run, so such a transition cannot be carried out.
  // `decision` is the scheduler's result: the cluster state that it read, and the transition that it planned.
  const cycles = orderCyclesIn(prepared.simulation.decision);
  const isInvalid = options.task === 'simulate' && cycles.length > 0;
  const code = isInvalid ? exitCodes.error : exitCodes.ok;
  const errors = isInvalid ? ['Transition failed: terminated', 'Some of the planned actions can never run'] : [];
  const result = resultOf(options, prepared, [...errors, ...(isInvalid ? cycles.map(cycleText) : [])]);
  const text = options.xml ? xmlOf(options, result, requestLine(argv), code) : textOf(options, result);
  for (const [file, content] of filesOf(options, prepared, text)) {
    const written = write(file, content);
    if (!written.ok) return refuse(terminal, written.problem, options, argv);
  }
  if (options.outputTo === undefined) terminal.out(text);
  if (!options.xml) for (const line of result.errors) terminal.error(`${line}\n`);
  return code;
}

function resultOf(
  options: CrmSimulateOptions,
  prepared: PreparedSimulation,
  errors: readonly string[],
): SimulationResult {
  // `original` is the CIB before the requested events, and `environment` gives the scheduler the time and a hash
  // function. `failures` are the `--op-fail` arguments.
  const { original, environment, simulation, failures } = prepared;
  // `played` is the result of carrying out the transition in the simulation, and `after` the state that follows.
  const { report: found, applied: played, after, decision } = simulation;
  return {
    before: readClusterState(original, environment),
    scores: scoresOf(options, prepared),
    actions: inOrderOfPriority(decision.cluster, found.actions),
    transition: underRecordedNames(decision.cluster, found.transition),
    // The actions that `--op-fail` made fail, numbered from 1 as in the transition graph.
    failed: played.failed.map((step) => ({
      id: decision.transition.indexOf(step) + 1,
      rc: failures.find((candidate) => candidate.task === step.task && candidate.node === step.node?.name)?.rc ?? 1,
    })),
    after,
    errors,
  };
}

/**
 * Names an instance of an anonymous clone as the node's history does. It keeps its number only if it has no history
 * there.
 */
function underRecordedNames({ cib }: ClusterState, transition: readonly TransitionEntry[]): TransitionEntry[] {
  const recorded = new Set(
    cib.status.nodes.flatMap(({ id, uname, history }) => history.map((candidate) => `${candidate.id} ${uname ?? id}`)),
  );
  return transition.map((entry) => {
    // A pseudo action only orders other actions, and runs no agent.
    if ('pseudo' in entry || entry.instance === undefined || !recorded.has(`${entry.resource} ${entry.node}`))
      return entry;
    const { instance: _, ...rest } = entry;
    return rest;
  });
}

/** Sorts fencing first, and then the resources by descending priority. */
function inOrderOfPriority({ resourceById }: ClusterState, actions: readonly ActionEntry[]): ActionEntry[] {
  const priorityOf = ({ action, instance, resource = '' }: ActionEntry): number => {
    const known = resourceById.get(instance ?? resource);
    return action === 'fence' || known === undefined ? Number.POSITIVE_INFINITY : topmost(known).options.priority;
  };
  const ranked = actions.map((entry) => ({ entry, priority: priorityOf(entry) }));
  return ranked
    .sort((first, other) => (first.priority === other.priority ? 0 : other.priority - first.priority))
    .map(({ entry }) => entry);
}

const topmost = (resource: Resource): Resource => (resource.parent === undefined ? resource : topmost(resource.parent));

function scoresOf({ show }: CrmSimulateOptions, { simulation: { decision } }: PreparedSimulation): ScoreLine[] {
  if (!show.scores && !show.utilization) return [];
  return [
    ...(show.utilization ? capacityLines(decision, 'Original') : []),
    ...scoreLines(decision, show),
    ...(show.utilization ? capacityLines(decision, 'Remaining') : []),
  ];
}

function cycleText({ actions, dropConstraint }: OrderCycle): string {
  const advice =
    dropConstraint === undefined
      ? '; none of them will run'
      : `; none of them will run until the constraint ${dropConstraint} is removed or made kind=Optional`;
  return `These actions form an ordering cycle: ${actions.join(', ')}${advice}`;
}

/** Returns the path and contents of every file that the options ask for. */
function filesOf(options: CrmSimulateOptions, prepared: PreparedSimulation, text: string): [string, string][] {
  const { save, input, inPlace, outputTo } = options;
  const { cib, simulation } = prepared;
  const { decision, applied: played } = simulation;
  const files: [string | undefined, () => string][] = [
    [save.input, () => printCib(cib)],
    [save.graph, () => graphXml(decision)],
    [save.dot, () => graphDot(decision)],
    [save.output, () => printCib(played.cib)],
    [inPlace && input?.kind === 'file' ? input.file : undefined, () => printCib(played.cib)],
    [outputTo, () => text],
  ];
  return files.flatMap(([file, content]) => (file === undefined ? [] : [[file, content()] as [string, string]]));
}

function write(file: string, content: string): Result<void> {
  try {
    // A saved CIB or graph has the parameters of the resources in clear text.
    outputDurably(file, content, 0o600);
    return success(undefined);
  } catch (error) {
    const reason = error instanceof Error && 'code' in error ? String(error.code) : String(error);
    return failure('simulate-output-unwritable', { file, reason });
  }
}

function refuse(
  terminal: Terminal,
  problem: Problem,
  options: CrmSimulateOptions | undefined,
  argv: readonly string[],
): number {
  const code = exitCodeOf(problem);
  if (options?.xml) terminal.out(resultXml(requestLine(argv), [], code, [describe(problem).what]));
  else printProblem(terminal, 'crm_simulate', problem);
  return code;
}

const requestLine = (argv: readonly string[]): string => ['crm_simulate', ...argv].join(' ');
