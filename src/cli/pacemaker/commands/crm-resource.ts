/** `crm_resource`: what resources there are, where they run, and what an administrator or an agent wants of them. */
import { setTimeout as pause } from 'node:timers/promises';
import { commitTree, ensureSection, walk } from '../../../admin/cib-session.ts';
import { type ClusterView, findResource, readCluster } from '../../../admin/cluster-view.ts';
import type { Result } from '../../../core/base/result.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { simulate } from '../../../core/scheduler/simulate.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { OptionTable } from '../../common/options.ts';
import { type Call, type CrmCommand, parseMilliseconds } from '../../common/pacemaker/command.ts';
import { isRefused } from './cibadmin.ts';
import { callAgent, forceOnThisNode, printAgentInformation } from './resource-agents.ts';
import { printConstraints } from './resource-constraints.ts';
import { printDigests } from './resource-digests.ts';
import { listIds, listOperations, listResources, locate, printConfiguration, printWhy } from './resource-listing.ts';
import { deleteOption, printOption, resourceElement, setOption } from './resource-options.ts';
import { banResource, clearResource, moveResource } from './resource-placement.ts';
import { forgetFailures } from './shortcuts.ts';

const optionTable: OptionTable = [
  { long: 'list', short: 'L', help: 'all resources and their state (unless told otherwise)' },
  { long: 'list-raw', short: 'l', help: 'ids alone, instances with their numbers' },
  { long: 'list-operations', short: 'O', help: 'what was done with resources, on all nodes or on -N NODE' },
  { long: 'list-all-operations', short: 'o', help: 'the same' },
  { long: 'query-xml', short: 'q', help: 'the configuration of a resource' },
  { long: 'query-xml-raw', short: 'w', help: 'the same' },
  { long: 'locate', short: 'W', help: 'where it runs' },
  { long: 'constraints', short: 'a', help: 'what places it' },
  { long: 'stack', short: 'A', help: 'the same' },
  { long: 'why', short: 'Y', help: 'why resources run or do not' },
  { long: 'get-parameter', short: 'g', value: 'NAME', help: 'print a parameter (see -m, -z)' },
  { long: 'set-parameter', short: 'p', value: 'NAME', help: 'set it to -v VALUE' },
  { long: 'delete-parameter', short: 'd', value: 'NAME', help: 'take it away' },
  { long: 'get-property', short: 'G', value: 'NAME', help: 'print class, type or another attribute of the element' },
  { long: 'set-property', short: 'S', value: 'NAME', help: 'set it to -v VALUE' },
  { long: 'move', short: 'M', help: 'to -N NODE, or away from where it is' },
  { long: 'ban', short: 'B', help: 'never on -N NODE, or where it is now' },
  { long: 'clear', short: 'U', help: 'forget what -M and -B have said' },
  { long: 'cleanup', short: 'C', help: 'forget failures' },
  { long: 'refresh', short: 'R', help: 'the same, and ask its agents anew whether it runs' },
  { long: 'delete', short: 'D', help: 'take it out of the configuration' },
  { long: 'force-check', value: 'LEVEL', valueIsOptional: true, help: 'call its agent here: does it run?' },
  { long: 'force-start', help: 'call its agent here, past the cluster; refused where another node has it' },
  { long: 'force-stop', help: 'the same, to stop it' },
  { long: 'force-promote', help: 'the same, to promote it' },
  { long: 'force-demote', help: 'the same, to demote it' },
  { long: 'digests', help: 'hashes of its parameters on -N NODE; NAME=VALUE behind it: as they would be' },
  { long: 'validate', help: 'call its agent here: are the parameters right?' },
  { long: 'restart', help: 'stop it, and start it again' },
  { long: 'wait', help: 'until nothing is left to be done' },
  { long: 'list-agents', value: 'SPEC', help: 'agents of ocf, ocf:PROVIDER, lsb, service or stonith' },
  { long: 'list-standards', help: 'the classes of agents' },
  { long: 'list-ocf-providers', value: 'AGENT', valueIsOptional: true, help: 'who makes OCF agents' },
  { long: 'list-ocf-alternatives', value: 'AGENT', help: 'who has an agent of that name' },
  { long: 'show-metadata', value: 'AGENT', help: 'what an agent says of itself' },
  { long: 'resource', short: 'r', value: 'RESOURCE', help: 'the resource that is meant' },
  { long: 'node', short: 'NH', aliases: ['host-uname'], value: 'NODE', help: 'the node that is meant' },
  { long: 'parameter-value', short: 'v', value: 'VALUE', help: 'for -p and -S' },
  { long: 'meta', short: 'm', help: 'with -g, -p, -d: meta attributes' },
  { long: 'utilization', short: 'z', help: 'with -g, -p, -d: what it needs of a node' },
  { long: 'promoted', aliases: ['master'], help: 'with -M, -B, -U: only the promoted role' },
  { long: 'lifetime', short: 'u', value: 'DURATION', help: 'with -M, -B: for so long, such as PT1H' },
  { long: 'timeout', short: 'T', value: 'TIME', help: 'with --wait, --restart: at most so long' },
  { long: 'force', short: 'f', help: 'with -M: also away from where it is' },
  { long: 'quiet', short: 'Q', help: 'say less' },
  { long: 'resource-type', short: 't', value: 'KIND', help: 'accepted' },
  { long: 'recursive', help: 'accepted' },
  { long: 'operation', short: 'n', value: 'OPERATION', help: 'accepted' },
  { long: 'interval', short: 'I', value: 'TIME', help: 'accepted' },
];

