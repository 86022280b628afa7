/** Which agents this machine has, for `crm_resource --list-agents` and its sisters. */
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

/** Slow services take longer than their metadata say. */
const agentTimeoutMs = 120_000;

/** What `pairbeat` provides goes by the name of `heartbeat` as well, which everybody writes. */
const providersOf = (installed: InstalledAgents): readonly string[] =>
  installed.list('ocf').filter((name) => name !== 'pairbeat');

function agentsOf(installed: InstalledAgents, spec: string): readonly string[] {
  const [standard = '', provider] = spec.split(':');
  if (standard !== 'ocf') return installed.list(standard);
  return (provider === undefined ? providersOf(installed) : [provider]).flatMap((name) => installed.list('ocf', name));
}

function localAgents({ terminal }: Call): Promise<InstalledAgents> {
  if (terminal.agents === undefined) throw new Error('This command was started without its agents.');
  return terminal.agents();
}

function printList(call: Call, names: readonly string[], title: string): number {
  const items = names.map((text) => ({ name: 'item', attributes: {}, children: [], text }));
  if (names.length > 0 || call.isXml)
    call.print(names.join('\n'), element('list', { name: title, count: names.length }, items));
  return names.length > 0 ? exitCodes.ok : exitCodes['no-such-object'];
}

/** The exit code; undefined: nothing of this kind was asked. */
export async function printAgentInformation(call: Call): Promise<number | undefined> {
  const { options } = call;
  const agents = options.get('list-agents');
  if (agents !== undefined)
    return printList(call, [...new Set(agentsOf(await localAgents(call), agents))].sort(), 'agents');
  if (options.has('list-standards')) {
    const standards = ['ocf', 'lsb', 'service', ...(existsSync('/run/systemd/system') ? ['systemd'] : []), 'stonith'];
    return printList(call, standards, 'standards');
  }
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

/** Past the cluster, so what runs elsewhere, or may, is not started here: that would be the one thing that must not happen. */
export async function forceOnThisNode(
  call: Call,
  cluster: ClusterView,
  id: string,
  action: 'start' | 'promote',
): Promise<number> {
  const installed = await localNode(call);
  const { facts } = cluster;
  const primitive = facts.primitives.find((each) => each.id === id);
  const elsewhere = primitive?.active.find(({ node }) => node.name !== installed)?.node.name;
  const unknown = facts.nodes.find(
    ({ name, unclean }) => name !== installed && (unclean || isSilent(cluster, name)),
  )?.name;
  const isBeingProbed = primitive?.pending === 'monitor';
  const isClone = cluster.view.resources.some((top) => top.kind === 'clone' && top.child === id);
  if ((elsewhere !== undefined || unknown !== undefined || isBeingProbed) && !(isClone && action === 'start')) {
    const why =
      elsewhere !== undefined
        ? `it runs on ${elsewhere}`
        : unknown !== undefined
          ? `nobody knows what ${unknown} runs`
          : 'its agent is just being asked whether it runs somewhere';
    call.printError(`${call.name}: ${id} is not to ${action} here: ${why}`);
    return call.fail(exitCodes.unsafe);
  }
  return callAgent(call, cluster, id, action, `force-${action}`);
}

/** Without fencing a node that is lost counts as off, and may be running all the same. */
function isSilent({ tree: { cib, source } }: ClusterView, name: string): boolean {
  const state = cib.status.nodes.find(({ uname }) => uname === name)?.attributes;
  // A cluster says nothing of a node that it has not heard yet.
  if (state === undefined) return source.isLive;
  return state['crmd'] !== 'online' && state['expected'] === 'member';
}

/** One call of the agent of a resource on this machine, with the parameters of the configuration. */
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
    call.printError(`${call.name}: only agents of the class ocf can be called like this`);
    return exitCodes.unimplemented;
  }
  const timeoutMs = parseMilliseconds(call.options.get('timeout') ?? '') ?? agentTimeoutMs;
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
