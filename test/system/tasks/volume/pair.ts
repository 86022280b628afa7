/** A pair with a volume under writing clients, the conditions for which the stories wait, and the judge. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { waitUntil } from '../../hosts/commands.ts';
import { type KernelHost, spareDisks } from '../../hosts/kernels/host.ts';
import type { KernelSite } from '../../hosts/kernels/site.ts';
import type { Link } from '../../hosts/network.ts';
import { Mounts } from './mounts.ts';
import { filesFolder, folder, oldDataOn, sqlOn } from './services.ts';
import { type Write, Writers } from './writers.ts';

export interface Roles {
  readonly primary: KernelHost;
  readonly secondary: KernelHost;
}

export const addVolume: readonly string[] = ['add', 'volume', folder, '--device', spareDisks[0], '--yes'];
/** The disk of the volume, unless `addVolume` has made it. */
export const logicalVolume: string = '/dev/vg0/pairbeat-mysql';
export const patienceMs: number = Number(process.env['PAIRBEAT_TEST_PATIENCE_MS'] ?? 600_000);
/** Longer than the witness's lease, so that a wrong promotion would show. */
const watchMs: number = 25_000;

export const until = (what: string, holds: () => boolean | Promise<boolean>): Promise<void> =>
  waitUntil(what, patienceMs, holds, 1000);

export const drbdOn = (host: KernelHost): Promise<string> => host.read('/proc/drbd');
export const minorOn = async (host: KernelHost): Promise<string> => /(\d+): cs:/.exec(await drbdOn(host))![1]!;

export const canFailOver = async (host: KernelHost): Promise<boolean> =>
  (await host.status())?.cluster?.verdict.canFailOver === true;

/** With a fence device, the peer must also be fenced. */
export async function hasLost(host: KernelHost, peer: KernelHost): Promise<boolean> {
  const status = await host.status();
  if (status?.cluster?.nodes.find(({ name }) => name === peer.name)?.online !== false) return false;
  return status.witness !== undefined || status.fencing?.request === 'confirmed';
}

/** Whether the host reports a copy in this state. */
export const reports = async (host: KernelHost, state: string): Promise<boolean> =>
  (await host.status())?.cluster?.resources.some(({ replication }) => replication?.state === state) === true;

export const missing = (writes: readonly Write[], stored: string, lineOf: (number: number) => string): number => {
  const lines = new Set(stored.split('\n'));
  return writes.filter(({ number }) => !lines.has(lineOf(number))).length;
};

export class VolumePair {
  readonly site: KernelSite;
  readonly writers: Writers = new Writers();
  readonly mounts: Mounts;
  readonly #oldData: string;

  constructor(site: KernelSite, oldData: string) {
    this.site = site;
    this.mounts = new Mounts(site.hosts);
    this.#oldData = oldData;
  }

  /** `setUp` makes the volume while the client writes rows. The uploads begin afterwards. */
  async adopt(setUp: () => Promise<unknown>): Promise<void> {
    this.writers.writeRows();
    await until('a row is acknowledged', () => this.writers.rows.length > 0);
    await setUp();
    await this.#settled();
    this.writers.writeFiles();
  }

  async replicationLink(host: KernelHost): Promise<Link> {
    const text = await host.read(`/etc/drbd.d/pairbeat-${await minorOn(host)}.res`);
    return text.includes('address 10.9.9.') ? 'eth1' : 'eth0';
  }

  /** Waits until new files and rows are acknowledged, while the given host or any has the volume. */
  async serves(host?: KernelHost): Promise<void> {
    if (host !== undefined) await until(`${host.name} mounts the volume`, () => this.mounts.holders.has(host));
    const sinceMs = performance.now();
    const hasGrown = (writes: readonly Write[]): boolean => (writes.at(-5)?.sentAtMs ?? 0) > sinceMs;
    await until('writes are acknowledged', () => hasGrown(this.writers.files) && hasGrown(this.writers.rows));
  }

  /** Returns the longest time since `sinceMs` in which no file, or no row, was acknowledged. */
  longestPauseMs(sinceMs: number): number {
    const pausesOf = (writes: readonly Write[]): number[] =>
      writes.flatMap(({ acknowledgedAtMs }, at) =>
        acknowledgedAtMs > sinceMs ? acknowledgedAtMs - Math.max(sinceMs, writes[at - 1]?.acknowledgedAtMs ?? 0) : [],
      );
    return Math.max(0, ...pausesOf(this.writers.files), ...pausesOf(this.writers.rows));
  }

  /** Waits until the host has had the chance to take over from its peer, which is off. */
  async hasGivenUpPeer(host: KernelHost): Promise<void> {
    const peer = this.site.peerOf(host);
    await until(`${host.name} has given up its peer`, async () => {
      // etcd keeps the vote for the last survivor. Once that is overruled, only the volume's own rule is left.
      if ((await host.status())?.witness?.voteHolder === peer.name)
        await host.run(['pairbeat', 'confirm-off', peer.name, '--yes']);
      return (await hasLost(host, peer)) && (await drbdOn(host)).includes('cs:');
    });
    await sleep(watchMs);
  }

  /** Checks that the host, whose peer is off, does not use its copy and says so. */
  async waitsForPeer(host: KernelHost, mountsBefore: number): Promise<void> {
    await this.hasGivenUpPeer(host);
    assert(!this.mounts.history.slice(mountsBefore).includes(host), `${host.name} has mounted a stale copy.`);
    await until(`${host.name} reports that it waits`, () => reports(host, 'waiting'));
  }

  /** Throws if the volume has ever been mounted twice, or if the host lacks an acknowledged write or the old data. */
  async judge(host: KernelHost): Promise<void> {
    assert(!this.mounts.wasMountedTwice, 'The volume was mounted on both hosts.');
    const [files, rows] = [[...this.writers.files], [...this.writers.rows]];
    const storedFiles = await host.must(['grep', '-r', '', filesFolder]);
    const lostFiles = missing(files, storedFiles, (number) => `${filesFolder}/${number}:${number}`);
    const lostRows = missing(rows, await sqlOn(host, 'select number from shop.ledger'), String);
    assert(lostFiles + lostRows === 0, `${host.name} lacks ${lostFiles} acknowledged files and ${lostRows} rows.`);
    assert.equal(await oldDataOn(host), this.#oldData);
  }

  /** Switches the hosts on, waits until the pair can fail over, and judges it. It types no command. */
  async recovers(): Promise<Roles> {
    const roles = await this.#settled();
    await this.serves(roles.primary);
    await this.judge(roles.primary);
    return roles;
  }

  async move({ primary, secondary }: Roles): Promise<void> {
    await primary.must(['pairbeat', 'move', secondary.name]);
    await this.serves(secondary);
  }

  async #settled(): Promise<Roles> {
    const isReady = async (host: KernelHost): Promise<boolean> => {
      await host.powerOn();
      return /cs:Connected .* ds:UpToDate\/UpToDate/.test(await drbdOn(host)) && (await canFailOver(host));
    };
    await until(
      'both copies are current, and the pair can fail over',
      async () => (await this.site.both(isReady)).every(Boolean) && this.mounts.holders.size === 1,
    );
    const [primary] = this.mounts.holders;
    return { primary: primary!, secondary: this.site.peerOf(primary!) };
  }
}