type Answer = number | Promise<number>;

interface Task {
  readonly all?: (call: Call, cluster: ClusterView) => Answer;
  readonly one?: (call: Call, cluster: ClusterView, id: string, value: string) => Answer;
}

const operations: Task = {
  all: (call, cluster) => listOperations(call, cluster, undefined),
  one: (call, cluster, id) => listOperations(call, cluster, id),
};
const cleaning: Task = { all: (call, cluster) => cleanUp(call, cluster, undefined), one: cleanUp };

/** Of several the last one counts. What has nothing for `all` needs a resource. */
const tasks: Readonly<Record<string, Task>> = {
  list: { all: listResources },
  'list-raw': { all: listIds },
  'list-operations': operations,
  'list-all-operations': operations,
  why: {
    all: (call, cluster) => printWhy(call, cluster, undefined),
    one: (call, cluster, id) => printWhy(call, cluster, id),
  },
  cleanup: cleaning,
  refresh: cleaning,
  wait: { all: (call) => waitUntilDone(call) },
  'get-parameter': { one: printOption },
  'set-parameter': { one: setOption },
  'delete-parameter': { one: deleteOption },
  'get-property': { one: tellProperty },
  'set-property': { one: setProperty },
  locate: { one: locate },
  'query-xml': { one: printConfiguration },
  'query-xml-raw': { one: printConfiguration },
  constraints: { one: printConstraints },
  stack: { one: printConstraints },
  move: { one: moveResource },
  ban: { one: banResource },
  clear: { one: clearResource },
  delete: { one: deleteResource },
  restart: { one: restart },
  'force-check': { one: (call, cluster, id) => callAgent(call, cluster, id, 'monitor', 'force-check') },
  'force-start': { one: (call, cluster, id) => forceOnThisNode(call, cluster, id, 'start') },
  'force-promote': { one: (call, cluster, id) => forceOnThisNode(call, cluster, id, 'promote') },
  'force-stop': { one: (call, cluster, id) => callAgent(call, cluster, id, 'stop', 'force-stop') },
  'force-demote': { one: (call, cluster, id) => callAgent(call, cluster, id, 'demote', 'force-demote') },
  digests: { one: printDigests },
  validate: { one: (call, cluster, id) => callAgent(call, cluster, id, 'validate-all', 'validate') },
};

export const crmResource: CrmCommand = {
  summary: 'Tells of resources, moves them, and changes what is wanted of them.',
  synopsis: '[COMMAND] [-r RESOURCE] [-N NODE]',
  examples: [
    ['Where does it run?', 'crm_resource -W -r web'],
    ['Away from here, for an hour:', 'crm_resource -M -r web -u PT1H'],
  ],
  optionTable,
  takesWords: (options) => options.has('digests'),
  async run(call) {
    const agents = await printAgentInformation(call);
    if (agents !== undefined) return agents;
    const id = call.options.get('resource');
    const asked = call.options.order.findLast(({ long }) => tasks[long] !== undefined);
    const task = tasks[asked?.long ?? 'list']!;
    if (id === undefined && task.all === undefined) {
      call.printError(`${call.name}: Must supply a resource id with -r`);
      return exitCodes.usage;
    }
    const cluster = await clusterNow(call);
    if (!cluster.ok) return call.failWithProblem(cluster.problem);
    if (id !== undefined && findResource(cluster.value.view.resources, id) === undefined) {
      call.printError(`${call.name}: Resource '${id}' not found`);
      call.printError('Error performing operation: No such object');
      return exitCodes['no-such-object'];
    }
    if (id === undefined || task.one === undefined) return task.all!(call, cluster.value);
    return task.one(call, cluster.value, id, asked?.value ?? '');
  },
};

async function clusterNow(call: Call): Promise<Result<ClusterView>> {
  const source = await call.openRunning();
  return source.ok ? readCluster(source.value) : source;
}

