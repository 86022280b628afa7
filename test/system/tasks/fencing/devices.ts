/**
 * The fence devices of the test hosts. A third host runs `ipmi_sim` and libvirt, whose hooks switch the power strip.
 * Its guests are empty QEMU machines that have the hosts' UUIDs and MAC addresses.
 */
import {
  devicePassword,
  type MockMachine,
  proxmoxMock,
  redfishMock,
  serveMock,
} from '../../../support/fence-devices/mocks.ts';
import type { AnyHost, AnySite } from '../../hosts/any-host.ts';
import { must } from '../../hosts/commands.ts';
import type { Host } from '../../hosts/host.ts';
import { clientAddress } from '../../hosts/network.ts';
import type { Site } from '../../hosts/site.ts';
import { systemctl, until } from '../../units/pair.ts';

export const devicePackages = [
  ...['ipmilan', 'redfish', 'virsh', 'pve'].map((name) => `fence-agents-${name}`),
  ...[
    'ipmitool',
    'openipmi',
    'openssl',
    'libvirt-daemon',
    'libvirt-daemon-driver-qemu',
    'libvirt-clients',
    'qemu-system-x86',
  ],
];

/** The configuration file of `ipmi_sim` cannot hold quotes or spaces. */
export const ipmiPassword = 'Kx9-bmc&secret';
export const bmcOf = ({ number }: Host): string => `192.168.122.20${number}`;
export const redfishOf = ({ number }: AnyHost): string => `${clientAddress}:844${number}`;
export const uuidOf = ({ number }: Pick<Host, 'number'>): string => `4c4c4544-0031-3510-8052-b4c04f4e333${number}`;
const macOf = ({ number }: Pick<Host, 'number'>): string => `02:00:00:00:00:0${number}`;

/** The hosts share the machine's /sys, so each boot covers /sys/class with a folder that has the host's own UUID. */
const firmwareUnit = `[Unit]
DefaultDependencies=no
Before=sysinit.target
[Service]
Type=oneshot
ExecStart=mkdir -p /run/class/dmi/id
ExecStart=cp -a /sys/class/net /run/class/
ExecStart=ln -s /etc/product_uuid /run/class/dmi/id/
ExecStart=mount --bind /run/class /sys/class
[Install]
WantedBy=sysinit.target
`;

export async function giveFirmware(host: Host): Promise<void> {
  showUuid(host, true);
  host.write('/etc/systemd/system/firmware.service', firmwareUnit);
  await systemctl(host, 'enable', '--now', 'firmware');
}

export const showUuid = (host: Host, isShown: boolean): void =>
  host.write('/etc/product_uuid', isShown ? `${uuidOf(host)}\n` : '');

const stripScript = `#!/bin/bash
exec 3<>/dev/tcp/${clientAddress}/6230
echo "$1 $2" >&3
head -1 <&3
`;

const chassisScript = `#!/bin/sh
[ "$2" = set ] && [ -e /etc/bmc-read-only ] && exit 1
case "$2 $3 $4" in
  "get power "*) [ "$(strip status "$1")" = on ] && echo power:1 || echo power:0 ;;
  "set power 0") strip off "$1" >/dev/null ;;
  "set power 1") strip on "$1" >/dev/null 2>&1 & ;;
  "set reset 1") (strip off "$1"; strip on "$1") >/dev/null 2>&1 & ;;
esac
`;

const bmcConfiguration = (host: Host): string => `name "${host.name}"
set_working_mc 0x20
startlan 1
  addr ${bmcOf(host)} 623
  priv_limit admin
  guid ${uuidOf(host).match(/\w\w/g)?.toReversed().join('')}
endlan
chassis_control "/usr/local/bin/chassis ${host.name}"
startnow false
user 2 true "admin" "${ipmiPassword}" operator 10 md5
user 3 true "viewer" "${ipmiPassword}" user 10 md5
`;

/** `ipmi_sim` ignores a user's privilege limit in IPMI 2.0, so this script refuses the session as a BMC would. */
const limitingIpmitool = `#!/bin/sh
case "$*" in *"-U viewer "*"-L OPERATOR"*) echo 'Set Session Privilege Level to OPERATOR failed' >&2; exit 1 ;; esac
exec /usr/bin/ipmitool "$@"
`;

/** While the third host has the file /etc/bmc-read-only, the BMCs answer queries and switch nothing. */
export async function startBmcs(site: Site, third: Host): Promise<void> {
  await site.both((host) => host.write('/usr/local/bin/ipmitool', limitingIpmitool, 0o755));
  third.write('/usr/local/bin/strip', stripScript, 0o755);
  third.write('/usr/local/bin/chassis', chassisScript, 0o755);
  third.write(
    '/etc/bmc.emu',
    'mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02\nmc_enable 0x20\n',
  );
  for (const host of site.hosts) {
    third.write(`/etc/${host.name}.conf`, bmcConfiguration(host));
    const followCord = (): Promise<string> =>
      third.must(['ip', 'address', host.hasCord ? 'add' : 'delete', `${bmcOf(host)}/24`, 'dev', 'eth0']);
    await followCord();
    host.on('cord', followCord);
    await third.must([
      'systemd-run',
      '-pStandardOutput=null',
      'ipmi_sim',
      '-c',
      `/etc/${host.name}.conf`,
      '-f',
      '/etc/bmc.emu',
      '-s',
      '/tmp',
      '-n',
    ]);
  }
}

