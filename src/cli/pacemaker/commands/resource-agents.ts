/**
 * The options of `crm_resource` that deal with the resource agents of this machine. Some list agents or print their
 * metadata. Others, such as `--force-start` and `--force-check`, run an OCF agent directly, bypassing the cluster.
 */
// This runs a resource agent, whose service must outlive the command, so execa is not used.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import type { ClusterView } from '../../../admin/cluster-view.ts';
import { ocfExitText } from '../../../core/scheduler/ocf-exit-text.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { type Call, parseMilliseconds } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import type { InstalledAgents } from '../../common/terminal.ts';
import { localNode } from './local-node.ts';
import { resourceElement } from './resource-options.ts';

/**
 * The default timeout of a direct call. It is generous, because slow services take longer than their metadata suggests.
 */
const agentTimeoutMs = 120_000;

/** Lists the OCF providers without `pairbeat`, whose agents are also available under the usual provider `heartbeat`. */
const providersOf = (installed: InstalledAgents): readonly string[] =>
  installed.list('ocf').filter((name) => name !== 'pairbeat');

function agentsOf(installed: InstalledAgents, spec: string): readonly string[] {
  const [standard = '', provider] = spec.split(':');
  if (standard !== 'ocf') return installed.list(standard);
  return (provider === undefined ? providersOf(installed) : [provider]).flatMap((name) => installed.list('ocf', name));
}

function localAgents({ terminal }: Call): Promise<InstalledAgents> {
  if (terminal.agents === undefined) throw new Error('This command was started without access to the resource agents.');
  return terminal.agents();
}

function printList(call: Call, names: readonly string[], title: string): number {
  const items = names.map((text) => ({ name: 'item', attributes: {}, children: [], text }));
  if (names.length > 0 || call.isXml)
    call.print(names.join('\n'), element('list', { name: title, count: names.length }, items));
  return names.length > 0 ? exitCodes.ok : exitCodes['no-such-object'];
}

/** Handles the listing options and `--show-metadata`. Returns the exit code, or undefined if none of them is given. */
export async function printAgentInformation(call: Call): Promise<number | undefined> {
  const { options } = call;
  const agents = options.get('list-agents');
  if (agents !== undefined)
    return printList(call, [...new Set(agentsOf(await localAgents(call), agents))].sort(), 'agents');
  if (options.has('list-standards')) {
    const standards = ['ocf', 'lsb', 'service', ...(existsSync('/run/systemd/system') ? ['systemd'] : []), 'stonith'];
    return printList(call, standards, 'standards');
  }
  // Both options can name an agent, which limits the list to its providers. Without a value they give an empty text.
  const alternatives = options.get('list-ocf-providers') || options.get('list-ocf-alternatives');
  if (options.has('list-ocf-providers', 'list-ocf-alternatives')) {
    const installed = await localAgents(call);
    const hasAgent = (provider: string): boolean =>
      !alternatives || installed.list('ocf', provider).includes(alternatives);
    return printList(call, providersOf(installed).filter(hasAgent), 'providers');
  }
  const shown = options.get('show-metadata');
  return shown === undefined ? undefined : showMetadata(call, shown);
}

/**
 * Starts or promotes a resource here, bypassing the cluster. It refuses if the resource runs or might run on the peer,
 * so that it never runs on both nodes.
 */
export async function forceOnThisNode(
  call: Call,
  cluster: ClusterView,
  id: string,
  action: 'start' | 'promote',
): Promise<number> {
  const thisNode = await localNode(call);
  const { clusterState } = cluster;
  const primitive = clusterState.primitives.find((each) => each.id === id);
  const elsewhere = primitive?.active.find(({ node }) => node.name !== thisNode)?.node.name;
  // An `unclean` node is lost and not yet fenced, so it may still run anything.
  const unknown = clusterState.nodes.find(
    ({ name, unclean }) => name !== thisNode && (unclean || isSilent(cluster, name)),
  )?.name;
  // Until the probe has finished, it is unknown where the resource runs. `pending` is the operation that is in
  // progress.
  const isBeingProbed = primitive?.pending === 'monitor';
  // A clone is meant to run on both nodes, so only its promotion is refused.
  const isClone = cluster.view.resources.some((top) => top.kind === 'clone' && top.child === id);
  if ((elsewhere !== undefined || unknown !== undefined || isBeingProbed) && !(isClone && action === 'start')) {
    let why = 'it is still being probed';
    if (elsewhere !== undefined) why = `it is running on ${elsewhere}`;
    else if (unknown !== undefined) why = `the state of ${unknown} is unknown`;
    call.printError(`${call.name}: Refusing to ${action} ${id} here: ${why}`);
    return call.fail(exitCodes.unsafe);
  }
  return callAgent(call, cluster, id, action, `force-${action}`);
}

