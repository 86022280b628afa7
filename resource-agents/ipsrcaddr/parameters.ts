/**
 * Parses the parameters of the built-in IPsrcaddr agent into a `SourceRequest`. The input is either
 * `IPsrcaddr::ADDRESS` from haresources or the OCF parameters. It does not read the state of the system.
 */
import { failure, type Result, success } from '../../src/core/base/result.ts';
import type { AddressFamily } from '../context.ts';
import { bytesOfAddress, networkOf, prefixOfNetmask } from '../ipaddr/address-text.ts';

export interface Destination {
  readonly network: Uint8Array;
  readonly prefixLength: number;
}

export interface SourceRequest {
  readonly family: AddressFamily;
  readonly address: Uint8Array;
  /**
   * The destination to which the source address applies. The default is every destination routed through the address's
   * device.
   */
  readonly destination?: Destination;
  /** If `protocol`, `metric` or `table` is set, only matching routes are considered. */
  readonly protocol?: number;
  readonly metric?: number;
  readonly table?: number;
}

type Parameters = Readonly<Record<string, string>>;

/** The route protocol numbers by name, as in iproute2's rt_protos. */
const protocols: Readonly<Record<string, number>> = {
  redirect: 1,
  kernel: 2,
  boot: 3,
  static: 4,
  ra: 9,
  dhcp: 16,
};
const mainTable = 254;
const largestNumber = 0xffff_ffff;

export function parametersFromArguments(args: readonly string[]): Result<Parameters> {
  // haresources separates arguments with `::`, which also occurs inside IPv6 addresses, so join them again.
  const argument = args.join('::');
  const [ipaddress = '', netmask = '', ...rest] = argument.split(/\/+/);
  if (ipaddress === '') return failure('address-missing', {});
  // The netmask and device of an IPaddr argument are accepted too: IPsrcaddr::192.168.1.100/24/eth0.
  if (rest.length > 2) return failure('address-argument-invalid', { argument });
  return success({ ipaddress, ...(netmask === '' ? {} : { cidr_netmask: netmask }) });
}

export function requestFromParameters(parameters: Parameters): Result<SourceRequest> {
  const text = parameters['ipaddress'] ?? '';
  if (text === '') return failure('address-missing', {});
  const address = bytesOfAddress(text);
  if (address === undefined) return failure('address-invalid', { ip: text });
  const family = address.length === 4 ? 'ipv4' : 'ipv6';
  const destination = destinationOf(parameters['destination'] ?? '', address.length);
  if (!destination.ok) return destination;
  const protocol = numberOf(parameters['proto'], protocols);
  if (protocol === null) return failure('source-parameter-invalid', { name: 'proto', value: parameters['proto']! });
  const metric = numberOf(parameters['metric'], {});
  if (metric === null) return failure('source-parameter-invalid', { name: 'metric', value: parameters['metric']! });
  const table = numberOf(parameters['table'], { main: mainTable });
  if (table === null) return failure('source-parameter-invalid', { name: 'table', value: parameters['table']! });
  return success({
    family,
    address,
    ...(destination.value === undefined ? {} : { destination: destination.value }),
    ...(protocol === undefined ? {} : { protocol }),
    ...(metric === undefined ? {} : { metric }),
    ...(table === undefined || table === mainTable ? {} : { table }),
  });
}

/** Parses the destination. `0.0.0.0/0` and `default` are the same as no destination. */
function destinationOf(text: string, bytes: number): Result<Destination | undefined> {
  if (text === '' || text === 'default') return success(undefined);
  const [networkText = '', mask, ...rest] = text.split('/');
  const network = bytesOfAddress(networkText);
  const prefixLength = mask === undefined ? bytes * 8 : prefixOf(mask);
  if (network?.length !== bytes || rest.length > 0 || prefixLength === undefined || prefixLength > bytes * 8)
    return failure('source-destination-invalid', { destination: text });
  return success(prefixLength === 0 ? undefined : { network: networkOf(network, prefixLength), prefixLength });
}

const prefixOf = (text: string): number | undefined => (/^\d{1,3}$/.test(text) ? Number(text) : prefixOfNetmask(text));

/** Parses a number or one of `names`. Returns `undefined` if the parameter is not set, and `null` if it is invalid. */
function numberOf(text: string | undefined, names: Readonly<Record<string, number>>): number | undefined | null {
  const normalized = (text ?? '').trim().toLowerCase();
  if (normalized === '') return undefined;
  if (Object.hasOwn(names, normalized)) return names[normalized];
  return /^\d{1,10}$/.test(normalized) && Number(normalized) <= largestNumber ? Number(normalized) : null;
}
