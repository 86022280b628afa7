/** Basic lab tests of crm mode: the pair places, starts, monitors and moves the resources of a CIB. */

import { eventually, expectEqual } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { sendSignal } from '../../../src/demo/lab/machine.ts';
import { seedAddress } from '../../../src/demo/lab/seed.ts';
import { writeFirstCib } from '../../../src/demo/playground/configuration.ts';
import { type LabTest, labTest } from './runner.ts';
import { openScene, type Scene } from './scene.ts';

export const crmTests: readonly LabTest[] = [
  labTest('crm mode: a group runs on one node, and moves when that loses its power', async (context) => {
    const scene = await openCrmScene(context);
    const { pair, node1, node2, probe } = scene;
    const at = await runsOnOneNode(scene);
    const [home, other] = at === 'node1' ? [node1, node2] : [node2, node1];
    home.crash();
    await probe.steady({ owner: other.name });
    await eventually('the service follows', () => pair.httpdRuns(other), Boolean);
    expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
  }),

  labTest('crm mode: a dead service is restarted in place, and moves after too many failures', async (context) => {
    const scene = await openCrmScene(context, threshold);
    const { pair } = scene;
    const { home, other } = await homeOf(scene);
    await kill(home);
    await eventually('it is started again', () => pair.httpdRuns(home), Boolean);
    await eventually(
      'the failure is over',
      () => pair.status(home),
      (status) => status?.resourceStatus !== 'transition',
    );
    await kill(home);
    await eventually('it runs on the other node', () => pair.httpdRuns(other), Boolean);
    await scene.probe.steady({ owner: other.name });
    expectEqual(pair.httpdRuns(home), false, 'still running where it was');
    expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
  }),

  labTest('crm mode: a node in standby, or one that shuts down, moves all its resources in order', async (context) => {
    const scene = await openCrmScene(context);
    const { pair } = scene;
    const { home, other } = await homeOf(scene);
    const standby = cib('', home.name);
    for (const host of [home, other]) writeCib(host, standby);
    for (const host of [home, other]) await pair.run(host, 'heartbeat', '-r');
    await eventually('it runs on the other node', () => pair.httpdRuns(other), Boolean);
    await scene.probe.steady({ owner: other.name });
    for (const host of [home, other]) writeCib(host, cib());
    for (const host of [home, other]) await pair.run(host, 'heartbeat', '-r');
    expectEqual(await pair.stop(other), 0, 'exit code of the stop');
    await eventually('it is back', () => pair.httpdRuns(home), Boolean);
    expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
  }),

  labTest('crm mode: planner and coordinator may die at any moment', async (context) => {
    const scene = await openCrmScene(context);
    const { pair, node1, node2 } = scene;
    const { home, other } = await homeOf(scene);
    for (const host of [node1, node2]) killPlanner(host);
    home.crash();
    await eventually('it runs on the other node', () => pair.httpdRuns(other), Boolean);
    await scene.probe.steady({ owner: other.name });
    expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
  }),
];

const threshold = '<nvpair id="o2" name="migration-threshold" value="2"/>';

export async function homeOf(scene: Scene): Promise<{ readonly home: Host; readonly other: Host }> {
  const { node1, node2 } = scene;
  return (await runsOnOneNode(scene)) === 'node1' ? { home: node1, other: node2 } : { home: node2, other: node1 };
}

/** Kills the service, as a crash would. */
async function kill(host: Host): Promise<void> {
  await host.exec(['rm', '-f', '/run/httpd.running']);
}

/** Kills the host's planners and returns their number, which can be 0 just after a kill. */
export function killPlanner(host: Host): number {
  const planners = host.processes().filter(({ argv }) => argv.some((word) => word.endsWith('/planner.js')));
  for (const { pid } of planners) sendSignal(pid, 'SIGKILL');
  return planners.length;
}

export const cib = (
  defaults = '',
  standby?: string,
): string => `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="o1" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>${['node1', 'node2'].map((name) => nodeElement(name, name === standby)).join('')}</nodes>
    <resources>
      <group id="web">
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-a">
            <nvpair id="vip-ip" name="ip" value="${seedAddress}"/>
            <nvpair id="vip-mask" name="cidr_netmask" value="24"/>
            <nvpair id="vip-nic" name="nic" value="eth0"/>
          </instance_attributes>
          <operations><op id="vip-m" name="monitor" interval="10s"/></operations>
        </primitive>
        <primitive id="www" class="heartbeat" type="httpd">
          <operations><op id="www-m" name="monitor" interval="1s"/></operations>
        </primitive>
      </group>
    </resources>
    <constraints/>
    <rsc_defaults><meta_attributes id="rsc-options">${defaults}</meta_attributes></rsc_defaults>
  </configuration>
  <status/>
</cib>
`;

function nodeElement(name: string, isStandby: boolean): string {
  const pair = `<nvpair id="${name}-standby" name="standby" value="on"/>`;
  const attributes = isStandby ? `<instance_attributes id="${name}-a">${pair}</instance_attributes>` : '';
  return `<node id="${name.slice(-1)}" uname="${name}">${attributes}</node>`;
}

async function openCrmScene(context: Parameters<typeof openScene>[0], defaults = ''): Promise<Scene> {
  const scene = await openScene(context, { start: false, extra: ['crm respawn'] });
  for (const host of [scene.node1, scene.node2]) writeCib(host, cib(defaults));
  await scene.pair.startBoth();
  return scene;
}

export function writeCib(host: Host, text: string): void {
  writeFirstCib(host.stateDirectory, text);
}

async function runsOnOneNode({ pair, probe, node1, node2 }: Scene): Promise<string> {
  const running = (): string =>
    [node1, node2]
      .filter((host) => pair.httpdRuns(host))
      .map(({ name }) => name)
      .join(' ');
  await eventually('the service runs on one node', running, (names) => names === 'node1' || names === 'node2');
  await probe.steady({ owner: running() });
  return running();
}
