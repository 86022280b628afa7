/**
 * `crm_resource`, Pacemaker's command for querying and changing resources. One option selects the task, such as
 * `--move`, and the others modify it, such as `--node`. This file declares both kinds, checks that they fit together,
 * and calls the task. Most tasks are in the `resource-*.ts` files of this folder.
 *
 * A `ClusterView` has the CIB in three forms: `tree` is the editable XML, `clusterState` is the scheduler's model, and
 * `view` is the status as `crm_mon` shows it. An option with `withoutEffect` is accepted only for compatibility.
 */
import { ensureSection, walk } from '../../../admin/cib-session.ts';
import { type ClusterView, findResource, readCluster } from '../../../admin/cluster-view.ts';
import { findNode } from '../../../admin/nodes.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { type OptionTable, oneOf } from '../../common/options.ts';
import { type Call, type CrmCommand, parseMilliseconds, withoutEffect } from '../../common/pacemaker/command.ts';
import { commitEditedTree } from '../../common/pacemaker/commit.ts';
import { type AgentOption, callAgent, mistakeInOptions, validateNamedAgent } from './agent-call.ts';
import { exclusiveOptions, repeatedOption, usageError } from './argument-checks.ts';
import { isRefused } from './cibadmin.ts';
import { cleanUpFailures } from './crm-failcount.ts';
import { printAgentInformation } from './resource-agents.ts';
import { printConstraints } from './resource-constraints.ts';
import { printDigests } from './resource-digests.ts';
import { listIds, listOperations, listResources, locate, printConfiguration, printWhy } from './resource-listing.ts';
import { resourceElement, runDeleteParameter, runGetParameter, runSetParameter } from './resource-options.ts';
import { requestedNode, runBan, runClear, runClearExpired, runMove } from './resource-placement.ts';
import { runRestart, runWait } from './resource-restart.ts';

