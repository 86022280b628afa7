/**
 * The options of `crm_resource` that run an agent on this machine, bypassing the cluster: `--force-start` and its
 * relatives, and `--validate`. The agent is that of a configured resource or, for `--validate`, the one that `--class`,
 * `--provider` and `--agent` name. pcs validates parameters in that way, and reads the XML output.
 */
// This runs a resource agent, whose service must outlive the command, so execa is not used.

import { spawnSync } from 'node:child_process';
import type { ClusterView } from '../../../admin/cluster-view.ts';
import { withoutInstanceNumber } from '../../../admin/resources.ts';
import { parseMilliseconds } from '../../../core/base/duration.ts';
import { maskText, secretsInValue } from '../../../core/base/secret.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { secretsInTree } from '../../../core/cib/secret.ts';
import { cibToTree } from '../../../core/cib/xml.ts';
import { type Clone, type Primitive, promoted, type Resource } from '../../../core/scheduler/model.ts';
import { ocfExitText } from '../../../core/scheduler/ocf-exit-text.ts';
import { directoriesFrom } from '../../../protocol/directories.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { type Call, featureSet } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import type { InstalledAgents } from '../../common/terminal.ts';
import { usageError } from './argument-checks.ts';
import { localNode } from './local-node.ts';
import { localAgents } from './resource-agents.ts';

/** The agent's action for each option. */
const actions = {
  'force-check': 'monitor',
  'force-start': 'start',
  'force-stop': 'stop',
  'force-promote': 'promote',
  'force-demote': 'demote',
  validate: 'validate-all',
} as const;

export type AgentOption = keyof typeof actions;
type Pairs = readonly (readonly [name: string, value: string])[];

interface Target {
  /** The ID of the resource, unless the agent was named on the command line. */
  readonly id?: string;
  readonly standard: string;
  readonly provider: string | undefined;
  readonly type: string;
  readonly parameters: Pairs;
  readonly meta: Pairs;
  /** The secrets of the whole CIB, any of which the agent may print. */
  readonly secrets?: readonly string[];
}

interface Outcome {
  /** An OCF exit code. */
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** The default timeout. It is generous, because slow services take longer than their metadata suggests. */
const agentTimeoutMs = 120_000;
const outputBytesMax = 64 << 20;
const basicEnvironment = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LANG: 'C' };

/** Splits `NAME=VALUE` arguments at their first `=`. */
export const pairsOf = (words: readonly string[]): Pairs =>
  words.map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)]);

/** Returns the `NAME=VALUE` arguments. The parser takes one that follows `--validate` for that option's value. */
const overridesOf = ({ options }: Call, option: AgentOption): Pairs =>
  pairsOf([...options.all(option), ...options.words].filter((word) => word.includes('=')));

/** Returns why the values of `--option` must be refused, if they must. It quotes none, as they may be passwords. */
export const mistakeInOptions = ({ options }: Call): string | undefined =>
  options.all('option').every((word) => /^[^=]+=/.test(word)) ? undefined : '--option takes NAME=VALUE';

/** Runs `--validate --class CLASS --agent TYPE`, which needs no cluster. */
export async function validateNamedAgent(call: Call): Promise<number> {
  const { options } = call;
  const [standard = '', provider, type = ''] = ['class', 'provider', 'agent'].map((name) => options.get(name));
  const agent = `${standard}:${provider ?? ''}:${type}`;
  if (standard === 'stonith') return usageError(call, `Use "stonith_admin --validate --agent ${type}" for ${agent}`);
  const installed = await localAgents(call);
  const isKnown =
    standard === 'ocf'
      ? installed.command(provider ?? '', type) !== undefined
      : provider === undefined && installed.metadata(standard, '', type) !== undefined;
  if (!isKnown) return usageError(call, `There is no agent ${agent} on this machine`);
  return runAgent(call, { standard, provider, type, parameters: pairsOf(options.all('option')), meta: [] }, 'validate');
}

/** Runs the agent of a configured resource, with the parameters that the cluster would give it on this node. */
export async function callAgent(call: Call, cluster: ClusterView, id: string, option: AgentOption): Promise<number> {
  const { primitives, nodes } = cluster.clusterState;
  const thisNode = await localNode(call);
  const instances = primitives.filter((each) => each.id === id || each.name === id || isCloneOf(each, id));
  const primitive = instances.find(({ active }) => active.some(({ node }) => node.name === thisNode)) ?? instances[0];
  if (primitive === undefined) {
    call.printError(`${call.name}: --${option} cannot be used with a group. Name its members one by one.`);
    return exitCodes.unimplemented;
  }
  if (primitive.fenceDevice) {
    call.printError(`${call.name}: ${id} is a fence device. To test it, run "stonith_admin --query ${id}".`);
    return exitCodes.unimplemented;
  }
  const danger = dangerOf(cluster, primitive, option, thisNode);
  if (danger !== undefined) {
    call.printError(`${call.name}: Refusing to ${actions[option]} ${id} here: ${danger}`);
    return call.fail(exitCodes.unsafe);
  }
  const { class: standard, provider, type } = primitive;
  const parameters = [...primitive.parametersOn(nodes.find(({ name }) => name === thisNode))];
  const clone = cloneOf(primitive);
  const meta = [...primitive.options.meta, ...cloneMeta(clone), ['on-node', thisNode] as const];
  const name = clone?.unique ? primitive.id : withoutInstanceNumber(primitive.id);
  const secrets = secretsInTree(cibToTree(cluster.tree.cib));
  return runAgent(call, { id: name, standard, provider, type, parameters, meta, secrets }, option);
}

