/** Lab tests of fencing in crm mode, with a device in the CIB and a switch that really powers lab hosts off. */
import { ask } from '../../../src/client/connection.ts';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import { installPowerSwitch, type PowerSwitch } from '../../../src/demo/lab/power-switch.ts';
import { failHttpd } from '../../../src/demo/lab/seed.ts';
import { cib, homeOf, writeCib } from './crm.lab.test.ts';
import { type LabTest, type LabTestContext, labTest } from './runner.ts';
import { openScene, type Scene } from './scene.ts';

type Fenced = Scene & { readonly power: PowerSwitch };

const device = `<primitive id="switch" class="stonith" type="fence_lab">
  <instance_attributes id="switch-a">
    <nvpair id="switch-p" name="password" value="secret"/>
    <nvpair id="switch-h" name="pcmk_host_list" value="node1 node2"/>
  </instance_attributes>
  <operations><op id="switch-m" name="monitor" interval="60s"/></operations>
</primitive>`;
/** Adds the fence device to a configuration and enables fencing. */
export const withDevice = (text: string): string =>
  text
    .replace('name="stonith-enabled" value="false"', 'name="stonith-enabled" value="true"')
    .replace('</resources>', `${device}</resources>`);

async function openFenced(context: LabTestContext): Promise<Fenced> {
  const links = ['bcast eth0', 'bcast eth1'];
  const pairbeatConf = 'fence_timeout 60\nfence_delay 500ms\n';
  const scene = await openScene(context, { start: false, links, extra: ['crm respawn'], pairbeatConf });
  const power = installPowerSwitch(scene.lab);
  for (const host of [scene.node1, scene.node2]) writeCib(host, withDevice(cib()));
  await scene.pair.startBoth();
  await eventually(
    'both nodes are PROTECTED',
    () => Promise.all([scene.pair.status(scene.node1), scene.pair.status(scene.node2)]),
    (reports) => reports.every((report) => report?.protection.state === 'PROTECTED'),
  );
  return { ...scene, power };
}

const strikes = ({ power }: Fenced): string[] =>
  power.requests.filter(({ action }) => action !== 'on').map(({ from, target }) => `${from} ${target}`);

export const crmFencingTests: readonly LabTest[] = [
  labTest(
    'crm mode: a device in the CIB confirms that a lost node is off before its resources start',
    async (context) => {
      const scene = await openFenced(context);
      const { pair, probe, power } = scene;
      const { home, other } = await homeOf(scene);
      const devices = (await pair.status(other))?.fencing?.devices;
      expectEqual(devices?.map(({ name, state }) => `${name} ${state}`).join(), 'switch ok', 'devices in status');
      const atUs = home.crash();
      await probe.steady({ owner: other.name });
      const outage = await probe.outage(atUs);
      expectEqual(strikes(scene).join(), `${other.name} ${home.name}`, 'who struck whom');
      expectTrue(outage.toUs >= power.requests[0]!.doneUs!, 'nobody answered before the outlet was off', outage);
      await eventually('the service follows', () => pair.httpdRuns(other), Boolean);
      expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
    },
  ),

  labTest(
    'crm mode: stonith_admin fences the live node on which it runs, and the history shows it',
    async (context) => {
      const scene = await openFenced(context);
      const { pair, probe } = scene;
      const { home, other } = await homeOf(scene);
      const query = await pair.run(other, 'stonith_admin', '--query', 'switch');
      expectEqual(query.code, 0, 'exit code of the query');
      // The machine loses power while the command runs.
      void pair.run(home, 'stonith_admin', '--reboot', home.name).catch(() => undefined);
      await probe.steady({ owner: other.name });
      await eventually('the service follows', () => pair.httpdRuns(other), Boolean);
      expectEqual(strikes(scene).join(), `${other.name} ${home.name}`, 'who struck whom');
      expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
      const history = await pair.run(other, 'stonith_admin', '--history', home.name);
      expectTrue(
        history.stdout.startsWith(`${other.name} was able to reboot node ${home.name} on behalf of `),
        'history',
        history,
      );
    },
  ),

  labTest('crm mode: a node on which a stop fails is fenced, and its resources start on the peer', async (context) => {
    const scene = await openFenced(context);
    const { pair, probe } = scene;
    const { home, other } = await homeOf(scene);
    failHttpd(home, 'stop', true);
    // Send hb_standby's request from outside, because a program on that machine may lose power before it exits.
    const standby = await ask(home.path('/run/heartbeat'), 'standby', { scope: 'all', wait: false });
    expectTrue(standby.ok, 'standby is accepted', standby);
    await probe.steady({ owner: other.name });
    await eventually('the service follows', () => pair.httpdRuns(other), Boolean);
    expectEqual(strikes(scene).join(), `${other.name} ${home.name}`, 'who struck whom');
    expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
  }),

  labTest('crm mode: without fencing, a failed stop moves nothing', async (context) => {
    const scene = await openScene(context, { start: false, extra: ['crm respawn'] });
    for (const host of [scene.node1, scene.node2]) writeCib(host, cib());
    await scene.pair.startBoth();
    const { home, other } = await homeOf(scene);
    failHttpd(home, 'stop', true);
    expectEqual((await scene.pair.run(home, 'hb_standby')).code, 0, 'exit code of hb_standby');
    await eventually(
      'the failed stop is known on both nodes',
      () => Promise.all([scene.pair.status(home), scene.pair.status(other)]),
      (reports) =>
        reports.every((report) => report?.groups.some(({ holdings }) => holdings[home.name] === 'stop-failed')),
    );
    await scene.probe.steady({ owner: home.name });
    expectEqual([scene.pair.httpdRuns(home), scene.pair.httpdRuns(other)], [true, false], 'where it runs');
    expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
  }),
];
