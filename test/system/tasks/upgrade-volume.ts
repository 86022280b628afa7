/**
 * `npm test -- upgrade-volume`: the previous release makes a pair with a volume and copied files, on hosts with their own
 * kernels. The pair is upgraded node by node, under writing clients.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode } from '../../support/results.ts';
import { earlierPackage } from '../hosts/enter.ts';
import type { KernelHost } from '../hosts/kernels/host.ts';
import { enterKernelHosts, type KernelSite } from '../hosts/kernels/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { pairbeat, statusOn } from '../units/pair.ts';
import { finishUpgrade } from './upgraded.ts';
import { survivesLossOf } from './volume/faults.ts';
import { patienceMs, type Roles, until, type VolumePair } from './volume/pair.ts';
import { volumePackages } from './volume/services.ts';
import { addPlainly, makePair } from './volume/set-up.ts';

/** A new daemon starts slowly on these hosts. */
const deadtime: string = '20';
/** A finding may need several runs of its check. */
const findingsMs: number = 65_000;
const copiedFile: string = '/etc/shop/shop.conf';

async function findingsOn(host: KernelHost): Promise<string[]> {
  const cluster = (await host.status())?.cluster;
  if (cluster === undefined) return ['The daemon does not answer.'];
  return [...cluster.verdict.reasons, ...cluster.resources.flatMap(({ findings = [] }) => findings)].map(
    ({ text }) => text,
  );
}

function story(site: KernelSite, previous: string): Story {
  const [node1] = site.hosts;
  let pair: VolumePair;
  let roles: Roles;
  let edits = 0;

  async function copiesFrom(host: KernelHost): Promise<void> {
    const text = `edit ${++edits}\n`;
    await host.write(copiedFile, text);
    await until(`${host.name}'s edit is copied`, async () => (await site.peerOf(host).read(copiedFile)) === text);
  }

  async function hasNoFinding(): Promise<void> {
    const findings = async (): Promise<string[]> => (await site.both(findingsOn)).flat();
    // The comparison below shows them after a timeout.
    await until('the status has no finding', async () => (await findings()).length === 0).catch(() => {});
    assert.deepEqual(await findings(), []);
  }

  /** Returns the hosts that have mounted the volume during `work`, and the number of failed writes. */
  async function observe(work: () => Promise<unknown>): Promise<{ mounts: string[]; failed: number }> {
    const [mountsBefore, sinceMs] = [pair.mounts.history.length, performance.now()];
    const { sent, failed } = await pair.writers.countDuring(work, patienceMs);
    const pause = (pair.longestPauseMs(sinceMs) / 1000).toFixed(1);
    console.log(`        ${failed} of ${sent} writes failed; longest pause ${pause} s`);
    assert.ok(sent > 0, 'The clients have sent no write.');
    return { mounts: pair.mounts.history.slice(mountsBefore).map(({ name }) => name), failed };
  }

  async function upgrade(host: KernelHost): Promise<void> {
    const seen = await observe(async () => {
      await site.upgradeRunning(host, patienceMs);
      await pair.recovers();
      await copiesFrom(roles.primary);
      await sleep(findingsMs);
      await hasNoFinding();
    });
    assert.deepEqual(seen, { mounts: [], failed: 0 });
  }

  return {
    'the previous release sets up a protected pair with a volume and copied files': async () => {
      pair = await makePair(site, deadtime, previous);
      await pair.adopt(() => addPlainly(site));
      await node1.write(copiedFile, 'new\n');
      await pairbeat(node1, 'add', 'files', '/etc/shop', '--from', node1.name, '--yes');
      roles = await pair.recovers();
      await copiesFrom(roles.primary);
      console.log(await statusOn(node1));
      await hasNoFinding();
    },
    "the upgrade of the secondary's node fails no write, and leaves no finding": () => upgrade(roles.secondary),
    "the upgrade of the primary's node fails no write, and leaves no finding": () => upgrade(roles.primary),
    'one command finishes the upgrade with one move, and loses no write': async () => {
      const { primary, secondary } = roles;
      const { mounts } = await observe(async () => {
        await finishUpgrade(site, primary);
        roles = await pair.recovers();
      });
      assert.deepEqual(mounts, [secondary.name]);
      await copiesFrom(secondary);
      await hasNoFinding();
    },
    'a power cut of the primary loses no write': async () => {
      await survivesLossOf(pair, roles.primary);
      await copiesFrom((await pair.recovers()).primary);
      await hasNoFinding();
      console.log(`        ${pair.writers.files.length} files and ${pair.writers.rows.length} rows were acknowledged`);
    },
  };
}

const previous: string = earlierPackage(undefined);

await enterKernelHosts(import.meta.url, volumePackages, async (site) => {
  const folder = join(projectRoot, 'tmp/upgrade-volume');
  if (!(await reportStory('upgrade-volume', story(site, previous)))) {
    console.log(...(await site.both(statusOn)));
    console.log(`The logs are in ${folder}.`);
  }
  site.keepLogs(folder);
  return exitCode();
});
