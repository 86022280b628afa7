/**
 * `npm test -- story`: the installed package serves a web site from a promotable PostgreSQL through a power cut, a hang,
 * a split and an upgrade in maintenance mode, while a client keeps writing through the site.
 */
import { mkdtempSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Command } from 'commander';
import { exitCode } from '../../../support/results.ts';
import { earlierPackage, enterHosts } from '../../hosts/enter.ts';
import type { Host } from '../../hosts/host.ts';
import type { Site } from '../../hosts/site.ts';
import { reportSteps, type Step } from '../../hosts/steps.ts';
import { Judge } from '../judge.ts';
import { longestGapMs, lostVisits, Visitor } from './visitor.ts';
import { address, boundMs, deadtimeMs, packages, until, WebSite } from './web-site.ts';

const program = new Command('npm test -- story')
  .description('Serves a web site from PostgreSQL on two hosts through accidents and upgrades. Needs root.')
  .option('--package <file>', 'the Debian package to test (default: built from this checkout)')
  .option('--from <file>', 'the package from which the running pair is upgraded (default: the previous release)')
  .option('--keep <folder>', 'keep the logs there (default: only after a failure, in /var/tmp)')
  .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 2))
  .parse();
const options = program.opts<{ package?: string; from?: string; keep?: string }>();
const earlier: string = earlierPackage(options.from);

function check(holds: boolean, complaint: string): void {
  if (!holds) throw new Error(complaint);
}

class Story {
  readonly #site: Site;
  readonly #web: WebSite;
  readonly #visitor = new Visitor(address);
  #hadAddressTwice = false;

  constructor(site: Site) {
    this.#site = site;
    this.#web = new WebSite(site);
  }

  /** Each chapter returns what it measured, or throws. */
  chapters(): Step[] {
    const { network } = this.#site;
    return [
      ['installation', () => this.#install()],
      ['upgrade node by node', () => this.#upgradeRunning()],
      ['power cut of the primary', () => this.#survive((primary) => primary.powerOff())],
      ['hang of the primary', () => this.#survive((primary) => primary.freeze())],
      ['split', () => this.#survive(() => network.block())],
      ['upgrade in maintenance mode', () => this.#upgradeInMaintenance()],
      ['final audit', () => this.#audit()],
    ];
  }

  async #install(): Promise<string> {
    const [node1, node2] = this.#site.hosts;
    setInterval(() => {
      // The second reading of node1 rules out a move between the first two.
      this.#hadAddressTwice ||= [node1, node2, node1].every((host) => host.hasAddress(address));
    }, 50).unref();
    await this.#web.install(earlier);
    void this.#visitor.keepAsking();
    await this.#untilServed();
    return `version ${await versionOn(node1)} serves from ${this.#web.primary.name}`;
  }

  /** Waits for three successful visits in a row, and returns the position of the last one. */
  async #untilServed(): Promise<number> {
    const { visits } = this.#visitor;
    const enough = visits.length + 4;
    await until('the site answers', () => visits.length >= enough && visits.slice(-3).every((visit) => visit.servedBy));
    return visits.findLastIndex((visit) => visit.servedBy);
  }

  async #survive(accident: (primary: Host) => unknown): Promise<string> {
    const { hosts, strip, network } = this.#site;
    const first = await this.#untilServed();
    const orders = strip.orders.length;
    await accident(this.#web.primary);
    await until('a node is fenced', () => strip.orders.length > orders && hosts.some((host) => !host.hasPower));
    await this.#untilServed();
    const gap = longestGapMs(this.#visitor.visits.slice(first));
    const survivor = this.#web.primary;
    const fenced = this.#site.peerOf(survivor);
    await network.unblock();
    await this.#web.bringBack(fenced);
    return `${fenced.name} was fenced, and ${survivor.name} served after a gap of ${(gap / 1000).toFixed(1)} s`;
  }

  /** Runs work during which no request may fail, no server may restart, and no node may be fenced. */
  async #withoutInterruption(
    work: (host: Host) => Promise<void>,
    around = async (_isOn: boolean) => {},
  ): Promise<string> {
    const { visits } = this.#visitor;
    // A slow answer on a busy machine is no interruption.
    this.#visitor.timeoutMs = 60_000;
    const first = await this.#untilServed();
    const pids = this.#web.serverPids();
    const orders = this.#site.strip.orders.length;
    const checkUntouched = (): void => {
      check(this.#site.strip.orders.length === orders, 'A node was fenced.');
      const failed = visits.slice(first).filter((visit) => visit.servedBy !== visits[first]!.servedBy).length;
      check(failed === 0, `${failed} requests failed or were served by the other node.`);
      check(
        this.#web.serverPids() === pids,
        `A server was stopped: the pids ${pids} became ${this.#web.serverPids()}.`,
      );
    };
    const { primary } = this.#web;
    await around(true);
    for (const host of [this.#site.peerOf(primary), primary]) {
      await work(host);
      await this.#web.untilJoined();
      await sleep(deadtimeMs);
      checkUntouched();
    }
    await around(false);
    await sleep(deadtimeMs);
    checkUntouched();
    this.#visitor.timeoutMs = 2000;
    const gap = (longestGapMs(visits.slice(first)) / 1000).toFixed(1);
    return `version ${await versionOn(primary)}; none of ${visits.length - first} requests failed, longest gap ${gap} s`;
  }

  #upgradeRunning(): Promise<string> {
    return this.#withoutInterruption((host) => this.#site.upgradeRunning(host, boundMs));
  }

  #upgradeInMaintenance(): Promise<string> {
    const { primary } = this.#web;
    const upgrade = async (host: Host): Promise<void> => {
      await host.must(['systemctl', 'stop', 'heartbeat']);
      // The daemon stays away for longer than the deadtime.
      await Promise.all([this.#site.install(this.#site.packageFile, [host]), sleep(1.5 * deadtimeMs)]);
      await host.must(['systemctl', 'start', 'heartbeat']);
    };
    return this.#withoutInterruption(upgrade, (isOn) =>
      this.#web.crm(primary, 'configure', 'property', `maintenance-mode=${isOn}`),
    );
  }

  async #audit(): Promise<string> {
    this.#visitor.stop();
    const visits = [...this.#visitor.visits];
    const stored = await this.#web.query(this.#web.primary, 'select number from visits');
    const lost = lostVisits(visits, new Set(stored.split('\n').map(Number)));
    check(lost.length === 0, `The database has lost the confirmed visits ${lost.join(', ')}.`);
    check(!this.#hadAddressTwice, 'The address was configured on both nodes.');
    const judge = new Judge();
    for (const host of this.#site.hosts)
      for (const line of host.read('/var/log/ha-log').split('\n'))
        for (const { text } of judge.readLog(host.name, line)) throw new Error(text);
    const confirmed = visits.filter((visit) => visit.servedBy).length;
    return `all ${confirmed} confirmed writes are there, the address was never on both nodes, and no crash was logged`;
  }
}

function versionOn(host: Host): Promise<string> {
  return host.must(['dpkg-query', '--show', '--showformat', `\${Version}`, 'pairbeat']);
}

await enterHosts(import.meta.url, { packageFile: options.package, packages }, async (site) => {
  const havePassed = await reportSteps(new Story(site).chapters());
  if (!havePassed || options.keep !== undefined) {
    const folder = resolve(options.keep ?? mkdtempSync('/var/tmp/pairbeat-story-'));
    site.keepLogs(folder, ['/var/lib/postgresql/pair.log']);
    console.log(`The logs and the state of both nodes are in ${folder}.`);
  }
  return exitCode();
});
