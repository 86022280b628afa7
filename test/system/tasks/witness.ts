/**
 * `npm test -- task-witness servers [STORY...]`: `pairbeat add witness` without ssh. These hosts have no watchdog, so /dev/null
 * answers as one. `task-witness watchdog` has the real device.
 */
import assert from 'node:assert/strict';
import { lstatSync } from 'node:fs';
import { watchdogFiles } from '../../../src/readiness/host/watchdog-check.ts';
import { checkAnswer, keepStoredFiles } from '../../compatibility/contract/stories.ts';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { attachWatchdogs } from '../postgresql/witness.ts';
import { pairbeat, statusOn, systemctl, until } from '../units/pair.ts';
import { cutPower, hasRecord, pressCtrlC } from './interrupt.ts';
import { assertOneEvent, mailsOf, startSink } from './mail-sink.ts';
import { activeHost, addStrip, basePackages, initPair, isProtected, isServed, printState } from './pair.ts';
import { rebuildFromBackup, saveInstalledHosts, wipeBoth } from './rebuild.ts';
import { shell, wipe } from './replace-hosts.ts';
import { startWitness } from './witness-server.ts';

const watchdog = ['--watchdog', '/dev/null'];
const preparationOn = (host: Host): string[] => Object.values(watchdogFiles).filter((path) => has(host, path));
const has = (host: Host, path: string): boolean => lstatSync(host.path(path), { throwIfNoEntry: false }) !== undefined;

