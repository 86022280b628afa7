/** Pacemaker with Corosync as the cluster manager of the recipe with the stock agent. */
import type { AnySite } from '../../system/hosts/any-host.ts';
import { addressOf } from '../../system/hosts/network.ts';
import type { Site } from '../../system/hosts/site.ts';
import { type Contender, lastLoggedAtMs } from './contender.ts';
import { recipePair } from './recipe-pair.ts';

/**
 * corosync.conf(5) calls a consensus between `join` (50 ms) and `token` safe for two nodes. The pings that knet derives
 * from a short token take links down by mistake, so they are set as for a token of 1 s.
 */
export function corosyncConf(site: AnySite, tokenMs: number): string {
  const pings = [0, 1].map(
    (link) => `interface {\nlinknumber: ${link}\nknet_ping_interval: 250\nknet_ping_timeout: 500\n}\n`,
  );
  const nodes = site.hosts.map(
    ({ name, number, address }) =>
      `node {\nname: ${name}\nnodeid: ${number}\nring0_addr: ${address}\nring1_addr: ${addressOf(number, 'eth1')}\n}\n`,
  );
  return `totem {
version: 2
cluster_name: bench
transport: knet
token: ${tokenMs}
consensus: 51
${pings.join('')}}
nodelist {
${nodes.join('')}}
quorum {
provider: corosync_votequorum
two_node: 1
}
logging {
to_syslog: yes
}
`;
}

export function pacemaker(site: Site, tokenMs: number): Contender {
  const configure = (): void => {
    for (const host of site.hosts) {
      host.write('/etc/corosync/corosync.conf', corosyncConf(site, tokenMs));
      // Under load, Pacemaker runs one action at a time. So it is shown an idle machine.
      host.write('/etc/idle-loadavg', '0.00 0.00 0.00 1/100 100\n');
      host.write(
        '/etc/systemd/system/pacemaker.service.d/idle.conf',
        '[Service]\nBindReadOnlyPaths=/etc/idle-loadavg:/proc/loadavg\n',
      );
    }
  };
  return {
    ...recipePair(site, configure),
    name: 'Pacemaker',
    detectedAtMs: (survivor) => lastLoggedAtMs(survivor, 'corosync', /A new membership .* Members left/),
  };
}
