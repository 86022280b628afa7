/**
 * `npm run bench -- resources` measures a pair with many stock Dummy resources: the time from the configuring command
 * until the last one runs, the delay of keepalives meanwhile, and the memory afterwards. With `--pacemaker`, it then
 * runs Pacemaker with the same file and command. With `--all-features`, it also measures a pair that has a fence device,
 * a witness, checks and alerts (`all-features.ts`).
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { enterLab } from '../../src/demo/lab/enter.ts';
import { eventually } from '../../src/demo/lab/expect.ts';
import type { Host } from '../../src/demo/lab/host.ts';
import { createLab, type Lab, type LabOptions } from '../../src/demo/lab/lab.ts';
import { sleep } from '../../src/demo/lab/machine.ts';
import { punctualNodeFlags } from '../../src/demo/lab/measuring-child.ts';
import { program as own, Pair } from '../../src/demo/lab/pair.ts';
import type { LabProcess } from '../../src/demo/lab/processes.ts';
import { formatTable } from '../../src/demo/lab/table.ts';
import { fenceDevice, planAllFeatures } from './all-features.ts';
import type { Timers } from './contender.ts';
import { pacemaker as realPacemaker } from './pacemaker.ts';
import { type Memory, memoryOf } from './process-costs.ts';
import { round } from './statistics.ts';

interface Options {
  readonly resources: string;
  readonly keepalive: string;
  readonly pacemaker?: boolean;
  readonly allFeatures?: boolean;
  readonly json?: boolean;
}

interface Product {
  readonly name: string;
  readonly labOptions?: LabOptions;
  readonly hasFenceDevice?: boolean;
  readonly start: (lab: Lab) => Promise<void>;
  readonly close?: () => Promise<void>;
  readonly command: (name: string, ...args: readonly string[]) => readonly string[];
  /** Recognizes the product's processes by their command lines. */
  readonly isOwn: (argv: readonly string[]) => boolean;
}

interface Row {
  readonly product: string;
  readonly startedS: number;
  /** The longest time without a packet from a host. It is measured only on the heartbeat port. */
  readonly longestSilenceMs: number | undefined;
  /** The memory of each host at each reading. */
  readonly hosts: readonly Memory[];
}

/** The time for the processes to become idle after the start. */
const restMs = 5000;
/** Memory varies with the garbage of monitors, so it is read once a second and the maximum counts. */
const readings = 30;
const options = new Command('bench:resources')
  .description('start of many resources: time, late keepalives, memory')
  .option('--resources <number>', 'how many', '300')
  .option('--keepalive <ms>', 'keepalive in milliseconds', '100')
  .option('--pacemaker', 'measure Pacemaker in the same run')
  .option('--all-features', 'also measure a pair with a fence device, a witness, checks and alerts')
  .option('--json', 'one JSON document')
  .parse()
  .opts<Options>();

/** The deadtime is long, so that no node is declared dead while the machine is busy. */
const timers: Timers = { keepaliveMs: Number(options.keepalive), deadtimeMs: 20 * Number(options.keepalive) };

const pairbeat: Product = {
  name: 'pairbeat',
  async start(lab) {
    const pair = new Pair(lab, {
      ...timers,
      haresources: '',
      authkeys: 'auth 1\n1 sha256 benchmark-only-key-of-some-length\n',
      extra: ['realtime on', 'crm respawn'],
    });
    await pair.startBoth();
  },
  command: own,
  isOwn: (argv) => argv.some((word) => word.includes('/dist/bin/')),
};

function pairbeatWithAllFeatures(): Product {
  const features = planAllFeatures();
  return {
    ...pairbeat,
    name: 'pairbeat, all features',
    labOptions: features.labOptions,
    hasFenceDevice: true,
    async start(lab) {
      const authkeys = 'auth 1\n1 sha256 benchmark-only-key-of-some-length\n';
      await new Pair(lab, { ...timers, authkeys, ...(await features.install(lab)) }).startBoth();
    },
    close: features.close,
  };
}

const pacemaker: Product = {
  name: 'pacemaker',
  async start(lab) {
    const contender = await realPacemaker.create(lab, timers);
    for (const host of lab.hosts) await contender.start(host);
    await contender.settled(lab);
  },
  command: (name, ...args) => [`/usr/sbin/${name}`, ...args],
  isOwn: ([command = '']) => /(^|\/)(corosync|pacemaker)/.test(command),
};

await enterLab(import.meta.url, async () => {
  const reason = options.pacemaker === true ? realPacemaker.unavailable(timers) : undefined;
  if (reason !== undefined) process.stderr.write(`pacemaker: skipped (${reason})\n`);
  const products = options.pacemaker === true && reason === undefined ? [pairbeat, pacemaker] : [pairbeat];
  if (options.allFeatures === true) products.push(pairbeatWithAllFeatures());
  const rows: Row[] = [];
  for (const product of products) rows.push(await measure(product, Number(options.resources)));
  if (options.json)
    console.log(JSON.stringify({ apiVersion: '1', resources: Number(options.resources), rows }, null, 2));
  else print(rows);
  return 0;
});

