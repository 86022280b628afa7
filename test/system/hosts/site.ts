/** Two hosts, their networks and their power strip. `enterHosts` in enter.ts makes one. */
import { randomBytes } from 'node:crypto';
import { copyFileSync, cpSync, existsSync, lstatSync, mkdirSync, readFileSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ask } from '../../../src/client/connection.ts';
import { must, script, waitUntil } from './commands.ts';
import { Host } from './host.ts';
import { addressOf, Network } from './network.ts';
import { packageFilesOf } from './packages.ts';
import { PowerStrip } from './power-strip.ts';

export interface SitePlan {
  readonly image: readonly string[];
  readonly packageFile: string;
  readonly cgroup: string;
}

type HostFactory = (number: number, name: string) => Promise<Host>;

const names = ['node1', 'node2'] as const;
/** On a file system that only the lab sees. */
const home = '/run/hosts';

export class Site {
  /** The folder that every host sees as /mnt/shared. */
  readonly shared = join(home, 'shared');
  readonly packageFile: string;
  readonly hosts: readonly [Host, Host];
  readonly network: Network;
  readonly strip: PowerStrip;
  readonly #create: HostFactory;

  private constructor(
    packageFile: string,
    hosts: readonly [Host, Host],
    network: Network,
    strip: PowerStrip,
    create: HostFactory,
  ) {
    this.#create = create;
    this.packageFile = packageFile;
    this.hosts = hosts;
    this.network = network;
    this.strip = strip;
  }

  static async up({ image, packageFile, cgroup }: SitePlan): Promise<Site> {
    await must(['mount', '-t', 'tmpfs', 'hosts', '/run']);
    const shared = join(home, 'shared');
    const cgroups = join(home, 'cgroup');
    for (const folder of [shared, cgroups]) mkdirSync(folder, { recursive: true });
    await must(['mount', '-t', 'cgroup2', 'cgroup2', cgroups]);
    const network = await Network.up();
    const create = async (number: number, name: string): Promise<Host> => {
      const plan = { name, number, image, shared, folder: join(home, name), cgroup: join(cgroups, cgroup, name) };
      const host = await Host.create(plan, network);
      const known = names.map((other, index) => `${addressOf(index + 1, 'eth0')} ${other}\n`);
      host.write('/etc/hosts', `127.0.0.1 localhost\n${known.join('')}`);
      installFenceAgent(host);
      return host;
    };
    const hosts = [await create(1, names[0]), await create(2, names[1])] as const;
    await Promise.all(hosts.map((host) => host.powerOn()));
    return new Site(packageFile, hosts, network, await PowerStrip.up(hosts), create);
  }

  /** Boots a third host, for a witness. It is not on the power strip. */
  async bootThirdHost(name: string): Promise<Host> {
    const host = await this.#create(3, name);
    await host.powerOn();
    return host;
  }

  peerOf(host: Host): Host {
    return host === this.hosts[0] ? this.hosts[1] : this.hosts[0];
  }

  /** Does the same on both hosts at once. */
  both<T>(work: (host: Host) => T | Promise<T>): Promise<T[]> {
    return Promise.all(this.hosts.map(work));
  }

  /** See `Disk.syncSetUp`. It suits tests that type an administrator's commands, which sync nothing. */
  async syncSetUp(): Promise<void> {
    await this.both((host) => host.syncSetUp());
  }

  /** Copies a file of the client to /mnt/shared, and returns its path on the hosts. */
  share(file: string): string {
    // A host may be reading an earlier copy.
    const copy = join(this.shared, basename(file));
    copyFileSync(file, `${copy}.new`);
    renameSync(`${copy}.new`, copy);
    return `/mnt/shared/${basename(file)}`;
  }

  /**
   * Installs or upgrades `pairbeat` and `pairbeat-crm` with dpkg. A release that has no second package gets links to its
   * crm commands in /usr/local/bin.
   */
  async install(file = this.packageFile, hosts: readonly Host[] = this.hosts): Promise<void> {
    const shared = packageFilesOf(file).map((path) => this.share(path));
    const install = async (host: Host): Promise<void> => {
      await host.must(['dpkg', '--force-confold', '-i', ...shared]);
      if (shared.length === 1) await host.must(['cp', '-srf', '/usr/lib/pairbeat/bin/.', '/usr/local/bin/']);
      // dpkg syncs the files that it unpacks. On a configured host, a wider sync would include the product's writes.
      if (host.read('/etc/ha.d/ha.cf') === '') await host.disk.sync();
    };
    await Promise.all(hosts.map(install));
  }

  /** Upgrades a host on which Pairbeat runs, and returns when the new daemon answers. */
  async upgradeRunning(host: Host, timeoutMs: number): Promise<void> {
    const beganMs = performance.now();
    await this.install(this.packageFile, [host]);
    await waitUntil(`the daemon on ${host.name} has been replaced`, timeoutMs, async () => {
      const status = await ask(host.path('/run/heartbeat'), 'status', {});
      return status.ok && status.value.uptimeMs < performance.now() - beganMs;
    });
  }

  /** Installs only `pairbeat`, as on a node that has Pacemaker. The crm commands in the PATH remain Pacemaker's. */
  async installBesidePacemaker(hosts: readonly Host[] = this.hosts): Promise<void> {
    const shared = this.share(this.packageFile);
    await Promise.all(hosts.map((host) => host.must(['dpkg', '--force-confold', '-i', shared])));
  }

  /** The method of the key that `configure` writes. */
  keyMethod: 'sha256' | 'aes256gcm' = 'sha256';

  /** Writes a new key, and a ha.cf with both nodes, both links, a log file and the given lines. */
  configure(haCfLines: readonly string[]): void {
    const key = randomBytes(32).toString('hex');
    const lines = ['logfile /var/log/ha-log', 'bcast eth0', 'bcast eth1', `node ${names.join(' ')}`, ...haCfLines];
    for (const host of this.hosts) {
      host.write('/etc/ha.d/authkeys', `auth 1\n1 ${this.keyMethod} ${key}\n`, 0o600);
      host.write('/etc/ha.d/ha.cf', `${lines.join('\n')}\n`);
    }
  }

  /** Copies the logs, the configuration and the state of both hosts to a folder of the client. */
  keepLogs(folder: string, more: readonly string[] = []): void {
    for (const host of this.hosts)
      for (const path of ['/var/log/ha-log', '/var/log/journal', '/var/lib/heartbeat', '/etc/ha.d', ...more]) {
        if (!existsSync(host.path(path))) continue;
        try {
          cpSync(host.path(path), join(folder, host.name, basename(path)), { recursive: true, filter: isCopyable });
        } catch (error) {
          // A running host renames and removes files during the copy.
          process.stderr.write(`The copy of ${path} of ${host.name} is incomplete: ${(error as Error).message}\n`);
        }
      }
  }
}

function isCopyable(path: string): boolean {
  const entry = lstatSync(path, { throwIfNoEntry: false });
  return entry !== undefined && (entry.isFile() || entry.isDirectory());
}

export function installFenceAgent(host: Host): void {
  host.write('/usr/sbin/fence_strip', readFileSync(script('fence_strip'), 'utf8'), 0o755);
}
