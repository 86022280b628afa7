/** Lab tests in crm mode of parameter reloads, degraded resources and globally unique clones. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { seedHosts } from '../../../src/demo/lab/lab.ts';
import { program } from '../../../src/demo/lab/pair.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import {
  clientAddresses,
  expectOnce,
  giveAddresses,
  halves,
  knowEachOther,
  serve,
  startLoad,
} from './agents/shares.ts';
import { type LabTest, type LabTestContext, labTest } from './runner.ts';
import { openScene, type Scene } from './scene.ts';

const address = '192.168.1.100';
const few = clientAddresses.slice(0, 40);
/** A commit reaches the peer only with a strong key. */
const authkeys = 'auth 1\n1 sha256 8b1f0c5d9e7a4b3c2d1e0f9a8b7c6d5e\n';

export const cloneKindTests: readonly LabTest[] = [
  labTest('crm mode: a reloadable parameter is reloaded, and any other restarts the resource', async (context) => {
    const scene = await open(context, noted({ level: '1', place: 'here' }), true);
    const { node1, node2 } = scene;
    const home = await eventually(
      'it runs on one node, and what needs it as well',
      () => [node1, node2].find((host) => callsOf(host).includes('start behind')),
      (host) => host !== undefined,
    );
    const since = callsOf(home!).length;
    const later = (): string[] => callsOf(home!).slice(since);
    await change(scene, 'level', '2');
    await eventually('the agent takes it in', later, (calls) => calls.includes('reload-agent noted level=2'));
    await scene.pair.settled();
    expectEqual(later(), ['reload-agent noted level=2'], 'calls that change something');
    await change(scene, 'place', 'there');
    await eventually('it is restarted', later, (calls) => calls.at(-1) === 'start behind');
    expectEqual(later().slice(1), ['stop behind', 'stop noted', 'start noted', 'start behind'], 'calls of a restart');
  }),

  labTest('crm mode: a degraded resource keeps running, and status and crm_mon report it', async (context) => {
    const scene = await open(context, noted({ level: '1', place: 'here' }), true);
    const { pair, node1, node2 } = scene;
    const home = await eventually(
      'it runs on one node',
      () => [node1, node2].find((host) => callsOf(host).includes('start behind')),
      (host) => host !== undefined,
    );
    const calls = callsOf(home!).length;
    await home!.exec(['touch', '/run/ailing']);
    const reasons = (report: StatusReport | undefined): string => JSON.stringify(report?.condition ?? {});
    await eventually(
      'the status names it',
      async () => reasons(await pair.status(home!)),
      (text) => text.includes('condition-resource-degraded') && text.includes('one disk of two'),
    );
    for (const host of [node1, node2])
      await eventually(
        `crm_mon on ${host.name} shows the code`,
        async () => (await host.exec(program('crm_mon', '-1', '-o', '-t'))).stdout,
        (text) => /monitor: .*rc=190 \(degraded\)/.test(text),
      );
    await home!.exec(['rm', '/run/ailing']);
    await eventually(
      'it is well again',
      async () => reasons(await pair.status(home!)),
      (text) => !text.includes('degraded'),
    );
    expectEqual(callsOf(home!).length, calls, 'calls that change something');
  }),

  labTest('crm mode: one instance of a globally unique clone is promoted, on either node', async (context) => {
    const scene = await open(context, differing);
    const { pair, node1, node2 } = scene;
    const promoted = async (host: Host): Promise<string> =>
      ((await pair.status(host))?.groups ?? [])
        .filter(({ roleOf }) => roleOf !== undefined)
        .flatMap(({ key, holdings }) =>
          Object.entries(holdings).flatMap(([node, word]) => (word === 'running' ? [`${key} ${node}`] : [])),
        )
        .join();
    const first = await eventually(
      'one is promoted',
      () => promoted(node1),
      (words) => /^db:[01]#promoted node[12]$/.test(words),
    );
    const [home, other] = first.endsWith('node1') ? [node1, node2] : [node2, node1];
    home.crash();
    await eventually(
      'the other node has the one that is promoted',
      () => promoted(other),
      (words) => words.endsWith(other.name) && !words.includes(','),
    );
    await home.boot();
    await pair.start(home);
    await pair.settled();
    await eventually(
      'there is still one',
      () => promoted(other),
      (words) => /^db:[01]#promoted node[12]$/.test(words),
    );
  }),

  labTest('crm mode: a globally unique clone of IPaddr2 is one address that both nodes answer', async (context) => {
    const scene = await open(context, shared);
    const { lab, node1, node2 } = scene;
    await giveAddresses(lab.client, few);
    const sharesOn = (host: Host): Promise<string> =>
      host.exec(program('pairbeat', 'shares', address)).then(({ stdout }) => stdout.trim());
    const expectBothReport = async (): Promise<string> =>
      [await sharesOn(node1), await sharesOn(node2)].sort().join(' ');
    await eventually('each node has a share', expectBothReport, (words) => words === '1 2');
    await serve(lab.hosts, address);
    await knowEachOther(lab.hosts);
    const report = await startLoad(lab.client, address, 100, few).end();
    expectOnce(report, 'at rest');
    const counts = halves(report);
    context.note(`${counts['node1']} and ${counts['node2']} of ${few.length} clients`);
    const [dying, survivor] = (await sharesOn(node1)) === '1' ? [node1, node2] : [node2, node1];
    dying.crash();
    await eventually(
      'the survivor has both shares',
      () => sharesOn(survivor),
      (words) => words === '1,2',
    );
    const after = await startLoad(lab.client, address, 100, few).end();
    expectOnce(after, 'after the death of the one that was asked for the address');
    expectEqual(halves(after), { [survivor.name]: few.length }, 'clients by server');
  }),

  labTest('crm mode: unique_clone_address gives each instance of IPaddr2 an address of its own', async (context) => {
    const { node1, node2 } = await open(context, apart);
    const addressesOf = async (host: Host): Promise<string[]> => {
      const { stdout } = await host.exec(['ip', '-oneline', '-4', 'address', 'show', 'dev', 'eth0']);
      return [...stdout.matchAll(/192\.168\.1\.10\d/g)].map(([text]) => text);
    };
    await eventually(
      'two addresses, one on each node',
      async () => [await addressesOf(node1), await addressesOf(node2)],
      ([one, other]) => one!.length === 1 && other!.length === 1 && one![0] !== other![0],
    );
    expectTrue(
      [...(await addressesOf(node1)), ...(await addressesOf(node2))].sort().join() === '192.168.1.100,192.168.1.101',
      'the address of the configuration and the one behind it',
    );
  }),
];

