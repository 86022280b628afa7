/** The options of `crm_resource` that list the resource agents of this machine, or print their metadata. */
import { existsSync } from 'node:fs';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import type { InstalledAgents } from '../../common/terminal.ts';
import { type OptionList, printOptionList } from './option-metadata.ts';

/** Lists the OCF providers without `pairbeat`, whose agents are also available under the usual provider `heartbeat`. */
const providersOf = (installed: InstalledAgents): readonly string[] =>
  installed.list('ocf').filter((name) => name !== 'pairbeat');

function agentsOf(installed: InstalledAgents, spec: string): readonly string[] {
  const [standard = '', provider] = spec.split(':');
  if (standard !== 'ocf') return installed.list(standard);
  return (provider === undefined ? providersOf(installed) : [provider]).flatMap((name) => installed.list('ocf', name));
}

export function localAgents({ terminal }: Call): Promise<InstalledAgents> {
  if (terminal.agents === undefined) throw new Error('This command was started without access to the resource agents.');
  return terminal.agents();
}

function printList(call: Call, names: readonly string[], title: string): number {
  const items = names.map((text) => ({ name: 'item', attributes: {}, children: [], text }));
  if (names.length > 0 || call.isXml)
    call.print(names.join('\n'), element('list', { name: title, count: names.length }, items));
  return names.length > 0 ? exitCodes.ok : exitCodes['no-such-object'];
}

async function printAgents(call: Call, spec: string): Promise<number> {
  const names = [...new Set(agentsOf(await localAgents(call), spec))].sort();
  const [standard, provider] = spec.split(':');
  if (names.length === 0) {
    call.printError(`No agents found for standard '${standard}'${provider ? ` and provider '${provider}'` : ''}`);
    return call.fail(exitCodes.error);
  }
  const agents = names.map((text) => ({ ...element('agent'), text }));
  call.print(names.join('\n'), element('agents', { standard, provider }, agents));
  return exitCodes.ok;
}

/** Handles the listing options and `--show-metadata`. Returns the exit code, or undefined if none of them is given. */
export async function printAgentInformation(call: Call): Promise<number | undefined> {
  const { options } = call;
  if (options.has('list-options')) return printOptionList(call, options.get('list-options') as OptionList);
  const agents = options.get('list-agents');
  if (agents !== undefined) return printAgents(call, agents);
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

async function showMetadata(call: Call, spec: string): Promise<number> {
  // Only the class `ocf` has providers. The name of a systemd unit may contain colons.
  const [standard = '', ...parts] = spec.split(':');
  const provider = standard === 'ocf' ? (parts.shift() ?? '') : '';
  const text = (await localAgents(call)).metadata(standard, provider, parts.join(':'));
  if (text !== undefined) {
    call.print(text.trimEnd(), { ...element('metadata'), text });
    return exitCodes.ok;
  }
  call.printError(`${call.name}: Metadata query for ${spec} failed: No such device or address`);
  call.printError('Error performing operation: No such object');
  return exitCodes['no-such-object'];
}