function tellProperty(call: Call, cluster: ClusterView, id: string, name: string): number {
  const value = resourceElement(cluster, id)?.attributes[name];
  if (value === undefined) return call.fail(exitCodes['no-such-object']);
  call.print(value);
  return exitCodes.ok;
}

async function setProperty(call: Call, cluster: ClusterView, id: string, name: string): Promise<number> {
  const value = call.options.get('parameter-value');
  if (value === undefined) return call.fail(exitCodes.usage);
  resourceElement(cluster, id)!.attributes[name] = value;
  const committed = await commitTree(cluster.tree, call);
  return committed.ok ? exitCodes.ok : call.failWithProblem(committed.problem);
}

async function deleteResource(call: Call, { tree }: ClusterView, id: string): Promise<number> {
  for (const { at, parent } of walk(ensureSection(tree.root, 'resources')))
    if (at.attributes['id'] === id) parent?.children.splice(parent.children.indexOf(at), 1);
  // Whatever still names it would make the configuration invalid.
  const parsed = parseCib(writeXml(tree.root));
  if (!parsed.ok || isRefused(parsed.value)) return call.fail(exitCodes.configuration);
  const committed = await commitTree(tree, call);
  return committed.ok ? exitCodes.ok : call.failWithProblem(committed.problem);
}

async function cleanUp(call: Call, { view }: ClusterView, id: string | undefined): Promise<number> {
  const isAsked = call.options.order.findLast(({ long }) => tasks[long] !== undefined)?.long === 'refresh';
  const code = await forgetFailures(call, id, isAsked);
  if (code !== exitCodes.ok) return code;
  const node = call.options.get('node');
  if (id === undefined) call.print(`Cleaned up all resources on ${node ?? 'all nodes'}`);
  else
    for (const name of node === undefined ? view.nodes.map((each) => each.name) : [node])
      call.print(`Cleaned up ${id} on ${name}`);
  return code;
}

const askAgainMs = 250;
const usualTimeoutMs = 3_600_000;

/** Until the policy would leave everything as it is. A file does not change by itself. */
async function waitUntilDone(call: Call, isDone = isSettled): Promise<number> {
  const untilMs = Date.now() + (parseMilliseconds(call.options.get('timeout') ?? '') ?? usualTimeoutMs);
  for (;;) {
    const cluster = await clusterNow(call);
    if (!cluster.ok) return call.failWithProblem(cluster.problem);
    if (isDone(cluster.value) || !cluster.value.tree.source.isLive) return exitCodes.ok;
    if (Date.now() >= untilMs) return call.fail(exitCodes.timeout);
    await pause(askAgainMs);
  }
}

function isSettled({ tree, facts }: ClusterView): boolean {
  const { report: answer } = simulate(tree.cib, facts.environment);
  return (
    answer.actions.every(({ blocked }) => blocked) && facts.primitives.every(({ pending }) => pending === undefined)
  );
}

async function restart(call: Call, _cluster: ClusterView, id: string): Promise<number> {
  const wanted = async (value: string | undefined): Promise<number> => {
    const cluster = await clusterNow(call);
    if (!cluster.ok) return call.failWithProblem(cluster.problem);
    const resource = resourceElement(cluster.value, id)!;
    const setId = `${id}-meta_attributes`;
    const sets = resource.children.filter(({ name }) => name === 'meta_attributes');
    for (const set of sets)
      set.children = set.children.filter(({ attributes }) => attributes['name'] !== 'target-role');
    if (value !== undefined) {
      const set = sets[0] ?? { name: 'meta_attributes', attributes: { id: setId }, children: [] };
      if (sets.length === 0) resource.children.push(set);
      const attributes = { id: `${set.attributes['id']}-target-role`, name: 'target-role', value };
      set.children.push({ name: 'nvpair', attributes, children: [] });
    }
    const committed = await commitTree(cluster.value.tree, call);
    return committed.ok ? exitCodes.ok : call.failWithProblem(committed.problem);
  };
  const before = await clusterNow(call);
  if (!before.ok) return call.failWithProblem(before.problem);
  const former = before.value.facts.resourceById.get(id)?.options.meta.get('target-role');
  if (findResource(before.value.view.resources, id)?.found.disabled) {
    call.printError(`${call.name}: ${id} is not running and so cannot be restarted`);
    return exitCodes.error;
  }
  const steps = [() => wanted('Stopped'), () => waitUntilDone(call), () => wanted(former), () => waitUntilDone(call)];
  for (const step of steps) {
    const code = await step();
    if (code !== exitCodes.ok) return code;
  }
  return exitCodes.ok;
}
