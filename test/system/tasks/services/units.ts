/** Stories about units and addresses. */
import assert from 'node:assert/strict';
import type { Site } from '../../hosts/site.ts';
import type { Story } from '../../hosts/steps.ts';
import { canFailOver, pairbeat, starts, systemctl, until } from '../../units/pair.ts';
import { pressCtrlC } from '../interrupt.ts';
import { isProtected, isServed, serviceAddress } from '../pair.ts';
import {
  becomes,
  configuration,
  ensurePair,
  isGuarded,
  isRefused,
  passiveHost,
  property,
  reboot,
  type Stories,
  shopUrl,
  stateOf,
  task,
  uninterrupted,
  withSiteUp,
} from './shop.ts';

const second = '192.168.122.121';
const setUp = (site: Site) => () => ensurePair(site);

function everyday(site: Site): Story {
  const [node1, node2] = site.hosts;
  return {
    'a pair is set up': setUp(site),
    'a unit that cannot keep running is undone, and the site stays': () =>
      withSiteUp(site, async () => {
        const before = await configuration(node1);
        await systemctl(node2, 'enable', 'broken');
        const { log, rollback } = await isRefused(node2, ['add', 'service', 'broken'], 'service-start-failed');
        assert.match(`${log} ${rollback}`, /no licence.* complete$/);
        assert.equal(await configuration(node1), before);
        assert.deepEqual(await site.both((host) => stateOf(host, 'broken')), ['inactive disabled', 'inactive enabled']);
        await systemctl(node2, 'disable', 'broken');
      }),
    'Ctrl-C ends the wait for a URL, and both copies run again': () =>
      withSiteUp(site, async () => {
        await site.both((host) => systemctl(host, 'enable', '--now', 'shop'));
        await isRefused(node1, ['add', 'service', 'shop', '--url', `dns://192.168.122.9`], 'usage');
        const words = ['add', 'service', 'shop', '--url', `greeting://${serviceAddress}:1`, '--yes'];
        assert.notEqual((await pressCtrlC(node1, words, 4)).code, 0);
        assert.deepEqual(await site.both((host) => stateOf(host, 'shop')), ['active enabled', 'active enabled']);
      }),
    'a unit that runs on both hosts joins without a restart, guarded and with a request': () =>
      withSiteUp(site, async () => {
        await uninterrupted(node1, 'shop', shopUrl, () => task(node2, 'add', 'service', 'SHOP'));
        assert.match(await configuration(node1), /group service address nginx shop\n/);
        assert.deepEqual(await site.both((host) => stateOf(host, 'shop')), ['active disabled', 'inactive disabled']);
        assert.equal(await starts(node2, 'shop'), false);
        assert.equal(await property(node1, 'shop', 'Restart'), 'no');
        assert.match(await pairbeat(node2, 'request'), /nginx[\s\S]*shop.service is monitored with http:.*:8080/);
        assert.match(await task(node1, 'add', 'service', 'shop.service'), /Nothing was changed/);
      }),
    'an address and a unit go before nginx, which keeps running': () =>
      withSiteUp(site, async () => {
        await isRefused(node1, ['add', 'address', '192.168.122.1'], 'init-address-in-use');
        await task(node1, 'add', 'address', second);
        await task(node1, 'add', 'service', 'worker', '--before', 'nginx');
        assert.match(await configuration(node1), /group service address address-2 worker nginx shop\n/);
        await isServed(`http://${second}/`);
        await isProtected(node1);
      }),
    'everything survives a power cut': async () => {
      await node1.powerOff();
      await isServed(`http://${second}:8080/`);
      await node1.powerOn();
      await canFailOver(node2);
      assert.equal(await stateOf(node1, 'shop'), 'inactive disabled');
    },
    'members leave the middle of the group, and nothing restarts': () =>
      withSiteUp(site, async () => {
        const before = await property(node2, 'worker', 'InvocationID');
        await task(node1, 'remove', 'worker');
        await task(node1, 'remove', 'address', second);
        assert.equal(await property(node2, 'worker', 'InvocationID'), before);
        assert.deepEqual(await site.both((host) => stateOf(host, 'worker')), ['inactive disabled', 'active enabled']);
        assert.equal(node2.hasAddress(second), false);
      }),
    'a removed unit serves throughout, and belongs to systemd again': async () => {
      await uninterrupted(node2, 'shop', shopUrl, () => task(node2, 'remove', 'service', 'shop'));
      await until('the guard is gone', () => !site.hosts.some((host) => isGuarded(host, 'shop')));
      await until('Restart= is back', async () => (await property(node2, 'shop', 'Restart')) === 'always');
      assert.doesNotMatch((await pairbeat(node1, 'request')) + (await configuration(node1)), /shop|worker/);
      assert.match(await task(node2, 'remove', 'shop'), /nothing was changed/);
      await isProtected(node1);
      await reboot(node2);
      await becomes(node2, 'shop', 'active enabled');
      await isServed();
      await canFailOver(node1);
      await site.both((host) => systemctl(host, 'disable', '--now', 'shop', 'worker'));
    },
  };
}

function rareCases(site: Site): Story {
  const [node1] = site.hosts;
  return {
    'a pair is set up': setUp(site),
    'an IPv6 address is added and removed': () =>
      withSiteUp(site, async () => {
        await site.both((host) =>
          host.must(['ip', 'address', 'add', `fd00:1::${host.number}/64`, 'dev', 'eth0', 'nodad']),
        );
        const addresses = (): Promise<string> => node1.must(['ip', '-6', 'address']);
        await task(node1, 'add', 'address', 'FD00:1:0::121');
        assert.match(await addresses(), /fd00:1::121\/64/);
        await task(node1, 'remove', 'fd00:1::121');
        assert.doesNotMatch(await addresses(), /fd00:1::121/);
      }),
    'a socket goes first, and a unit that was uninstalled can be removed': async () => {
      await site.both((host) => systemctl(host, 'enable', '--now', 'api.socket'));
      await isRefused(node1, ['add', 'service', 'api'], 'service-unit-triggered');
      await task(node1, 'add', 'service', 'api.socket');
      await task(node1, 'add', 'service', 'api', '--no-request');
      const passive = passiveHost(site);
      passive.remove('/etc/systemd/system/api.service');
      await systemctl(passive, 'daemon-reload');
      await withSiteUp(site, () => task(node1, 'remove', 'api').then(() => task(node1, 'remove', 'api.socket')));
      await isProtected(node1);
      await systemctl(node1, 'disable', '--now', 'api.socket', 'api');
    },
  };
}

export const unitStories: Stories = { everyday, 'rare-cases': rareCases };
