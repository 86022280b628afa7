/**
 * The pair that the browser tests look at, in either mode: an address and the service `shop`, which prefer node1, two
 * heartbeat links, and a power switch. The service is a Heartbeat (R1) script whose start a test can hold back.
 */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { type Lab, type LabOptions, seedHosts } from '../../../src/demo/lab/lab.ts';
import { fenceLab } from '../../../src/demo/lab/lab-fence-scripts.ts';
import { Pair } from '../../../src/demo/lab/pair.ts';
import { installPowerSwitch } from '../../../src/demo/lab/power-switch.ts';
import { seedAddress, seedConfiguration } from '../../../src/demo/lab/seed.ts';
import { cib, writeCib } from '../lab/crm.lab.test.ts';
import { planted } from '../lab/secret-scan.ts';

export const modes = ['haresources', 'crm'] as const;
export type Mode = (typeof modes)[number];

export interface Cluster {
  readonly lab: Lab;
  readonly pair: Pair;
  readonly node1: Host;
  readonly node2: Host;
}

export interface ClusterOptions {
  /** The default is so long that no node is lost on a busy machine. A story that loses one shortens it. */
  readonly deadtimeMs?: number;
  /** Without fencing, both nodes survive a split. */
  readonly hasFencing?: boolean;
  /** The name under which the agent of the lab's switch is installed. */
  readonly fenceAgent?: string;
  /** Further lines of haresources, or further resources of the CIB. */
  readonly resources?: string;
  /** Further lines of pairbeat.conf. */
  readonly pairbeatConf?: string;
  /** Called for each host before its daemon starts. */
  readonly prepare?: (host: Host) => void;
}

export const labOptions: LabOptions = { hosts: seedHosts.map((host) => ({ ...host, ownOcfDirectory: true })) };

export const keepaliveMs = 200;

const shopScript = `#!/bin/sh
case "$1" in
  start) while [ -e /etc/ha.d/hold-shop ]; do sleep 0.1; done; : > /run/shop.running ;;
  stop) rm -f /run/shop.running ;;
  status) if [ -e /run/shop.running ]; then echo running; else echo stopped; exit 3; fi ;;
esac
`;

/** Makes every start of `shop` on this host wait until the returned function is called. */
export function holdStart(host: Host): () => void {
  host.writeFile('hold-shop', '');
  return () => rmSync(join(host.configurationDirectory, 'hold-shop'));
}

export const haresourcesLine = `node1 IPaddr::${seedAddress}/24/eth0 shop\n`;

const fenceDevice = `<primitive id="switch" class="stonith" type="fence_lab"><instance_attributes id="switch-a">
  <nvpair id="switch-hosts" name="pcmk_host_list" value="node1 node2"/>
  <nvpair id="switch-password" name="password" value="${planted('fence')}"/></instance_attributes></primitive>`;

function cibOf({ hasFencing = true, fenceAgent = 'fence_lab', resources = '' }: ClusterOptions): string {
  const preference = '<rsc_location id="prefer-node1" rsc="web" node="node1" score="100"/>';
  return cib()
    .replace('id="www" class="heartbeat" type="httpd"', 'id="shop" class="heartbeat" type="shop"')
    .replace('<op id="www-m"', '<op id="www-s" name="start" interval="0" timeout="600s"/>$&')
    .replace('name="stonith-enabled" value="false"', `name="stonith-enabled" value="${hasFencing}"`)
    .replace(
      '</resources>',
      () => `${hasFencing ? fenceDevice.replace('fence_lab', fenceAgent) : ''}${resources}</resources>`,
    )
    .replace('<constraints/>', `<constraints>${preference}</constraints>`);
}

/** Starts both daemons, and waits until node1 runs `shop`. */
export async function startCluster(lab: Lab, mode: Mode, options: ClusterOptions = {}): Promise<Cluster> {
  const { hasFencing = true, resources = '', pairbeatConf = '', deadtimeMs = 120_000 } = options;
  const { fenceAgent = 'fence_lab' } = options;
  installPowerSwitch(lab);
  const fencing = hasFencing ? [`stonith_host * ${fenceAgent} password=${planted('fence')}`] : [];
  const seed = {
    keepaliveMs,
    deadtimeMs,
    links: ['bcast eth0', 'bcast eth1'],
    authkeys: `auth 1\n1 sha256 ${planted('authkeys')}-0123456789abcdef\n`,
    pairbeatConf,
    ...(mode === 'crm'
      ? { haresources: '', extra: ['crm respawn'] }
      : { haresources: haresourcesLine + resources, extra: fencing }),
  };
  const pair = new Pair(lab, seed);
  for (const host of lab.hosts) {
    // The seed's ping nodes do not exist in this lab.
    host.writeFile('ha.cf', seedConfiguration(seed).haCf.replace(/^ping.*\n/gm, ''));
    host.writeFile('resource.d/shop', shopScript, 0o755);
    host.writeFile(`stonith/${fenceAgent}`, fenceLab, 0o755);
    if (mode === 'crm') writeCib(host, cibOf(options));
    options.prepare?.(host);
  }
  const cluster = { lab, pair, node1: lab.host('node1'), node2: lab.host('node2') };
  await Promise.all(lab.hosts.map((host) => pair.start(host)));
  await runsOn(cluster, 'node1');
  return cluster;
}

/** Waits until the script itself says that `shop` runs on this node only. */
export async function runsOn({ lab }: Cluster, node: string): Promise<void> {
  await eventually(
    `shop runs on ${node}`,
    () => runningOn(lab),
    (names) => names === node,
  );
}

export const runningOn = ({ hosts }: Lab): string =>
  hosts
    .filter((host) => host.running && existsSync(host.path('/run/shop.running')))
    .map(({ name }) => name)
    .join(' ');

/** Runs `crm` on node1, as an administrator at a shell would. */
export async function crm({ pair, node1 }: Cluster, ...words: readonly string[]): Promise<string> {
  const result = await pair.run(node1, 'crm', ...words);
  expectTrue(result.code === 0, `crm ${words.join(' ')} succeeds`, result);
  return result.stdout;
}
