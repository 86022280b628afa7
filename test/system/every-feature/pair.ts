/** The pair of the story, and what its features and events have in common. */
import assert from 'node:assert/strict';
import type { Alert } from '../../../src/protocol/alerts.ts';
import { checkAnswer } from '../../compatibility/contract/stories.ts';
import { devicePassword } from '../../support/fence-devices/mocks.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { schema } from '../postgresql/clients.ts';
import { clusterOn, type Database } from '../postgresql/database.ts';
import { createCluster, sql } from '../postgresql/pair.ts';
import { giveFirmware, startMocks } from '../tasks/fencing/devices.ts';
import type { Sink } from '../tasks/mail-sink.ts';
import { basePackages, dockerPackages } from '../tasks/pair.ts';
import { saveInstalledHosts } from '../tasks/rebuild.ts';
import { resetHosts } from '../tasks/services/shop.ts';
import { statusOn, until } from '../units/pair.ts';
import { createContainer, installProject } from './project.ts';

export const packages: readonly string[] = [
  ...basePackages,
  'postgresql',
  'fence-agents-redfish',
  'openssl',
  ...dockerPackages,
  'busybox-static',
];

export interface Pair {
  readonly site: Site;
  /** The requests that the webhook has received. */
  readonly alerts: { readonly reportedBy: string; readonly alert: Alert }[];
  readonly mails: Sink;
  /** Its clients write from `add postgresql` until the end. */
  database?: Database;
}

export interface Feature {
  add(pair: Pair): Promise<unknown>;
  /** Uses the feature as a client or an administrator would. It runs after each later entry, beside the other features' checks. */
  works(pair: Pair): Promise<unknown>;
  /** Checks what `remove --all` has left of the feature. */
  isRemoved(pair: Pair): Promise<unknown>;
}

export type PairEvent = (pair: Pair) => Promise<unknown>;

export const databaseOf = ({ database }: Pair): Database => database ?? assert.fail('The pair has no database yet.');

/** Runs a task, and checks its answer against the contract. */
export async function frozenTask(host: Host, name: string, ...more: string[]): Promise<void> {
  checkAnswer(name, await host.must(['pairbeat', ...name.split(' '), '--yes', '--json', ...more]));
}

export async function untilProtected({ site }: Pair): Promise<void> {
  // The socket is asked first, because a command in each round would keep a core busy.
  const isProtected = async (host: Host): Promise<boolean> =>
    (await clusterOn(host))?.verdict.canFailOver === true && /^PROTECTED/.test(await statusOn(host));
  await site.both((host) => until(`${host.name} is PROTECTED`, () => isProtected(host)));
}

/** Installs the software on both hosts, and saves their disks as those of newly installed hosts. */
export async function installHosts({ site }: Pair): Promise<void> {
  await Promise.all([site.install(), startMocks(site)]);
  await site.both(async (host) => {
    host.write('/root/password', `${devicePassword}\n`, 0o600);
    await giveFirmware(host);
    await createCluster(host);
    await installProject(host);
  });
  await resetHosts(site);
  await saveInstalledHosts(site);
  await sql(site.hosts[0], schema);
  await site.both(createContainer);
}
