/** The commands around the readiness checks, on a pair from `pairbeat init`. The suite `judge` covers the kinds of faults. */
import assert from 'node:assert/strict';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import { canFailOver, init, pairbeat, removePair, runningOn, statusOn, systemctl, until } from './pair.ts';

const file = '/etc/nginx/conf.d/size.conf';
const test = '/etc/ha.d/ready.d/nginx';

export function readinessStory(site: Site): Story {
  const [node1, node2] = site.hosts;
  const checked = async (): Promise<string> => (await node2.run(['pairbeat', 'readiness'])).stdout.replace(/\s+/g, ' ');
  const isHealthy = (): Promise<string> => pairbeat(node1, 'readiness');
  return {
    async 'a new pair in haresources mode has no finding, and shows what it has checked'() {
      await site.install();
      await site.both((host) => host.must(['rm', '-f', '/etc/ha.d/authkeys']));
      await init(site, 'haresources', ['nginx']);
      await isHealthy();
      assert.match(await statusOn(node2), /Checked on node1 and node2 .*comparison of the hosts/);
    },
    async 'an edit on both hosts is a finding until a reload, with or without systemd'() {
      for (const [at, reload] of ['systemctl reload nginx', 'nginx -s reload'].entries()) {
        await site.both((host) => host.write(file, `client_max_body_size ${at + 2}m;\n`));
        assert.match(await checked(), /DEGRADED: .* - \S+ on node1: .* not been reloaded .*size\.conf/);
        await node1.must(reload.split(' '));
        await until('the finding has ended', async () => /^(?!.*DEGRADED).*PROTECTED/.test(await checked()));
      }
    },
    async 'a difference appears without a command, and its acceptance outlasts a power cut'() {
      node2.write(file, 'client_max_body_size 9m;\n');
      await node2.disk.sync();
      await until('the status names the file', async () =>
        (await statusOn(node1)).includes(`node2 has changed ${file}`),
      );
      assert.equal((await node1.run(['pairbeat', 'readiness', 'accept', '/etc/other'])).code, 105);
      assert.match(await pairbeat(node1, 'readiness', 'accept', file), /Accepted/);
      await node2.powerOff();
      await node2.powerOn();
      await canFailOver(node2);
      await canFailOver(node1);
      assert.match(await isHealthy(), /accepted:/);
    },
    async 'a daemon that is disabled at boot is a finding, unless it is accepted by its name'() {
      const finding = /DEGRADED.*heartbeat\.service does not start at boot/;
      const accept = (...words: string[]) => ['readiness', 'accept', ...words, 'heartbeat.service'];
      await systemctl(node2, 'disable', 'heartbeat');
      await pairbeat(node1, 'readiness', 'accept');
      assert.match(await checked(), finding);
      assert.match((await node1.run(['pairbeat', ...accept()])).stderr, /add\s+--always/);
      assert.match(await pairbeat(node1, ...accept('--always')), /no longer warns/);
      assert.match(await isHealthy(), /Accepted: heartbeat\.service/);
      assert.match(await pairbeat(node1, ...accept('--undo')), /warns again/);
      assert.match(await checked(), finding);
      await systemctl(node2, 'enable', 'heartbeat');
      await isHealthy();
    },
    async 'an undo without a name withdraws every acceptance'() {
      assert.match(await pairbeat(node1, 'readiness', 'accept', '--undo'), /Nothing is accepted now/);
      assert.match(await checked(), /DEGRADED.*size\.conf/);
      await pairbeat(node1, 'readiness', 'accept', file);
      await isHealthy();
    },
    async 'an own test that has just begun to fail refuses a move, but not the stop of the other node'() {
      node2.write(test, '#!/bin/sh\necho "no licence" >&2\nexit 1\n', 0o755);
      assert.match((await node1.run(['pairbeat', 'move', 'node2'])).stderr, /no\s+licence/);
      assert.match(await statusOn(node1), /CANNOT FAIL OVER .*no licence/);
      await systemctl(node1, 'stop', 'heartbeat');
      await until('node2 serves', async () => (await runningOn(node2, ['nginx'])).length === 1);
      await site.both((host) => host.must(['rm', '-f', file, test]));
      // The boot has started this unit of the other stories.
      await systemctl(node2, 'stop', 'front');
      await removePair(site);
    },
  };
}
