/** Compares the default route and the kernel's network settings with the peer's, where a resource depends on them. */
import { readStart } from '../../io/files/file-start.ts';
import { littleEndian } from '../../io/system/libc.ts';
import type { Listener } from '../../io/system/listening-ports.ts';
import type { ReadinessFinding } from '../../protocol/readiness.ts';
import type { Host, Service } from '../check.ts';
import { propertyOf } from '../unit-properties.ts';
import { contains } from './firewall/ranges.ts';
import type { PortsReport } from './records.ts';
import { outputOf, textOf } from './system.ts';

const firstPort = 'net.ipv4.ip_unprivileged_port_start';
const nonlocalBind = (address: string): string => `net.ipv${address.includes(':') ? 6 : 4}.ip_nonlocal_bind`;
const sysctl = (name: string): string => textOf(`/proc/sys/${name.replaceAll('.', '/')}`);

/** Returns the settings on which this host's resources may rely. */
export function networkSettings({ localAddresses, clusterAddresses }: Host): Record<string, string> {
  const held = localAddresses.filter(({ address }) => clusterAddresses.includes(address));
  const names = [firstPort, nonlocalBind(''), nonlocalBind('::')];
  const bytes = Buffer.from(/^\S+\t0{8}\t(\w{8})/m.exec(readStart('/proc/net/route', 1024))?.[1] ?? '', 'hex');
  const gateway = (littleEndian ? bytes.reverse() : bytes).join('.');
  // A route through the network of a cluster address alone comes and goes with that address.
  const isFixed = localAddresses.some((one) => !held.includes(one) && contains(one.network, gateway));
  return { ...Object.fromEntries(names.map((name) => [name, sysctl(name)])), ...(isFixed && { gateway }) };
}

export async function missingSettings(
  host: Host,
  own: Readonly<Record<string, string>>,
  peer: PortsReport | undefined,
): Promise<ReadinessFinding[]> {
  if (peer?.settings === undefined || !host.resources.some(({ isActiveAtPeer }) => isActiveAtPeer)) return [];
  const { settings, listeners, addresses } = peer;
  const isOff = (name: string): boolean => settings[name] === '1' && sysctl(name) === '0';
  const because = (name: string): string =>
    `because ${name} is ${sysctl(name)} here and ${Number(settings[name])} on the peer. Set it with sysctl, and in /etc/sysctl.d.`;
  const known = ['*', '::', '::1', '0.0.0.0', ...addresses, ...host.localAddresses.map(({ address }) => address)];
  const obstacle = (service: Service, { address, port }: Listener): string | undefined => {
    const value = (name: string): string => propertyOf(service.properties, name);
    const isAbsent = ![...known, ...service.addresses].includes(address) && !address.startsWith('127.');
    if (isAbsent && value('FreeBind') !== 'yes' && isOff(nonlocalBind(address)))
      return `${address}, ${because(nonlocalBind(address))}`;
    const isPrivileged = /^(root|0|)$/.test(value('User')) || value('AmbientCapabilities').includes('net_bind_service');
    const isLow = Number(settings[firstPort]) <= port && port < Number(own[firstPort]);
    return isLow && !isPrivileged ? `port ${port}, ${because(firstPort)}` : undefined;
  };
  const findings = host.services.flatMap((service): ReadinessFinding[] => {
    const cause = !service.isActive && listeners[service.unit]?.map((one) => obstacle(service, one)).find(Boolean);
    return cause
      ? [{ level: 'warning', resource: service.id, text: `${service.unit} may fail to listen on ${cause}` }]
      : [];
  });
  const mayLackRoute =
    settings['gateway'] && !own['gateway'] && !host.resources.some(({ agent }) => /route/i.test(agent));
  if (mayLackRoute && (await outputOf('ip', '-4', 'route', 'show', 'default', 'table', 'all')) === '')
    findings.push({
      level: 'warning',
      text: 'This host has no default route, unlike the peer, so it cannot answer clients in other networks. Restore its gateway.',
    });
  return findings;
}
