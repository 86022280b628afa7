/**
 * `npm run bench -- idle-service [--seconds N] [--periods N] [--package FILE] [--previous FILE]`: the processor time of idle whole
 * hosts with nginx, under this release, the previous one and Pacemaker. The three pairs run at the same time, each in its own process.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArguments } from '../support/arguments.ts';
import { waitUntil } from '../system/hosts/commands.ts';
import { earlierPackage, enterHosts, testedPackage } from '../system/hosts/enter.ts';
import type { Host } from '../system/hosts/host.ts';
import type { Site } from '../system/hosts/site.ts';
import { activeHost, addStrip, basePackages, initPair, isServed, serviceAddress } from '../system/tasks/pair.ts';
import { pairbeat, until } from '../system/units/pair.ts';
import { ocf, primitive } from './cib.ts';
import { corosyncConf } from './databases/pacemaker.ts';
import { median } from './statistics.ts';

const { values } = parseArguments({
  options: {
    seconds: { type: 'string', default: '90' },
    periods: { type: 'string', default: '5' },
    package: { type: 'string' },
    previous: { type: 'string' },
    contender: { type: 'string' },
    folder: { type: 'string' },
  },
});
const [seconds, periods] = [Number(values.seconds), Number(values.periods)];
if (!(seconds > 0 && periods > 0)) throw new Error('--seconds and --periods need positive numbers.');
const contenders = ['This release', 'Previous release', 'Pacemaker'];
const settleMs = 60_000;
const secondsPerDay = 86_400;

/** The last `--deadtime` counts, and this one is the default of `init`. */
async function startPairbeat(site: Site): Promise<void> {
  await initPair(site, '--deadtime', '2');
  await addStrip(site);
}

/** The resources and monitors are those that `init` writes. The token equals its deadtime. */
async function startPacemaker(site: Site): Promise<void> {
  const [node1] = site.hosts;
  await site.both(async (host) => {
    host.write('/etc/corosync/corosync.conf', corosyncConf(site, 2000));
    await host.must(['systemctl', 'start', 'pacemaker']);
  });
  const input = `<resources>
    ${primitive('strip', 'class="stonith" type="fence_strip"', { pcmk_host_list: 'node1 node2' }, [])}
    <group id="service">
      ${primitive('address', ocf('heartbeat', 'IPaddr2'), { ip: serviceAddress, cidr_netmask: '24', nic: 'eth0' })}
      ${primitive('nginx', 'class="systemd" type="nginx"', {}, ['interval="5s"'])}
    </group>
  </resources>`;
  const load = ['cibadmin', '--replace', '--scope', 'resources', '--xml-pipe'];
  await until('Pacemaker takes the resources', async () => (await node1.run(load, { input })).code === 0);
  await waitUntil('the address is up', 300_000, () => activeHost(site) !== undefined);
}

/** Returns the share of a core that each host uses during `work`, in percent of the given time. */
async function percentOf(hosts: readonly Host[], spanSeconds: number, work: () => Promise<unknown>): Promise<number[]> {
  const before = hosts.map((host) => host.usedUs());
  await work();
  return hosts.map((host, at) => (host.usedUs() - before[at]!) / spanSeconds / 10_000);
}

/** No pair is measured while another is set up, and none does other work while one is measured. */
async function meet(folder: string, stage: string, name: string): Promise<void> {
  writeFileSync(join(folder, `${stage} ${name}`), '');
  const haveAllArrived = (): boolean =>
    readdirSync(folder).filter((file) => file.startsWith(stage)).length === contenders.length;
  await waitUntil(`all pairs are ${stage}`, 1_800_000, haveAllArrived, 500);
}

async function measure(site: Site, name: string, folder: string): Promise<number> {
  await (name === 'Pacemaker' ? startPacemaker(site) : startPairbeat(site));
  await isServed();
  const active = activeHost(site);
  const hosts = [active, site.peerOf(active)];
  const rehearse = (): Promise<unknown> => pairbeat(active, 'rehearse');
  if (name === 'This release') await rehearse();
  await meet(folder, 'ready', name);
  await delay(settleMs);
  const samples: number[][] = [];
  while (samples.length < periods) samples.push(await percentOf(hosts, seconds, () => delay(seconds * 1000)));
  if (activeHost(site) !== active) throw new Error(`${name} has moved the service.`);
  await meet(folder, 'measured', name);
  const daily = name === 'This release' ? await percentOf(hosts, secondsPerDay, rehearse) : [0, 0];
  const rows = ['active', 'passive'].map((role, at) => {
    const figures = samples.map((sample) => sample[at]! + daily[at]!);
    const range = `${Math.min(...figures).toFixed(2)} to ${Math.max(...figures).toFixed(2)}`;
    const rehearsal = daily[at]! > 0 ? `, of which a daily rehearsal takes ${daily[at]!.toFixed(3)}` : '';
    return `${name}, ${role} host: ${median(figures).toFixed(2)} % of a core (${range})${rehearsal}\n`;
  });
  writeFileSync(join(folder, `result ${name}`), rows.join(''));
  return 0;
}

async function compare(): Promise<void> {
  const [current, previous] = [testedPackage(values.package), earlierPackage(values.previous)];
  const folder = mkdtempSync(join(tmpdir(), 'pairbeat-idle-'));
  const children = contenders.map((name) => {
    const own = ['--contender', name, '--folder', folder, '--package', name === 'This release' ? current : previous];
    return spawn(process.execPath, [...process.execArgv, ...process.argv.slice(1), ...own], { stdio: 'inherit' });
  });
  try {
    await Promise.all(
      children.map(async (child, at) => {
        if ((await once(child, 'exit'))[0] !== 0) throw new Error(`The pair of "${contenders[at]}" has failed.`);
      }),
    );
    for (const name of contenders) process.stdout.write(readFileSync(join(folder, `result ${name}`)));
  } finally {
    for (const child of children) child.kill();
    rmSync(folder, { recursive: true });
  }
}

const { contender, folder } = values;
if (contender === undefined || folder === undefined) await compare();
else {
  const packages = contender === 'Pacemaker' ? [...basePackages, 'pacemaker', 'pacemaker-cli-utils'] : basePackages;
  await enterHosts(import.meta.url, { packages, packageFile: values.package }, (site) =>
    measure(site, contender, folder),
  );
}
