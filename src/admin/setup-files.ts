/** The texts of a new pair's files, for `pairbeat init` and `crm cluster init`. Both nodes get the same files. */
import { completeIds, newId } from '../core/cib/ids.ts';
import type { Cib, Operation, Primitive } from '../core/cib/model.ts';
import { printCib } from '../core/cib/xml.ts';
import { printTime } from '../core/config/syntax/values.ts';
import { emptyAttributeSets, toNvSets } from '../core/migration/attribute-sets.ts';
import { fencingWhenReady } from '../protocol/fencing-when-ready.ts';

export type Mode = 'crm' | 'haresources';

export interface Timers {
  readonly keepaliveMs: number;
  readonly warntimeMs: number;
  readonly deadtimeMs: number;
}

export interface Membership {
  readonly command: string;
  readonly nodes: readonly string[];
  readonly linkLines: readonly string[];
  readonly timers: Timers;
  readonly mode: Mode;
}

/** Each node takes what is missing here from its routes. */
export interface ServiceAddress {
  readonly ip: string;
  readonly prefix?: number;
  readonly device?: string;
}

export interface Service {
  readonly firstNode: string;
  readonly address: ServiceAddress;
  readonly moreAddresses?: readonly ServiceAddress[];
  readonly units: readonly string[];
}

const modeLines: Readonly<Record<Mode, string>> = {
  crm: '# The resources are in the CIB, which the crm shell shows and changes.\ncrm respawn\n',
  haresources: '# The resources are in the file haresources.\n',
};

export function haCfText({ command, nodes, linkLines, timers, mode }: Membership): string {
  const hasUnicast = linkLines.some((line) => line.startsWith('ucast'));
  return `# Written by "${command}". After a change, run "pairbeat push-config".

# The nodes, and their links on UDP port 694.
${hasUnicast ? '# Each node skips the lines with its own addresses, which must not change.\n' : ''}node ${nodes.join(' ')}
${linkLines.join('\n')}

# A node takes over after "deadtime" seconds without a keepalive from its peer.
# After a boot, it waits "initdead" seconds instead.
keepalive ${printTime(timers.keepaliveMs)}
warntime ${printTime(timers.warntimeMs)}
deadtime ${printTime(timers.deadtimeMs)}
initdead ${printTime(Math.max(30_000, 2 * timers.deadtimeMs))}

# The resources stay where they are when a node returns.
auto_failback off
logfile /var/log/ha-log

${modeLines[mode]}`;
}

function addressResource({ ip, prefix, device }: ServiceAddress): string {
  const address = [ip, prefix, device].filter((part) => part !== undefined).join('/');
  return ip.includes(':') ? `IPv6addr::${address}` : address;
}

export function haresourcesText({ firstNode, address, moreAddresses = [], units }: Service): string {
  const resources = [...[address, ...moreAddresses].map(addressResource), ...units.map((unit) => `systemd::${unit}`)];
  return `# Written by "pairbeat init". After a change, run "pairbeat push-config".
# The preferred node, and then the resources in the order in which they start.
${firstNode} ${resources.join(' ')}
`;
}

/** This exceeds systemd's default of 90 s, so that systemd ends a hung job first. */
const unitTimeout = '100s';

export const operation = (name: string, interval: string, timeout: string): Operation => ({
  name,
  interval,
  attributes: { timeout },
  meta: [],
  params: [],
});

export const addressPrimitive = (id: string, { ip, prefix, device }: ServiceAddress): Primitive => ({
  ...emptyAttributeSets,
  kind: 'primitive',
  id,
  class: 'ocf',
  provider: 'heartbeat',
  type: 'IPaddr2',
  params: toNvSets({
    ip,
    ...(prefix !== undefined && { cidr_netmask: String(prefix) }),
    ...(device !== undefined && { nic: device }),
  }),
  operations: [operation('monitor', '10s', '20s')],
});

export const unitPrimitive = (id: string, unit: string): Primitive => ({
  ...emptyAttributeSets,
  kind: 'primitive',
  id,
  class: 'systemd',
  type: unit,
  operations: [
    operation('start', '0', unitTimeout),
    operation('stop', '0', unitTimeout),
    operation('monitor', '5s', unitTimeout),
  ],
});

export const failureSettings = { 'migration-threshold': '3', 'failure-timeout': '60s' } as const;

function primitivesOf({ address, moreAddresses = [], units }: Service, taken: Set<string>): Primitive[] {
  const takeId = (name: string): string => {
    const id = newId(taken, name);
    taken.add(id);
    return id;
  };
  return [
    addressPrimitive(takeId('address'), address),
    ...moreAddresses.map((one, at) => addressPrimitive(takeId(`address-${at + 2}`), one)),
    ...units.map((unit) => unitPrimitive(takeId(unit), unit)),
  ];
}

export function cibText(nodes: readonly string[], service: Service): string {
  const [group, preference] = ['service', 'service-first-node'];
  const members = primitivesOf(service, new Set([group, preference, fencingWhenReady.set, ...nodes]));
  const cib: Cib = {
    attributes: { admin_epoch: '0', epoch: '1', num_updates: '0', 'validate-with': 'pacemaker-3.9' },
    configuration: {
      properties: [
        ...toNvSets({ [fencingWhenReady.option]: 'false' }),
        { id: fencingWhenReady.set, pairs: [{ name: fencingWhenReady.name, value: 'true' }] },
      ],
      nodes: nodes.map((uname, at) => ({ id: String(at + 1), uname, attributes: [], utilization: [] })),
      resources: [{ ...emptyAttributeSets, kind: 'group', id: group, members }],
      templates: [],
      // The stickiness outweighs this score, so it decides only while the service runs nowhere.
      constraints: [
        { kind: 'location', id: preference, resource: group, node: service.firstNode, score: '1', sets: [], rules: [] },
      ],
      resourceDefaults: toNvSets({ 'resource-stickiness': '100', ...failureSettings }),
      operationDefaults: [],
      fencingTopology: [],
      tags: [],
    },
    status: { nodes: [], tickets: [] },
  };
  return printCib(completeIds(cib));
}
