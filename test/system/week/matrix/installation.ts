/** The hosts and servers that all cases share. */
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type WitnessConfiguration, witnessLine } from '../../../../src/core/config/runtime/witness.ts';
import type { WitnessServer } from '../../../unit/io/witness/witness-server.ts';
import { must } from '../../hosts/commands.ts';
import type { Host } from '../../hosts/host.ts';
import { clientAddress, switchOf } from '../../hosts/network.ts';
import type { Site } from '../../hosts/site.ts';
import { startServer, type WitnessKind } from '../../lab/witness/server.ts';
import { Observer } from '../observer.ts';
import { prepareObservation } from '../pair.ts';
import * as files from './configuration.ts';
import { type NameServer, startNameServer } from './name-server.ts';
import type { Plan } from './selection.ts';

interface Witness {
  readonly server: WitnessServer;
  readonly configuration: WitnessConfiguration;
}

const nginxAtBoot = '/etc/systemd/system/multi-user.target.wants/nginx.service';
const nginxDropIn = '/etc/systemd/system/nginx.service.d/observer.conf';
const stateOfCase = [
  '/etc/ha.d/ha.cf',
  '/etc/ha.d/haresources',
  '/etc/ha.d/witness',
  '/var/lib/heartbeat',
  '/var/log/ha-log',
  '/var/log/journal',
  nginxAtBoot,
  nginxDropIn,
];

export class Installation {
  readonly site: Site;
  readonly observer: Observer;
  readonly firstNameServer: NameServer;
  readonly #earlierPackage: string;
  readonly #installed = new Map<Host, string>();
  readonly #witnesses = new Map<WitnessKind, Witness>();
  #pairs = 0;

  private constructor(site: Site, earlierPackage: string, firstNameServer: NameServer) {
    this.site = site;
    this.observer = new Observer(site, files.addresses);
    this.firstNameServer = firstNameServer;
    this.#earlierPackage = earlierPackage;
  }

  static async up(site: Site, earlierPackage: string): Promise<Installation> {
    for (const address of [`${files.lanNetwork}.254`, files.secondNameServer])
      await must(['ip', 'address', 'add', `${address}/24`, 'dev', switchOf('eth0')]);
    await site.both(async (host) => {
      prepareObservation(site, host);
      host.write('/usr/lib/ocf/resource.d/heartbeat/Tracked', host.read('/usr/lib/ocf/resource.d/week/Tracked'), 0o755);
      host.write('/etc/ha.d/conf/OCF/Tracked/app', 'tag=app\n');
      for (const [path, text] of Object.entries(files.machineFiles(host.number, host.address))) host.write(path, text);
      await host.must(['systemctl', '--no-reload', 'enable', 'systemd-networkd']);
      // These would only lengthen each boot.
      await host.must(['systemctl', '--no-reload', 'mask', 'ssh', 'logd', 'systemd-logind']);
      await host.disk.sync();
    });
    await startNameServer(files.secondNameServer, files.witnessName, clientAddress);
    return new Installation(
      site,
      earlierPackage,
      await startNameServer(clientAddress, files.witnessName, clientAddress),
    );
  }

  /** Leaves both hosts configured for the plan, with empty state and without power. */
  async reset(plan: Plan): Promise<void> {
    const { site } = this;
    const active = site.hosts[plan.activeIndex];
    await site.both(async (host) => {
      await host.powerOff();
      for (const path of stateOfCase) rmSync(host.path(path), { recursive: true, force: true });
      const isEarlier = plan.earlier.includes(host === active ? 'active' : 'passive');
      const file = isEarlier ? this.#earlierPackage : site.packageFile;
      if (this.#installed.get(host) === file) return;
      await host.powerOn();
      await this.install(host, file);
      await host.disk.sync();
      await host.powerOff();
    });
    this.#emptyLogs();
    await must(['ip', 'neighbour', 'flush', 'dev', switchOf('eth0')]);
    const witness = plan.witness && (await this.#newPairAt(plan.witness));
    site.configure(files.haCfOf(plan));
    for (const host of site.hosts) {
      mkdirSync(host.path('/var/log/journal'), { recursive: true });
      host.write('/etc/ha.d/pairbeat.conf', `${files.pairbeatConfOf(plan)}${witness ? witnessLine(witness) : ''}\n`);
      if (witness) copyCredentials(witness, host);
      if (plan.mode === 'haresources') host.write('/etc/ha.d/haresources', files.haresourcesOf(plan, active.name));
      // Behind a group of addresses, nginx runs on both nodes.
      if (plan.hasService) host.write(nginxDropIn, files.nginxAdditions);
      else symlinkSync('/usr/lib/systemd/system/nginx.service', host.path(nginxAtBoot));
    }
  }

  /** Installs only the package `pairbeat`, which has the crm commands outside the PATH. */
  async install(host: Host, file: string): Promise<void> {
    this.#installed.delete(host);
    const shared = `${host.name}.deb`;
    cpSync(file, join(this.site.shared, shared));
    await host.must(['dpkg', '--force-confold', '--no-triggers', '-i', `/mnt/shared/${shared}`]);
    await host.must(['ln', '-sf', '/usr/lib/pairbeat/bin/crm', '/usr/local/bin/']);
    this.#installed.set(host, file);
  }

  hasEarlierRelease(host: Host): boolean {
    return this.#installed.get(host) !== this.site.packageFile;
  }

  serverOf({ witness }: Plan): WitnessServer | undefined {
    return witness && this.#witnesses.get(witness)?.server;
  }

  async close(): Promise<void> {
    for (const { server } of this.#witnesses.values()) await server.close();
  }

  /** The observer reads the logs to their end, and then sees that they begin again. */
  #emptyLogs(): void {
    const { site, observer } = this;
    observer.takeViolations();
    for (const file of ['ledger', ...site.hosts.flatMap(({ name }) => [`${name}/log`, `${name}/stderr`])])
      writeFileSync(join(site.shared, file), '');
    observer.takeViolations();
  }

  /** Returns the configuration of a pair that the server does not know. */
  async #newPairAt(kind: WitnessKind): Promise<WitnessConfiguration> {
    let witness = this.#witnesses.get(kind);
    if (witness === undefined) {
      const server = await startServer(kind, clientAddress, files.witnessName);
      witness = { server, configuration: await server.configurationFor('matrix') };
      this.#witnesses.set(kind, witness);
    }
    const { server, configuration } = witness;
    const addresses = configuration.addresses.map((address) => address.replace(clientAddress, files.witnessName));
    // A restart of etcd is slow, and so is a certificate for another name at qnetd.
    if (kind === 'etcd') return { ...configuration, addresses, name: `matrix${++this.#pairs}` };
    await server.wipe();
    return { ...configuration, addresses };
  }
}

function copyCredentials({ kind, credentialsDirectory }: WitnessConfiguration, host: Host): void {
  for (const name of ['ca.pem', 'cert.pem', 'key.pem', ...(kind === 'etcd' ? ['user'] : [])])
    host.write(`/etc/ha.d/witness/${name}`, readFileSync(join(credentialsDirectory, name), 'utf8'), 0o600);
}
