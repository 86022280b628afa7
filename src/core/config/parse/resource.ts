/** One word of a group: `script::arg::arg`, `OCF::type::instance`, or an address standing for IPaddr. */

import type { ResourceConfiguration } from '../configuration.ts';
import type { Reporter } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import { clusterAddressType, readClusterAddress } from '../resources/cluster-address.ts';
import type { Word } from '../syntax/lexer.ts';
import { nearestWord } from '../syntax/nearest.ts';
import { isIPv4Address } from '../syntax/values.ts';
import { checkOwnAddress } from './machine-address.ts';
import { suggestResource } from './suggest-resource.ts';

/** Resource types that the own address agent serves. */
export const addressTypes: readonly string[] = ['IPaddr', 'IPaddr2', 'IPv6addr'];

/** All types that have an own agent: they are there on every machine, and no script of their name is ever called. */
export const builtInAgentTypes: readonly string[] = [...addressTypes, 'IPsrcaddr', clusterAddressType];

export function parseResource(word: Word, host: HostFacts, reporter: Reporter): ResourceConfiguration | undefined {
  // Empty arguments vanish: `a::1::::2` calls `a 1 2` (tried out on 3.0.6).
  const [type = '', ...args] = expandShorthand(word.text)
    .split('::')
    .filter((part) => part !== '');
  if (!/^[A-Za-z0-9_.-]+$/.test(type) || type.startsWith('.')) {
    reporter.report('resource-type', word, {
      type: type.slice(0, 80),
      meant: suggestResource(word.text).slice(0, 120),
    });
    return undefined;
  }
  if (type === 'OCF') return parseOcf(word, args, host, reporter);
  // An IPv6 address has `::` inside, so its parts are put together again, as the agent does.
  if (addressTypes.includes(type)) checkAddress(word, args, host, reporter);
  else if (type === clusterAddressType) checkClusterAddress(word, args, host, reporter);
  else if (type === 'systemd') checkUnit(word, args, host, reporter);
  const resource: ResourceConfiguration = { written: word.text, kind: 'script', type, args };
  if (type !== 'systemd' && !builtInAgentTypes.includes(type)) checkScript(word, resource, host, reporter);
  return resource;
}

function checkScript(word: Word, resource: ResourceConfiguration, host: HostFacts, reporter: Reporter): void {
  const { type } = resource;
  const fault = host.scriptFault?.(type);
  if (fault !== undefined) {
    reporter.report(`resource-script-${fault.kind}`, word, { file: fault.file });
    return;
  }
  if (host.scriptExists?.(type) === false) {
    const found = host.fallbackAgent?.(resource);
    if (found !== undefined) {
      const { runs, refusal, lacks } = found;
      if (lacks !== undefined) reporter.report('resource-stand-in-lacks', word, { type, runs, program: lacks });
      else if (refusal === undefined) reporter.report('resource-stand-in', word, { type, runs });
      else reporter.report('resource-stand-in-refuses', word, { runs, reason: refusal });
      return;
    }
    const nearest = nearestWord(type, host.scriptNames?.() ?? []) ?? '';
    const fields = {
      type,
      nearest,
      meant: suggestResource(word.text).slice(0, 120),
      address: host.addressOf?.(type) ?? '',
    };
    reporter.report('resource-script-missing', word, fields);
    return;
  }
  const file = host.missingScriptDependency?.(type);
  if (file !== undefined) reporter.report('resource-script-lacks', word, { type, file });
}

/** A script of that name in resource.d goes before: then the word means what it meant to Heartbeat. */
function checkUnit(word: Word, args: readonly string[], host: HostFacts, reporter: Reporter): void {
  if (host.scriptExists?.('systemd') === true) reporter.report('resource-unit-script', word, { resource: word.text });
  else if (args.length !== 1 || !isUnitName(args[0]!))
    reporter.report('resource-unit-name', word, { resource: word.text.slice(0, 120) });
  else reporter.report('resource-unit-heartbeat', word, { unit: args[0]! });
}

/** As the agent host will have it: a name that can be no option and no path. */
export const isUnitName = (name: string): boolean => /^[A-Za-z0-9_][A-Za-z0-9:_.@\\-]{0,240}$/.test(name);

