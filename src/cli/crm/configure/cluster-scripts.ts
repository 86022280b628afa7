/**
 * The built-in cluster scripts of `crm script`: templates for common setups, such as a virtual IP address, DRBD or
 * fencing.
 *
 * A script takes a few named values and returns `crm configure` statements. ../levels/script.ts lists the scripts,
 * collects the values and applies the statements.
 */
import { quoted } from './tokenize.ts';

export interface ScriptParameter {
  readonly name: string;
  readonly meaning: string;
  /** The default value. A parameter without a default is required. */
  readonly standard?: string;
}

export interface ClusterScript {
  readonly name: string;
  readonly summary: string;
  /** Returns the parameters of the script. They can depend on the node names. */
  readonly ingredients: (nodes: readonly string[]) => readonly ScriptParameter[];
  /** Returns the statements for these parameter values. */
  readonly lines: (values: Readonly<Record<string, string>>, nodes: readonly string[]) => readonly string[];
  readonly example: string;
}

const fixedParameters =
  (...ingredients: readonly ScriptParameter[]) =>
  () =>
    ingredients;

/** Returns the `params` part of a statement, such as ` params ip=192.0.2.10 nic=eth0`. Empty values are left out. */
function params(values: Readonly<Record<string, string>>): string {
  const given = Object.entries(values).filter(([, value]) => value !== '');
  return given.length === 0 ? '' : ` params ${given.map(([name, value]) => `${name}=${quoted(value)}`).join(' ')}`;
}

const monitorOperation = ' op monitor interval=10s timeout=20s';
const ip: ScriptParameter = { name: 'ip', meaning: 'the address that clients use' };
const netmask: ScriptParameter = {
  name: 'cidr_netmask',
  meaning: 'prefix length, such as 24; by default that of the interface',
  standard: '',
};
const nic: ScriptParameter = {
  name: 'nic',
  meaning: 'network interface; by default the one on that network',
  standard: '',
};
const directory: ScriptParameter = { name: 'directory', meaning: 'mount point' };
const fstype: ScriptParameter = { name: 'fstype', meaning: 'file system type', standard: 'ext4' };

const addressLine = (
  id: string,
  { ip: address = '', cidr_netmask = '', nic: device = '' }: Readonly<Record<string, string>>,
) => `primitive ${id} IPaddr2${params({ ip: address, cidr_netmask, nic: device })}${monitorOperation}`;
const mountLine = (
  id: string,
  device: string,
  { directory: mountPoint = '', fstype: type = '' }: Readonly<Record<string, string>>,
) =>
  `primitive ${id} Filesystem${params({ device, directory: mountPoint, fstype: type })} op start timeout=60s op stop timeout=60s op monitor interval=20s timeout=40s`;

export const clusterScripts: readonly ClusterScript[] = [
  {
    name: 'virtual-ip',
    summary: 'a virtual IP address that moves between the nodes',
    ingredients: fixedParameters({ name: 'id', meaning: 'resource ID', standard: 'vip' }, ip, netmask, nic),
    lines: (values) => [addressLine(values['id']!, values)],
    example: 'virtual-ip ip=192.0.2.10 cidr_netmask=24',
  },
  {
    name: 'service',
    summary: 'a service and its IP address, as a group',
    ingredients: fixedParameters(
      { name: 'id', meaning: 'resource ID of the service' },
      { name: 'agent', meaning: 'resource agent, such as systemd:nginx or ocf:heartbeat:apache' },
      ip,
      netmask,
      nic,
    ),
    lines: (values) => {
      const id = values['id']!;
      return [
        addressLine(`${id}-ip`, values),
        `primitive ${id} ${values['agent']} op monitor interval=20s timeout=40s`,
        `group g-${id} ${id}-ip ${id}`,
      ];
    },
    example: 'service id=web agent=systemd:nginx ip=192.0.2.10',
  },
  {
    name: 'filesystem',
    summary: 'a file system on shared storage, mounted on one node',
    ingredients: fixedParameters(
      { name: 'id', meaning: 'resource ID', standard: 'fs' },
      { name: 'device', meaning: 'block device, by a name that is the same on both nodes' },
      directory,
      fstype,
    ),
    lines: (values) => [mountLine(values['id']!, values['device']!, values)],
    example: 'filesystem device=/dev/disk/by-label/data directory=/srv',
  },
  {
    name: 'drbd',
    summary: 'a DRBD device with a file system, mounted on the promoted node',
    ingredients: fixedParameters(
      { name: 'id', meaning: 'resource ID of the DRBD primitive', standard: 'drbd' },
      { name: 'drbd_resource', meaning: 'name of the DRBD resource in /etc/drbd.d' },
      { name: 'device', meaning: 'DRBD device, such as /dev/drbd0' },
      directory,
      fstype,
    ),
    lines: (values) => {
      const id = values['id']!;
      return [
        // An operation is identified by its name and interval, so the monitors of the two roles need different
        // intervals.
        `primitive ${id} ocf:linbit:drbd${params({ drbd_resource: values['drbd_resource']! })} op start timeout=240s op stop timeout=100s op monitor interval=29s role=Promoted timeout=20s op monitor interval=31s role=Unpromoted timeout=20s`,
        `clone cl-${id} ${id} meta promotable=true promoted-max=1 promoted-node-max=1 clone-max=2 clone-node-max=1 notify=true`,
        mountLine(`fs-${id}`, values['device']!, values),
        `colocation fs-${id}-with-promoted inf: fs-${id} cl-${id}:Promoted`,
        `order fs-${id}-after-promotion Mandatory: cl-${id}:promote fs-${id}:start`,
      ];
    },
    example: 'drbd drbd_resource=r0 device=/dev/drbd0 directory=/srv',
  },
  {
    name: 'fencing',
    summary: 'a fence device for each node, untested; "pairbeat add fencing" also tests them',
    ingredients: (nodes) => [
      { name: 'agent', meaning: 'fence agent', standard: 'fence_ipmilan' },
      ...nodes.map((node) => ({ name: node, meaning: `address of the BMC of ${node}` })),
      { name: 'username', meaning: 'user name on the BMCs' },
      { name: 'password', meaning: 'password of that user' },
      { name: 'lanplus', meaning: '1 for IPMI 2.0, which most BMCs require', standard: '' },
      ...nodes.map((node) => ({ name: `${node}.plug`, meaning: `guest or outlet of ${node}`, standard: '' })),
    ],
    lines: ({ agent = '', username = '', password = '', lanplus = '', ...values }, nodes) => [
      ...nodes.flatMap((node, at) => {
        const plug = values[`${node}.plug`] ?? '';
        // Otherwise this agent takes the name of the fenced node for that of the hypervisor.
        const pve_node_auto = agent === 'fence_pve' ? '1' : '';
        const bmc = { ip: values[node]!, username, password, lanplus, plug, pve_node_auto, pcmk_host_list: node };
        // One device is delayed, so that the nodes do not fence each other at the same moment in a partition.
        const delayed = at === 0 ? { ...bmc, pcmk_delay_base: '5s' } : bmc;
        return [
          `primitive fence-${node} stonith:${agent}${params(delayed)} op monitor interval=60s timeout=20s`,
          `location fence-${node}-elsewhere fence-${node} -inf: ${node}`,
        ];
      }),
      'property stonith-enabled=true',
    ],
    example: 'fencing alpha=192.0.2.101 beta=192.0.2.102 username=ha password=PASSWORD',
  },
];
