/** Tests docs/recipes/paf with Debian's PostgreSQL and the agent of its package resource-agents-paf. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expectEqual } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { program } from '../../../../src/demo/lab/pair.ts';
import type { LabTest } from '../runner.ts';
import { databaseTest, must, recipeFile, runScript, usePrivateAgents } from './database-pair.ts';
import { postgresql, query, write } from './pgsql.lab.test.ts';

/** The agent is unpacked here, so that the machine's own agents stay as they are. */
const unpacked = join(import.meta.dirname, '../../../../../node_modules/.cache/paf');
const agent = join(unpacked, 'resource.d', 'heartbeat', 'pgsqlms');
const bin = '/usr/lib/postgresql/15/bin';
const password = 'replication';

/** Downloads the agent unless it is there. Call it outside the lab, which has no network. A failure skips the test. */
export function fetchPafAgent(): void {
  if (!existsSync(agent)) spawnSync(recipeFile('paf', 'install-agent.sh'), [unpacked], { stdio: 'inherit' });
}

const peerAddress = (host: Host): string => (host.name === 'node1' ? '192.168.1.8' : '192.168.1.6');
const copy = (host: Host): Promise<void> => runScript(host, 'paf', 'copy-from-primary.sh', peerAddress(host));

export const pafTest: LabTest = databaseTest({
  recipe: 'paf',
  instead: { '/17/': '/15/' },
  needs: [join(bin, 'postgres'), agent],
  async prepare(host) {
    await postgresql.prepare(host);
    await must(host, 'install', '-d', '-o', 'postgres', '/run/postgresql');
    await usePrivateAgents(host);
    await must(host, 'cp', '--recursive', `${unpacked}/.`, '/usr/lib/ocf');
  },
  async create({ node1, node2 }) {
    for (const host of [node1, node2])
      await runScript(host, 'paf', 'prepare-node.sh', '192.168.1.100', peerAddress(host), '192.168.1.0/24', password);
    await runScript(node1, 'paf', 'create-database.sh', password);
    await copy(node2);
    await must(node1, 'runuser', '-u', 'postgres', '--', join(bin, 'pg_ctl'), '-D', '/var/lib/postgresql/paf', 'stop');
  },
  afterCrash: copy,
  async states(hosts) {
    const replicas = await Promise.all(hosts.map((host) => query(host, 'select sync_state from pg_stat_replication')));
    if (!replicas.includes('sync')) return 'no synchronous replica';
    const { stdout } = await hosts[0]!.exec(program('cibadmin', '--query', '--scope', 'nodes'));
    // After a move, the scores name the old primary until the next monitor.
    const scores = [...stdout.matchAll(/name="master-db" value="([^"]*)"/g)].map(([, score]) => score);
    return `${hosts[replicas.indexOf('sync')]?.name} ${scores.join(' ')}`;
  },
  inSync: ['node1 1001 1000', 'node2 1000 1001'],
  // Only in a move does the old primary stay up, and the agent check that the new one has its last record.
  async move(to) {
    await must(to, ...program('crm_resource', '--move', '--promoted', '--resource', 'db-pair', '--node', to.name));
    return () => must(to, ...program('crm_resource', '--clear', '--resource', 'db-pair'));
  },
  // Each promotion begins a timeline, so a demotion that nobody asked for shows as one too many.
  async checkPromotions(primary, expected) {
    const timeline = await query(primary, 'select left(pg_walfile_name(pg_current_wal_lsn()), 8)');
    expectEqual(Number.parseInt(timeline, 16) - 1, expected, 'promotions');
  },
  createTable: postgresql.createTable,
  write: write(5432),
  writeAlone: `export PGOPTIONS='-c synchronous_commit=local'; ${write(5432).replace('($one)', '(-$one)')}`,
  read: postgresql.read,
});