/** The glob `[0-9]*.[0-9]*.[0-9]*.[0-9]*` of Heartbeat's scripts. */
function expandShorthand(written: string): string {
  return /^\d.*\.\d.*\.\d.*\.\d/.test(written) ? `IPaddr::${written}` : written;
}

function parseOcf(
  word: Word,
  args: readonly string[],
  host: HostFacts,
  reporter: Reporter,
): ResourceConfiguration | undefined {
  const [type, instance] = args;
  const valid = [type, instance].every((part) => part !== undefined && /^[A-Za-z0-9_-][A-Za-z0-9_.-]*$/.test(part));
  if (!valid || type === undefined || instance === undefined) {
    reporter.report('resource-ocf', word, { resource: word.text.slice(0, 120) });
    return undefined;
  }
  const resource = word.text.slice(0, 120);
  for (const { kind, ...fault } of host.parameterFaults?.(type, instance) ?? [])
    reporter.report(`resource-parameter-${kind}`, word, { resource, type, instance, ...fault });
  return { written: word.text, kind: 'ocf', type, args: args.slice(1) };
}

function checkAddress(word: Word, args: readonly string[], host: HostFacts, reporter: Reporter): void {
  const reason = addressFault(args.join('::') || undefined);
  if (reason !== undefined) {
    const meant = suggestResource(word.text).slice(0, 120);
    reporter.report('address-invalid', word, { address: word.text.slice(0, 120), reason, meant });
    return;
  }
  checkOwnAddress(word, args, host, reporter);
  const refusal = host.addressRefusal?.(args);
  if (refusal !== undefined) reporter.report('address-cannot-start', word, { reason: refusal });
}

function checkClusterAddress(word: Word, args: readonly string[], host: HostFacts, reporter: Reporter): void {
  const address = readClusterAddress(args);
  const part = address.ok ? address.value.part : undefined;
  const reason = address.ok
    ? addressFault(address.value.place)
    : `${address.problem.fields['word']} is not possible there`;
  if (reason !== undefined || part !== undefined) {
    const fields = { resource: word.text.slice(0, 120), reason: reason ?? `${part} is not for you to write` };
    reporter.report('cluster-address-invalid', word, fields);
  } else if (address.ok) {
    reporter.report('cluster-address-heartbeat', word, { address: address.value.ip });
    const refusal = host.addressRefusal?.([address.value.place]);
    if (refusal !== undefined) reporter.report('address-cannot-start', word, { reason: refusal });
  }
}

/** The parts of an address. Several slashes count as one, as for Heartbeat's scripts; what is no netmask is the device. */
export function addressParts(argument: string): string[] {
  const [address = '', ...words] = argument.split(/\/+/);
  const second = words[0] ?? '';
  return second === '' || /^\d/.test(second) ? [address, ...words] : [address, '', ...words];
}

/** `ip[/prefix[/device[:label][/broadcast]]]`; a third part that begins with a digit is a broadcast address. */
export function addressFault(argument: string | undefined): string | undefined {
  if (argument === undefined) return 'the address is missing';
  const [address = '', prefix, third, fourth, ...rest] = addressParts(argument);
  const version6 = address.includes(':');
  if (!version6 && !isIPv4Address(address)) return `${address} is no IP address`;
  if (version6 && !/^[0-9a-f:.]+$/i.test(address)) return `${address} is no IP address`;
  if (prefix !== undefined && prefix !== '' && !isPrefix(prefix, version6 ? 128 : 32))
    return `${prefix} is no prefix length`;
  if (third !== undefined && /^\d/.test(third) && !isIPv4Address(third)) return `${third} is no broadcast address`;
  if (fourth !== undefined && fourth !== '' && !isIPv4Address(fourth)) return `${fourth} is no broadcast address`;
  return rest.length > 0 ? 'it has too many parts' : undefined;
}

function isPrefix(text: string, maximum: number): boolean {
  return (/^\d{1,3}$/.test(text) && Number(text) <= maximum) || isIPv4Address(text);
}
