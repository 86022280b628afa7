/**
 * The part of `npm run bench -- commands` that needs clusters. It starts a Pairbeat pair and a Pacemaker pair with the same
 * configuration in the lab, and alternates the read-only commands between them.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { queryCommands, queryScript } from '../../packaging/layout.ts';
import { eventually } from '../../src/demo/lab/expect.ts';
import type { Host } from '../../src/demo/lab/host.ts';
import { createLab, type Lab } from '../../src/demo/lab/lab.ts';
import { Pair } from '../../src/demo/lab/pair.ts';
import { productFile } from '../../src/io/system/product-files.ts';
import { RealPacemaker } from '../compatibility/pacemaker/real-pacemaker.ts';
import { type Comparison, timeCommands } from './command-times.ts';
import { places } from './pacemaker.ts';

/** The command lines of pcs, Checkmk and resource agents. */
const queries = [
  'crm_mon -1',
  'crm_mon --one-shot --inactive --output-as xml',
  'TZ=UTC crm_mon -1 -r',
  'cibadmin --local --query',
  'cibadmin -Q --xpath //constraints',
  'crm_resource --locate --resource r1',
  'crm_node -n',
  'crm_node -l',
  'crm_node --partition',
];
const startMs = 120_000;

export function dummyCib(resources: number): string {
  const primitives = Array.from(
    { length: resources },
    (_, index) => `<primitive id="r${index}" class="ocf" provider="heartbeat" type="Dummy">
<operations><op id="r${index}-monitor" name="monitor" interval="60s"/></operations></primitive>`,
  );
  return `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9" crm_feature_set="3.16.1"><configuration>
<crm_config><cluster_property_set id="options"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
<resources>${primitives.join('\n')}</resources>
<constraints><rsc_location id="home" rsc="r1" node="node1" score="100"/></constraints>
</configuration><status/></cib>
`;
}

/** A node of a running pair, with the PATH that leads to its commands. */
interface Node {
  readonly lab: Lab;
  readonly host: Host;
  readonly path: string;
}

export async function compareLiveQueries(resources: number, runs: number): Promise<Comparison[]> {
  const cib = dummyCib(resources);
  const nodes = [await startPairbeat(cib), await startPacemaker(cib)];
  for (const node of nodes)
    await eventually(
      'all resources run',
      () => node.host.exec(['/usr/bin/env', `PATH=${node.path}`, 'crm_mon', '-1']),
      ({ stdout }) => stdout.match(/Started node/g)?.length === resources && stdout.includes('[ node1 node2 ]'),
      startMs,
    );
  const rounds: [number[][], number[][]] = [[], []];
  for (let run = 0; run < runs; run += 1)
    for (const [index, { host, path }] of nodes.entries())
      rounds[index]!.push(await timeCommands(queries, path, (argv) => host.exec(argv)));
  for (const { lab } of nodes) await lab.close();
  return queries.map((name, index) => ({
    name,
    ownMs: rounds[0].map((round) => round[index]!),
    otherMs: rounds[1].map((round) => round[index]!),
  }));
}

/** Starts both daemons in crm mode. `bin` selects another build of the programs. */
export async function startCrmPair(lab: Lab, cib: string, bin?: string): Promise<Pair> {
  const pair = new Pair(
    lab,
    {
      keepaliveMs: 1000,
      deadtimeMs: 10_000,
      haresources: '',
      authkeys: 'auth 1\n1 sha256 benchmark-only-key-of-some-length\n',
      extra: ['crm respawn'],
    },
    bin,
  );
  for (const host of lab.hosts) {
    mkdirSync(join(host.stateDirectory, 'crm'), { recursive: true, mode: 0o700 });
    writeFileSync(join(host.stateDirectory, 'crm/cib.xml'), cib, { mode: 0o600 });
    await pair.start(host);
  }
  return pair;
}

async function startPairbeat(cib: string): Promise<Node> {
  const lab = await createLab();
  await startCrmPair(lab, cib);
  // These are the scripts that the Debian package installs.
  const host = lab.host('node1');
  for (const name of queryCommands) host.writeFile(`bin/${name}`, queryScript(name, productFile('dist')), 0o755);
  return { lab, host, path: `/etc/ha.d/bin:${process.env['PATH']}` };
}

async function startPacemaker(cib: string): Promise<Node> {
  const lab = await createLab();
  for (const host of lab.hosts) {
    const node = new RealPacemaker(host);
    await node.install(places, cib);
    await node.start();
  }
  return { lab, host: lab.host('node1'), path: '/usr/sbin:/usr/bin:/sbin:/bin' };
}
