/**
 * Finds the TCP and UDP ports on which a unit listens. The caller runs `listenersCommand`, here or on another host.
 * The kernel reports only the listening sockets, each with its control group, so open connections cost nothing.
 */
import { readFileSync } from 'node:fs';

export interface Listener {
  readonly protocol: 'tcp' | 'udp';
  /** `0.0.0.0` is every IPv4 address, `::` every IPv6 address, and `*` both. */
  readonly address: string;
  readonly port: number;
  readonly device?: string;
  /** A container engine forwards it, and the kernel gives each reply the address that was asked. */
  readonly isPublished?: boolean;
}

export interface ListeningSocket extends Listener {
  /** It is empty before Linux 5.8 and without cgroup v2. */
  readonly controlGroup: string;
  /** It needs the option `-p`, which reads every open file of every process. */
  readonly program?: string;
}

export const listenersCommand = ['ss', '-Hltune'] as const;

function endpoint(text: string): Omit<Listener, 'protocol'> | undefined {
  const [, address, device, port] = /^\[?([\da-f.:*]+)\]?(?:%(\S+))?:(\d+)$/.exec(text) ?? [];
  if (address === undefined) return undefined;
  return { address: address.replace(/^::ffff:(?=\d+\.)/, ''), port: Number(port), ...(device && { device }) };
}

export function parseListeners(output: string): ListeningSocket[] {
  return output.split('\n').flatMap((line): ListeningSocket[] => {
    const [protocol, , , , local = ''] = line.split(/\s+/);
    const bound = endpoint(local);
    if (bound === undefined || (protocol !== 'tcp' && protocol !== 'udp')) return [];
    const program = / users:\(\("(.+?)",pid=/.exec(line)?.[1];
    return [{ protocol, ...bound, controlGroup: / cgroup:(\/\S*)/.exec(line)?.[1] ?? '', ...(program && { program }) }];
  });
}

/** The values of `systemctl show`, by property. */
type Properties = ReadonlyMap<string, readonly string[]>;

/** The engine holds the ports of such a unit, outside the unit's control group. */
export const mayRunContainers = (unit: Properties): boolean =>
  /docker|podman|compose-unit/.test((unit.get('ExecStart') ?? unit.get('ExecStartEx'))?.join() ?? '');

/** Returns the listeners in the definition of a socket unit. */
export function declaredListeners(unit: Properties): Listener[] {
  return (unit.get('Listen') ?? []).flatMap((entry): Listener[] => {
    const [, local = '', type] = /^(\S+) \((Stream|Datagram)\)$/.exec(entry) ?? [];
    const bound = endpoint(local);
    if (bound === undefined) return [];
    const address = bound.address === '::' && unit.get('BindIPv6Only')?.[0] !== 'ipv6-only' ? '*' : bound.address;
    const device = unit.get('BindToDevice')?.[0];
    return [{ protocol: type === 'Stream' ? 'tcp' : 'udp', ...bound, address, ...(device && { device }) }];
  });
}

function localPortRange(): number[] {
  try {
    return readFileSync('/proc/sys/net/ipv4/ip_local_port_range', 'latin1').split('\t').map(Number);
  } catch {
    return [];
  }
}

/**
 * Returns a unit's listeners in the order of their ports, without the ports that may have been chosen at random. It
 * reads the properties ControlGroup, ExecStart, Environment, Listen, BindIPv6Only and BindToDevice.
 */
export function unitListeners(
  sockets: readonly ListeningSocket[],
  unit: Properties,
  [first = 32768, last = 60999]: readonly number[] = localPortRange(),
): Listener[] {
  const group = unit.get('ControlGroup')?.[0];
  const own = sockets.filter(({ controlGroup }) => group && `${controlGroup}/`.startsWith(`${group}/`));
  const commands = (unit.get('ExecStart') ?? []).map((command) => command.replace(/ ; ignore_errors=.*/, ''));
  const named = new Set([...commands, ...(unit.get('Environment') ?? [])].join(' ').match(/\d+/g)?.map(Number));
  const tcpPorts = new Set(own.filter(({ protocol }) => protocol === 'tcp').map(({ port }) => port));
  // A DNS server has one port for both protocols, and sends its own queries from any port above 1023.
  const mayResolve = own.some(({ protocol, port }) => protocol === 'udp' && tcpPorts.has(port));
  const isFixed = ({ port }: Listener): boolean => {
    if (port < 1024 || named.has(port)) return true;
    // Busy proxies widen the kernel's range until it includes ports such as 8080.
    if (tcpPorts.has(port)) return port < Math.max(first, 32768) || port > last;
    return !mayResolve && (port < first || port > last);
  };
  const found = own.filter(isFixed).map(({ controlGroup: _group, program: _program, ...listener }) => listener);
  const key = ({ port, protocol, address }: Listener): string => `${String(port).padStart(5)} ${protocol} ${address}`;
  const distinct = new Map([...declaredListeners(unit), ...found].map((listener) => [key(listener), listener]));
  return [...distinct.values()].sort((left, right) => (key(left) < key(right) ? -1 : 1));
}

/** Returns whether a listener receives the packets for an IP address in its canonical form. */
export const listensOn = ({ address }: Listener, target: string): boolean =>
  address === '*' || address === target || address === (target.includes(':') ? '::' : '0.0.0.0');