const isCloneOf = ({ parent }: Primitive, id: string): boolean => parent?.kind === 'clone' && parent.id === id;

const cloneOf = ({ parent }: Resource): Clone | undefined =>
  parent === undefined || parent.kind === 'clone' ? parent : cloneOf(parent);

/** The meta attributes by which an agent recognizes that it runs in a clone, even if they are not configured. */
function cloneMeta(clone: Clone | undefined): Pairs {
  if (clone === undefined) return [];
  const { max, nodeMax, unique, notify, promotable, promotedMax, promotedNodeMax } = clone;
  const common = { 'clone-max': max, 'clone-node-max': nodeMax, 'globally-unique': unique, notify };
  const promotion = {
    ...{ 'promoted-max': promotedMax, 'promoted-node-max': promotedNodeMax },
    ...{ 'master-max': promotedMax, 'master-node-max': promotedNodeMax },
  };
  return Object.entries({ ...common, ...(promotable ? promotion : {}) }).map(([name, value]) => [name, String(value)]);
}

/** Returns why a start or promotion here could make the resource active on both nodes, if it could. */
function dangerOf(cluster: ClusterView, primitive: Primitive, option: AgentOption, here: string): string | undefined {
  if (option !== 'force-start' && option !== 'force-promote') return undefined;
  const { primitives, nodes } = cluster.clusterState;
  const clone = cloneOf(primitive);
  const isPromotion = option === 'force-promote' && clone !== undefined;
  // An anonymous clone with room for two instances is meant to run on both nodes.
  if (!isPromotion && clone !== undefined && !clone.unique && clone.max > 1) return undefined;
  const rivals = clone?.unique && !isPromotion ? [primitive] : primitives.filter(({ name }) => name === primitive.name);
  const elsewhere = rivals
    .flatMap(({ active }) => active)
    .filter(({ node }) => node.name !== here)
    .find(({ role, pending }) => !isPromotion || role === promoted || pending === 'promote');
  if (elsewhere !== undefined) return `it is ${isPromotion ? 'promoted' : 'running'} on ${elsewhere.node.name}`;
  // An `unclean` node is lost and not yet fenced, so it may still run anything.
  const unknown = nodes.find(({ name, unclean }) => name !== here && (unclean || isSilent(cluster, name)));
  if (unknown !== undefined) return `the state of ${unknown.name} is unknown`;
  // Until the probe has finished, it is unknown where the resource runs.
  return rivals.some(({ pending }) => pending === 'monitor') ? 'it is still being probed' : undefined;
}

/**
 * Returns true if the node has disappeared without shutting down. Without fencing it counts as offline, but it may
 * still be running.
 */
function isSilent({ tree: { cib, source } }: ClusterView, name: string): boolean {
  const state = cib.status.nodes.find(({ uname }) => uname === name)?.attributes;
  // A running cluster (`isLive`) has no status entry for a node that it has not yet seen.
  if (state === undefined) return source.isLive;
  // `expected` stays `member` until the node shuts down cleanly.
  return state['crmd'] !== 'online' && state['expected'] === 'member';
}

async function runAgent(call: Call, target: Target, option: AgentOption): Promise<number> {
  const installed = await localAgents(call);
  const timeoutMs = parseMilliseconds(call.options.get('timeout') ?? '') ?? agentTimeoutMs;
  const outcome =
    target.standard === 'ocf'
      ? runOcfAgent(call, installed, target, option, timeoutMs)
      : runService(call, installed, target, option, timeoutMs);
  const { id, standard, provider, type } = target;
  const agent = [standard, provider, type].filter((part) => part !== undefined).join(':');
  const code = outcome?.code ?? exitCodes['not-installed'];
  const given = [...target.parameters, ...overridesOf(call, option)].flatMap((pair) => secretsInValue(...pair));
  const masked = (text = ''): string => maskText(text, [...given, ...(target.secrets ?? [])]);
  const [stdout, stderr] = [masked(outcome?.stdout), masked(outcome?.stderr)];
  const reason = [...stderr.matchAll(/^ocf-exit-reason:(.*)$/gm)].at(-1)?.[1];
  const result = `${code} (${ocfExitText(code)}${reason === undefined ? '' : `: ${reason}`})`;
  const overrides = overridesOf(call, option).map(([name, value]) => element('override', { rsc: id, name, value }));
  const status = { code, message: ocfExitText(code), execution_code: 0, execution_message: 'complete', reason };
  call.print(
    `Operation ${option}${id === undefined ? '' : ` for ${id}`} (${agent}) returned ${result}\n${stdout}${stderr}`.trimEnd(),
    element('resource-agent-action', { action: option, class: standard, type, rsc: id, provider }, [
      element('overrides', {}, overrides),
      element('agent-status', status),
      ...commandElements({ code, stdout, stderr }),
    ]),
  );
  if (outcome === undefined) call.printError(`${call.name}: there is no agent ${agent} on this machine`);
  return code === exitCodes.ok ? code : call.fail(code);
}

