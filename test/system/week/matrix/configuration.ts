/** The files of a pair in the matrix. It has one group: three addresses on two devices, a tracked resource and nginx. */
import { clientAddress } from '../../hosts/network.ts';
import { pairbeatConf, primitive, serviceAddress } from '../configuration.ts';
import { timing } from '../timing.ts';
import type { Plan } from './selection.ts';

/** The network of `lan`, a device that systemd-networkd creates, as it does a VLAN or a bond. */
export const lanNetwork = '10.7.7';
export const addresses: readonly string[] = [serviceAddress, '192.168.122.121', `${lanNetwork}.120`];
export const secondNameServer = '192.168.122.2';
export const witnessName = 'witness.test';

const deviceOf = (address: string): string => (address.startsWith(lanNetwork) ? 'lan' : 'eth0');
const entryOf = (address: string): string => `${address}/24/${deviceOf(address)}`;
export const groupOf = ({ mode }: Plan): string => (mode === 'crm' ? 'web' : entryOf(serviceAddress));

const networkOf = (device: string, lines: string): string => `[Match]
Name=${device}
[Network]
ConfigureWithoutCarrier=yes
LinkLocalAddressing=no
IPv6AcceptRA=no
${lines}
`;

/** The files that all cases have in common. */
export function machineFiles(number: number, address: string): Record<string, string> {
  return {
    '/etc/resolv.conf': `nameserver ${clientAddress}\nnameserver ${secondNameServer}\n`,
    '/etc/systemd/network/eth0.network': networkOf(
      'eth0',
      `Address=${address}/24\nGateway=${clientAddress}\nMACVLAN=lan`,
    ),
    '/etc/systemd/network/lan.netdev': '[NetDev]\nName=lan\nKind=macvlan\n[MACVLAN]\nMode=bridge\n',
    '/etc/systemd/network/lan.network': networkOf('lan', `Address=${lanNetwork}.${number}/24`),
    '/etc/nginx/nginx.conf': `pid /run/nginx.pid;
error_log stderr;
events {}
http { access_log off; server { listen 80; return 200 $hostname; } }
`,
  };
}

/** Makes systemd write the starts and stops of nginx to the ledger. */
export const nginxAdditions = `[Service]
ExecStartPre=
ExecStartPre=/bin/sh -c 'echo %H start nginx >>/mnt/shared/ledger'
ExecStopPost=/bin/sh -c 'echo %H stopped nginx >>/mnt/shared/ledger'
`;

export function haCfOf({ mode, hasDevice }: Plan): string[] {
  return [
    mode === 'crm' ? 'crm respawn' : 'auto_failback off',
    ...(['keepalive', 'deadtime', 'initdead'] as const).map((name) => `${name} ${timing[name]}ms`),
    'debugfile /var/log/observed/log',
    ...(hasDevice && mode === 'haresources' ? ['stonith_host * fence_strip pcmk_host_list=node1,node2'] : []),
  ];
}

export function pairbeatConfOf(plan: Plan): string {
  if (plan.mode === 'crm') return pairbeatConf;
  const action = plan.fencesOff ? 'off' : 'reset';
  return `${pairbeatConf}fence_action ${action}\nmonitor_interval ${timing.monitorInterval}ms\nstop_retry_max 1\n`;
}

export function haresourcesOf({ hasService }: Plan, active: string): string {
  return `${active} ${addresses.map(entryOf).join(' ')}${hasService ? ' OCF::Tracked::app systemd::nginx' : ''}\n`;
}

/** There is no `failure-timeout`, which would hide a failure that was counted wrongly. */
export function cibOf(plan: Plan, active: string): string {
  const { hasService, hasDevice, protection } = plan;
  const monitor = `op monitor interval=${timing.monitorInterval}ms`;
  const members = [
    ...addresses.map(
      (ip, index) => `primitive vip${index} IPaddr2 params ip=${ip} cidr_netmask=24 nic=${deviceOf(ip)} ${monitor}`,
    ),
    ...(hasService ? [primitive('app'), `primitive nginx systemd:nginx ${monitor}`] : []),
  ];
  return [
    `property stonith-enabled=${protection !== 'none'} stonith-action=${plan.fencesOff ? 'off' : 'reboot'}`,
    'rsc_defaults resource-stickiness=100',
    'op_defaults timeout=60s',
    ...(hasDevice ? ['primitive strip stonith:fence_strip params pcmk_host_list="node1 node2"'] : []),
    ...members,
    `group web ${members.map((line) => line.split(' ')[1]).join(' ')}`,
    `location preferred web 50: ${active}`,
  ].join('\n');
}
