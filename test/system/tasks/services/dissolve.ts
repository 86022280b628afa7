/** Stories about `pairbeat remove --all`. */
import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Host } from '../../hosts/host.ts';
import type { Site } from '../../hosts/site.ts';
import type { Story } from '../../hosts/steps.ts';
import { startSiteWitness } from '../../hosts/witness.ts';
import { attachWatchdogs } from '../../postgresql/witness.ts';
import { canFailOver, pairbeat, systemctl, until } from '../../units/pair.ts';
import { untilEnded } from '../interrupt.ts';
import { addStrip, isProtected, serviceAddress } from '../pair.ts';
import {
  becomes,
  cutPowerThroughout,
  ensurePair,
  isGuarded,
  pressCtrlCThroughout,
  reboot,
  type Stories,
  stateOf,
  task,
  uninterrupted,
} from './shop.ts';

const remove = ['remove', '--all', '--yes'];

export async function checkDissolved(site: Site): Promise<void> {
  await site.both(untilEnded);
  for (const host of site.hosts) {
    assert.equal(await stateOf(host, 'heartbeat'), 'inactive disabled');
    assert.deepEqual(readdirSync(host.path('/etc/ha.d')), ['resource.d']);
    assert.deepEqual(readdirSync(host.path('/var/lib/heartbeat')), []);
    assert.equal(isGuarded(host, 'nginx') || host.hasAddress(serviceAddress), false);
    const kept = readdirSync(host.path('/var/lib')).filter((name) => name.startsWith('heartbeat.removed-'));
    assert.ok(existsSync(host.path(`/var/lib/${kept.toSorted().at(-1)}/ha.d/authkeys`)));
  }
  await until('one host runs nginx', async () => {
    const states = await site.both((host) => stateOf(host, 'nginx'));
    return `${states.toSorted()}` === 'active enabled,inactive disabled';
  });
}

function dissolve(site: Site): Story {
  const [node1, node2] = site.hosts;
  const ufw = (...words: string[]): Promise<string[]> => site.both((host) => host.must(['ufw', ...words]));
  return {
    'a pair has a firewall, a fence device, a witness and watchdogs': async () => {
      if (node1.read('/etc/ha.d/ha.cf') !== '') await task(node1, 'remove', '--all');
      for (const port of ['22/tcp', '80/tcp']) await ufw('allow', port);
      await ufw('--force', 'enable');
      const watchdog = await attachWatchdogs(site);
      await ensurePair(site, 'any');
      await site.both((host) => host.must(['tee', '-a', '/etc/ha.d/ha.cf'], { input: `${watchdog}\n` }));
      await site.both((host) => systemctl(host, 'restart', 'heartbeat'));
      await canFailOver(node1);
      await addStrip(site);
      const { argv, input = '' } = (await startSiteWitness(site, 'etcd')).add;
      for (const host of site.hosts) await host.must(argv, { input });
      await isProtected(node1);
      assert.match(`${await ufw('status')}`, /Pairbeat|694/);
      assert.match(await pairbeat(node1, 'status', '--json'), /"armed"/);
      await pairbeat(node1, 'add', 'files', '/etc/shop.conf', '--yes');
    },
    'it is dissolved from the passive host, nginx keeps serving, and no host is reset': async () => {
      let resets = 0;
      for (const host of site.hosts) host.once('down', () => (resets += 1));
      await uninterrupted(node1, 'nginx', `http://${node1.address}/`, async () => {
        const output = await task(node2, 'remove', '--all');
        assert.match(output, /The pair is dissolved.*Neither host has the address/);
        assert.doesNotMatch(output, /Clean up the witness|Repeat what failed/);
        await checkDissolved(site);
        // This exceeds the timeout of the watchdog.
        await sleep(8000);
      });
      assert.equal(resets, 0);
      assert.doesNotMatch(`${await ufw('status')}`, /Pairbeat|694/);
      for (const host of site.hosts) assert.notEqual((await host.run(['pgrep', '-f', 'pairbeat/dist'])).code, 0);
      assert.match(await task(node1, 'remove', '--all'), /nothing was changed/);
    },
    'init works again': () => ensurePair(site, 'any'),
    'nginx starts at boot after another removal': async () => {
      await task(node1, 'remove', '--all');
      await checkDissolved(site);
      await site.both(reboot);
      await becomes(node1, 'nginx', 'active enabled');
      await checkDissolved(site);
      await ufw('disable');
    },
  };
}

const interrupted =
  (how: string, interrupt: (host: Host, words: readonly string[]) => Promise<void>) =>
  (site: Site): Story => ({
    'a pair is set up': () => ensurePair(site),
    [`the pair is dissolved in spite of ${how} at each step`]: async () => {
      await interrupt(site.hosts[0], remove);
      await checkDissolved(site);
    },
  });

export const dissolveStories: Stories = {
  dissolve,
  'dissolve-ctrl-c': interrupted('Ctrl-C', pressCtrlCThroughout),
  'dissolve-cuts': interrupted('a power cut', cutPowerThroughout),
};
