/** The cluster of the bad week: a promotable clone, a group on its primary, an anonymous clone, and resources that come and go. */
import { timing } from './timing.ts';

export const serviceAddress = '192.168.122.120';
/** The members of the group `web`. The first is the address. */
export const groupMembers = ['vip', 'files', 'app'] as const;
export const clones = ['db', 'cache'] as const;
export const extraNames = ['extra1', 'extra2', 'extra3'] as const;

/** The part of the configuration that commits change. */
export interface Committed {
  /** The parameter `revision` of `app`. */
  revision: number;
  extras: string[];
}

const seconds = (ms: number): string => `${ms / 1000}s`;
const monitor = `op monitor interval=${seconds(timing.monitorInterval)}`;

export const haCf: readonly string[] = [
  'crm respawn',
  // A daemon that spins at real-time priority would starve the observer too.
  'realtime off',
  `keepalive ${timing.keepalive}ms`,
  `deadtime ${timing.deadtime}ms`,
  `initdead ${timing.initdead}ms`,
];

export const pairbeatConf = `fence_delay ${timing.fenceDelay}ms\nlog_format json\n`;

/** The tag keeps the definitions apart: resources with equal parameters count as one resource under several names. */
export function primitive(name: string, parameters = ''): string {
  return `primitive ${name} ocf:week:Tracked params tag=${name} ${parameters} ${monitor}`;
}

export const firstConfiguration = `
property stonith-timeout=${seconds(timing.fenceTimeout)}
rsc_defaults resource-stickiness=100 failure-timeout=${seconds(timing.failureTimeout)}
op_defaults timeout=${seconds(timing.operationTimeout)}
primitive strip stonith:fence_strip params pcmk_host_list="node1 node2"
primitive db ocf:week:Tracked params tag=db op monitor interval=1s ${monitor} role=Promoted
clone dbs db meta promotable=true
${primitive('cache')}
clone caches cache meta interleave=true
primitive vip IPaddr2 params ip=${serviceAddress} cidr_netmask=24 nic=eth0 ${monitor}
${primitive('files')}
${primitive('app', 'revision=0')}
group web ${groupMembers.join(' ')}
colocation web-with-db inf: web dbs:Promoted
order web-after-db Mandatory: dbs:promote web:start
`;
