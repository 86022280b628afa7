/** The recipe docs/recipes/pgsql with a fence device, operated with Pacemaker's commands. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import type { Host } from '../../system/hosts/host.ts';
import type { Site } from '../../system/hosts/site.ts';
import { serviceAddress as address, fencing } from '../../system/postgresql/pair.ts';
import { agentCalls } from './agent-calls.ts';
import { type Contender, type EventName, postgresBin, until } from './contender.ts';

export const pairbeatCrm = '/usr/lib/pairbeat/bin/crm';
const password = 'replication';
const recipe = join(projectRoot, 'docs/recipes/pgsql');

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

export function recipePair(site: Site, configure: () => void): Omit<Contender, 'name' | 'detectedAtMs'> {
  const [node1, node2] = site.hosts;
  const setStandby = async (on: Host, node: Host, value: string): Promise<void> =>
    void (await on.must(['crm_attribute', '-N', node.name, '-l', 'forever', '-n', 'standby', '-v', value]));
  const seesBoth = async (host: Host): Promise<boolean> =>
    (await host.run(['crm_mon', '-1', '--output-as=xml'])).stdout.match(/<node name=.* online="true"/g)?.length === 2;
  const settle = (host: Host): Promise<string> => host.must(['crm_resource', '--wait']);

  /** Pairbeat's crm shell translates the recipe in a file, because the hosts have no crmsh. */
  async function loadRecipe(): Promise<void> {
    node1.write('/root/cib.xml', await node1.must(['cibadmin', '--query']));
    const load = [pairbeatCrm, 'configure', 'load', 'update', '/root/recipe/cluster.crm'];
    await node1.must(['env', 'CIB_file=/root/cib.xml', ...load]);
    const input = /<configuration>.*<\/configuration>/s.exec(node1.read('/root/cib.xml'))![0];
    await node1.must(['cibadmin', '--replace', '--scope', 'configuration', '--xml-pipe'], { input });
  }

  async function rejoin(host: Host, event?: EventName): Promise<void> {
    const primary = site.peerOf(host);
    // A host that has just booted needs no standby, because it is copied before Pacemaker starts.
    if (event !== 'crash') await settle(primary);
    await host.must(['/root/recipe/copy-from-primary.sh', address, password]);
    await (event === 'crash' ? host.must(['systemctl', 'start', 'pacemaker']) : setStandby(primary, host, 'off'));
  }

  async function mayTakeOver(host: Host): Promise<boolean> {
    const status = ['crm_attribute', '-N', host.name, '-l', 'reboot', '-n', 'db-status', '-G', '-q'];
    return (await site.peerOf(host).run(status)).stdout === 'HS:sync\n';
  }

  async function start(): Promise<Host> {
    configure();
    await site.both(async (host) => {
      await host.must(['systemctl', 'daemon-reload']);
      await host.must(['systemctl', 'start', 'pacemaker']);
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

  return {
    mayTakeOver,
    settle,
    agentCalls: () => agentCalls(site),
    addresses: [address],
    start,
    rejoin,
    switchOver: (from) => setStandby(from, from, 'on'),
  };
}