/** Returns the `<command>` element with a program's output, or nothing if it printed none. */
export function commandElements({ code, stdout, stderr }: Outcome): RawElement[] {
  const outputs = Object.entries({ stdout, stderr })
    .filter(([, text]) => text !== '')
    // XML cannot hold control characters, such as those of coloured output.
    .map(([source, text]) => ({ ...element('output', { source }), text: text.replace(/[^\P{Cc}\n\t]/gu, '') }));
  return outputs.length === 0 ? [] : [element('command', { code }, outputs)];
}

/** Returns undefined if the agent is not installed. */
function runOcfAgent(
  call: Call,
  installed: InstalledAgents,
  { id = 'test', provider = '', type, parameters, meta }: Target,
  option: AgentOption,
  timeoutMs: number,
): Outcome | undefined {
  const command = installed.command(provider, type);
  if (command === undefined) return undefined;
  // The optional value of --force-check and --validate is the depth of the check.
  const level = /^[^=]+$/.exec(call.options.get(option) ?? '')?.[0];
  const verbosity = call.options.all('verbose').length;
  const variables = [
    ...meta.map(([name, value]) => [`CRM_meta_${name.replaceAll('-', '_')}`, value]),
    ['CRM_meta_timeout', String(timeoutMs)],
    // As in Pacemaker, the interval is 0, so an agent takes the monitor for a probe.
    ['CRM_meta_interval', '0'],
    ['crm_feature_set', featureSet],
    ...parameters,
    // `NAME=VALUE` arguments override the configured parameters.
    ...overridesOf(call, option),
  ];
  const environment = {
    ...installed.environment(directoriesFrom({}, call.terminal.environment)),
    OCF_ROOT: installed.ocfRoot,
    OCF_RA_VERSION_MAJOR: '1',
    OCF_RA_VERSION_MINOR: '1',
    OCF_RESOURCE_INSTANCE: id,
    OCF_RESOURCE_TYPE: type,
    OCF_RESOURCE_PROVIDER: provider,
    OCF_EXIT_REASON_PREFIX: 'ocf-exit-reason:',
    ...(level === undefined ? {} : { OCF_CHECK_LEVEL: level }),
    ...(verbosity > 0 ? { HA_debug: '1' } : {}),
    // Shell agents take a number as the file descriptor for their trace.
    ...(verbosity > 1 ? { OCF_TRACE_RA: '1', OCF_TRACE_FILE: '2' } : {}),
    ...Object.fromEntries(variables.map(([name, value]) => [`OCF_RESKEY_${name}`, value])),
  };
  return runProgram([...command, actions[option]], environment, timeoutMs);
}

/** Runs an init script or `systemctl`, and converts the result to an OCF code. Returns undefined if there is neither. */
function runService(
  call: Call,
  installed: InstalledAgents,
  { standard, type }: Target,
  option: AgentOption,
  timeoutMs: number,
): Outcome | undefined {
  if (standard === 'heartbeat')
    return { code: exitCodes.unimplemented, stdout: '', stderr: `Run /etc/ha.d/resource.d/${type} yourself.` };
  const service = installed.service(standard, type);
  if (service === undefined || installed.metadata(standard, '', type) === undefined) return undefined;
  // A service has no parameters that could be wrong, and no promoted role.
  if (option === 'validate') return { code: exitCodes.ok, stdout: '', stderr: '' };
  if (option === 'force-promote' || option === 'force-demote')
    return { code: exitCodes.unimplemented, stdout: '', stderr: '' };
  if (option === 'force-start') installed.allowStart?.(directoriesFrom({}, call.terminal.environment), standard, type);
  const isCheck = option === 'force-check';
  const command: [string, ...string[]] = service.isUnit
    ? ['systemctl', '--no-ask-password', isCheck ? 'is-active' : actions[option], '--', service.file]
    : [service.file, isCheck ? 'status' : actions[option]];
  const outcome = runProgram(command, basicEnvironment, timeoutMs);
  if (outcome.code === 0) return outcome;
  // Both report a stopped service with 3, as the LSB prescribes for `status`.
  return { ...outcome, code: isCheck && outcome.code === 3 ? exitCodes['not-running'] : exitCodes.error };
}

function runProgram(
  [program, ...words]: readonly [string, ...string[]],
  env: NodeJS.ProcessEnv,
  timeout: number,
): Outcome {
  const done = spawnSync(program, words, { env, encoding: 'utf8', timeout, maxBuffer: outputBytesMax });
  const abort = done.status === null ? `The agent did not finish: ${done.error?.message ?? done.signal}\n` : '';
  return { code: done.status ?? exitCodes.error, stdout: done.stdout ?? '', stderr: `${done.stderr ?? ''}${abort}` };
}