/** The names are crossed, as after a mistake in the installation, and the third guest is not a node. */
const guests = [
  { name: 'node2', number: 1 },
  { name: 'web-b', number: 2 },
  { name: 'mail', number: 9 },
];

const qemuHook = `#!/bin/sh
case "$1 $2" in
  "node2 stopped") strip off node1 ;;
  "node2 started") strip on node1 ;;
  "web-b stopped") strip off node2 ;;
  "web-b started") strip on node2 ;;
esac >/dev/null
`;

const domainOf = (guest: (typeof guests)[number]): string => `<domain type="qemu">
<name>${guest.name}</name><uuid>${uuidOf(guest)}</uuid><memory unit="MiB">16</memory><os><type arch="x86_64">hvm</type></os>
<devices><interface type="user"><mac address="${macOf(guest)}"/><model type="virtio"/><rom enabled="no"/></interface></devices>
</domain>`;

/** `admin` logs in with a password, root with the key /root/fencing-key of the nodes, and `viewer` gets libvirt's read-only socket. */
export async function startLibvirt(site: Site, third: Host): Promise<void> {
  third.write('/etc/libvirt/hooks/qemu', qemuHook, 0o755);
  const qemu =
    'user="root"\ngroup="root"\nsecurity_driver="none"\ncgroup_controllers=[]\nnamespaces=[]\nstdio_handler="file"\nremember_owner=0\nmax_core=0\n';
  third.write('/etc/libvirt/qemu.conf', qemu);
  third.write(
    '/etc/libvirt/lab.conf',
    'auth_unix_ro="none"\nauth_unix_rw="none"\nunix_sock_group="staff"\nunix_sock_rw_perms="0770"\n',
  );
  third.write(
    '/usr/local/bin/virsh',
    '#!/bin/sh\n[ "$USER" = viewer ] && set -- --readonly "$@"\nexec /usr/bin/virsh "$@"\n',
    0o755,
  );
  await third.run(['systemctl', 'stop', 'libvirtd*']);
  await third.must(['systemd-run', '-u', 'hypervisor', 'libvirtd', '-f', '/etc/libvirt/lab.conf']);
  await third.must(['useradd', '-m', '-G', 'staff', 'admin']);
  await third.must(['useradd', '-m', 'viewer']);
  await third.must(['chpasswd'], { input: `admin:${devicePassword}\nviewer:${devicePassword}\n` });
  await third.must(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', '/root/key']);
  third.write('/root/.ssh/authorized_keys', third.read('/root/key.pub'));
  await site.both((host) => host.write('/root/fencing-key', third.read('/root/key').replaceAll('\n', '\r\n'), 0o600));
  await systemctl(third, 'start', 'ssh');
  await until('libvirt answers', async () => (await third.run(['virsh', 'list'])).code === 0);
  for (const guest of guests) {
    third.write('/tmp/guest.xml', domainOf(guest));
    await third.must(['virsh', `define /tmp/guest.xml; start ${guest.name}`]);
  }
}

/** A request to a BMC without power gets no answer at all. */
function followCordWithPort(host: AnyHost, port: number): void {
  const table = `table ip bmc${host.number}`;
  const drop = `${table} { chain input { type filter hook input priority 0; tcp dport ${port} drop; }; }\n`;
  host.on('cord', () => must(['nft', '-f', '-'], { input: host.hasCord ? `delete ${table}\n` : drop }));
}

/** The lock and the saved memory of each guest in the mock of Proxmox. */
export const guestConfigs: Record<string, NonNullable<MockMachine['config']>> = { node1: {}, node2: {} };

export async function startMocks(site: AnySite): Promise<void> {
  const machines = site.hosts.map(
    (host): MockMachine => ({
      name: `vm-${host.number}`,
      uuid: uuidOf(host),
      mac: macOf(host),
      config: guestConfigs[host.name]!,
      isOn: () => host.hasPower,
      switchTo: (order) => Promise.all([order !== 'on' && host.powerOff(), order !== 'off' && host.powerOn()]),
    }),
  );
  for (const [at, machine] of machines.entries()) await serveMock(redfishMock([machine]), clientAddress, 8441 + at);
  for (const [at, host] of site.hosts.entries()) followCordWithPort(host, 8441 + at);
  await serveMock(proxmoxMock(machines), clientAddress, 8006);
}
