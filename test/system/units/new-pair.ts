/** Every way to start a unit, on a pair that `pairbeat init` has guarded. */
import assert from 'node:assert/strict';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import {
  canFailOver,
  init,
  managed,
  pairbeat,
  removePair,
  runningOn,
  serves,
  starts,
  statusOn,
  subunits,
  systemctl,
  until,
} from './pair.ts';

const lastReload = (host: Host): Promise<string> => host.must(['stat', '-c', '%i %w', '/run/systemd/generator']);

export function newPairStory(site: Site, mode: 'crm' | 'haresources'): Story {
  const [node1, node2] = site.hosts;
  const connect = (host: Host, port: number) => host.run(['curl', '-m', '1', `http://127.0.0.1:${port}/`]);
  return {
    'init also stops the service that a socket has started': async () => {
      await site.install();
      await site.both((host) => systemctl(host, 'start', 'shop.socket', 'shop.service'));
      await init(site, mode);
    },
    'the passive node refuses a person, and says why': async () => {
      await systemctl(node2, 'restart', ...managed, ...subunits);
      assert.deepEqual(await runningOn(node2), []);
      await until('systemctl status has the reason', async () =>
        /started-on-this-node-by-pairbeat/.test((await node2.run(['systemctl', 'status', 'nginx'])).stdout),
      );
    },
    'it refuses a package script and another unit, and fails neither': async () => {
      await systemctl(node2, 'enable', '--now', 'nginx', 'queue', 'shop');
      await node2.must(['invoke-rc.d', 'nginx', 'restart']);
      await node2.must(['/etc/init.d/nginx', 'start']);
      await systemctl(node2, 'start', 'backup');
      assert.deepEqual(await runningOn(node2), []);
    },
    'a boot starts neither an enabled nor a generated unit': async () => {
      await node2.disk.sync();
      await node2.powerOff();
      await node2.powerOn();
      await canFailOver(node2);
      await serves(node1);
      const log = await node2.must(['journalctl', '-b', '-o', 'cat', '-u', 'nginx', '-u', 'queue', '-u', 'front']);
      assert.match(log, /front.*skipped/);
      assert.doesNotMatch(log, /Start|Failed|cycle/);
    },
    'refused starts use up no start limit, and a move ends the triggered units without a reload': async () => {
      await pairbeat(node2, 'guard-units');
      for (let count = 0; count < 8; count += 1) await systemctl(node2, 'start', 'nginx');
      for (const port of [8002, 8003, 8003, 8004]) await connect(node1, port);
      await until('the subunits run', async () => (await runningOn(node1, [...subunits, 'echo@*'])).length === 5);
      const before = await site.both(lastReload);
      await pairbeat(node1, 'move');
      await serves(node2);
      assert.deepEqual(await runningOn(node1), []);
      assert.deepEqual(await site.both(lastReload), before);
      assert.equal(await starts(node1, 'nginx'), false);
      assert.equal(await systemctl(node2, 'show', '-P', 'Restart', 'queue'), 'no\n');
    },
    'the active node restarts and reloads a unit': async () => {
      await systemctl(node2, 'reload', 'nginx');
      await systemctl(node2, 'restart', 'nginx');
      assert.deepEqual(await runningOn(node2, ['nginx']), ['nginx.service']);
      await serves(node2);
    },
    'a reboot stops the units in the order of the cluster': async () => {
      await node1.must(['rm', '-f', '/mnt/shared/stops']);
      await node2.run(['systemctl', 'reboot']);
      await serves(node1);
      assert.equal(await node1.must(['cat', '/mnt/shared/stops']), 'front\nqueue\n');
      await canFailOver(node2);
    },
    'maintenance permits a start by hand on both nodes, until it ends': async () => {
      await pairbeat(node1, 'maintenance', 'on');
      await systemctl(node1, 'stop', 'nginx');
      assert.ok(await starts(node2, 'nginx'));
      await systemctl(node2, 'stop', 'nginx');
      assert.ok(await starts(node1, 'nginx'));
      await pairbeat(node1, 'maintenance', 'off');
      await canFailOver(node2);
      await serves(node1);
      assert.equal(await starts(node2, 'nginx'), false);
    },
    'a deleted drop-in returns': async () => {
      await systemctl(node2, 'revert', 'nginx');
      await until('it is loaded', async () =>
        /only-the/.test(await systemctl(node2, 'show', '-P', 'DropInPaths', 'nginx')),
      );
    },
    'without a daemon, the command in the drop-in permits a start': async () => {
      await systemctl(node2, 'stop', 'heartbeat');
      assert.equal(await starts(node2, 'nginx'), false);
      await node2.must(/install .*/.exec(await systemctl(node2, 'cat', 'nginx'))![0].split(' '));
      assert.ok(await starts(node2, 'nginx'));
      await systemctl(node2, 'stop', 'nginx');
      await systemctl(node2, 'start', 'heartbeat');
      await canFailOver(node2);
      await serves(node1);
      assert.equal(await starts(node2, 'nginx'), false);
    },
    'deleting a resource frees its unit': async () => {
      if (mode === 'crm') await node1.must(['crm', '-w', '-F', 'configure', 'delete', 'front']);
      else {
        await site.both((host) => host.must(['sed', '-i', 's/ systemd::front//', '/etc/ha.d/haresources']));
        for (const host of site.hosts) await pairbeat(host, 'reload');
      }
      for (const host of site.hosts)
        await until(
          'the drop-in is gone',
          async () => !/only-the/.test(await systemctl(host, 'show', '-P', 'DropInPaths', 'front')),
        );
      assert.ok(await starts(node2, 'front'));
      await systemctl(node2, 'stop', 'front');
      assert.doesNotMatch(await statusOn(node2), /although/);
    },
    'removing the pair frees the units, with their own Restart=': async () => {
      await removePair(site);
      for (const host of site.hosts) {
        for (const unit of ['nginx', 'shop']) assert.ok(await starts(host, unit));
        await until(
          'Restart= is back',
          async () => (await systemctl(host, 'show', '-P', 'Restart', 'queue')) === 'always\n',
        );
        await systemctl(host, 'disable', '--now', 'nginx', 'shop', 'queue');
      }
    },
    'uninstalling removes the files of the guard': async () => {
      await site.both((host) => host.must(['dpkg', '--purge', 'pairbeat-crm', 'pairbeat']));
      assert.equal((await node2.run(['grep', '-rl', 'Pairbeat', '/etc/systemd/system'])).stdout, '');
    },
  };
}