await enterHosts(import.meta.url, { packages: [...basePackages, 'corosync-qnetd'] }, async (site) => {
  const [node1, node2] = site.hosts;
  const sink = startSink();
  const settings = (): Promise<unknown[]> =>
    site.both(async (host) => [
      preparationOn(host),
      await shell(host, 'cd /etc/ha.d; cat ha.cf pairbeat.conf witness/* /var/lib/heartbeat/witness-* 2>&1 || true'),
    ]);
  const json = async (...words: string[]) => JSON.parse((await node1.run(['pairbeat', ...words, '--json'])).stdout);
  const fencing = (): Promise<string> => node1.must(['crm_attribute', '-n', 'stonith-enabled', '-Gq']);
  const nginx = (): string => `${activeHost(site).name} ${activeHost(site).read('/run/nginx.pid')}`;
  const assertPrepared = (): void =>
    assert.deepEqual(
      site.hosts.map(preparationOn),
      [0, 1].map(() => Object.values(watchdogFiles).filter((path) => path !== watchdogFiles.rule)),
    );
  async function newPair(...options: string[]): Promise<void> {
    if (node1.read('/etc/ha.d/ha.cf') !== '') await wipeBoth(site);
    for (const name of ['id_ed25519', 'id_ed25519.pub']) node1.remove(`/root/.ssh/${name}`);
    await initPair(site, ...options);
  }
  await site.install();
  await attachWatchdogs(site, 6);
  const qnetd = await startWitness(site, 'qnetd');
  const etcd = await startWitness(site, 'etcd');
  await saveInstalledHosts(site);

  const stories: Record<string, Story> = {
    crm: {
      async 'a missing watchdog and a wrong password are refused, and a dry run changes nothing'() {
        await newPair();
        const before = await settings();
        node1.write('/root/wrong', 'wrong');
        for (const [code, ...options] of [
          ['witness-no-softdog'],
          ['witness-watchdog-missing', '--watchdog', '/dev/watchdog9'],
          ['witness-watchdog-missing', '--watchdog', '/etc/passwd'],
          ['witness-wrong-password', ...watchdog, '--password-file', '/root/wrong'],
        ])
          assert.match(JSON.stringify(await json(...etcd.words, ...options)), new RegExp(`"${code}"`));
        const { outcome, failoverMs } = await json(...etcd.words, ...watchdog, '--dry-run');
        assert.equal(outcome, 'dry-run');
        assert.ok(failoverMs > 5000);
        assert.deepEqual(await settings(), before);
      },
      async 'Ctrl-C while the nodes bind is undone, and fencing stays off'() {
        const before = [await settings(), nginx()];
        const { stdout, stderr } = await pressCtrlC(node1, [...etcd.words, ...watchdog], 4);
        assert.match(stderr, /were undone/, stdout + stderr);
        assert.deepEqual([await settings(), nginx()], before);
        assert.equal(await fencing(), 'false\n');
      },
      async 'after a power cut the command continues by itself, and no record or log has its password'() {
        await cutPower(node1, [...etcd.words, ...watchdog], 3);
        await isProtected(node1);
        await until('fencing is on', async () => (await fencing()) === 'true\n');
        assertPrepared();
        const search = [
          'grep',
          '-rlF',
          '-D',
          'skip',
          etcd.password,
          '/var/lib/heartbeat',
          '/var/log',
          '/run/heartbeat',
        ];
        assert.deepEqual(await site.both(async (host) => (await host.run(search)).stdout), ['', '']);
      },
      async 'the status names a preparation that was undone on the peer, and the same command repairs it'() {
        await systemctl(node2, 'disable', 'pairbeat-watchdog');
        await node1.run(['pairbeat', 'readiness']);
        assert.match(await statusOn(node1), /^DEGRADED.*wants\/pairbeat-watchdog.service is missing/);
        assert.equal((await json(...etcd.words)).outcome, 'done');
        await node1.run(['pairbeat', 'readiness']);
        assert.doesNotMatch(await statusOn(node1), /is missing/);
        assert.equal((await json(...etcd.words)).outcome, 'unchanged');
      },
    },
    fenced: {
      async 'a pair with a fence device gets qnetd without a restart of nginx, and without a PROBLEM mail'() {
        await newPair();
        await addStrip(site);
        await pairbeat(node1, 'add', 'alert', ...sink.mail, '--yes');
        const before = nginx();
        const add = async () => console.log(await pairbeat(node1, ...qnetd.words, ...watchdog));
        assertOneEvent(await mailsOf(sink, add), 'add witness', 'node1', true);
        assert.equal(nginx(), before);
        assert.equal((await json('witness', 'status')).witness.hasWatchdogs, true);
      },
      async 'replace prepares the watchdog of the new host'() {
        await pairbeat(node1, 'move', 'node1');
        await systemctl(node2, 'stop', 'heartbeat');
        await wipe(node2);
        node2.write('/root/.ssh/authorized_keys', node1.read('/root/.ssh/id_ed25519.pub'));
        await systemctl(node2, 'start', 'ssh');
        assert.match(await pairbeat(node1, 'replace', 'node2', '--yes'), /\bPROTECTED\b/);
        assertPrepared();
      },
      async 'restore prepares the watchdogs of both new hosts'() {
        await rebuildFromBackup(site, {});
        assertPrepared();
        await isProtected(node1);
      },
      async 'remove --all deletes the preparation'() {
        await pairbeat(node1, 'remove', '--all', '--yes');
        await until('the files are gone', () => site.hosts.flatMap(preparationOn).length === 0);
      },
    },
    readme: {
      async 'a freshly installed server signs the certificate over ssh, and then requires one'() {
        await newPair();
        const server = await site.bootThirdHost('nas');
        server.write('/root/.ssh/authorized_keys', node1.read('/root/.ssh/id_ed25519.pub'));
        await systemctl(server, 'start', 'corosync-qnetd', 'ssh');
        const add = (flag: string) =>
          pairbeat(node1, 'add', 'witness', 'qnetd', server.address, ...watchdog, flag, '--json');
        checkAnswer('add witness --dry-run', await add('--dry-run'));
        const { record, unit, dropIn } = watchdogFiles;
        const stored = [record, unit, dropIn, '/var/lib/heartbeat/witness-change.json'];
        const answer = await keepStoredFiles('witness', site.hosts, () => add('--yes'), stored);
        checkAnswer('add witness', answer);
        assert.match(await server.must(['corosync-qnetd-tool', '-s', '-v']), /Required \(client certificate required/);
        assert.equal(JSON.parse(answer).protection, 'PROTECTED');
      },
    },
    haresources: {
      async 'a power cut of the peer only delays the command'() {
        await newPair('--mode', 'haresources');
        await cutPower(node1, [...qnetd.words, ...watchdog], 3, node2);
        await isProtected(node1);
        await isServed();
        assertPrepared();
      },
      async 'etcd replaces qnetd, and nginx keeps running'() {
        const before = nginx();
        // The wiped pair of the first story has left its record under the usual name.
        const answer = await pairbeat(node1, ...etcd.words, '--name', 'second', '--json');
        const { protection, witness } = JSON.parse(answer);
        assert.deepEqual([protection, witness.kind, nginx(), hasRecord(node1)], ['PROTECTED', 'etcd', before, false]);
      },
      async 'witness remove keeps the preparation, and a purge deletes it'() {
        for (const host of site.hosts) await pairbeat(host, 'witness', 'remove', '--local');
        assertPrepared();
        await node2.must(['dpkg', '--purge', 'pairbeat-crm', 'pairbeat']);
        assert.deepEqual(preparationOn(node2), []);
      },
    },
  };
  const named = process.argv.slice(2);
  for (const [title, story] of Object.entries(stories))
    if ((named.length === 0 || named.includes(title)) && !(await reportStory(title, story))) await printState(site);
  return exitCode();
});
