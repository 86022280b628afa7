/**
 * `npm test -- volume-pairs cord [witness|strip] [--rounds N] [--deadtime S]`: a pair with a volume loses a host together with
 * its BMC, under writing clients. The hosts have their own kernels, and the BMCs are the Redfish mock.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { summarize } from '../../bench/statistics.ts';
import { parseArguments } from '../../support/arguments.ts';
import { devicePassword } from '../../support/fence-devices/mocks.ts';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode } from '../../support/results.ts';
import { plugCord, pullCord } from '../hosts/cord.ts';
import { enterKernelHosts, type KernelSite } from '../hosts/kernels/site.ts';
import { reportSteps, type Step } from '../hosts/steps.ts';
import { pairbeat, statusOn } from '../units/pair.ts';
import { imitateServer } from './cord/pair.ts';
import { redfishOf, startMocks, uuidOf } from './fencing/devices.ts';
import { addStripAgent, startStrip, stripPackages } from './fencing/strip.ts';
import { initPair } from './pair.ts';
import { type Roles, until, VolumePair } from './volume/pair.ts';
import { oldDataOn, prepareServices, volumePackages } from './volume/services.ts';
import { addPlainly } from './volume/set-up.ts';
import { startWitness } from './witness-server.ts';

const { values, positionals } = parseArguments({
  allowPositionals: true,
  options: { rounds: { type: 'string', default: '1' }, deadtime: { type: 'string', default: '10' } },
});
const packages: readonly string[] = [...volumePackages, 'fence-agents-redfish', ...stripPackages];

/** This kernel has no firmware, so a folder with a UUID covers /sys/class while the command identifies the machines. */
const showUuid: string =
  'mkdir -p /run/class/dmi/id; cp -a /sys/class/* /run/class; echo $0 >/run/class/dmi/id/product_uuid; mount --bind /run/class /sys/class';

async function addBmcs(site: KernelSite): Promise<void> {
  const [node1] = site.hosts;
  await startMocks(site);
  await site.both((host) => host.must(['sh', '-ec', showUuid, uuidOf(host)]));
  await node1.write('/root/bmc-password', devicePassword, 0o600);
  const bmcs = site.hosts.map((host) => `${host.name}=${redfishOf(host)}`);
  const login = ['--user', 'admin', '--password-file', '/root/bmc-password', '--insecure'];
  await pairbeat(node1, 'add', 'fencing', 'redfish', ...bmcs, ...login, '--yes');
  await site.both((host) => host.must(['umount', '/sys/class']));
}

function stepsOn(site: KernelSite): Step[] {
  const [node1] = site.hosts;
  let pair: VolumePair;
  const namesGap = async (): Promise<boolean> => /loses\s+its\s+power/.test(await statusOn(node1));
  /** After a boot, a slow host may reach the witness so late that the pair relies on its BMCs for a while. */
  const isCovered = async (): Promise<boolean> =>
    (await site.both((host) => host.status())).every(
      (status) => status && !status.fencingGaps && (status.witness?.fallback ?? 'available') === 'available',
    );
  const step = (name: string, work: () => Promise<unknown>): Step => [name, () => work().then(() => undefined)];

  async function survivesCordOf(role: keyof Roles): Promise<string> {
    const pausesMs: number[] = [];
    for (let round = 1; round <= Number(values.rounds); round += 1) {
      const victim = (await pair.recovers())[role];
      await until('the status names no gap', isCovered);
      await sleep(Math.random() * 1000);
      const sinceMs = performance.now();
      await pullCord(victim);
      await pair.serves(site.peerOf(victim));
      pausesMs.push(pair.longestPauseMs(sinceMs));
      console.log(`  Round ${round}: ${pausesMs.at(-1)?.toFixed(0)} ms`);
      await pair.judge(site.peerOf(victim));
      await plugCord(victim);
    }
    await pair.recovers();
    const { medianMs, minMs, maxMs } = summarize(pausesMs);
    return `pause ${medianMs} ms (${minMs} to ${maxMs}); ${pair.writers.files.length + pair.writers.rows.length} writes so far`;
  }

  const remedy = (name: string, add: () => Promise<unknown>): Step[] => [
    step(`${name}: it closes the gap`, async () => {
      await add();
      await pair.recovers();
      await until('the status names no gap', isCovered);
    }),
    [`${name}: the writes return after the primary's cord is pulled`, () => survivesCordOf('primary')],
    [`${name}: the writes return after the secondary's cord is pulled`, () => survivesCordOf('secondary')],
  ];
  const remedies: Record<string, Step[]> = {
    witness: [
      ...remedy('witness', async () => pairbeat(node1, ...(await startWitness(site, 'etcd')).words)),
      step('witness: it is removed', async () => {
        for (const host of site.hosts) await pairbeat(host, 'witness', 'remove', '--local');
      }),
    ],
    strip: remedy('strip', () => startStrip(site).then(() => addStripAgent(site))),
  };
  return [
    step('a pair with only BMCs gets a volume, and the status names the gap', async () => {
      await site.both(imitateServer);
      await prepareServices(site);
      pair = new VolumePair(site, await oldDataOn(node1));
      await initPair(site, '--service', 'mariadb', '--deadtime', values.deadtime);
      await addBmcs(site);
      await site.both((host) => host.must(['sync']));
      await pair.adopt(() => addPlainly(site));
      await pair.recovers();
      assert.ok(await namesGap());
    }),
    ...(positionals.length > 0 ? positionals : Object.keys(remedies)).flatMap(
      (name) => remedies[name] ?? assert.fail(`There is no story ${name}.`),
    ),
  ];
}

await enterKernelHosts(import.meta.url, packages, async (site) => {
  const folder = join(projectRoot, 'tmp/task-cord-volume');
  if (!(await reportSteps(stepsOn(site)))) console.log(`The logs are in ${folder}.`);
  site.keepLogs(folder);
  return exitCode();
});
