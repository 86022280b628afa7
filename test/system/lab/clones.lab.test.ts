/**
 * Lab tests in crm mode with a promotable clone of the stock agent `ocf:pacemaker:Stateful`, and an address that is
 * colocated with the Promoted role.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { sendSignal } from '../../../src/demo/lab/machine.ts';
import { seedAddress } from '../../../src/demo/lab/seed.ts';
import { type LabTest, labTest } from './runner.ts';
import { openScene, type Scene } from './scene.ts';

export const cloneTests: readonly LabTest[] = [
  labTest('crm mode: one of two instances is promoted, and the address follows it', async (context) => {
    const scene = await openCloneScene(context);
    const { pair, node1, node2, probe } = scene;
    await eventually(
      'node1 is promoted',
      () => roles(scene),
      (words) => words === 'Promoted Unpromoted',
    );
    await probe.steady({ owner: 'node1' });
    for (const host of [node1, node2]) writeCib(host, cib('node2'));
    for (const host of [node1, node2]) await pair.run(host, 'heartbeat', '-r');
    await eventually(
      'node2 is promoted',
      () => roles(scene),
      (words) => words === 'Unpromoted Promoted',
    );
    await probe.steady({ owner: 'node2' });
    node2.crash();
    await eventually(
      'node1 is promoted again',
      () => roleOn(node1),
      (word) => word === 'Promoted',
    );
    await probe.steady({ owner: 'node1' });
    expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
  }),

  labTest('crm mode: promotion scores decide which instance is promoted, and never are both', async (context) => {
    const scene = await openCloneScene(context, cib(undefined));
    const { pair, node1, node2 } = scene;
    const twice = watchRoles(scene);
    const isOne = (words: string): boolean => words === 'Promoted Unpromoted' || words === 'Unpromoted Promoted';
    for (let round = 0; round < 3; round++) {
      await eventually('one is promoted', () => roles(scene), isOne);
      // A start writes its state first and its score last, which would overwrite the score set here.
      await pair.settled();
      const [home, other] = roleOn(node1) === 'Promoted' ? [node1, node2] : [node2, node1];
      const score = ['-N', other.name, '-l', 'reboot', '-n', 'master-db', '-v', '1000'];
      expectEqual((await other.exec([command('crm_attribute'), ...score])).code, 0, 'exit code of crm_attribute');
      // During the move, the agent loses its state or the host loses its processes.
      if (round === 1) await home.exec(['rm', '-f', '/run/db.state']);
      if (round === 2) for (const { pid, argv } of home.processes()) if (isHost(argv)) sendSignal(pid, 'SIGKILL');
      await eventually(
        'the other one is promoted',
        () => roleOn(other),
        (word) => word === 'Promoted',
      );
      await pair.settled();
    }
    expectEqual(twice(), 0, 'moments with two promoted');
  }),
];

const command = (name: string): string => join(import.meta.dirname, '../../../commands', name);
const isHost = (argv: readonly string[]): boolean => argv.some((word) => word.endsWith('/agent-host.js'));

/** Returns a function that reports how often both instances were promoted at once. */
function watchRoles(scene: Scene): () => number {
  let count = 0;
  const timer = setInterval(() => {
    // Read node1 again, because the role may have moved between the first two reads.
    if (roles(scene) === 'Promoted Promoted' && roleOn(scene.node1) === 'Promoted') count++;
  }, 20);
  return () => {
    clearInterval(timer);
    return count;
  };
}

/** Returns the role in the agent's state file. */
function roleOn(host: Host): string {
  if (!host.running) return 'off';
  try {
    return readFileSync(host.path('/run/db.state'), 'utf8').trim();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return 'stopped';
    throw error;
  }
}

const roles = ({ node1, node2 }: Scene): string => `${roleOn(node1)} ${roleOn(node2)}`;

const cib = (
  preferred: string | undefined,
): string => `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="o1" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources>
      <clone id="ms">
        <meta_attributes id="ms-m"><nvpair id="ms-p" name="promotable" value="true"/></meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <instance_attributes id="db-a"><nvpair id="db-s" name="state" value="/run/db.state"/></instance_attributes>
          <operations>
            <op id="db-m1" name="monitor" interval="2s" role="Promoted"/>
            <op id="db-m2" name="monitor" interval="3s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-a">
          <nvpair id="vip-ip" name="ip" value="${seedAddress}"/>
          <nvpair id="vip-mask" name="cidr_netmask" value="24"/>
          <nvpair id="vip-nic" name="nic" value="eth0"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="c1" rsc="vip" with-rsc="ms" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="o2" first="ms" first-action="promote" then="vip" then-action="start"/>
${preferred === undefined ? '' : preference(preferred)}
    </constraints>
  </configuration>
  <status/>
</cib>
`;

/** Returns a constraint that allows both nodes to be promoted and prefers one. */
const preference = (preferred: string): string => `      <rsc_location id="l1" rsc="ms">
        <rule id="l1-r" role="Promoted" score="100">
          <expression id="l1-e" attribute="#uname" operation="eq" value="${preferred}"/>
        </rule>
      </rsc_location>
      <rsc_location id="l2" rsc="ms">
        <rule id="l2-r" role="Promoted" score="50">
          <expression id="l2-e" attribute="#uname" operation="ne" value="${preferred}"/>
        </rule>
      </rsc_location>`;

async function openCloneScene(context: Parameters<typeof openScene>[0], text = cib('node1')): Promise<Scene> {
  const scene = await openScene(context, { start: false, extra: ['crm respawn'] });
  for (const host of [scene.node1, scene.node2]) writeCib(host, text);
  await scene.pair.startBoth();
  return scene;
}

function writeCib(host: Host, text: string): void {
  const directory = join(host.stateDirectory, 'crm');
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  writeFileSync(join(directory, 'cib.xml'), text, { mode: 0o600 });
}
