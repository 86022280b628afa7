/**
 * Parses the parameters of the built-in IPaddr agent into an `AddressRequest`, without reading the state of the system.
 *
 * The input is either the OCF parameters (ip, cidr_netmask, nic, iflabel, broadcast) or the haresources form
 * `ip[/netmask[/nic[:label][/broadcast]]]`. In that form, a third part that begins with a digit is the broadcast
 * address.
 */

import { failure, type Result, success } from '../../src/core/base/result.ts';
import { addressOptions, addressParts } from '../../src/core/config/parse/resource.ts';
import type { AddressFamily } from '../context.ts';
import { bytesOfAddress, prefixOfNetmask } from './address-text.ts';

export interface AddressRequest {
  readonly family: AddressFamily;
  readonly address: Uint8Array;
  readonly prefixLength?: number;
  readonly nic?: string;
  /**
   * The part of the label after the colon, such as `0` in `eth0:0`. The device name is added once the device is known.
   */
  readonly label?: string;
  /** The broadcast address. `network` means the first address of the subnet. */
  readonly broadcast?: Uint8Array | 'network';
  readonly noPrefixRoute?: boolean;
  readonly preferredSeconds?: number;
}

/** The IPaddr2 parameters that affect announcements and the stop, rather than the address itself. */
export interface AnnouncementOptions {
  /** The delays after a start at which the address is announced again. */
  readonly announceAgainMs?: readonly number[];
  /** The number of announcements at each monitor. */
  readonly announcements: number;
  /** Whether a stop leaves the address on the loopback, so that this node keeps working as a real server behind LVS. */
  readonly staysOnLoopback: boolean;
}

type Parameters = Readonly<Record<string, string>>;

/** The longest device name or label. IFNAMSIZ in netdevice(7) is 16, including the terminating zero. */
const maximumName = 15;
const namePattern = /^[A-Za-z0-9_.@-]+$/;

export function parametersFromArguments(args: readonly string[]): Result<Parameters> {
  // haresources separates arguments with `::`, which also occurs inside IPv6 addresses, so join them again.
  const parts = addressParts(args.join('::'));
  // `addressParts` has split at the slashes, and inserted an empty netmask if a device follows the address directly.
  const [ip = '', netmask = '', third = '', fourth = ''] = parts;
  if (ip === '') return failure('address-missing', {});
  if (parts.length > 4) return failure('address-argument-invalid', { argument: args.join('::') });
  const thirdIsBroadcast = /^[0-9]/.test(third) && fourth === '';
  const [nic = '', label = ''] = thirdIsBroadcast ? [] : third.split(':');
  const broadcast = thirdIsBroadcast ? third : fourth;
  const named = { ip, cidr_netmask: netmask, nic, iflabel: label, broadcast, ...addressOptions(args.join('::')) };
  return success(Object.fromEntries(Object.entries(named).filter(([, value]) => value !== '')));
}

export function requestFromParameters(parameters: Parameters): Result<AddressRequest> {
  // The stock IPv6addr agent, for which this one can substitute, calls the address `ipv6addr`.
  const text = parameters['ip'] ?? parameters['ipv6addr'] ?? '';
  if (text === '') return failure('address-missing', {});
  const address = bytesOfAddress(text);
  if (address === undefined) return failure('address-invalid', { ip: text });
  const family: AddressFamily = address.length === 4 ? 'ipv4' : 'ipv6';
  const prefixLength = parsePrefix(parameters['cidr_netmask'], family);
  if (!prefixLength.ok) return prefixLength;
  const broadcast = parseBroadcast(parameters['broadcast'], family);
  if (!broadcast.ok) return broadcast;
  // A label in the device name (`eth0:1`) overrides the `iflabel` parameter.
  const [nic, ownLabel] = (parameters['nic'] || undefined)?.split(':') ?? [];
  const label = ownLabel || parameters['iflabel'] || undefined;
  const preferredSeconds = parsePreferred(parameters['preferred_lft']);
  if (!preferredSeconds.ok) return preferredSeconds;
  const namespace = parameters['network_namespace'] ?? '';
  if (namespace !== '') return failure('network-namespace-unsupported', { namespace });
  if (nic !== undefined && !isName(nic)) return failure('nic-invalid', { nic });
  if (label !== undefined && !isName(label)) return failure('label-invalid', { label });
  return success({
    family,
    address,
    ...(prefixLength.value === undefined ? {} : { prefixLength: prefixLength.value }),
    ...(nic === undefined ? {} : { nic }),
    // Only IPv4 addresses have labels (ip-address(8)).
    ...(label === undefined || family === 'ipv6' ? {} : { label }),
    ...(broadcast.value === undefined ? {} : { broadcast: broadcast.value }),
    ...(isTrue(parameters['noprefixroute']) ? { noPrefixRoute: true } : {}),
    ...(preferredSeconds.value === undefined || family === 'ipv4' ? {} : { preferredSeconds: preferredSeconds.value }),
  });
}

/**
 * Parses the announcement and LVS parameters. An invalid number falls back to the default, because it should not keep
 * the address from starting.
 */
export function announcementOptionsOf(parameters: Parameters): AnnouncementOptions {
  const count = countOf(parameters['arp_count']);
  const intervalMs = countOf(parameters['arp_interval']) ?? defaultIntervalMs;
  return {
    // `arp_count` includes the announcement of the start itself, so one fewer is repeated.
    ...(count === undefined && parameters['arp_interval'] === undefined
      ? {}
      : { announceAgainMs: Array.from({ length: (count ?? defaultCount) - 1 }, (_, at) => (at + 1) * intervalMs) }),
    announcements: countOf(parameters['arp_count_refresh']) ?? 0,
    staysOnLoopback: isTrue(parameters['lvs_support']),
  };
}

/** The defaults of IPaddr2. */
const defaultIntervalMs = 200;
const defaultCount = 5;
/** The upper limit for the counts, and also for `arp_interval` in milliseconds. */
const countMax = 1000;

function countOf(text: string | undefined): number | undefined {
  return text !== undefined && /^[1-9]\d{0,5}$/.test(text) ? Math.min(countMax, Number(text)) : undefined;
}

/** Accepts the same spellings as the shell function `ocf_is_true`. */
const isTrue = (text: string | undefined): boolean => /^(?:yes|true|1|on|ja)$/i.test(text?.trim() ?? '');

function parsePreferred(text: string | undefined): Result<number | undefined> {
  if (text === undefined || text === '' || text === 'forever') return success(undefined);
  if (/^\d{1,9}$/.test(text)) return success(Number(text));
  return failure('lifetime-invalid', { lifetime: text });
}

function parsePrefix(text: string | undefined, family: AddressFamily): Result<number | undefined> {
  if (text === undefined || text === '') return success(undefined);
  const length = /^[0-9]{1,3}$/.test(text) ? Number(text) : family === 'ipv4' ? prefixOfNetmask(text) : undefined;
  if (length === undefined || length > (family === 'ipv4' ? 32 : 128)) {
    return failure('netmask-invalid', { netmask: text });
  }
  return success(length);
}

function parseBroadcast(text: string | undefined, family: AddressFamily): Result<Uint8Array | 'network' | undefined> {
  // `+` means all host bits set, which is also the default.
  if (text === undefined || text === '' || text === '+') return success(undefined);
  if (text === '-') return success('network');
  const bytes = bytesOfAddress(text);
  if (bytes === undefined || bytes.length !== 4 || family !== 'ipv4')
    return failure('broadcast-invalid', { broadcast: text });
  return success(bytes);
}

function isName(text: string): boolean {
  return text.length <= maximumName && namePattern.test(text);
}
