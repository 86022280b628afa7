/** Two hosts with their own kernels, on the networks and the power strip of the other test hosts. */
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { currentLabMode, enterLab } from '../../../../src/demo/lab/enter.ts';
import type { AnySite } from '../any-host.ts';
import { must, waitUntil } from '../commands.ts';
import { skipIf, testedPackage } from '../enter.ts';
import { Network } from '../network.ts';
import { packageFilesOf } from '../packages.ts';
import { PowerStrip } from '../power-strip.ts';
import { KernelHost } from './host.ts';
import { ensureKernelImage, type KernelImage, whyNoKernels } from './image.ts';

interface KernelSitePlan {
  readonly image: KernelImage;
  readonly packageFile: string;
}

type Hosts = readonly [KernelHost, KernelHost];

const planVariable: string = 'PAIRBEAT_KERNELS_PLAN';
/** On a file system that only the lab sees. */
const home: string = '/run/hosts';
const shared: string = join(home, 'shared');

/** Does what `enterHosts` does, with hosts that have their own kernels. */
export function enterKernelHosts(
  moduleUrl: string,
  packages: readonly string[],
  main: (site: KernelSite) => Promise<number>,
): Promise<never> {
  if (currentLabMode() === undefined) {
    skipIf(whyNoKernels());
    const plan: KernelSitePlan = { packageFile: testedPackage(undefined), image: ensureKernelImage(packages) };
    process.env[planVariable] = JSON.stringify(plan);
  }
  return enterLab(moduleUrl, async () => main(await KernelSite.up(JSON.parse(process.env[planVariable]!))));
}

export class KernelSite implements AnySite {
  readonly hosts: Hosts;
  readonly network: Network;
  readonly strip: PowerStrip;
  readonly #packageFile: string;
  readonly #image: KernelImage;

  private constructor({ packageFile, image }: KernelSitePlan, hosts: Hosts, network: Network, strip: PowerStrip) {
    this.#packageFile = packageFile;
    this.#image = image;
    this.hosts = hosts;
    this.network = network;
    this.strip = strip;
  }

  static async up({ image, packageFile }: KernelSitePlan): Promise<KernelSite> {
    await must(['mount', '-t', 'tmpfs', 'hosts', '/run']);
    mkdirSync(shared, { recursive: true });
    const network = await Network.up();
    const create = (number: number): Promise<KernelHost> =>
      KernelHost.create({ number, image, shared, folder: join(home, `node${number}`) }, network);
    const hosts = await Promise.all([create(1), create(2)]);
    const site = new KernelSite({ image, packageFile }, hosts, network, await PowerStrip.up(hosts));
    await site.powerOn();
    return site;
  }

  /** Boots a third host, for a client that needs a kernel. It is not on the power strip. */
  async bootThirdHost(): Promise<KernelHost> {
    const plan = { number: 3, image: this.#image, shared, folder: join(home, 'node3') };
    const host = await KernelHost.create(plan, this.network);
    await host.powerOn().then(() => host.booted());
    return host;
  }

  peerOf(host: KernelHost): KernelHost {
    return host === this.hosts[0] ? this.hosts[1] : this.hosts[0];
  }

  both<T>(work: (host: KernelHost) => T | Promise<T>): Promise<T[]> {
    return Promise.all(this.hosts.map(work));
  }

  /** Switches both hosts on, and waits until they take commands. */
  async powerOn(): Promise<void> {
    await this.both((host) => host.powerOn().then(() => host.booted()));
  }

  share(file: string): string {
    copyFileSync(file, join(shared, basename(file)));
    return `/mnt/shared/${basename(file)}`;
  }

  /** Hosts with Pacemaker get no `pairbeat-crm`, which would replace it. */
  async install(file: string = this.#packageFile, hosts: readonly KernelHost[] = this.hosts): Promise<void> {
    const hasPacemaker = (await hosts[0]!.read('/usr/lib/systemd/system/pacemaker.service')) !== '';
    const files = (hasPacemaker ? [file] : packageFilesOf(file)).map((path) => this.share(path));
    // One sync at the end is much quicker than one for each file.
    await Promise.all(hosts.map((host) => host.must(['dpkg', '--force-confold', '--force-unsafe-io', '-i', ...files])));
    await Promise.all(hosts.map((host) => host.must(['sync'])));
  }

  /** Upgrades a host on which Pairbeat runs, and returns when the new daemon answers. */
  async upgradeRunning(host: KernelHost, timeoutMs: number): Promise<void> {
    const beganMs = performance.now();
    await this.install(this.#packageFile, [host]);
    const isNew = async (): Promise<boolean> =>
      ((await host.status())?.uptimeMs ?? Infinity) < performance.now() - beganMs;
    await waitUntil(`the daemon on ${host.name} has been replaced`, timeoutMs, isNew, 1000);
  }

  /** Writes the consoles of both hosts to a folder of the client. */
  keepLogs(folder: string): void {
    mkdirSync(folder, { recursive: true });
    for (const { name, log } of this.hosts) writeFileSync(join(folder, `${name}.log`), `${log.join('\n')}\n`);
  }
}
