/**
 * Runs the resource scripts of the Heartbeat and resource-agents packages under Pairbeat. It is part of `npm run
 * test:peers`.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { seedAddress } from '../../../src/demo/lab/seed.ts';
import { type LabTest, labTest } from './runner.ts';
import { openScene } from './scene.ts';

export const stockScriptTests: readonly LabTest[] = [
  labTest('stock scripts of the Heartbeat package start, answer and stop through Pairbeat', async (context) => {
    const stock = '/etc/ha.d/resource.d';
    if (!existsSync(join(stock, 'hto-mapfuncs')) || !existsSync('/usr/lib/ocf/resource.d/heartbeat/Filesystem'))
      return context.skip('the packages heartbeat and resource-agents are not installed');
    const words = [
      `IPaddr::${seedAddress}/24/eth0`,
      'Filesystem::tmpfs::/srv::tmpfs',
      `SendArp::${seedAddress}/eth0`,
      // portblock needs iptables, which distributions no longer install by default.
      ...(existsSync('/usr/sbin/iptables') ? ['portblock::tcp::8080::block'] : []),
      `IPsrcaddr::${seedAddress}`,
    ];
    const scene = await openScene(context, {
      start: false,
      pairbeatConf: 'monitor_interval 1\n',
      haresources: `node1 ${words.join(' ')}\n`,
      autoFailback: 'off',
    });
    const { lab, node1, node2, pair, probe } = scene;
    for (const host of lab.hosts) {
      for (const name of readdirSync(stock))
        host.writeFile(`resource.d/${name}`, readFileSync(join(stock, name), 'utf8'), 0o755);
      host.writeFile('shellfuncs', readFileSync('/etc/ha.d/shellfuncs', 'utf8'));
      // A container often has no modprobe, but Filesystem requires the command.
      mkdirSync(join(host.logDirectory, 'bin'));
      writeFileSync(join(host.logDirectory, 'bin', 'modprobe'), '#!/bin/sh\nexit 0\n', { mode: 0o755 });
      await host.exec(['mount', '--bind', '/var/log/bin', '/usr/local/sbin']);
      await host.exec(['ip', 'route', 'add', 'default', 'via', '192.168.1.250', 'dev', 'eth0']);
    }
    await pair.startBoth();
    await probe.steady({ owner: 'node1' });
    const mounted = (host: Host): boolean => readFileSync(host.path('/proc/1/mounts'), 'utf8').includes(' /srv ');
    expectTrue(mounted(node1), 'the file system is mounted on node1');
    const statuses = await eventually(
      'every status was asked',
      async () => (await pair.status(node1))?.groups[0]?.monitoring?.resources ?? [],
      (resources) => resources.length === words.length && resources.every(({ status }) => status !== 'unasked'),
    );
    context.note(statuses.map(({ resource, status }) => `${resource.split('::')[0]} ${status}`).join(', '));
    await pair.run(node1, 'hb_standby', '--wait');
    await probe.steady({ owner: 'node2' });
    expectTrue(mounted(node2) && !mounted(node1), 'the file system has moved');
    expectEqual((await pair.status(node2))?.groups[0]?.lastFailure, undefined, 'failures');
  }),
];
