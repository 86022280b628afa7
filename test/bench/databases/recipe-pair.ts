/** The recipe docs/recipes/pgsql with a fence device, under a cluster manager that has Pacemaker's commands. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import type { Host } from '../../system/hosts/host.ts';
import type { Site } from '../../system/hosts/site.ts';
import { boot, type Contender, postgresBin, until } from './contender.ts';

export interface ClusterManager extends Pick<Contender, 'name' | 'detectedAtMs'> {
  /** The folder of `cibadmin` and the other commands. */
  readonly commands: string;
  readonly service: string;
  /** Writes the files that the service needs. */
  configure(): void;
}

export const pairbeatCommands = '/usr/lib/pairbeat/bin';
const address = '192.168.122.50';
const password = 'replication';
const recipe = join(projectRoot, 'docs/recipes/pgsql');

/** The node stays off after fencing, because its boot would take the processor from the survivor. */
const fencing = `primitive strip stonith:fence_strip params pcmk_host_list="node1 node2"
property cib-bootstrap-options: stonith-enabled=true stonith-action=off
`;

/** Copies the recipe to /root/recipe, and installs its agent. */
export function installRecipe(host: Host): void {
  for (const name of readdirSync(recipe)) {
    const text = readFileSync(join(recipe, name), 'utf8')
      .replaceAll(/\/usr\/lib\/postgresql\/\d+\/bin/g, postgresBin)
      .replaceAll('192.168.1.100', address);
    host.write(`/root/recipe/${name}`, name === 'cluster.crm' ? `${text}${fencing}` : text, 0o755);
  }
  host.write('/usr/lib/ocf/resource.d/recipe/pgsql', host.read('/root/recipe/pgsql'), 0o755);
}

export function recipePair(site: Site, manager: ClusterManager): Contender {
  const [node1, node2] = site.hosts;
  const command = (name: string): string => `${manager.commands}/${name}`;
  const setStandby = async (on: Host, node: Host, value: string): Promise<void> =>
    void (await on.must([command('crm_attribute'), '-N', node.name, '-l', 'forever', '-n', 'standby', '-v', value]));
  const seesBoth = async (host: Host): Promise<boolean> =>
    (await host.run([command('crm_mon'), '-1', '--output-as=xml'])).stdout.match(/<node name=.* online="true"/g)
      ?.length === 2;
  const settle = (host: Host): Promise<string> => host.must([command('crm_resource'), '--wait']);

  /** Pairbeat's crm shell translates the recipe in a file, so that both managers get the same XML. */
  async function loadRecipe(): Promise<void> {
    node1.write('/root/cib.xml', await node1.must([command('cibadmin'), '--query']));
    const load = [`${pairbeatCommands}/crm`, 'configure', 'load', 'update', '/root/recipe/cluster.crm'];
    await node1.must(['env', 'CIB_file=/root/cib.xml', ...load]);
    const input = /<configuration>.*<\/configuration>/s.exec(node1.read('/root/cib.xml'))![0];
    await node1.must([command('cibadmin'), '--replace', '--scope', 'configuration', '--xml-pipe'], { input });
  }

  async function rejoin(host: Host): Promise<void> {
    const primary = site.peerOf(host);
    if (!host.isUp) {
      await setStandby(primary, host, 'on');
      await boot(host);
      await host.must(['systemctl', 'start', manager.service]);
      await until(`${host.name} has joined`, () => seesBoth(primary));
    }
    await settle(primary);
    await host.must(['/root/recipe/copy-from-primary.sh', address, password]);
    await setStandby(primary, host, 'off');
    const status = [command('crm_attribute'), '-N', host.name, '-l', 'reboot', '-n', 'db-status', '-G', '-q'];
    await until(`${host.name} is in sync`, async () => (await primary.run(status)).stdout === 'HS:sync\n', 1000);
    await settle(primary);
  }

  async function start(): Promise<Host> {
    manager.configure();
    await site.both(async (host) => {
      await host.must(['rm', '-rf', '/var/lib/postgresql/pair', '/var/lib/postgresql/tmp']);
      await host.must(['systemctl', 'daemon-reload']);
      await host.must(['systemctl', 'start', manager.service]);
    });
    await node1.must(['/root/recipe/create-database.sh', '192.168.122.0/24', password]);
    await node1.must([
      'sed',
      '-i',
      '1i host all postgres 192.168.122.1/32 trust',
      '/var/lib/postgresql/pair/pg_hba.conf',
    ]);
    await until('both nodes are online', () => seesBoth(node1));
    await setStandby(node1, node2, 'on');
    await loadRecipe();
    await until('node1 is the primary', () => node1.hasAddress(address));
    await rejoin(node2);
    return node1;
  }

  const { name, detectedAtMs } = manager;
  return {
    name,
    detectedAtMs,
    hasAgents: true,
    addresses: [address],
    start,
    rejoin,
    switchOver: (from) => setStandby(from, from, 'on'),
  };
}
