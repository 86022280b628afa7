/**
 * `npm run bench -- volume-writes [--rounds N] [--encryption]`: measures the write rate on a volume with `sync=no`, and with the default.
 * With `--encryption`, it compares a plain link with an encrypted one instead, also in the outage after a power cut.
 * The hosts have their own kernels and their disks in memory, so only the comparison counts.
 */
import { parseArgs } from 'node:util';
import { must } from '../system/hosts/commands.ts';
import type { KernelHost } from '../system/hosts/kernels/host.ts';
import { enterKernelHosts, type KernelSite } from '../system/hosts/kernels/site.ts';
import { serviceAddress } from '../system/tasks/pair.ts';
import { drbdOn, until } from '../system/tasks/volume/pair.ts';
import { folder, sqlOn, volumePackages } from '../system/tasks/volume/services.ts';
import { addPlainly, makePair } from '../system/tasks/volume/set-up.ts';
import { median } from './statistics.ts';
import { observe, pairbeat } from './volume/rounds.ts';

const { values } = parseArgs({
  options: { rounds: { type: 'string', default: '5' }, encryption: { type: 'boolean' } },
});
if (!/^[1-9]\d*$/.test(values.rounds)) {
  console.error('--rounds takes a positive number.');
  process.exit(2);
}

const [uploads, rows] = [100, 300];
const large: string = `${folder}/.web/large`;
const writeLarge = (megabytes: number, kibibytes: number) => (host: KernelHost) =>
  host.must([
    'dd',
    'if=/dev/zero',
    `of=${large}`,
    `bs=${kibibytes}K`,
    `count=${(1024 * megabytes) / kibibytes}`,
    'conv=fsync',
  ]);

/** Each workload has its amount, and its work. */
const workloads: Readonly<Record<string, readonly [number, (host: KernelHost) => Promise<unknown>]>> = {
  'Uploads of 16 KiB to nginx, per second': [
    uploads,
    () =>
      must([
        'curl',
        '-sf',
        '--noproxy',
        '*',
        '-XPUT',
        '-d',
        'x'.repeat(16_384),
        `http://${serviceAddress}/[1-${uploads}]`,
      ]),
  ],
  '32 MiB in writes of 1 MiB, MiB/s': [32, writeLarge(32, 1024)],
  '4 MiB in writes of 8 KiB, MiB/s': [4, writeLarge(4, 8)],
  'Commits of MariaDB, per second': [
    rows,
    (host) =>
      sqlOn(host, Array.from({ length: rows }, (_, row) => `insert into shop.ledger values (${row})`).join(';')),
  ],
};

async function setSync(host: KernelHost, isOn: boolean): Promise<void> {
  await host.must(['crm', 'resource', 'param', 'mysql', ...(isOn ? ['delete', 'sync'] : ['set', 'sync', 'no'])]);
  await until(
    'the volume is remounted',
    async () => /^\/dev\/drbd.*,sync\b/m.test(await host.read('/proc/mounts')) === isOn,
  );
}

async function setEncryption({ hosts }: KernelSite, isOn: boolean): Promise<void> {
  await hosts[0].must(['crm', 'resource', 'param', 'mysql', 'set', 'encrypted', isOn ? 'yes' : 'no']);
  for (const host of hosts)
    await until('the link follows', async () => {
      const hasPolicy = (await host.must(['ip', 'xfrm', 'policy'])) !== '';
      return hasPolicy === isOn && /cs:Connected .* ds:UpToDate\/UpToDate/.test(await drbdOn(host));
    });
}

const titles: readonly string[] = values.encryption ? ['Plain', 'Encrypted'] : ['Without `sync`', 'With `sync`'];

await enterKernelHosts(import.meta.url, volumePackages, async (site) => {
  const [node1] = site.hosts;
  const pair = await makePair(site, '10');
  await addPlainly(site);
  const rates = Object.keys(workloads).map((): number[][] => [[], []]);
  for (let round = 0; round < Number(values.rounds); round += 1)
    for (const column of [0, 1]) {
      await (values.encryption ? setEncryption(site, column === 1) : setSync(node1, column === 1));
      for (const [row, [amount, work]] of Object.values(workloads).entries()) {
        await node1.must(['sh', '-ec', `rm -f ${large} ${folder}/.web/files/*; sync -f ${folder}`]);
        const beganMs = performance.now();
        await work(node1);
        rates[row]![column]!.push((1000 * amount) / (performance.now() - beganMs));
      }
      await sqlOn(node1, 'truncate shop.ledger');
      const latest = rates.map((columns) => columns[column]![round]!.toFixed(1));
      console.log(`Round ${round + 1}, ${titles[column]}: ${latest.join(', ')}`);
    }
  const outages: number[][] = [[], []];
  if (values.encryption) await pair.adopt(async () => {});
  for (let round = 0; values.encryption && round < Number(values.rounds); round += 1)
    // Each crash exchanges the roles, so this order gives each column both directions.
    for (const column of round % 2 === 0 ? [0, 1] : [1, 0]) {
      await pair.recovers();
      await setEncryption(site, column === 1);
      const { gapMs } = await observe(pair, pairbeat, (old) => old.powerOff());
      outages[column]!.push(gapMs / 1000);
      console.log(`Round ${round + 1}, ${titles[column]}: outage of ${(gapMs / 1000).toFixed(1)} s`);
    }
  const cell = (all: number[]): string =>
    `${median(all).toFixed(1)} (${Math.min(...all).toFixed(1)} to ${Math.max(...all).toFixed(1)})`;
  console.log(`| Median and range | ${titles.join(' | ')} |\n|---|---|---|`);
  for (const [row, name] of Object.keys(workloads).entries())
    console.log(`| ${name} | ${rates[row]!.map(cell).join(' | ')} |`);
  if (values.encryption) console.log(`| Outage after a power cut, s | ${outages.map(cell).join(' | ')} |`);
  return 0;
});
