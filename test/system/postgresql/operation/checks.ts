/** The commands and conditions that the stories of this folder share. */
import assert from 'node:assert/strict';
import type { Host } from '../../hosts/host.ts';
import { clusterOn, type Database, type Roles, until } from '../database.ts';
import { pidsOn } from '../faults.ts';

export const serverUnit: string = 'postgresql@17-main';
export const dumpTimer: string = 'pg_dump@17-main.timer';

export const systemctl = (host: Host, ...args: readonly string[]): Promise<string> => host.must(['systemctl', ...args]);

export async function becomeActive(host: Host, ...units: readonly string[]): Promise<void> {
  for (const unit of units)
    await until(
      `${unit} is active on ${host.name}`,
      async () => (await host.run(['systemctl', 'is-active', unit])).code === 0,
    );
}

/** Returns the reasons of the verdict, and the notes and warnings of the agent. */
export async function findingsOn(host: Host): Promise<string[]> {
  const cluster = await clusterOn(host);
  if (cluster === undefined) return ['The daemon does not answer.'];
  const findings = cluster.resources.flatMap(({ findings = [] }) => findings);
  return [
    ...cluster.verdict.reasons.map(({ text }) => text),
    ...findings.map(({ level, text }) => `${level}: ${text}`),
  ];
}

export const reports = (host: Host, pattern: RegExp): Promise<void> =>
  until(`${host.name} reports ${pattern}`, async () => (await findingsOn(host)).some((text) => pattern.test(text)));

export async function recoversWithoutFindings(database: Database): Promise<Roles> {
  const roles = await database.recovers();
  await until('the status has no finding', async () => (await database.site.both(findingsOn)).flat().length === 0);
  return roles;
}

export async function move(database: Database): Promise<Roles> {
  const { primary, replica } = await database.redundant();
  await primary.must(['pairbeat', 'move', replica.name]);
  await database.serves(replica);
  return database.recovers();
}

/** Leaves the node in standby. The dump fails there, because it finds no server. */
export async function unitsStartNoServer(host: Host): Promise<void> {
  await host.must(['crm', '-w', 'node', 'standby', host.name]);
  await until('the server has stopped', async () => (await pidsOn(host, '-x', 'postgres')).length === 0);
  for (const [verb, unit] of [
    ['start', 'pg_dump@17-main'],
    ['start', serverUnit],
    ['restart', serverUnit],
    ['restart', 'postgresql'],
  ] as const) {
    await host.run(['systemctl', verb, unit]);
    assert.deepEqual(await pidsOn(host, '-x', 'postgres'), [], `"systemctl ${verb} ${unit}" started a server.`);
  }
}
