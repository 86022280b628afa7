/** A pair of release 1.1.0 gets the alarm and the guard while its agent hosts still run that release. */
import assert from 'node:assert/strict';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import { init, pairbeat, serves, starts, statusOn, systemctl, until } from './pair.ts';

export function upgradedPairStory(site: Site, previous: string): Story {
  const [node1, node2] = site.hosts;
  const doctor = async (): Promise<string> => (await node2.run(['crm', 'doctor'])).stdout;
  const mainPid = (): Promise<string> => systemctl(node1, 'show', '-P', 'MainPID', 'nginx');
  return {
    'the upgrade turns the guard on, which stops a second copy': async () => {
      await site.install(previous);
      await init(site, 'crm', ['nginx']);
      await serves(node1, ['nginx']);
      await site.upgradeRunning(node2, 180_000);
      await until('node2 is guarded', async () => /Pairbeat/.test(await systemctl(node2, 'cat', 'nginx')));
      await node2.must(['install', '-D', '/dev/null', '/run/heartbeat/started-on-this-node-by-pairbeat/nginx.service']);
      assert.ok(await starts(node2, 'nginx'));
      await until(
        'the copy has stopped',
        async () => (await node2.run(['systemctl', 'is-active', 'nginx'])).code !== 0,
      );
      await until('the alarm ends', async () => !/although/.test(await statusOn(node2)));
    },
    'the peer adopts the setting after its upgrade, and nothing restarts': async () => {
      const before = await mainPid();
      await until('the guard refuses a start', async () => !(await starts(node2, 'nginx')));
      assert.doesNotMatch(await doctor(), /guard-units/);
      await site.upgradeRunning(node1, 180_000);
      await until('node1 is guarded', async () =>
        /"isOn": true/.test((await node1.run(['pairbeat', 'status', '--json'])).stdout),
      );
      await serves(node1, ['nginx']);
      assert.equal(await mainPid(), before);
    },
    'the earlier agent hosts move a guarded unit': async () => {
      await pairbeat(node1, 'move');
      await serves(node2, ['nginx']);
      assert.equal(await starts(node1, 'nginx'), false);
    },
    'a forced start passes the guard': async () => {
      await node1.must(['crm', '-w', 'resource', 'stop', 'nginx']);
      await node1.must(['crm_resource', '--resource', 'nginx', '--force-start']);
      await systemctl(node1, 'is-active', 'nginx');
      await systemctl(node1, 'stop', 'nginx');
    },
    'the guard can be turned off, and once on survives a power cut': async () => {
      await pairbeat(node2, 'guard-units', '--off');
      assert.doesNotMatch(await systemctl(node1, 'cat', 'nginx'), /Pairbeat/);
      await systemctl(node1, 'disable', 'heartbeat');
      await node1.disk.sync();
      await pairbeat(node2, 'guard-units');
      await node1.powerOff();
      await node1.powerOn();
      assert.equal(await starts(node1, 'nginx'), false);
    },
    'a downgrade frees the unit, because that release sets no marker': async () => {
      await site.install(previous, [node1]);
      assert.ok(await starts(node1, 'nginx'));
    },
  };
}
