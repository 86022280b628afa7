/**
 * Converts one resource of a haresources line into the agent and named parameters of a CIB primitive, for `pairbeat
 * import` (import-cib.ts).
 *
 * For example, `192.0.2.10/24/eth0` becomes `ocf:heartbeat:IPaddr2` with ip, cidr_netmask and nic. For a script, the
 * result depends on what is installed on this machine: a script in resource.d, an init script, a systemd unit or an OCF
 * agent.
 */
import type { Primitive } from '../cib/model.ts';
import type { ResourceConfiguration } from '../config/configuration.ts';
import { addressOptions, addressParts } from '../config/parse/resource.ts';
import { addressTypes } from '../config/resources/address-types.ts';
import { fallbackAgentFor, type Installed, wrappedParameters } from '../config/resources/fallback-agent.ts';
import { routeParameters } from '../config/resources/route-arguments.ts';

export type Agent = Required<Pick<Primitive, 'class' | 'type'>> &
  Pick<Primitive, 'provider'> & { readonly parameters: Readonly<Record<string, string>> };

/** Queries about the scripts and agents that are installed on this machine. */
export interface InstalledScripts extends Installed {
  /** Looks for a script in resource.d. A `wrapper` only calls an OCF agent, as Heartbeat's stock scripts did. */
  resourceScript(name: string): 'wrapper' | 'script' | undefined;
  initScript(name: string): boolean;
  /** Returns the parameters in conf/OCF/TYPE/INSTANCE, or undefined if the file cannot be read. */
  parameters(type: string, instance: string): Readonly<Record<string, string>> | undefined;
}

export interface TranslatedResource {
  readonly agent: Agent;
  /** The code of a note for the administrator (see import-note.ts). */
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

/** Searches in the same order as haresources mode: resource.d, init.d, and then the fallback for a missing script. */
function translateScript(resource: ResourceConfiguration, installed: InstalledScripts): TranslatedResource {
  const { type, args } = resource;
  const script = installed.resourceScript(type);
  const wrapped = wrappedParameters(resource);
  if (wrapped !== undefined && script === 'wrapper') return { agent: ocf(type, wrapped) };
  if (script !== undefined) {
    // The class `heartbeat` passes its parameters to the script as arguments, in the order of their names 1, 2, ...
    const parameters = Object.fromEntries(args.map((argument, at) => [String(at + 1), argument]));
    return { agent: { class: 'heartbeat', type, parameters }, remark: 'import-script' };
  }
  const lost = args.length === 0 ? {} : ({ remark: 'import-arguments-lost' } as const);
  if (installed.initScript(type)) return { agent: { class: 'lsb', type, parameters: {} }, ...lost };
  const route = type === 'Route' ? routeParameters(args) : undefined;
  // The stock agent lacks some of the parameters.
  if (route?.ok === true) return { agent: ocf(type, route.value, 'pairbeat') };
  const found = fallbackAgentFor(resource, installed);
  if (found?.kind === 'unit')
    return { agent: { class: 'systemd', type: found.unit.replace(/\.service$/, ''), parameters: {} } };
  if (found?.kind === 'agent') return { agent: ocf(found.type, found.parameters) };
  if (wrapped !== undefined) return { agent: ocf(type, wrapped) };
  // Nothing of this name is installed here. The class `service` finds an init script or a unit on the cluster's nodes.
  return { agent: { class: 'service', type, parameters: {} }, remark: 'import-service', ...lost };
}

/** Parses `ip[/prefix[/device[:label][/broadcast]]]`. A third part that begins with a digit is a broadcast address. */
function addressParameters(argument: string): Record<string, string> {
  const [ip = '', cidr_netmask = '', third = '', fourth = ''] = addressParts(argument);
  const isBroadcast = /^\d/.test(third);
  const [nic = '', iflabel = ''] = isBroadcast ? [] : third.split(':');
  const broadcast = isBroadcast ? third : fourth;
  const given = { ip, cidr_netmask: prefixOf(cidr_netmask), nic, iflabel, broadcast, ...addressOptions(argument) };
  return Object.fromEntries(Object.entries(given).filter(([, value]) => value !== ''));
}

/** Converts a dotted netmask such as `255.255.255.0` to the prefix length that the OCF agent expects. */
function prefixOf(netmask: string): string {
  if (!netmask.includes('.')) return netmask;
  const bits = netmask.split('.').map((part) => Number(part).toString(2).padStart(8, '0'));
  return String(bits.join('').replace(/0+$/, '').length);
}