const optionTable: OptionTable = [
  { long: 'list', short: 'L', help: 'list all resources and their state (the default)' },
  { long: 'list-raw', short: 'l', help: 'list only the IDs; clone instances have their numbers' },
  { long: 'list-operations', short: 'O', help: 'list the operation history, on all nodes or on -N NODE' },
  { long: 'list-all-operations', short: 'o', help: 'same as --list-operations' },
  { long: 'query-xml', short: 'q', help: 'print the configuration of a resource' },
  { long: 'query-xml-raw', short: 'w', help: 'same as --query-xml' },
  { long: 'locate', short: 'W', help: 'print where a resource runs' },
  { long: 'constraints', short: 'a', help: 'print the constraints that place a resource' },
  { long: 'stack', short: 'A', help: 'same as --constraints' },
  { long: 'why', short: 'Y', help: 'explain why resources are running or stopped' },
  { long: 'get-parameter', short: 'g', value: 'NAME', help: 'print a parameter (see -m and -z)' },
  { long: 'set-parameter', short: 'p', value: 'NAME', help: 'set a parameter to -v VALUE' },
  { long: 'delete-parameter', short: 'd', value: 'NAME', help: 'delete a parameter' },
  {
    long: 'get-property',
    short: 'G',
    value: 'NAME',
    help: 'print an XML attribute of the resource, such as class or type',
  },
  { long: 'set-property', short: 'S', value: 'NAME', help: 'set an XML attribute of the resource to -v VALUE' },
  { long: 'move', short: 'M', help: 'move a resource to -N NODE, or away from its current node' },
  { long: 'ban', short: 'B', help: 'keep a resource off -N NODE, or off its current node' },
  { long: 'clear', short: 'U', help: 'remove the constraints that -M and -B have added' },
  { long: 'cleanup', short: 'C', help: 'clear failures' },
  { long: 'refresh', short: 'R', help: 'clear failures, and probe the resources again' },
  { long: 'delete', short: 'D', help: 'delete a resource from the configuration' },
  { long: 'force-check', value: 'LEVEL', valueIsOptional: true, help: "run the agent's monitor action on this node" },
  { long: 'force-start', help: 'start a resource on this node, bypassing the cluster; refused if the peer may run it' },
  { long: 'force-stop', help: 'stop a resource on this node, bypassing the cluster' },
  { long: 'force-promote', help: 'promote a resource on this node, bypassing the cluster' },
  { long: 'force-demote', help: 'demote a resource on this node, bypassing the cluster' },
  { long: 'digests', help: 'print the parameter digests on -N NODE; NAME=VALUE arguments override parameters' },
  {
    long: 'validate',
    value: 'LEVEL',
    valueIsOptional: true,
    help: "run the agent's validate-all action on this node, for -r or for --class and --agent",
  },
  { long: 'restart', help: 'stop a resource and start it again' },
  { long: 'wait', help: 'wait until the cluster has settled' },
  {
    long: 'list-agents',
    value: 'SPEC',
    help: 'list the agents of ocf, ocf:PROVIDER, lsb, service, systemd or stonith',
  },
  {
    long: 'list-options',
    value: 'KIND',
    check: oneOf('primitive', 'fencing'),
    help: 'describe the meta attributes (primitive) or the parameters of every fence device (fencing)',
  },
  {
    long: 'all',
    onlyWith: ['list-options'],
    help: 'with --list-options: also list other names and options without effect',
  },
  { long: 'list-standards', help: 'list the agent classes' },
  { long: 'list-ocf-providers', value: 'AGENT', valueIsOptional: true, help: 'list the OCF providers' },
  { long: 'list-ocf-alternatives', value: 'AGENT', help: 'list the providers of an agent' },
  { long: 'show-metadata', value: 'AGENT', help: 'print the metadata of an agent' },
  { long: 'resource', short: 'r', value: 'RESOURCE', help: 'the resource to act on' },
  { long: 'node', short: 'NH', aliases: ['host-uname'], value: 'NODE', help: 'the node to act on' },
  { long: 'parameter-value', short: 'v', value: 'VALUE', help: 'with -p, -S: the new value' },
  { long: 'meta', short: 'm', help: 'with -g, -p, -d: use meta attributes' },
  { long: 'utilization', short: 'z', help: 'with -g, -p, -d: use utilization attributes' },
  { long: 'promoted', aliases: ['master'], help: 'with -M, -B, -U: apply only to the promoted role' },
  {
    long: 'lifetime',
    short: 'u',
    value: 'DURATION',
    help: 'with -M, -B: let the constraint expire after this time, such as PT1H',
  },
  { long: 'timeout', short: 'T', value: 'TIME', help: 'with --wait, --restart, --force-*: give up after this time' },
  { long: 'force', short: 'f', help: 'with -M: also ban the current node; with -p, -d: skip the checks' },
  {
    long: 'expired',
    short: 'e',
    help: 'with -U: remove only constraints whose lifetime has ended; -r is then optional',
  },
  { long: 'class', value: 'CLASS', help: 'with --validate: the class of the agent, such as ocf' },
  { long: 'provider', value: 'PROVIDER', help: 'with --validate: the provider of an OCF agent' },
  { long: 'agent', value: 'AGENT', help: 'with --validate: the type of the agent' },
  {
    long: 'option',
    value: 'NAME=VALUE',
    isRepeatable: true,
    help: 'with --validate --agent: a parameter; may be repeated',
  },
  {
    long: 'verbose',
    short: 'V',
    isRepeatable: true,
    help: "with --force-*, --validate: show the agent's debug messages; twice, also its trace",
  },
  { long: 'quiet', short: 'Q', help: 'print less' },
  {
    long: 'resource-type',
    short: 't',
    value: 'KIND',
    help: 'with -D, -S: refuse unless the resource is a primitive, group or clone as given',
  },
  { long: 'recursive', ...withoutEffect },
  { long: 'operation', short: 'n', value: 'OPERATION', ...withoutEffect },
  { long: 'interval', short: 'I', value: 'TIME', ...withoutEffect },
];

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
  'get-parameter': { forResource: runGetParameter, modifiers: ['meta', 'utilization'] },
  'set-parameter': {
    forResource: runSetParameter,
    modifiers: ['meta', 'utilization', 'parameter-value'],
    changesCluster: true,
  },
  'delete-parameter': { forResource: runDeleteParameter, modifiers: ['meta', 'utilization'], changesCluster: true },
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
  delete: { forResource: deleteResource, changesCluster: true },
  restart: { forResource: runRestart, modifiers: ['node', 'timeout'], changesCluster: true },
  'force-check': agentTask('force-check'),
  'force-start': agentTask('force-start'),
  'force-promote': agentTask('force-promote'),
  'force-stop': agentTask('force-stop'),
  'force-demote': agentTask('force-demote'),
  validate: agentTask('validate'),
  digests: { forResource: printDigests, modifiers: ['node', 'timeout'], takesOverrides: true },
};

