/**
 * `npm test -- task-witness watchdog [STORY...]`: `pairbeat add witness` with a real softdog. node1 imitates Ubuntu, and node2
 * Raspberry Pi OS, with softdog in the place of its hardware.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { join } from 'node:path';
import { watchdogFiles } from '../../../src/readiness/host/watchdog-check.ts';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode } from '../../support/results.ts';
import type { KernelHost } from '../hosts/kernels/host.ts';
import { enterKernelHosts } from '../hosts/kernels/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { pairbeat, statusOn, systemctl } from '../units/pair.ts';
import { initPair, isServed } from './pair.ts';
import { canFailOver, until } from './volume/pair.ts';
import { volumePackages } from './volume/services.ts';
import { startWitness } from './witness-server.ts';

const lateDropIn = '/etc/systemd/system.conf.d/zzz-local.conf';
const shell = (host: KernelHost, line: string): Promise<string> => host.must(['sh', '-ec', line]);
const isHeldBySystemd = async (host: KernelHost): Promise<boolean> =>
  (await host.must(['ls', '-l', '/proc/1/fd'])).includes('/dev/watchdog');
const filesOn = async (host: KernelHost): Promise<string> =>
  (await Promise.all(Object.values(watchdogFiles).map((path) => host.read(path)))).join('');

const blacklistSoftdog = (host: KernelHost): Promise<void> =>
  host.write('/usr/lib/modprobe.d/blacklist_linux.conf', 'blacklist softdog\n');

await enterKernelHosts(import.meta.url, volumePackages, async (site) => {
  const [node1, node2] = site.hosts;
  const { words } = await startWitness(site, 'etcd');
  const isProtected = (): Promise<void> =>
    until('the watchdogs protect the pair', async () => {
      const reports = await site.both((host) => host.status());
      const isArmed = reports.every((one) => one?.protection.state === 'PROTECTED' && one.watchdog?.state === 'armed');
      return isArmed && (await canFailOver(node1));
    });
  async function reboot(host: KernelHost, ...argv: string[]): Promise<void> {
    const down = once(host, 'down');
    const { code, stderr } = await host.run(argv);
    assert.ok(code === 0 || code === 255, stderr);
    await down;
    await host.booted();
    await isProtected();
  }
  const resetAfterBoot = (host: KernelHost) => async () => {
    await pairbeat(host, 'move', site.peerOf(host).name);
    await reboot(host, 'systemctl', '--no-block', 'reboot');
    assert.equal(await isHeldBySystemd(host), false);
    await reboot(host, 'pairbeat', 'watchdog-test', '--yes');
    assert.ok(host.log.some((line) => line.includes('softdog: Initiating system reboot')));
    await until('the test has passed', async () => (await host.status())?.watchdog?.lastTest?.outcome === 'passed');
    await isServed();
  };
  const stories: Record<string, Story> = {
    'set-up': {
      async 'modules-load.d does not load softdog on node1, and systemd holds it on node2'() {
        await blacklistSoftdog(node1);
        await node2.write(
          '/usr/lib/systemd/system.conf.d/40-rpi-enable-watchdog.conf',
          '[Manager]\nRuntimeWatchdogSec=1m\nRebootWatchdogSec=2m\n',
        );
        await site.both((host) => host.write('/etc/modules-load.d/softdog.conf', 'softdog\n'));
        await site.both((host) => shell(host, '/usr/lib/systemd/systemd-modules-load; systemctl daemon-reexec'));
        assert.doesNotMatch(await node1.read('/proc/modules'), /softdog/);
        assert.ok(await isHeldBySystemd(node2));
        // A TLS handshake takes seconds on a busy host of this kind, and the witness's timeouts follow from the deadtime.
        await initPair(site, '--deadtime', '12');
      },
    },
    undo: {
      async 'a setting that outranks the drop-in fails the step, and the undo gives the device back to systemd'() {
        await node2.write(lateDropIn, '[Manager]\nRuntimeWatchdogSec=90\n');
        const { stdout, stderr } = await node1.run(['pairbeat', ...words]);
        assert.match(
          `${stdout}${stderr}`.replace(/\s+/g, ' '),
          /failed on node2.*RuntimeWatchdogSec=1min 30s.*were undone/,
        );
        assert.deepEqual(await site.both(filesOn), ['', '']);
        assert.ok(await isHeldBySystemd(node2));
        await node2.must(['rm', lateDropIn]);
        await shell(node1, 'test ! -e /dev/pairbeat-watchdog; rmmod softdog');
      },
    },
    add: {
      async 'one command makes the pair PROTECTED within the planned time, and nginx keeps running'() {
        const server = await node1.read('/run/nginx.pid');
        const printed = await pairbeat(node1, ...words);
        console.log(printed);
        assert.match(printed, /node1 uses softdog.*node2 uses softdog.*^PROTECTED/ms);
        const [planned, actual] = printed.match(/at most [\d.]+ s/g) ?? [];
        assert.equal(actual, planned ?? 'a time');
        assert.notEqual(server, '');
        assert.equal(await node1.read('/run/nginx.pid'), server);
        await isProtected();
      },
    },
    status: {
      async 'the status names an undone preparation, and the same command repairs it'() {
        await systemctl(node1, 'disable', 'pairbeat-watchdog');
        await node2.must(['rm', watchdogFiles.dropIn]);
        await node1.run(['pairbeat', 'readiness']);
        const status = await statusOn(node1);
        console.log(status);
        assert.match(status, /^DEGRADED/);
        for (const path of [watchdogFiles.wanted, watchdogFiles.dropIn])
          assert.ok(status.includes(`${path} is missing`));
        await pairbeat(node1, ...words);
        await node1.run(['pairbeat', 'readiness']);
        assert.match(await statusOn(node1), /^PROTECTED/);
        assert.equal(JSON.parse(await pairbeat(node1, ...words, '--json')).outcome, 'unchanged');
      },
    },
    pi: { 'after a reboot, the watchdog resets node2': resetAfterBoot(node2) },
    ubuntu: { 'after a reboot, the watchdog resets node1': resetAfterBoot(node1) },
    remove: {
      async 'witness remove leaves the watchdog, and remove --all deletes its files'() {
        await pairbeat(node1, 'witness', 'remove', '--local');
        await pairbeat(node2, 'witness', 'remove', '--local');
        assert.equal((await node1.status())?.watchdog?.state, 'armed');
        await pairbeat(node1, 'remove', '--all', '--yes');
        await until('the files are gone', async () => (await site.both(filesOn)).join('') === '');
      },
    },
  };
  const named = process.argv.slice(2);
  for (const [title, story] of Object.entries(stories)) {
    const isChosen = named.length === 0 || ['set-up', 'add', ...named].includes(title);
    if (!isChosen || (await reportStory(title, story))) continue;
    const folder = join(projectRoot, 'tmp/task-watchdog');
    site.keepLogs(folder);
    console.log(`The logs are in ${folder}.`);
    break;
  }
  return exitCode();
});
