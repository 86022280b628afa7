/**
 * Implements `NetworkTools` for the built-in agents with the commands `ip` and `arping`. It is the fallback for
 * machines on which this process cannot use netlink or raw sockets. A call takes milliseconds instead of microseconds,
 * and address conflicts are not detected. Commands get an argument array and a fixed environment, and execa is loaded
 * only when the first one runs.
 *
 * A source route is one that the IPsrcaddr agent adds to set the preferred source address. It is recognized by its
 * protocol number and metric. A `spared` one is a host route to the peer or a ping node, whose packets must still come
 * from the node's own address and not from the service address.
 */

import type {
  AddressFamily,
  NetworkAddress,
  NetworkLink,
  NetworkRoute,
  NetworkTools,
} from '../../../resource-agents/context.ts';
import { bytesOfAddress, textOfAddress } from '../../../resource-agents/ipaddr/address-text.ts';
import { jsonParser } from '../../core/base/json.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { intBytes, linux, littleEndian } from '../system/libc.ts';
import { type AddressLifetimes, type ListedAddress, retainedFlags } from './address-lifetimes.ts';
import { createArping } from './arping.ts';
import { isSourceRoute, isSpared, markedRoute, sourceRouteMark } from './messages.ts';

const environment = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LANG: 'C' };
const timeoutMs = 10_000;

/**
 * Runs a command with `input` on its standard input. Resolves to its standard output, or to the reason why it failed.
 */
export type RunCommand = (command: string, args: readonly string[], input?: string) => Promise<Result<string>>;

