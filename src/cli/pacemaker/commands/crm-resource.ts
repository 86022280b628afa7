/**
 * `crm_resource`, Pacemaker's command for querying and changing resources. One option selects the task, such as
 * `--move`, and the others modify it, such as `--node`. This file checks that they fit together,
 * and calls the task. Most tasks are in the `resource-*.ts` files of this folder.
 *
 * A `ClusterView` has the CIB in three forms: `tree` is the editable XML, `clusterState` is the scheduler's model, and
 * `view` is the status as `crm_mon` shows it.
 */
import { type ClusterView, findResource, readCluster } from '../../../admin/cluster-view.ts';
import { selectedIntervalMs } from '../../../admin/failures.ts';
import { findNode } from '../../../admin/nodes.ts';
import { parseMilliseconds } from '../../../core/base/duration.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call, CrmCommand } from '../../common/pacemaker/command.ts';
import { type AgentOption, callAgent, mistakeInOptions, validateNamedAgent } from './agent-call.ts';
import { exclusiveOptions, repeatedOption, usageError } from './argument-checks.ts';
import { printAgentInformation } from './resource-agents.ts';
import { runCleanup } from './resource-cleanup.ts';
import { printConstraints } from './resource-constraints.ts';
import { printDigests } from './resource-digests.ts';
import { deleteProperty, deleteResource, printProperty, setProperty } from './resource-element.ts';
import { listIds, listOperations, listResources, locate, printConfiguration, printWhy } from './resource-listing.ts';
import { optionTable } from './resource-option-table.ts';
import { resourceElement, runDeleteParameter, runGetParameter, runSetParameter } from './resource-options.ts';
import { runBan, runClear, runClearExpired, runMove } from './resource-placement.ts';
import { runRestart, runWait } from './resource-restart.ts';

type ExitCode = number | Promise<number>;

interface Task {
  /** Runs the task when no resource is named. A task without this function requires `--resource`. */
  readonly forAll?: (call: Call, cluster: ClusterView) => ExitCode;
  /** `value` is the value of the option that selected the task. */
  readonly forResource?: (call: Call, cluster: ClusterView, id: string, value: string) => ExitCode;
  /** The modifiers that the task reads. */
  readonly modifiers?: readonly string[];
  /** The task changes the cluster, so a modifier that it would ignore is an error instead of a warning. */
  readonly changesCluster?: true;
  /** The task accepts `NAME=VALUE` arguments that override the resource's parameters. */
  readonly takesOverrides?: true;
  /** The task also runs for an ID that is no resource of the cluster. */
  readonly acceptsAnyId?: true;
}

/** The options that describe a resource which is not configured. */
const agentOptions = ['class', 'provider', 'agent', 'option'];
/** The options that apply to some tasks only. */
const modifiers = [
  'node',
  'parameter-value',
  'meta',
  'utilization',
  'promoted',
  'lifetime',
  'timeout',
  'expired',
  'element',
  'set-name',
  'nvpair',
  ...agentOptions,
];
/** Tasks that need no CIB. `printAgentInformation` runs them. */
const agentQueries = [
  'list-options',
  'list-agents',
  'list-standards',
  'list-ocf-providers',
  'list-ocf-alternatives',
  'show-metadata',
];

const operationHistory: Task = {
  forAll: (call, cluster) => listOperations(call, cluster, undefined),
  forResource: listOperations,
  modifiers: ['node'],
};

/** Builds `--cleanup`, or with `reprobe` `--refresh`, which also checks again where the resources run. */
const cleanupTask = (reprobe: boolean): Task => ({
  forAll: (call, cluster) => runCleanup(call, cluster, undefined, reprobe),
  forResource: (call, cluster, id) => runCleanup(call, cluster, id, reprobe),
  modifiers: ['node'],
  changesCluster: true,
});

/** Builds a task that runs the resource's agent directly on this node, bypassing the cluster. */
const agentTask = (option: AgentOption): Task => ({
  forResource: (call, cluster, id) => callAgent(call, cluster, id, option),
  modifiers: option === 'validate' ? ['timeout', ...agentOptions] : ['timeout'],
  changesCluster: true,
  takesOverrides: true,
});

