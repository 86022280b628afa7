/** What the stories of `pairbeat add postgresql` share. */
import assert from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';
import type { Outcome } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { sql } from '../postgresql/pair.ts';
import { address, timeoutMs, until } from './pair.ts';

export const settings: string = '/etc/postgresql/17/main';
export const add: readonly string[] = ['pairbeat', 'add', 'postgresql', '--yes', '--address', address];

export const shell = (host: Host, script: string): Promise<string> => host.must(['bash', '-ec', script], { timeoutMs });

/** Leaves what `apt install postgresql` does. The cluster of the image would be the same on both hosts. */
export const freshCluster = (host: Host): Promise<string> =>
  shell(
    host,
    `find /var/lib/postgresql /etc/postgresql -mindepth 1 -delete
     pg_createcluster 17 main -- --no-sync
     systemctl enable --now postgresql; systemctl start postgresql@17-main`,
  );

/** Runs a command on a terminal, and answers its question. */
export async function answering(host: Host, command: string, answer: string): Promise<Outcome> {
  const typist = `until grep -qs 'y/N\\|^Script done' /tmp/typed; do sleep 0.2; done; echo ${answer}`;
  const script = `rm -f /tmp/typed; (${typist}) | script -qefc "$0" /tmp/typed`;
  const outcome = await host.run(['bash', '-c', script, command], { timeoutMs });
  return { ...outcome, stdout: outcome.stdout.replace(/\s+/g, ' ') };
}

/** Everything that a refusal and an undo must leave as it was. */
export async function stateOf(site: Site): Promise<string[]> {
  return site.both((host) =>
    shell(
      host,
      `find /etc/postgresql -type f -exec md5sum {} + | sort; pg_lsclusters; ls -di /var/lib/postgresql/17/main || true
       runuser -u postgres -- psql -Atc 'select rolname from pg_roles order by 1' -c 'show listen_addresses' || true
       systemctl is-active postgresql@17-main || true; cibadmin -Q -o resources; cibadmin -Q -o constraints`,
    ),
  );
}

export async function expectFailure(host: Host, argv: readonly string[], problem: string): Promise<string> {
  const { code, stdout, stderr } = await host.run([...argv, '--json'], { timeoutMs });
  assert.ok(code !== 0 && stdout.includes(`"${problem}"`), `Expected ${problem}:\n${stdout}${stderr}`);
  return stdout;
}

export async function expectSynchronous(primary: Host): Promise<void> {
  assert.equal(await sql(primary, 'select sync_state from pg_stat_replication'), 'sync');
}

/** Writes from `host` through the address while `work` runs. Every acknowledged row must be there afterwards. */
export async function whileWriting(host: Host, work: () => Promise<unknown>, server: string = address): Promise<void> {
  const url = `postgresql://client:client@${server}/postgres?connect_timeout=2`;
  const query = (text: string): Promise<Outcome> =>
    host.run(['timeout', '10', '/usr/lib/postgresql/17/bin/psql', '-qAtc', text, url]);
  const acknowledged: string[] = [];
  const write = async (): Promise<boolean> => {
    const { code, stdout } = await query('insert into ledger values (random() * 2e9) returning number');
    if (code === 0) acknowledged.push(stdout.trim());
    return code === 0;
  };
  let isWorking = true;
  const keepWriting = async (): Promise<void> => {
    while (isWorking) await write().then(() => delay(200));
  };
  await until('a first write is acknowledged', write);
  await Promise.all([
    keepWriting(),
    work().finally(() => {
      isWorking = false;
    }),
  ]);
  await until('a last write is acknowledged', write);
  const rows = (await query('table ledger')).stdout.split('\n');
  assert.deepEqual(
    acknowledged.filter((row) => !rows.includes(row)),
    [],
  );
}