export function createCommandTools(run: RunCommand = runCommand): NetworkTools & AddressLifetimes {
  let lastLinks: readonly NetworkLink[] = [];
  const links = async (): Promise<Result<readonly NetworkLink[]>> => {
    const listed = await listLinks(run);
    if (listed.ok) lastLinks = listed.value;
    return listed;
  };
  const deviceIndexes = async (): Promise<Map<string, number>> => {
    const listed = await links();
    return new Map(listed.ok ? listed.value.map((link) => [link.name, link.index]) : []);
  };
  /** A lifetime counts from the command that sets it, so that command must not wait for a list of the devices. */
  const deviceName = async (index: number, isUrgent: boolean): Promise<string> =>
    (isUrgent ? lastLinks.find((link) => link.index === index)?.name : undefined) ??
    [...(await deviceIndexes())].find(([, other]) => other === index)?.[0] ??
    '';
  return {
    links,
    listLifetimes: () => runIpJson(run, ['-json', 'address', 'show'], (items) => items.flatMap(listedAddressesOf)),
    async setLifetime(address, validSeconds) {
      const marked = markedAddress(address, await deviceName(address.index, true));
      const changed = await run('ip', ['address', 'change', ...marked, ...retainedArguments(address, validSeconds)]);
      if (!changed.ok) return /Cannot find device/.test(reasonOf(changed)) ? success('absent') : changed;
      return success((await run('ip', ['address', 'delete', ...marked])).ok ? 'absent' : 'set');
    },
    addresses: () => runIpJson(run, ['-json', 'address', 'show'], (items) => items.flatMap(addressesOf)),
    async routes(family, table) {
      const indexes = await deviceIndexes();
      const args = ['-json', '-details', familyOption(family), 'route', 'show', 'table', `${table ?? 'main'}`];
      return runIpJson(run, args, (items) =>
        items.flatMap((item) => routeOf(item, family, indexes)).filter((route) => !isSourceRoute(route)),
      );
    },
    async sourceRoutes(family) {
      const indexes = await deviceIndexes();
      const args = [
        '-json',
        '-details',
        familyOption(family),
        'route',
        'show',
        'table',
        'all',
        'proto',
        `${sourceRouteMark.protocol}`,
      ];
      return runIpJson(run, args, (items) =>
        items.flatMap((item) => routeOf(item, family, indexes)).filter(isSourceRoute),
      );
    },
    async setSourceRoute(route) {
      // `markedRoute` sets the protocol number and metric by which the route is recognized later.
      const answer = await run('ip', await routeArguments('replace', markedRoute(route)));
      return answer.ok ? success(undefined) : answer;
    },
    deleteSourceRoute: (route) => deleteRoute(markedRoute(route)),
    async addRoute(route, isInFront) {
      const answer = await run('ip', await routeArguments(isInFront ? 'prepend' : 'add', route));
      if (answer.ok) return success('added');
      return /File exists/.test(reasonOf(answer)) ? success('present') : answer;
    },
    deleteRoute,
    async addAddress(address) {
      const answer = await run('ip', await addressArguments('add', address));
      if (answer.ok) return success('added');
      return /File exists|already assigned/.test(reasonOf(answer)) ? success('present') : answer;
    },
    async deleteAddress(address) {
      const answer = await run('ip', await addressArguments('delete', address));
      if (answer.ok) return success('deleted');
      return /Cannot assign|Address not found|Cannot find device/.test(reasonOf(answer)) ? success('absent') : answer;
    },
    async setLinkUp(link) {
      const answer = await run('ip', ['link', 'set', 'dev', link.name, 'up']);
      return answer.ok ? success(undefined) : answer;
    },
    announce: createArping(run),
    // A probe would ask whether another machine uses an address. Undefined means that this is not supported.
    probe: () => undefined,
  };

  async function deleteRoute(route: NetworkRoute): Promise<Result<'deleted' | 'absent'>> {
    const answer = await run('ip', await routeArguments('delete', route));
    if (answer.ok) return success('deleted');
    // `ip` prints "No such process" (ESRCH) for a route that does not exist.
    return /No such process|Cannot find device/.test(reasonOf(answer)) ? success('absent') : answer;
  }

  async function routeArguments(
    action: 'add' | 'prepend' | 'replace' | 'delete',
    route: NetworkRoute,
  ): Promise<string[]> {
    const device = [...(await deviceIndexes())].find(([, index]) => index === route.index)?.[0] ?? '';
    const { gateway, via, source, table, metric, protocol } = route;
    return [
      familyOption(route.family),
      'route',
      action,
      `${textOfAddress(route.destination)}/${route.prefixLength}`,
      ...(gateway === undefined ? [] : ['via', textOfAddress(gateway)]),
      // `via` begins with two bytes for the address family.
      ...(via === undefined ? [] : ['via', 'inet6', textOfAddress(via.subarray(2))]),
      // `index` is that of the device. With 0, the kernel chooses the device.
      ...(route.index === 0 ? [] : ['dev', device]),
      ...(route.viaGateway || route.family === 'ipv6' ? [] : ['scope', 'link']),
      ...(source === undefined ? [] : ['src', textOfAddress(source)]),
      ...(metric === 0 ? [] : ['metric', `${metric}`]),
      ...(protocol === undefined ? [] : ['proto', `${protocol}`]),
      ...['table', `${table ?? 'main'}`],
      ...(route.onlink === true ? ['onlink'] : []),
    ];
  }

  async function addressArguments(action: 'add' | 'delete', address: NetworkAddress): Promise<string[]> {
    const device = await deviceName(address.index, address.validSeconds !== undefined);
    const args = ['address', action, `${textOfAddress(address.address)}/${address.prefixLength}`, 'dev', device];
    if (action === 'delete') return args;
    if (address.broadcast !== undefined) args.push('broadcast', textOfAddress(address.broadcast));
    if (address.label !== undefined) args.push('label', address.label);
    if (address.noPrefixRoute === true) args.push('noprefixroute');
    if (address.validSeconds !== undefined) args.push(...lifetimeArguments(address, address.validSeconds));
    else if (address.preferredSeconds !== undefined) args.push('preferred_lft', `${address.preferredSeconds}`);
    // Duplicate address detection would delay an IPv6 address by a second.
    return address.family === 'ipv6' ? [...args, 'nodad'] : args;
  }
}