/**
 * Returns true if the node has disappeared without shutting down. Without fencing it counts as offline, but it may
 * still be running.
 */
function isSilent({ tree: { cib, source } }: ClusterView, name: string): boolean {
  const state = cib.status.nodes.find(({ uname }) => uname === name)?.attributes;
  // A running cluster has no status entry for a node that it has not yet seen. `isLive` means that the CIB comes from
  // the running cluster, and not from a file.
  if (state === undefined) return source.isLive;
  // `expected` stays `member` until the node shuts down cleanly.
  return state['crmd'] !== 'online' && state['expected'] === 'member';
}

/**
 * Runs one action of a resource's agent on this machine, with the configured parameters. `name` is the option that
 * asked for it, such as `force-start`, for the output.
 */
export async function callAgent(
  call: Call,
  cluster: ClusterView,
  id: string,
  action: string,
  name: string,
): Promise<number> {
  const resource = resourceElement(cluster, id);
  const { class: standard = '', provider = '', type = '' } = resource?.attributes ?? {};
  if (standard !== 'ocf') {
    call.printError(`${call.name}: Only agents of the class ocf can be run directly`);
    return exitCodes.unimplemented;
  }
  const timeoutMs = parseMilliseconds(call.options.get('timeout') ?? '') ?? agentTimeoutMs;
  // The optional value of --force-check is the depth of the check, which the agent reads from OCF_CHECK_LEVEL.
  const level = call.options.get('force-check') || undefined;
  const parameters = (resource?.children ?? [])
    .filter((set) => set.name === 'instance_attributes')
    .flatMap((set) =>
      set.children.map(({ attributes }) => [`OCF_RESKEY_${attributes['name']}`, attributes['value'] ?? '']),
    );
  const installed = await localAgents(call);
  const command = installed.command(provider, type);
  const printExitCode = (code: number): void =>
    call.print(`Operation ${name} for ${id} (${standard}:${provider}:${type}) returned ${code} (${ocfExitText(code)})`);
  if (command === undefined) {
    printExitCode(exitCodes['not-installed']);
    call.printError(`${call.name}: there is no agent ocf:${provider}:${type} on this machine`);
    return call.fail(exitCodes['not-installed']);
  }
  const env = {
    ...{ PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LANG: 'C', OCF_ROOT: installed.ocfRoot },
    OCF_RA_VERSION_MAJOR: '1',
    OCF_RA_VERSION_MINOR: '1',
    OCF_RESOURCE_INSTANCE: id,
    OCF_RESOURCE_TYPE: type,
    OCF_RESOURCE_PROVIDER: provider,
    ...(level === undefined ? {} : { OCF_CHECK_LEVEL: level }),
    OCF_RESKEY_CRM_meta_timeout: String(timeoutMs),
    ...Object.fromEntries(parameters),
    // `NAME=VALUE` arguments override the configured parameters.
    ...Object.fromEntries(call.options.words.map((word) => `OCF_RESKEY_${word}`.split(/=(.*)/s, 2))),
  };
  const [program, ...words] = command;
  const done = spawnSync(program, [...words, action], { env, encoding: 'utf8', timeout: timeoutMs });
  const code = done.status ?? exitCodes.error;
  const output = `${done.stdout ?? ''}${done.stderr ?? ''}`.trimEnd();
  printExitCode(code);
  if (output !== '') call.print(output);
  return code === exitCodes.ok ? code : call.fail(code);
}

async function showMetadata(call: Call, spec: string): Promise<number> {
  const [standard = '', provider = '', type = provider] = spec.split(':');
  const text = (await localAgents(call)).metadata(standard, standard === 'ocf' ? provider : '', type);
  if (text !== undefined) {
    call.terminal.out(text);
    return exitCodes.ok;
  }
  call.printError(`${call.name}: Metadata query for ${spec} failed: No such device or address`);
  call.printError('Error performing operation: No such object');
  return exitCodes['no-such-object'];
}
