/**
 * Translates the rings of corosync.conf (called links with the transport knet) to the link lines of ha.cf, for
 * import-pacemaker.ts. The links use the UDP port of the first ring, which a firewall is likely to pass already.
 */
import { failure, type Problem, type Result, success } from '../../base/result.ts';
import { isOn, type Section, sectionsAt, valueAt } from './corosync-conf.ts';
import { type DeviceAddress, deviceOnNetworkOf, isAddress, ownDeviceOf } from './interfaces.ts';

export interface NetworkFacts {
  /** The addresses of this machine, if it is one of the nodes. */
  readonly addresses: readonly DeviceAddress[];
  /** The address of each host name that could be resolved. */
  readonly resolved: ReadonlyMap<string, string>;
  /** The devices that the user has named, one for each ring. */
  readonly devices?: readonly string[] | undefined;
}

interface Ring {
  readonly number: number;
  /** The nodes' addresses or host names. A multicast ring may have none. */
  readonly members: readonly string[];
  /** The `interface` section of this ring, which is empty if there is none. */
  readonly options: Section;
}

const ringsMax = 8;
const defaultPort = 5405;
const ttlMax = 4;

export function ringsOf(corosync: Section): Ring[] {
  const interfaces = sectionsAt(corosync, 'totem.interface');
  const numberOf = (section: Section): number =>
    Number(valueAt(section, 'linknumber') ?? valueAt(section, 'ringnumber') ?? 0);
  return Array.from({ length: ringsMax }, (_unused, number) => {
    const options = interfaces.find((section) => numberOf(section) === number) ?? {
      name: '',
      settings: [],
      sections: [],
    };
    const listed = sectionsAt(corosync, 'nodelist.node').flatMap((node) => valueAt(node, `ring${number}_addr`) ?? []);
    // Corosync 1 lists the members of a unicast ring in its `interface` section.
    const members = sectionsAt(options, 'member').flatMap((member) => valueAt(member, 'memberaddr') ?? []);
    return { number, options, members: listed.length > 0 ? listed : members };
  }).filter(({ members, options }) => members.length > 0 || valueAt(options, 'bindnetaddr') !== undefined);
}

export function importLinks(corosync: Section, facts: NetworkFacts): Result<{ lines: string[]; remarks: Problem[] }> {
  const rings = ringsOf(corosync);
  if (rings.length === 0) return failure('corosync-no-rings');
  if (facts.devices !== undefined && facts.devices.length !== rings.length)
    return failure('usage', { reason: `--devices needs one device for each ring, and there are ${rings.length}.` });
  // The default is knet in Corosync 3, and udp before. Only udp needs `bindnetaddr`.
  const hasNetwork = rings.some(({ options }) => valueAt(options, 'bindnetaddr') !== undefined);
  const transport = valueAt(corosync, 'totem.transport')?.toLowerCase() ?? (hasNetwork ? 'udp' : 'knet');
  const lines: string[] = [];
  const remarks: Problem[] = [];
  let sharedPort: string | undefined;
  for (const [index, { number: ring, options, members: written }] of rings.entries()) {
    const members = written.map((member) => facts.resolved.get(member) ?? member);
    const odd = members.find((member) => !/^[\w.:%-]+$/.test(member));
    if (odd !== undefined) return failure('corosync-value', { setting: `ring${ring}_addr`, value: odd });
    const found = facts.devices?.[index] ?? deviceOf(members, valueAt(options, 'bindnetaddr'), facts.addresses);
    const device = found ?? `eth${index}`;
    if (found === undefined) remarks.push({ code: 'pacemaker-device-guessed', fields: { ring, device } });
    const port = valueAt(options, 'mcastport') ?? String(defaultPort + (transport === 'knet' ? ring : 0));
    if (!/^[1-9]\d*$/.test(port) || Number(port) > 65_535)
      return failure('corosync-value', { setting: 'mcastport', value: port });
    if (index === 0) lines.push(`udpport ${port}`);
    sharedPort ??= port;

    const group = transport === 'udp' ? valueAt(options, 'mcastaddr') : undefined;
    if (group === undefined && port !== sharedPort)
      remarks.push({ code: 'pacemaker-port', fields: { ring, port: sharedPort, before: port } });
    if (transport === 'udp' && isOn(valueAt(options, 'broadcast'))) {
      lines.push(`bcast ${device}`);
    } else if (group !== undefined) {
      if (!isAddress(group)) return failure('corosync-value', { setting: 'mcastaddr', value: group });
      const ttl = Number(valueAt(options, 'ttl')) || 1;
      if (ttl > ttlMax) remarks.push({ code: 'pacemaker-ttl', fields: { ring, ttl } });
      lines.push(`mcast${versionOf(group)} ${device} ${group} ${port} ${Math.min(ttl, ttlMax)} 0`);
    } else if (members.length === 1 || members.length > 2) {
      return failure('corosync-ring-members', { ring, count: members.length });
    } else {
      const unicast = members.map((member) => `ucast${versionOf(member)} ${device} ${member}`);
      lines.push(...(members.length === 0 ? [`bcast ${device}`] : unicast));
      if (transport === 'udp')
        remarks.push({
          code: 'pacemaker-no-group',
          fields: { ring, kind: members.length === 0 ? 'broadcast' : 'unicast' },
        });
    }
    if (valueAt(options, 'knet_transport')?.toLowerCase() === 'sctp')
      remarks.push({ code: 'pacemaker-sctp', fields: { ring, port: sharedPort } });
  }
  return success({ lines, remarks });
}

const versionOf = (address: string): string => (address.includes(':') ? '6' : '');

function deviceOf(
  members: readonly string[],
  network: string | undefined,
  own: readonly DeviceAddress[],
): string | undefined {
  const devices = members.flatMap((member) => ownDeviceOf(own, member) ?? []);
  return devices[0] ?? deviceOnNetworkOf(own, network ?? '');
}