/**
 * Names an address for `ip address change`, which creates one that has been removed meanwhile. Only such a new address
 * gets the mark, a label for IPv4 and another prefix length for IPv6, and only a marked address matches a deletion with
 * the same arguments.
 */
function markedAddress({ family, address, prefixLength, peer, label }: ListedAddress, device: string): string[] {
  const length = family === 'ipv4' ? prefixLength : prefixLength === 128 ? 127 : 128;
  const ends = [address, ...(peer === undefined ? [] : [peer])].map(textOfAddress).join(' peer ');
  const mark = [':~', ':^'].map((end) => device.slice(0, 13) + end).find((text) => text !== label)!;
  return [...`${ends}/${length}`.split(' '), 'dev', device, ...(family === 'ipv4' ? ['label', mark] : [])];
}

function retainedArguments(address: ListedAddress, validSeconds: number | undefined): string[] {
  const flags = Object.entries(retainedFlags).filter(([, flag]) => (address.flags & flag) !== 0);
  return [
    ...lifetimeArguments(address, validSeconds),
    ...(address.metric === undefined ? [] : ['metric', `${address.metric}`]),
    ...(address.noPrefixRoute === true ? ['noprefixroute'] : []),
    ...(address.family === 'ipv6' ? flags.map(([name]) => name) : []),
  ];
}

function lifetimeArguments({ preferredSeconds = Infinity }: NetworkAddress, validSeconds = Infinity): string[] {
  const text = (seconds: number): string => (seconds === Infinity ? 'forever' : `${seconds}`);
  return ['valid_lft', text(validSeconds), 'preferred_lft', text(Math.min(preferredSeconds, validSeconds))];
}

type Json = Readonly<Record<string, unknown>>;

/** The properties of the items vary between versions of iproute2, so each is checked where it is used. */
const parseIpOutput = jsonParser({ type: 'array', items: { type: 'object' } });

async function runIpJson<Item>(
  run: RunCommand,
  args: readonly string[],
  convert: (items: readonly Json[]) => Item[],
): Promise<Result<readonly Item[]>> {
  const answer = await run('ip', args);
  if (!answer.ok) return answer;
  const items = parseIpOutput(answer.value.trim() === '' ? '[]' : answer.value);
  if (!items.ok) return failure('command-output-unclear', { command: `ip ${args.join(' ')}` });
  return success(convert(items.value));
}

function listLinks(run: RunCommand): Promise<Result<readonly NetworkLink[]>> {
  return runIpJson(run, ['-json', 'link', 'show'], (items) => items.map(linkOf));
}

function linkOf(item: Json): NetworkLink {
  const flags = Array.isArray(item['flags']) ? item['flags'] : [];
  const loopback = flags.includes('LOOPBACK');
  return {
    index: Number(item['ifindex']),
    name: String(item['ifname']),
    hardware: Uint8Array.from(
      String(item['address'] ?? '')
        .split(':')
        .filter(Boolean),
      (byte) => Number.parseInt(byte, 16),
    ),
    up: flags.includes('UP'),
    loopback,
    ethernet: item['link_type'] === 'ether' && !loopback && !flags.includes('NOARP'),
    ...(item['link_type'] === 'infiniband' ? { infiniband: true } : {}),
  };
}

function addressesOf(item: Json): NetworkAddress[] {
  const infos = Array.isArray(item['addr_info']) ? (item['addr_info'] as Json[]) : [];
  return infos.flatMap((info): NetworkAddress[] => {
    const address = bytesOfAddress(String(info['local']));
    if (address === undefined) return [];
    const broadcast = bytesOfAddress(String(info['broadcast'] ?? ''));
    return [
      {
        index: Number(item['ifindex']),
        family: info['family'] === 'inet' ? 'ipv4' : 'ipv6',
        address,
        prefixLength: Number(info['prefixlen']),
        secondary: info['secondary'] === true,
        ...(typeof info['label'] === 'string' ? { label: info['label'] } : {}),
        ...(broadcast === undefined ? {} : { broadcast }),
      },
    ];
  });
}