/** Returns the agent calls that change something, in order. */
function callsOf(host: Host): string[] {
  const file = host.path('/run/calls');
  return existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
}

const nvpairs = (id: string, values: Readonly<Record<string, string>>): string =>
  Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('');

const noted = (parameters: Readonly<Record<string, string>>): string => `
  <primitive id="noted" class="ocf" provider="heartbeat" type="Noted">
    <instance_attributes id="noted-a">${nvpairs('noted-a', parameters)}</instance_attributes>
    <operations><op id="noted-m" name="monitor" interval="1s"/></operations>
  </primitive>
  <primitive id="behind" class="ocf" provider="heartbeat" type="Noted"/>`;

const clone = (meta: Readonly<Record<string, string>>, child: string): string =>
  `<clone id="all"><meta_attributes id="all-m">${nvpairs('all-m', { 'globally-unique': 'true', ...meta })}</meta_attributes>${child}</clone>`;

const differing = clone(
  { promotable: 'true', 'clone-max': '2' },
  `<primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
     <operations>
       <op id="db-m1" name="monitor" interval="2s" role="Promoted"/><op id="db-m2" name="monitor" interval="3s" role="Unpromoted"/>
     </operations>
   </primitive>`,
);

const addressWith = (parameters: Readonly<Record<string, string>>): string =>
  clone(
    { 'clone-max': '2', 'clone-node-max': '2' },
    `<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
       <instance_attributes id="vip-a">${nvpairs('vip-a', { ip: address, cidr_netmask: '24', nic: 'eth0', ...parameters })}</instance_attributes>
       <operations><op id="vip-m" name="monitor" interval="2s"/></operations>
     </primitive>`,
  );