async function measure(product: Product, count: number): Promise<Row> {
  const lab = await createLab(product.labOptions);
  try {
    await product.start(lab);
    const listener = await listen(lab);
    const node1 = lab.host('node1');
    for (const [section, text] of sectionsOf(count, product.hasFenceDevice === true)) {
      const path = `/run/${section}.xml`;
      await node1.exec(['tee', path], { input: text });
    }
    const change = (section: string): Promise<unknown> => configure(product, node1, section);
    for (const section of ['constraints', 'crm_config']) await change(section);
    const beganMs = lab.nowUs() / 1000;
    await change('resources');
    await eventually(
      'all of them run',
      () => running(lab),
      (found) => found === count,
      1_800_000,
    );
    const endedMs = lab.nowUs() / 1000;
    await sleep(restMs);
    const hosts = await readMemory(lab, product);
    const longestSilenceMs = longestSilence(listener.output(), beganMs, endedMs);
    return { product: product.name, startedS: round((endedMs - beganMs) / 1000), longestSilenceMs, hosts };
  } finally {
    await product.close?.();
    await lab.close();
  }
}

async function configure({ name, command }: Product, host: Host, section: string): Promise<void> {
  const argv = command('cibadmin', '--replace', '--scope', section, '--xml-file', `/run/${section}.xml`);
  const { code, stderr } = await host.exec(argv);
  if (code !== 0) throw new Error(`${name}: cibadmin ended with ${code}: ${stderr}`);
}

function sectionsOf(count: number, isFenced: boolean): ReadonlyArray<readonly [section: string, text: string]> {
  const dummies = Array.from(
    { length: count },
    (_, at) => `<primitive id="d${at}" class="ocf" provider="pacemaker" type="Dummy">
<instance_attributes id="d${at}-i"><nvpair id="d${at}-state" name="state" value="/run/bench-d${at}.state"/></instance_attributes>
<operations><op id="d${at}-monitor" name="monitor" interval="10s" timeout="20s"/></operations></primitive>`,
  );
  const option = `<nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="${isFenced}"/>`;
  const set = `<cluster_property_set id="cib-bootstrap-options">${option}</cluster_property_set>`;
  return [
    ['constraints', '<constraints/>\n'],
    ['crm_config', `<crm_config>${set}</crm_config>\n`],
    ['resources', `<resources>${dummies.join('\n')}${isFenced ? fenceDevice : ''}</resources>\n`],
  ];
}

/** Counts the running resources by the agent's state files. */
function running({ hosts }: Lab): number {
  return hosts.flatMap((host) => readdirSync(host.path('/run'))).filter((file) => file.startsWith('bench-d')).length;
}

async function listen({ client }: Lab): Promise<LabProcess> {
  const listener = join(import.meta.dirname, 'arrivals-main.js');
  const started = await client.spawn(['chrt', '-r', '5', process.execPath, ...punctualNodeFlags, listener]);
  await eventually(
    'the client listens',
    () => started.output(),
    (text) => text.includes('ready'),
  );
  return started;
}

function longestSilence(heard: string, fromMs: number, toMs: number): number | undefined {
  const last = new Map<string, number>();
  let longest: number | undefined;
  for (const [at = '', address = ''] of heard.split('\n').map((line) => line.split(' '))) {
    const before = last.get(address);
    const nowMs = Number(at);
    if (address === '' || nowMs > toMs) continue;
    last.set(address, nowMs);
    if (before !== undefined && nowMs >= fromMs) longest = Math.max(longest ?? 0, nowMs - before);
  }
  return longest === undefined ? undefined : round(longest);
}

/**
 * Reads the memory of the permanent processes only. Between fork and exec, an agent has its parent's command line and
 * memory.
 */
async function readMemory({ hosts }: Lab, { isOwn }: Product): Promise<Memory[]> {
  const pidsOn = (host: Host): number[] => host.processes().flatMap(({ argv, pid }) => (isOwn(argv) ? [pid] : []));
  const before = hosts.flatMap(pidsOn);
  await sleep(1000);
  const staying = hosts.map((host) => pidsOn(host).filter((pid) => before.includes(pid)));
  const read: Memory[] = [];
  for (let reading = 0; reading < readings; reading += 1) {
    read.push(...staying.map(memoryOf));
    await sleep(1000);
  }
  return read;
}

function print(rows: readonly Row[]): void {
  const most = (hosts: readonly Memory[], of: (memory: Memory) => number): string => `${Math.max(...hosts.map(of))}`;
  const cells = rows.map(({ product, startedS, longestSilenceMs, hosts }) => [
    product,
    options.resources,
    `${startedS}`,
    `${longestSilenceMs ?? ''}`,
    most(hosts, ({ rssMb }) => rssMb),
    most(hosts, ({ pssMb }) => pssMb),
    most(hosts, ({ anonymousMb }) => anonymousMb),
  ]);
  console.log(
    formatTable(
      ['product', 'resources', 'started in s', 'longest silence ms', 'RSS MB', 'PSS MB', 'anonymous MB'],
      cells,
    ),
  );
}