const tasks: Readonly<Record<string, Task>> = {
  list: { forAll: listResources },
  'list-raw': { forAll: listIds },
  'list-operations': operationHistory,
  'list-all-operations': operationHistory,
  why: { forAll: (call, cluster) => printWhy(call, cluster, undefined), forResource: printWhy, modifiers: ['node'] },
  cleanup: cleanupTask(false),
  refresh: cleanupTask(true),
  wait: { forAll: runWait, modifiers: ['timeout'] },
  'get-parameter': { forResource: runGetParameter, modifiers: ['meta', 'utilization', 'node'] },
  'set-parameter': {
    forResource: runSetParameter,
    modifiers: ['meta', 'utilization', 'parameter-value', 'set-name', 'nvpair'],
    changesCluster: true,
  },
  'delete-parameter': {
    forResource: runDeleteParameter,
    modifiers: ['meta', 'utilization', 'set-name', 'nvpair'],
    changesCluster: true,
  },
  'get-property': { forResource: printProperty },
  'set-property': { forResource: setProperty, modifiers: ['parameter-value'], changesCluster: true },
  locate: { forResource: locate },
  'query-xml': { forResource: printConfiguration },
  'query-xml-raw': { forResource: printConfiguration },
  constraints: { forResource: printConstraints },
  stack: { forResource: printConstraints },
  move: { forResource: runMove, modifiers: ['node', 'promoted', 'lifetime'], changesCluster: true },
  ban: { forResource: runBan, modifiers: ['node', 'promoted', 'lifetime'], changesCluster: true },
  clear: { forResource: runClear, modifiers: ['node', 'promoted', 'expired'], changesCluster: true },
  delete: { forResource: deleteResource, acceptsAnyId: true, changesCluster: true },
  restart: { forResource: runRestart, modifiers: ['node', 'timeout'], changesCluster: true },
  'force-check': agentTask('force-check'),
  'force-start': agentTask('force-start'),
  'force-promote': agentTask('force-promote'),
  'force-stop': agentTask('force-stop'),
  'force-demote': agentTask('force-demote'),
  validate: agentTask('validate'),
  digests: { forResource: printDigests, modifiers: ['node', 'timeout'], takesOverrides: true },
};

/** The tasks that `--element` turns into others. */
const elementTasks: Readonly<Record<string, Task>> = {
  'get-parameter': { forResource: printProperty, modifiers: ['element'] },
  'set-parameter': { forResource: setProperty, modifiers: ['element', 'parameter-value'], changesCluster: true },
  'delete-parameter': { forResource: deleteProperty, modifiers: ['element'], changesCluster: true },
};

/** Returns the task that `--element` or `--expired` puts in place of the named one, if it does. */
function variantOf({ options }: Call, name: string): Task | undefined {
  if (name === 'clear' && options.has('expired'))
    return { ...tasks[name], forAll: runClearExpired, forResource: runClearExpired };
  return options.has('element') ? elementTasks[name] : undefined;
}

export const crmResource: CrmCommand = {
  summary: 'Query, move and change resources.',
  synopsis: '[COMMAND] [-r RESOURCE] [-N NODE]',
  examples: [
    ['Find out where a resource runs:', 'crm_resource -W -r web'],
    ['Move it away from its node for an hour:', 'crm_resource -M -r web -u PT1H'],
  ],
  optionTable,
  // `mistakeIn` decides for each task whether it takes arguments.
  takesWords: () => true,
  async run(call) {
    const refused = optionTable.find(({ long, help }) => call.options.has(long) && help.startsWith('not supported'));
    if (refused !== undefined) {
      call.printError(`${call.name}: --${refused.long} is ${refused.help}`);
      return exitCodes.unimplemented;
    }
    // Of several queries the last one counts, as in Pacemaker.
    const selected = call.options.order.findLast(({ long }) => Object.hasOwn(tasks, long)) ?? {
      long: 'list',
      value: '',
    };
    const task = variantOf(call, selected.long) ?? tasks[selected.long]!;
    const mistake = mistakeIn(call, selected.long, task);
    if (mistake !== undefined) return usageError(call, mistake);
    for (const option of unusedModifiers(call, task)) call.warn(`--${option} has no effect with --${selected.long}`);
    if (selected.long === 'validate' && call.options.has(...agentOptions)) return validateNamedAgent(call);
    // `printAgentInformation` returns undefined unless one of `agentQueries` was given.
    return (await printAgentInformation(call)) ?? runTask(call, task, selected.value);
  },
};

