/**
 * Parses one resource of a haresources line: `script::arg::arg`, `OCF::type::instance`, `systemd::unit`, or a bare
 * address, which means IPaddr. It also warns if the resource could not start on this machine, for example because its
 * script is missing.
 *
 * The functions of `host` inspect this machine. They are absent if the files are checked for another node, and those
 * checks are then skipped. `suggestResource` guesses what a mistyped resource was meant to be.
 */

import type { ResourceConfiguration } from '../configuration.ts';
import type { Reporter } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import { addressTypes } from '../resources/address-types.ts';
import { clusterAddressType, readClusterAddress } from '../resources/cluster-address.ts';
import { isUnitName } from '../resources/units.ts';
import type { Word } from '../syntax/lexer.ts';
import { nearestWord } from '../syntax/nearest.ts';
import { isIPv4Address } from '../syntax/values.ts';
import { checkOwnAddress } from './machine-address.ts';
import { suggestResource } from './suggest-resource.ts';

/** The types that have a built-in agent. They exist on every machine, and a script of the same name is never called. */
export const builtInAgentTypes: readonly string[] = [...addressTypes, 'IPsrcaddr', clusterAddressType];

export function parseResource(word: Word, host: HostFacts, reporter: Reporter): ResourceConfiguration | undefined {
  // Empty arguments are dropped, as was observed with Heartbeat 3.0.6: `a::1::::2` runs `a 1 2`.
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
  // An IPv6 address contains `::`, so the checks join the arguments again, as the agent does.
  if (addressTypes.includes(type)) checkAddress(word, args, host, reporter);
  else if (type === clusterAddressType) checkClusterAddress(word, args, host, reporter);
  else if (type === 'systemd') checkUnit(word, args, host, reporter);
  const resource: ResourceConfiguration = { written: word.text, kind: 'script', type, args };
  if (type !== 'systemd' && !builtInAgentTypes.includes(type)) checkScript(word, resource, host, reporter);
  return resource;
}

function checkScript(word: Word, resource: ResourceConfiguration, host: HostFacts, reporter: Reporter): void {
  const { type } = resource;
  // The script exists, but is not executable or has the wrong line endings.
  const fault = host.scriptFault?.(type);
  if (fault !== undefined) {
    reporter.report(`resource-script-${fault.kind}`, word, { file: fault.file });
    return;
  }
  if (host.scriptExists?.(type) === false) {
    // An OCF agent or systemd unit may stand in for the missing script. `runs` describes it, `lacks` is a program that
    // it needs but that is not installed, and `refusal` is why it would reject the arguments.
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

/** Checks `systemd::NAME`. If a script named `systemd` exists, it takes precedence, as it would with Heartbeat. */
function checkUnit(word: Word, args: readonly string[], host: HostFacts, reporter: Reporter): void {
  if (host.scriptExists?.('systemd') === true) reporter.report('resource-unit-script', word, { resource: word.text });
  else if (args.length !== 1 || !isUnitName(args[0]!))
    reporter.report('resource-unit-name', word, { resource: word.text.slice(0, 120) });
  // The resource is valid. This finding only says that the original Heartbeat could not run it.
  else reporter.report('resource-unit-heartbeat', word, { unit: args[0]! });
}

/** Adds `IPaddr::` to a bare address, which Heartbeat's scripts recognise by the glob `[0-9]*.[0-9]*.[0-9]*.[0-9]*`. */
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
  const path = host.missingOcfAgent?.(type);
  if (path !== undefined) reporter.report('resource-agent-missing', word, { type, path });
  // If the type has a built-in agent, the instance's parameters are checked for unknown, ineffective or invalid ones.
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
  // This reports an address that belongs to the machine permanently, and so must not move to the peer.
  checkOwnAddress(word, args, host, reporter);
  const refusal = host.addressRefusal?.(args);
  if (refusal !== undefined) reporter.report('address-cannot-start', word, { reason: refusal });
}

/**
 * Checks a `CLUSTERIP` address, which both nodes serve at once. `place` is its `address/prefix/device`. A `part`, such
 * as `share=3`, may appear only in the groups that are generated from the line.
 */
function checkClusterAddress(word: Word, args: readonly string[], host: HostFacts, reporter: Reporter): void {
  const address = readClusterAddress(args);
  const part = address.ok ? address.value.part : undefined;
  const reason = address.ok
    ? addressFault(address.value.place)
    : `${address.problem.fields['word']} is not valid at this position`;
  if (reason !== undefined || part !== undefined) {
    const fields = {
      resource: word.text.slice(0, 120),
      reason: reason ?? `the part ${part} is assigned automatically and must not be written`,
    };
    reporter.report('cluster-address-invalid', word, fields);
  } else if (address.ok) {
    // The resource is valid. This finding only says that the original Heartbeat could not run it.
    reporter.report('cluster-address-heartbeat', word, { address: address.value.ip });
    const refusal = host.addressRefusal?.([address.value.place]);
    if (refusal !== undefined) reporter.report('address-cannot-start', word, { reason: refusal });
  }
}

const addressOption = /^(preferred_lft=\d{1,9}|noprefixroute=yes)$/;

/** Returns the parameters of the address agent that may end an address, as in `fd00::9/128/eth0/preferred_lft=0`. */
export function addressOptions(argument: string): Record<string, string> {
  const options = argument.split('/').filter((word) => addressOption.test(word));
  return Object.fromEntries(options.map((word) => word.split('=')));
}

/**
 * Splits an address into IP address, prefix length, device and broadcast address. As in Heartbeat's scripts, repeated
 * slashes count as one, and a second part that does not begin with a digit is the device.
 */
export function addressParts(argument: string): string[] {
  const [address = '', ...words] = argument.split(/\/+/).filter((word) => !addressOption.test(word));
  const second = words[0] ?? '';
  return second === '' || /^\d/.test(second) ? [address, ...words] : [address, '', ...words];
}

/**
 * Returns what is wrong with `ip[/prefix[/device[:label][/broadcast]]]`, or undefined. A third part that begins with a
 * digit is a broadcast address.
 */
export function addressFault(argument: string | undefined): string | undefined {
  if (argument === undefined) return 'the address is missing';
  const [address = '', prefix, third, fourth, ...rest] = addressParts(argument);
  const unknown = [third, fourth, ...rest].find((part) => part?.includes('='));
  if (unknown !== undefined) return `${unknown} is neither preferred_lft=SECONDS nor noprefixroute=yes`;
  const version6 = address.includes(':');
  if (!version6 && !isIPv4Address(address)) return `${address} is not an IP address`;
  if (version6 && !/^[0-9a-f:.]+$/i.test(address)) return `${address} is not an IP address`;
  if (prefix !== undefined && prefix !== '' && !isPrefix(prefix, version6 ? 128 : 32))
    return `${prefix} is not a prefix length`;
  if (third !== undefined && /^\d/.test(third) && !isIPv4Address(third)) return `${third} is not a broadcast address`;
  if (fourth !== undefined && fourth !== '' && !isIPv4Address(fourth)) return `${fourth} is not a broadcast address`;
  return rest.length > 0 ? 'it has too many parts' : undefined;
}

function isPrefix(text: string, maximum: number): boolean {
  return (/^\d{1,3}$/.test(text) && Number(text) <= maximum) || isIPv4Address(text);
}