function listedAddressesOf(item: Json): ListedAddress[] {
  const infos = Array.isArray(item['addr_info']) ? (item['addr_info'] as Json[]) : [];
  return infos.flatMap((info) => {
    const peer = bytesOfAddress(String(info['address'] ?? ''));
    return addressesOf({ ...item, addr_info: [info] }).map((address) => ({
      ...address,
      expires: info['dynamic'] === true,
      flags: Object.entries(retainedFlags).reduce((all, [name, flag]) => (info[name] === true ? all | flag : all), 0),
      ...(info['noprefixroute'] === true ? { noPrefixRoute: true } : {}),
      ...(info['deprecated'] === true ? { preferredSeconds: 0 } : {}),
      ...(typeof info['metric'] === 'number' ? { metric: info['metric'] } : {}),
      ...(peer === undefined ? {} : { peer }),
    }));
  });
}

function routeOf(item: Json, family: AddressFamily, indexes: ReadonlyMap<string, number>): NetworkRoute[] {
  const [network = '', length] = String(item['dst'] ?? '').split('/');
  const bytes = family === 'ipv4' ? 4 : 16;
  const destination = network === 'default' ? new Uint8Array(bytes) : bytesOfAddress(network);
  const index = indexes.get(String(item['dev'] ?? ''));
  if (destination === undefined || index === undefined) return [];
  const prefixLength = network === 'default' ? 0 : length === undefined ? bytes * 8 : Number(length);
  const via = item['via'] as Json | undefined;
  const gateway = bytesOfAddress(String(item['gateway'] ?? ''));
  const source = bytesOfAddress(String(item['prefsrc'] ?? ''));
  const table = Number(item['table']);
  const metric = Number(item['metric'] ?? 0);
  const protocol = protocols[String(item['protocol'])] ?? Number(item['protocol'] ?? 0);
  if (item['type'] !== undefined && item['type'] !== 'unicast') return [];
  return [
    {
      family,
      destination,
      prefixLength,
      index,
      viaGateway: gateway !== undefined || via !== undefined,
      metric,
      protocol,
      ...(isSpared(protocol, metric) ? { spared: true } : {}),
      ...(gateway === undefined ? {} : { gateway }),
      ...(via === undefined ? {} : { via: viaBytes(String(via['host'])) }),
      ...(source === undefined ? {} : { source }),
      ...(Array.isArray(item['flags']) && item['flags'].includes('onlink') ? { onlink: true } : {}),
      ...(Number.isInteger(table) ? { table } : {}),
    },
  ];
}

/** The numbers of the routing protocols that iproute2 prints by name and that matter here. */
const protocols: Readonly<Record<string, number>> = { redirect: 1, kernel: 2, boot: 3, static: 4, ra: 9, dhcp: 16 };

/** Encodes `struct rtvia`: the family in host byte order, followed by the address. */
const viaBytes = (host: string): Uint8Array =>
  Uint8Array.from([
    ...intBytes(linux.AF_INET6).subarray(littleEndian ? 0 : 2, littleEndian ? 2 : 4),
    ...(bytesOfAddress(host) ?? []),
  ]);

const familyOption = (family: AddressFamily): string => (family === 'ipv4' ? '-4' : '-6');

function reasonOf(answer: Result<string>): string {
  return answer.ok ? '' : String(answer.problem.fields['reason'] ?? '');
}

export async function runCommand(command: string, args: readonly string[], input?: string): Promise<Result<string>> {
  const { execa } = await import('execa');
  const options = {
    env: environment,
    extendEnv: false,
    reject: false,
    ...(input === undefined ? { stdin: 'ignore' as const } : { input }),
    timeout: timeoutMs,
    maxBuffer: 16 << 20,
  } as const;
  const answer = await execa(command, [...args], options);
  if (!answer.failed) return success(answer.stdout);
  return failure('command-failed', { command, reason: answer.stderr || answer.shortMessage || 'failed' });
}