const clearExpired: Task = { ...tasks['clear'], forAll: runClearExpired, forResource: runClearExpired };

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
    // Of several queries the last one counts, as in Pacemaker.
    const selected = call.options.order.findLast(({ long }) => Object.hasOwn(tasks, long)) ?? {
      long: 'list',
      value: '',
    };
    const isExpiry = selected.long === 'clear' && call.options.has('expired');
    const task = isExpiry ? clearExpired : tasks[selected.long]!;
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
  const [unused] = unusedModifiers(call, task);
  if (task.changesCluster && unused !== undefined) return `--${unused} cannot be used with --${taskName}`;
  const taskNames = Object.keys(tasks);
  const requestsChange = taskNames.some((name) => options.has(name) && tasks[name]?.changesCluster);
  if (options.has('resource') && options.has(...agentOptions))
    return '--resource cannot be used with --class, --provider, --agent or --option';
  return (
    mistakeInOptions(call) ??
    repeatedOption(call, ['resource', ...modifiers.filter((name) => name !== 'option'), ...taskNames]) ??
    exclusiveOptions(call, ['meta', 'utilization']) ??
    (requestsChange ? exclusiveOptions(call, [...taskNames, ...agentQueries]) : undefined)
  );
}

async function runTask(call: Call, task: Task, value: string): Promise<number> {
  const id = call.options.get('resource');
  if (id === undefined && task.forAll === undefined) return usageError(call, 'Must supply a resource id with -r');
  // The tasks need the status section, so the stored CIB of a stopped node is not used.
  const source = await call.openRunning();
  const cluster = source.ok ? await readCluster(source.value) : source;
  if (!cluster.ok) return call.failWithProblem(cluster.problem);
  if (id !== undefined && findResource(cluster.value.view.resources, id) === undefined)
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
  return expected === undefined || expected === actual ? undefined : `${id} is a ${actual}, not a ${expected}`;
}

function printProperty(call: Call, cluster: ClusterView, id: string, name: string): number {
  const value = resourceElement(cluster, id)?.attributes[name];
  if (value === undefined) return call.fail(exitCodes['no-such-object']);
  call.print(value);
  return exitCodes.ok;
}

function setProperty(call: Call, cluster: ClusterView, id: string, name: string): ExitCode {
  const value = call.options.get('parameter-value');
  if (value === undefined) return call.fail(exitCodes.usage);
  resourceElement(cluster, id)!.attributes[name] = value;
  return commitIfValid(call, cluster);
}

function deleteResource(call: Call, cluster: ClusterView, id: string): ExitCode {
  const resources = [...walk(ensureSection(cluster.tree.root, 'resources'))];
  const found = resources.find(({ at: element }) => element.attributes['id'] === id);
  // A clone instance such as `db:0` has no element of its own.
  if (found?.parent === undefined) return reportNotFound(call, 'Resource', id);
  found.parent.children.splice(found.parent.children.indexOf(found.at), 1);
  return commitIfValid(call, cluster);
}

/** Refuses an edit that breaks the configuration, such as the deletion of a resource that a constraint still names. */
function commitIfValid(call: Call, { tree }: ClusterView): ExitCode {
  const parsed = parseCib(writeXml(tree.root));
  return !parsed.ok || isRefused(parsed.value) ? call.fail(exitCodes.configuration) : commitEditedTree(call, tree);
}

async function runCleanup(call: Call, cluster: ClusterView, id: string | undefined, reprobe: boolean): Promise<number> {
  // This is the node of `--node`, spelled as in the CIB. Without that option, all nodes are cleaned up.
  const node = requestedNode(call, cluster);
  const selection = { resource: id, node: node === undefined ? undefined : findNode(cluster.tree.cib, node) };
  const code = await cleanUpFailures(call, cluster.tree, selection, { reprobe });
  if (code !== exitCodes.ok) return code;
  const nodeNames = node === undefined ? cluster.view.nodes.map(({ name }) => name) : [node];
  if (id === undefined) call.print(`Cleaned up all resources on ${node ?? 'all nodes'}`);
  else for (const name of nodeNames) call.print(`Cleaned up ${id} on ${name}`);
  return code;
}
