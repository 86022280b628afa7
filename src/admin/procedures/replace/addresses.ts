/** Finds the new host's addresses that take the place of the old host's, and edits the texts that name them. It is pure. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Both, HostNetworks } from '../init/host.ts';
import { findLinks, type Link, linkLines, linkToAddress, readAddress } from '../init/networks.ts';

/** An address of the old host, and the link that now serves its purpose. */
export interface Succession {
  readonly former: string;
  readonly link: Link;
}

const unicastLine = /^\s*ucast6?\s+(\S+)\s+([^\s#]+)/i;
const has = ({ addresses }: HostNetworks, ip: string): boolean => addresses.some((address) => address.ip === ip);
const normal = (address: string): string => readAddress(address)?.ip ?? address;
/** Debian resolves a host's own name to 127.0.1.1, and some installers add it to the line of ::1. */
const isLoopback = (ip: string): boolean => ip.startsWith('127.') || ip === '::1';

export const isMoved = ({ former, link }: Succession): boolean => former !== link[1].ip;

/** The new host keeps the address if it has it. `device` is this host's, and by default that of the route. */
export function successorOf([here, there]: Both<HostNetworks>, former: string, device?: string): Result<Succession> {
  const candidates = there.addresses.filter(({ ip }) =>
    has(there, former) ? ip === former : ip.includes(':') === former.includes(':'),
  );
  const near = device ?? linkToAddress(here, former)?.[0].device;
  const links = findLinks([here, { ...there, addresses: candidates }], near === undefined ? [] : [near]);
  const link = links.ok ? links.value[0] : undefined;
  return link === undefined
    ? failure('replace-no-network', { node: there.name, address: former, ...(near !== undefined && { device: near }) })
    : success({ former, link });
}

export const unicastTargets = (haCf: string): string[] =>
  haCf.split('\n').flatMap((line) => unicastLine.exec(line)?.[2] ?? []);

/** Both hosts get the same file, so each link needs a line for either direction. `resolved` has the addresses of host names. */
export function withNewLinks(
  haCf: string,
  hosts: Both<HostNetworks>,
  resolved: ReadonlyMap<string, string> = new Map(),
): Result<{ readonly haCf: string; readonly successions: readonly Succession[] }> {
  const lines = haCf.split(/(?<=\n)/).map((text) => {
    const [, device, target] = unicastLine.exec(text) ?? [];
    const ip = target === undefined ? undefined : normal(resolved.get(target) ?? target);
    return { text, unicast: device === undefined || ip === undefined ? undefined : { device, ip } };
  });
  const successions: Succession[] = [];
  const edited: string[] = [];
  for (const { text, unicast } of lines) {
    if (unicast === undefined) edited.push(text);
    if (unicast === undefined || has(hosts[0], unicast.ip) || isLoopback(unicast.ip)) continue;
    const found = successorOf(hosts, unicast.ip, unicast.device);
    if (!found.ok) return found;
    successions.push(found.value);
    const lineEnd = text.endsWith('\r\n') ? '\r\n' : '\n';
    edited.push(
      ...linkLines([found.value.link]).flatMap((line) => (edited.includes(line + lineEnd) ? [] : line + lineEnd)),
    );
  }
  const isPresent = (device: string, ip: string): boolean =>
    lines.some(({ unicast }) => unicast?.device === device && unicast.ip === ip);
  const isCurrent = successions.every(
    ({ link: [near, far] }) => isPresent(near.device, far.ip) && isPresent(far.device, near.ip),
  );
  return success({ haCf: isCurrent ? haCf : edited.join(''), successions });
}

/** Replaces whole addresses only, so that 10.0.0.2 leaves 10.0.0.21 and the network 10.0.0.2/31 alone. */
export const withNewAddresses = (text: string, successions: readonly Succession[]): string =>
  text.replace(/(?<=^|[\s=,])[\da-f:.]+(?=$|[\s,]|\/(32|128)\b)/gi, (address) => {
    return successions.find(({ former }) => former === normal(address))?.link[1].ip ?? address;
  });
