/** A pair with a replicated database under writing clients, and the conditions for which the stories wait. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { ask } from '../../../src/client/connection.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import { waitUntil } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import type { SiteWitness } from '../hosts/witness.ts';
import { Clients } from './clients.ts';
import { lostWrites, type Write, wereBothWritable } from './judge.ts';
import { patienceMs, serviceAddress } from './pair.ts';
import { hasSynchronousReplica, type Reply, Session } from './session.ts';

export interface Roles {
  readonly primary: Host;
  readonly replica: Host;
}

export const until = (what: string, holds: () => boolean | Promise<boolean>): Promise<void> =>
  waitUntil(what, patienceMs, holds, 250);

export async function clusterOn(host: Host): Promise<StatusReport['cluster']> {
  const status = await ask(host.path('/run/heartbeat'), 'status', {});
  return status.ok ? status.value.cluster : undefined;
}

/** Clients that are being refused hold even the reserved connections for a moment, so this waits for its login. */
export async function queryWhenAdmitted({ name, address }: Host, statement: string): Promise<readonly string[]> {
  let reply: Reply;
  await until(`${name} admits the superuser`, async () => {
    const session = new Session(address, patienceMs);
    const isAdmitted = await session.logIn('postgres');
    if (isAdmitted) reply = await session.query(statement);
    session.close();
    return isAdmitted;
  });
  assert(reply !== undefined, `"${statement}" failed on ${name}.`);
  return reply;
}

export class Database {
  readonly site: Site;
  readonly clients: Clients;
  readonly witness: SiteWitness | undefined;
  #parameters: Readonly<Record<string, string>> = {};

  constructor(site: Site, witness: SiteWitness | undefined) {
    this.witness = witness;
    this.site = site;
    this.clients = new Clients(site.hosts);
  }

  /** Replaces the agent's parameters of the previous call. The clients continue during the restart that this may cause. */
  async useParameters(wanted: Readonly<Record<string, string>>): Promise<void> {
    for (const name of Object.keys({ ...this.#parameters, ...wanted })) {
      const value = wanted[name];
      if (value === this.#parameters[name]) continue;
      const change = value === undefined ? ['delete', name] : ['set', name, value];
      await this.site.hosts[0].must(['crm', '--wait', 'resource', 'param', 'postgresql', ...change]);
      await this.redundant();
    }
    this.#parameters = wanted;
  }

  /** Waits until new writes through the service address are acknowledged, by the given host or by any. */
  async serves(host?: Host): Promise<void> {
    const sinceMs = performance.now();
    const counts = ({ address, node, sentAtMs }: Write): boolean =>
      sentAtMs > sinceMs && address === serviceAddress && node === (host?.name ?? node);
    await until(
      `${host?.name ?? 'a node'} acknowledges writes`,
      () => this.clients.acknowledged.filter(counts).length >= 10,
    );
  }

  /** Waits, and checks that no write that was sent after `sinceMs` has been acknowledged. */
  async acknowledgesNothing(ms: number, sinceMs: number = performance.now()): Promise<void> {
    await sleep(ms);
    const write = this.clients.acknowledged.find(({ sentAtMs }) => sentAtMs > sinceMs);
    assert(write === undefined, `${write?.node} acknowledged a write.`);
  }

  /** Checks that the host reports that its copy waits for the peer, and that its server has not become writable. */
  async waitsForPeer(host: Host): Promise<void> {
    const sinceMs = performance.now();
    const wasWritable = (): boolean =>
      this.clients.periods.some(({ node, lastAskedAtMs }) => node === host.name && lastAskedAtMs > sinceMs);
    const saysSo = async (): Promise<boolean> =>
      (await clusterOn(host))?.resources.some(({ replication }) => replication?.state === 'waiting') === true;
    await until(`${host.name} reports that it waits`, async () => wasWritable() || (await saysSo()));
    await this.acknowledgesNothing(4000);
    assert(!wasWritable(), `${host.name} was promoted.`);
  }

  cannotFailOver(host: Host): Promise<void> {
    return until(
      `${host.name} reports that it cannot fail over`,
      async () => (await clusterOn(host))?.verdict.canFailOver === false,
    );
  }

  /** Waits until PostgreSQL has a synchronous replica, and both nodes claim that they can fail over. */
  async redundant(): Promise<Roles> {
    const claims = async (host: Host): Promise<boolean> => (await clusterOn(host))?.verdict.canFailOver === true;
    await until(
      'the pair has a synchronous replica and can fail over',
      async () => (await this.site.both(claims)).every(Boolean) && (await hasSynchronousReplica(serviceAddress)),
    );
    const [primary, second] = this.site.hosts.filter((host) => host.hasAddress(serviceAddress));
    assert(primary !== undefined && second === undefined, 'The address is not on exactly one node.');
    await this.serves(primary);
    return { primary, replica: this.site.peerOf(primary) };
  }

  async missingOn(host: Host, writes: readonly Write[] = [...this.clients.acknowledged]): Promise<Write[]> {
    return lostWrites(writes, await queryWhenAdmitted(host, 'select number from ledger'));
  }

  /** Throws if both servers have ever been writable at once, or if the primary lacks an acknowledged write. */
  async judge(primary: Host): Promise<void> {
    const sinceMs = performance.now();
    const { periods } = this.clients;
    // A probe that cannot connect would never see two writable servers.
    await until(`the probe finds ${primary.name} writable`, () =>
      periods.some(({ node, lastAskedAtMs }) => node === primary.name && lastAskedAtMs > sinceMs),
    );
    assert(!wereBothWritable(periods), 'Both servers were writable at the same time.');
    const lost = await this.missingOn(primary);
    assert(
      lost.length === 0,
      `${primary.name} lacks ${lost.length} acknowledged writes, first one of ${lost[0]?.node}.`,
    );
  }

  /** Checks that the judge fails, and only for writes that this node acknowledged after the first `kept`. They are then forgotten. */
  async hasLostWritesOf(old: Host, kept: number): Promise<void> {
    const { acknowledged } = this.clients;
    await assert.rejects(this.judge(this.site.peerOf(old)), /lacks \d+ acknowledged writes/);
    for (const write of await this.missingOn(this.site.peerOf(old))) {
      const index = acknowledged.indexOf(write);
      assert(index >= kept && write.node === old.name, `A write of ${write.node} is lost that should have survived.`);
      acknowledged.splice(index, 1);
    }
  }

  /** Waits for redundancy, and judges both copies. */
  async recovers(): Promise<Roles> {
    const roles = await this.redundant();
    await this.judge(roles.primary);
    const writes = [...this.clients.acknowledged];
    await until(
      `${roles.replica.name} has replayed every acknowledged write`,
      async () => (await this.missingOn(roles.replica, writes)).length === 0,
    );
    return roles;
  }

  /** Cuts the power of a host, and waits until its peer serves with every acknowledged write. */
  async survivesLossOf(host: Host): Promise<void> {
    await host.powerOff();
    await this.serves(this.site.peerOf(host));
    await this.judge(this.site.peerOf(host));
  }
}
