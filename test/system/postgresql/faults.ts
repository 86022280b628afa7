/** The faults of the PostgreSQL stories that the hosts do not offer themselves. */
import { must } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { sql } from './pair.ts';

/** The client's packets end at the switch, so they do not pass this hook. */
async function dropBetweenHosts(...matches: readonly string[]): Promise<void> {
  const rules = matches.map((match) => `${match} drop;`).join(' ');
  const table = 'table bridge replication';
  await must([
    'nft',
    `${table}; delete ${table}; ${table} { chain f { type filter hook forward priority 0; ${rules} }; }`,
  ]);
}

export const cutReplication = (): Promise<void> => dropBetweenHosts('tcp sport 5432', 'tcp dport 5432');
export const restoreReplication = (): Promise<void> => dropBetweenHosts();

/** Lets the servers send only so much to the other host, so that a transfer stalls at a known point. */
export const cutReplicationAfter = (megabytes: number): Promise<void> =>
  dropBetweenHosts(`tcp sport 5432 quota over ${megabytes} mbytes`);

/** Neither host can react to the loss of the other. */
export async function cutAllPower(site: Site): Promise<void> {
  for (const host of site.hosts) host.freeze();
  await site.both((host) => host.powerOff());
}

/** Returns the pids, as the host sees them, of its processes that match the options of pgrep. */
export async function pidsOn(host: Host, ...options: readonly string[]): Promise<string[]> {
  return (await host.run(['pgrep', ...options])).stdout.split('\n').filter(Boolean);
}

/** Sends a signal to these processes, and returns their pids. One may have ended meanwhile. */
export async function signalOn(host: Host, signal: 'STOP' | 'KILL', ...options: readonly string[]): Promise<string[]> {
  const pids = await pidsOn(host, ...options);
  if (pids.length === 0) throw new Error(`No process on ${host.name} matches ${options.join(' ')}.`);
  await host.run(['kill', `-${signal}`, ...pids]);
  return pids;
}

const useWalSql = (segments: number): string =>
  `select pg_logical_emit_message(false, '', ''), pg_switch_wal() from generate_series(1, ${segments})`;

/** Makes the server begin so many WAL segments. */
export async function useWal(host: Host, segments: number): Promise<void> {
  await sql(host, useWalSql(segments));
}
