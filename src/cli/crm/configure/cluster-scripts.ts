/** Ready configurations for what pairs are mostly set up for: a few values go in, statements come out. */
import { quoted } from './tokenize.ts';

export interface ScriptParameter {
  readonly name: string;
  readonly meaning: string;
  /** Needed where there is none. */
  readonly standard?: string;
}

export interface ClusterScript {
  readonly name: string;
  readonly summary: string;
  readonly ingredients: (nodes: readonly string[]) => readonly ScriptParameter[];
  readonly lines: (values: Readonly<Record<string, string>>, nodes: readonly string[]) => readonly string[];
  readonly example: string;
}

const fixed =
  (...ingredients: readonly ScriptParameter[]) =>
  () =>
    ingredients;

/** ` params ip=192.0.2.10 nic=eth0`, without what is empty. */
function params(values: Readonly<Record<string, string>>): string {
  const given = Object.entries(values).filter(([, value]) => value !== '');
  return given.length === 0 ? '' : ` params ${given.map(([name, value]) => `${name}=${quoted(value)}`).join(' ')}`;
}

const monitorOperation = ' op monitor interval=10s timeout=20s';
const ip: ScriptParameter = { name: 'ip', meaning: 'the address that clients use' };
const netmask: ScriptParameter = {
  name: 'cidr_netmask',
  meaning: 'its network, such as 24; else that of the interface',
  standard: '',
};
const nic: ScriptParameter = { name: 'nic', meaning: 'its interface; else the one of that network', standard: '' };
const directory: ScriptParameter = { name: 'directory', meaning: 'where it is mounted' };
const fstype: ScriptParameter = { name: 'fstype', meaning: 'its file system', standard: 'ext4' };

const addressLine = (
  id: string,
  { ip: address = '', cidr_netmask = '', nic: device = '' }: Readonly<Record<string, string>>,
) => `primitive ${id} IPaddr2${params({ ip: address, cidr_netmask, nic: device })}${monitorOperation}`;
const mountLine = (
  id: string,
  device: string,
  { directory: place = '', fstype: type = '' }: Readonly<Record<string, string>>,
) =>
  `primitive ${id} Filesystem${params({ device, directory: place, fstype: type })} op start timeout=60s op stop timeout=60s op monitor interval=20s timeout=40s`;

export const clusterScripts: readonly ClusterScript[] = [
  {
    name: 'virtual-ip',
    summary: 'an address that is always on one of the two nodes',
    ingredients: fixed({ name: 'id', meaning: 'how it is called', standard: 'vip' }, ip, netmask, nic),
    lines: (values) => [addressLine(values['id']!, values)],
    example: 'virtual-ip ip=192.0.2.10 cidr_netmask=24',
  },
  {
    name: 'service',
    summary: 'a service with its address: both on one node, and moved together',
    ingredients: fixed(
      { name: 'id', meaning: 'how the service is called' },
      { name: 'agent', meaning: 'what runs it, such as systemd:nginx or ocf:heartbeat:apache' },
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
    summary: 'a file system on storage that both nodes reach, mounted on one of them',
    ingredients: fixed(
      { name: 'id', meaning: 'how it is called', standard: 'fs' },
      { name: 'device', meaning: 'the block device, by a name that is the same on both nodes' },
      directory,
      fstype,
    ),
    lines: (values) => [mountLine(values['id']!, values['device']!, values)],
    example: 'filesystem device=/dev/disk/by-label/data directory=/srv',
  },
  {
    name: 'drbd',
    summary: 'a mirrored disk with a file system, mounted where it is promoted',
    ingredients: fixed(
      { name: 'id', meaning: 'how the mirror is called', standard: 'drbd' },
      { name: 'drbd_resource', meaning: 'its name in /etc/drbd.d' },
      { name: 'device', meaning: 'its device, such as /dev/drbd0' },
      directory,
      fstype,
    ),
    lines: (values) => {
      const id = values['id']!;
      return [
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
    summary: 'a management board for each node, with which the other one can switch it off',
    ingredients: (nodes) => [
      { name: 'agent', meaning: 'the fence agent', standard: 'fence_ipmilan' },
      ...nodes.map((node) => ({ name: node, meaning: `the address of the board of ${node}` })),
      { name: 'username', meaning: 'who may switch there' },
      { name: 'password', meaning: 'with which password' },
    ],
    lines: ({ agent = '', username = '', password = '', ...values }, nodes) => [
      ...nodes.flatMap((node, at) => {
        const bmc = { ip: values[node]!, username, password, pcmk_host_list: node };
        // Where both lose sight of each other at once, one of them has to be the slower one.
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