const shared = addressWith({ clusterip_hash: 'sourceip' });
const apart = addressWith({ unique_clone_address: 'true' });

const cib = (
  resources: string,
): string => `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9">
  <configuration>
    <crm_config><cluster_property_set id="cib-bootstrap-options">
      <nvpair id="o1" name="stonith-enabled" value="false"/>
    </cluster_property_set></crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources>${resources}</resources>
    <constraints>${
      resources.includes('"behind"')
        ? '<rsc_order id="c1" first="noted" then="behind"/><rsc_colocation id="c2" rsc="behind" with-rsc="noted" score="INFINITY"/>'
        : ''
    }</constraints>
  </configuration>
  <status/>
</cib>
`;

async function open(context: LabTestContext, resources: string, ownAgent = false): Promise<Scene> {
  const lab = ownAgent ? { hosts: seedHosts.map((host) => ({ ...host, ownOcfDirectory: true })) } : undefined;
  const scene = await openScene(context, {
    start: false,
    authkeys,
    extra: ['crm respawn'],
    ...(lab === undefined ? {} : { lab }),
  });
  for (const host of [scene.node1, scene.node2]) {
    if (ownAgent) host.writeOcfAgent('Noted', agent);
    writeCib(host, resources);
  }
  await scene.pair.startBoth();
  return scene;
}

async function change({ pair, node1 }: Scene, name: string, value: string): Promise<void> {
  const { code, stderr } = await pair.run(node1, 'crm_resource', '-r', 'noted', '-p', name, '-v', value);
  expectEqual([code, stderr], [0, ''], `crm_resource sets ${name}`);
}

function writeCib(host: Host, resources: string): void {
  const directory = join(host.stateDirectory, 'crm');
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  writeFileSync(join(directory, 'cib.xml'), cib(resources), { mode: 0o600 });
}

/** An agent that logs its calls. Its parameter `level` is reloadable, and `place` is not. */
const agent = `#!/bin/sh
name=$OCF_RESOURCE_INSTANCE
state=/run/noted-$name
case "$1" in
  meta-data) cat <<END
<?xml version="1.0"?>
<resource-agent name="Noted" version="1.1"><version>1.1</version>
<longdesc lang="en">Notes its calls.</longdesc><shortdesc lang="en">Notes its calls</shortdesc>
<parameters>
<parameter name="level" reloadable="1"><shortdesc lang="en">level</shortdesc><content type="string" default=""/></parameter>
<parameter name="place"><shortdesc lang="en">place</shortdesc><content type="string" default=""/></parameter>
</parameters>
<actions>
<action name="start" timeout="20s"/><action name="stop" timeout="20s"/><action name="monitor" timeout="20s" interval="10s"/>
<action name="reload-agent" timeout="20s"/><action name="meta-data" timeout="5s"/>
</actions>
</resource-agent>
END
  ;;
  start) [ -e $state ] || echo "start $name" >> /run/calls; : > $state ;;
  stop) [ ! -e $state ] || echo "stop $name" >> /run/calls; rm -f $state ;;
  reload-agent) echo "reload-agent $name level=$OCF_RESKEY_level" >> /run/calls ;;
  monitor)
    [ -e $state ] || exit 7
    [ "$name" = noted ] && [ -e /run/ailing ] && { echo "ocf-exit-reason:one disk of two" >&2; exit 190; }
  ;;
  validate-all) ;;
  *) exit 3 ;;
esac
exit 0
`;
