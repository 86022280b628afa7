/** The only part that differs between the two cluster managers: how each is set up, and what its services are called. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import type { Site } from '../../system/hosts/site.ts';

export interface Manager {
  readonly packages: readonly string[];
  readonly services: readonly string[];
  setUp(site: Site): Promise<void>;
}

/** Long enough that a busy machine does not lose a node by accident. */
const deadtimeMs = 4000;

export const pacemaker: Manager = {
  packages: ['pacemaker', 'corosync', 'pacemaker-cli-utils'],
  services: ['pacemaker', 'corosync'],
  async setUp(site) {
    const nodes = site.hosts.map(
      ({ name, address, number }) => `node {\nring0_addr: ${address}\nname: ${name}\nnodeid: ${number}\n}`,
    );
    const sections = [
      `totem {\nversion: 2\ncluster_name: lab\ntransport: udpu\ntoken: ${deadtimeMs}\nconsensus: ${deadtimeMs / 2}\n}`,
      `nodelist {\n${nodes.join('\n')}\n}`,
      'quorum {\nprovider: corosync_votequorum\ntwo_node: 1\n}',
      'system {\nsched_rr: no\nmove_to_root_cgroup: no\n}',
      'logging {\nto_syslog: yes\n}',
    ];
    await site.both(async (host) => {
      host.write('/etc/corosync/corosync.conf', `${sections.join('\n')}\n`);
      // Under load, Pacemaker runs one action at a time, which changes its notifications. So it is shown an idle machine.
      host.write('/etc/idle-loadavg', '0.00 0.00 0.00 1/100 100\n');
      const dropIn = '[Service]\nBindReadOnlyPaths=/etc/idle-loadavg:/proc/loadavg\n';
      host.write('/etc/systemd/system/pacemaker.service.d/idle.conf', dropIn);
      await host.must(['systemctl', 'daemon-reload']);
      await host.syncSetUp();
    });
  },
};

const timers = ['keepalive 500ms', `deadtime ${deadtimeMs}ms`, `initdead ${4 * deadtimeMs}ms`];
export const pairbeatDirectives = ['crm respawn', 'realtime off', ...timers];
export const pairbeatConf = 'fence_delay 1000ms\n';

export const pairbeat: Manager = {
  packages: [],
  services: ['heartbeat'],
  async setUp(site) {
    await site.install();
    site.configure(pairbeatDirectives);
    await site.both(async (host) => {
      host.write('/etc/ha.d/pairbeat.conf', pairbeatConf);
      // As with Pacemaker, a fenced node stays out until a step starts its service.
      await host.must(['systemctl', 'disable', 'heartbeat']);
      await host.syncSetUp();
    });
  },
};

export async function setUp(site: Site, manager: Manager): Promise<void> {
  const agent = readFileSync(join(projectRoot, 'test/compatibility/differential/Recorder'), 'utf8');
  await site.both((host) => host.write('/usr/lib/ocf/resource.d/test/Recorder', agent, 0o755));
  await manager.setUp(site);
}