const unusedModifiers = ({ options }: Call, task: Task): readonly string[] =>
  modifiers.filter((option) => options.has(option) && !task.modifiers?.includes(option));

/** Returns why the command line must be refused, if it must. */
function mistakeIn(call: Call, taskName: string, task: Task): string | undefined {
  const { options } = call;
  const surplus = options.words.find((word) => !task.takesOverrides || !/^[^=]+=/.test(word));
  if (surplus !== undefined) return `Unexpected argument "${surplus}"`;
  const timeout = options.get('timeout');
  if (timeout !== undefined && parseMilliseconds(timeout) === undefined)
    return `"${timeout}" is not a timeout. Give a number of seconds, or a time such as 2min`;
  if (selectedIntervalMs(options.get('interval')) === undefined)
    return `"${options.get('interval')}" is not an interval. Give a number of seconds, or a time such as 2min`;
  if (options.has('expired') && taskName !== 'clear') return '--expired requires --clear or -U';
  const [unused] = unusedModifiers(call, task);
  if (task.changesCluster && unused !== undefined) return `--${unused} cannot be used with --${taskName}`;
  const taskNames = Object.keys(tasks);
  const requestsChange = taskNames.some((name) => options.has(name) && tasks[name]?.changesCluster);
  if (options.has('resource') && options.has(...agentOptions))
    return '--resource cannot be used with --class, --provider, --agent or --option';
  return (
    mistakeInOptions(call) ??
    repeatedOption(call, ['resource', ...modifiers.filter((name) => name !== 'option'), ...taskNames]) ??
    exclusiveOptions(call, ['meta', 'utilization', 'element']) ??
    (requestsChange ? exclusiveOptions(call, [...taskNames, ...agentQueries]) : undefined)
  );
}

async function runTask(call: Call, task: Task, value: string): Promise<number> {
  const id = call.options.get('resource');
  if (id === undefined && task.forAll === undefined) return usageError(call, 'Name the resource with -r');
  // The tasks need the status section, so the stored CIB of a stopped node is not used.
  const source = await call.openRunning();
  const cluster = source.ok ? await readCluster(source.value) : source;
  if (!cluster.ok) return call.failWithProblem(cluster.problem);
  if (id !== undefined && !task.acceptsAnyId && findResource(cluster.value.view.resources, id) === undefined)
    return reportNotFound(call, 'Resource', id);
  const node = call.options.get('node');
  if (node !== undefined && findNode(cluster.value.tree.cib, node) === undefined)
    return reportNotFound(call, 'Node', node);
  if (id === undefined || task.forResource === undefined) return task.forAll!(call, cluster.value);
  const mismatch = typeMismatch(call, cluster.value, id);
  return mismatch === undefined ? task.forResource(call, cluster.value, id, value) : usageError(call, mismatch);
}

function reportNotFound(call: Call, kind: 'Resource' | 'Node', name: string): number {
  call.printError(`${call.name}: ${kind} '${name}' not found`);
  call.printError('Error performing operation: No such object');
  return exitCodes['no-such-object'];
}

/** `master` is the old element name for a promotable clone, so either name matches either element. */
function typeMismatch({ options }: Call, cluster: ClusterView, id: string): string | undefined {
  const [expected, actual] = [options.get('resource-type'), resourceElement(cluster, id)?.name].map((kind) =>
    kind?.toLowerCase().replace(/^master$/, 'clone'),
  );
  return expected === undefined || actual === undefined || expected === actual
    ? undefined
    : `${id} is a ${actual}, not a ${expected}`;
}
