/** A word of haresources as a primitive of a CIB: the agent that does the same, and its parameters by name. */
import type { Primitive } from '../cib/model.ts';
import type { ResourceConfiguration } from '../config/configuration.ts';
import { addressParts, addressTypes } from '../config/parse/resource.ts';
import { fallbackAgentFor, type Installed, wrappedParameters } from '../config/resources/fallback-agent.ts';

export type Agent = Required<Pick<Primitive, 'class' | 'type'>> &
  Pick<Primitive, 'provider'> & { readonly parameters: Readonly<Record<string, string>> };

/** What the machine has for the words of its haresources. */
export interface InstalledScripts extends Installed {
  /** In resource.d. `wrapper`: it does nothing but call an OCF agent, as Heartbeat's own did. */
  resourceScript(name: string): 'wrapper' | 'script' | undefined;
  initScript(name: string): boolean;
  /** Lines of conf/OCF/TYPE/INSTANCE; undefined when they cannot be read. */
  parameters(type: string, instance: string): Readonly<Record<string, string>> | undefined;
}

export interface TranslatedResource {
  readonly agent: Agent;
  /** For the administrator: codes of warnings.ts. */
  readonly remark?: 'import-script' | 'import-service' | 'import-arguments-lost' | 'import-parameters-unread';
}

const ocf = (type: string, parameters: Agent['parameters'], provider = 'heartbeat'): Agent => ({
  class: 'ocf',
  provider,
  type,
  parameters,
});

export function translateResource(resource: ResourceConfiguration, installed: InstalledScripts): TranslatedResource {
  const { kind, type, args } = resource;
  if (kind === 'ocf') {
    const parameters = installed.parameters(type, args[0] ?? '');
    const agent = ocf(type, parameters ?? {});
    return parameters === undefined ? { agent, remark: 'import-parameters-unread' } : { agent };
  }
  if (addressTypes.includes(type)) return { agent: ocf('IPaddr2', addressParameters(args.join('::'))) };
  if (type === 'IPsrcaddr') return { agent: ocf('IPsrcaddr', { ipaddress: args.join('::').split('/')[0] ?? '' }) };
  if (type === 'systemd' && installed.resourceScript('systemd') === undefined)
    return { agent: { class: 'systemd', type: (args[0] ?? '').replace(/\.service$/, ''), parameters: {} } };
  return translateScript(resource, installed);
}

/** As the agent host looks for it: resource.d, init.d, then what stands in for a script that is gone. */
function translateScript(resource: ResourceConfiguration, installed: InstalledScripts): TranslatedResource {
  const { type, args } = resource;
  const script = installed.resourceScript(type);
  const wrapped = wrappedParameters(resource);
  if (wrapped !== undefined && script === 'wrapper') return { agent: ocf(type, wrapped) };
  if (script !== undefined) {
    const parameters = Object.fromEntries(args.map((argument, at) => [String(at + 1), argument]));
    return { agent: { class: 'heartbeat', type, parameters }, remark: 'import-script' };
  }
  const lost = args.length === 0 ? {} : ({ remark: 'import-arguments-lost' } as const);
  if (installed.initScript(type)) return { agent: { class: 'lsb', type, parameters: {} }, ...lost };
  const found = fallbackAgentFor(resource, installed);
  if (found?.kind === 'unit')
    return { agent: { class: 'systemd', type: found.unit.replace(/\.service$/, ''), parameters: {} } };
  if (found?.kind === 'agent') return { agent: ocf(found.type, found.parameters) };
  if (wrapped !== undefined) return { agent: ocf(type, wrapped) };
  // Not on this machine, and perhaps on the two: whatever of init script and unit they have.
  return { agent: { class: 'service', type, parameters: {} }, remark: 'import-service', ...lost };
}

/** `ip[/prefix[/device[:label][/broadcast]]]`; a third part that begins with a digit is a broadcast address. */
function addressParameters(argument: string): Record<string, string> {
  const [ip = '', cidr_netmask = '', third = '', fourth = ''] = addressParts(argument);
  const isBroadcast = /^\d/.test(third);
  const [nic = '', iflabel = ''] = isBroadcast ? [] : third.split(':');
  const broadcast = isBroadcast ? third : fourth;
  const given = { ip, cidr_netmask: prefixOf(cidr_netmask), nic, iflabel, broadcast };
  return Object.fromEntries(Object.entries(given).filter(([, value]) => value !== ''));
}

/** `255.255.255.0` was as good as 24; the agent of a CIB wants the length. */
function prefixOf(netmask: string): string {
  if (!netmask.includes('.')) return netmask;
  const bits = netmask.split('.').map((part) => Number(part).toString(2).padStart(8, '0'));
  return String(bits.join('').replace(/0+$/, '').length);
}
