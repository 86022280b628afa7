/** psql on a third host. It writes through the service address, and remembers which rows were acknowledged. */
import assert from 'node:assert/strict';
import type { Outcome } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { address, until } from './pair.ts';

export const postgresqlPackages: readonly string[] = ['postgresql', 'resource-agents', 'pgpool2', 'e2fsprogs'];

export class SqlClient {
  port: number = 5432;
  readonly #host: Host;
  readonly #acknowledged: number[] = [];
  #next: number = 0;

  private constructor(host: Host) {
    this.#host = host;
  }

  /** Creates the client's role and table. The server must accept passwords from the clients' network. */
  static async open(site: Site, primary: Host): Promise<SqlClient> {
    const sql =
      "create role client login password 'client'; create table ledger (number int); grant all on ledger to client";
    await primary.must(['runuser', '-u', 'postgres', '--', 'psql', '-c', sql]);
    return new SqlClient(await site.bootThirdHost('client'));
  }

  query(sql: string): Promise<Outcome> {
    const url = `postgresql://client:client@${address}:${this.port}/postgres?connect_timeout=5`;
    return this.#host.run(['timeout', '20', 'psql', '-qAt', '-c', sql, url]);
  }

  /** Waits until a write is acknowledged. */
  write(): Promise<void> {
    return until('a write is acknowledged', async () => {
      const number = this.#next++;
      const { code } = await this.query(`insert into ledger values (${number})`);
      if (code === 0) this.#acknowledged.push(number);
      return code === 0;
    });
  }

  /** Writes before and after `failover`. Then `successor` must have the address and every acknowledged row. */
  async across(failover: () => Promise<unknown>, successor: Host): Promise<void> {
    await this.write();
    await failover();
    await until(`${successor.name} has the address`, () => successor.hasAddress(address));
    await this.write();
    const rows = await successor.must(['runuser', '-u', 'postgres', '--', 'psql', '-Atc', 'table ledger']);
    const lost = this.#acknowledged.filter((number) => !rows.split('\n').includes(String(number)));
    assert.deepEqual(lost, []);
  }
}
