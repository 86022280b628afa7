/**
 * `npm test -- pacemaker` migrates the configuration of a running Pairbeat pair to the real Corosync and Pacemaker,
 * and back. Each time, the same resources must run on the same nodes. It needs Debian's packages `pacemaker` and
 * `corosync`.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { enterLab } from '../../../src/demo/lab/enter.ts';
import { eventually, waitTimeoutMs } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { createLab } from '../../../src/demo/lab/lab.ts';
import { Pair } from '../../../src/demo/lab/pair.ts';
import { exitCode, report } from '../../support/results.ts';
import { reportRun } from '../../system/hosts/steps.ts';
import { whyNoLab } from '../../system/lab/program.ts';
import { configurations } from './configurations.ts';
import { missingPrograms, RealPacemaker } from './real-pacemaker.ts';

/** Returns one line for each resource in a cluster's status, such as `web Started node1`. */
function placementIn(xml: string): string {
  const found = [...xml.matchAll(/<resource id="([^"]+)"[^>]*? role="([^"]+)"[^>]*?(?:\/>|>([\s\S]*?)<\/resource>)/g)];
  const lines = found.map(([, id = '', role = '', inner = '']) => {
    const nodes = [...inner.matchAll(/<node name="([^"]+)"/g)].map(([, name]) => name).sort();
    return `${id.replace(/:\d+$/, '')} ${role} ${nodes.join(' ')}`.trimEnd();
  });
  return [...new Set(lines)].sort().join('\n');
}

const patientMs = 4 * waitTimeoutMs;

async function runPairbeat(
  hosts: readonly Host[],
  pair: Pair,
  cib: string,
): Promise<{ placement: string; cib: string }> {
  for (const { stateDirectory } of hosts) {
    const directory = join(stateDirectory, 'crm');
    rmSync(directory, { recursive: true, force: true });
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    writeFileSync(join(directory, 'cib.xml'), cib, { mode: 0o600 });
  }
  await pair.startBoth();
  const [first] = hosts;
  const waited = await pair.run(first!, 'crm_resource', '--wait', '-T', '120s');
  if (waited.code !== 0) throw new Error(`Pairbeat does not settle: ${waited.stderr}`);
  const placement = placementIn((await pair.run(first!, 'crm_mon', '-1', '--output-as=xml')).stdout);
  const exported = (await pair.run(first!, 'cibadmin', '-Q')).stdout;
  for (const host of hosts) await pair.stop(host);
  return { placement, cib: exported };
}

async function runPacemaker(nodes: readonly RealPacemaker[], cib: string): Promise<{ placement: string; cib: string }> {
  const addresses = nodes.map(({ host }, at) => ({ name: host.name, address: `192.168.1.${at === 0 ? 6 : 8}` }));
  for (const node of nodes) await node.install(addresses, cib);
  await Promise.all(nodes.map((node) => node.start()));
  const [first] = nodes;
  await eventually(
    'both nodes are online',
    () => first!.run('crm_mon', '-1'),
    (text) => /Online: \[ node1 node2 \]/.test(text),
    patientMs,
  );
  await first!.run('crm_resource', '--wait', '-T', '120s');
  const placement = placementIn(await first!.run('crm_mon', '-1', '--output-as=xml'));
  const taken = await first!.run('cibadmin', '-Q');
  for (const node of nodes.toReversed()) await node.stop();
  return { placement, cib: taken };
}

async function migrate(cib: string): Promise<undefined> {
  const lab = await createLab();
  try {
    const pair = new Pair(lab, { keepaliveMs: 1000, deadtimeMs: 20_000, extra: ['crm respawn'] });
    const nodes = lab.hosts.map((host) => new RealPacemaker(host));
    const ours = await runPairbeat(lab.hosts, pair, cib);
    const theirs = await runPacemaker(nodes, ours.cib);
    const again = await runPairbeat(lab.hosts, pair, theirs.cib);
    const placements = Object.entries({ Pairbeat: ours, Pacemaker: theirs, 'Pairbeat again': again })
      .map(([who, { placement }]) => `${who}:\n${placement.replace(/^/gm, '  ')}`)
      .join('\n');
    const isSame = ours.placement === theirs.placement && theirs.placement === again.placement;
    if (!isSame || ours.placement === '') throw new Error(placements);
    if (process.argv.includes('--tell')) console.log(placements);
  } finally {
    await lab.close();
  }
}

const missing = missingPrograms();
const obstacle =
  missing.length > 0
    ? `${missing.join(', ')} missing: apt-get install pacemaker pacemaker-cli-utils corosync`
    : whyNoLab();
if (obstacle !== undefined) {
  for (const name of Object.keys(configurations)) report({ name, outcome: 'skipped', detail: obstacle });
  process.exit(exitCode());
}

await enterLab(import.meta.url, async () => {
  for (const [name, cib] of Object.entries(configurations)) await reportRun(name, () => migrate(cib));
  return exitCode();
});
