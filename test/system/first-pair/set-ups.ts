/** The cases on ordinary hosts: the new pair, existing files, and the ways to PROTECTED. */
import assert from 'node:assert/strict';
import { waitUntil } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import {
  type Case,
  changesNothing,
  initCommand,
  isRefused,
  settledOwner,
  statusShows,
  succeeds,
  survivesPowerCut,
} from './checks.ts';
import { firstAnswerOf, serviceAddress } from './client.ts';
import { adminPassword, boot, timeoutMs } from './hosts.ts';
import { openTerminal } from './terminal.ts';

export const setUpCases: readonly Case[] = [
  ...['crm', 'haresources'].flatMap((mode): Case[] => [
    [
      `nginx survives a power cut of each host; a dry run and a second run change nothing (${mode})`,
      (site) => newPair(site, mode),
    ],
    [`a fence device that is added later protects the pair (${mode})`, (site) => laterFenceDevice(site, mode)],
    [`--witness protects an address (${mode})`, (site) => withWitness(site, mode)],
  ]),
  ['a witness that is added later protects an address', laterWitness],
  ['a witness can be added with sudo and passwords', witnessWithPasswords],
  ['an existing configuration is kept', existingFiles],
  ['a unit that the peer lacks is named', missingUnit],
];

/** The hosts have no watchdog, so a witness can protect only an address. nginx then runs on both. */
const addressOnly: readonly string[] = ['pairbeat', 'init', 'node2', '--address', serviceAddress, '--yes'];

async function newPair(site: Site, mode: string): Promise<void> {
  const [node1] = site.hosts;
  const command = [...initCommand(), '--mode', mode];
  await changesNothing(site, () => succeeds(site, [...command, '--dry-run']));
  const output = await succeeds(site, command);
  assert.match(output, /outage \d+ ms.*^UNPROTECTED.*^Next:/ms);
  const key = /^1 \S+ (\S+)/m.exec(node1.read('/etc/ha.d/authkeys'))?.[1];
  assert.ok(key !== undefined && !output.includes(key), 'The key is missing, or was printed.');
  // The running daemons write their journals.
  await changesNothing(site, () => succeeds(site, command), ['/etc', '/var/lib/heartbeat/crm/cib.xml']);
  const failed = await survivesPowerCut(site);
  await boot(failed);
  assert.notEqual((await settledOwner(site)).name, failed.name, 'The service has moved back.');
  await survivesPowerCut(site);
}

async function laterFenceDevice(site: Site, mode: string): Promise<void> {
  const [node1] = site.hosts;
  await succeeds(site, [...initCommand(), '--mode', mode, '--no-drill']);
  if (mode === 'crm')
    await succeeds(site, [
      'crm',
      'configure',
      'primitive',
      'strip',
      'stonith:fence_strip',
      'params',
      'pcmk_host_list=node1,node2',
    ]);
  else {
    node1.write('/etc/ha.d/ha.cf', `${node1.read('/etc/ha.d/ha.cf')}stonith_host * fence_strip delay=0\n`);
    await succeeds(site, ['pairbeat', 'push-config', '--yes']);
    await site.both((host) => host.must(['pairbeat', 'reload']));
  }
  await site.both((host) => statusShows(host, /^PROTECTED/m));
  const owner = await settledOwner(site);
  const earlier = site.strip.orders.length;
  owner.freeze();
  await firstAnswerOf(site.peerOf(owner), serviceAddress);
  assert.deepEqual(site.strip.orders[earlier], { order: 'off', target: owner.name, from: site.peerOf(owner).name });
}

let arbiter: Host | undefined;
const [cert, key] = ['/mnt/shared/etcd.pem', '/mnt/shared/etcd.key'];
const certified = ['--ca', cert, '--cert', cert, '--key', key];

async function withEtcd(site: Site, work: (url: string) => Promise<void>): Promise<void> {
  arbiter ??= await site.bootThirdHost('arbiter');
  const host = arbiter;
  const url = `https://${host.address}:2379`;
  await boot(host);
  const subject = ['-subj', '/O=etcd', '-addext', `subjectAltName=IP:${host.address}`];
  await host.must([
    'openssl',
    'req',
    '-x509',
    '-newkey',
    'rsa:2048',
    '-nodes',
    ...subject,
    '-keyout',
    key,
    '-out',
    cert,
  ]);
  await host.must([
    'systemd-run',
    'etcd',
    '--data-dir=/run/etcd',
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
    ...[`--cert-file=${cert}`, `--key-file=${key}`, `--trusted-ca-file=${cert}`, '--client-cert-auth'],
  ]);
  await waitUntil(
    'etcd answers',
    timeoutMs,
    async () =>
      (await host.run(['curl', '-f', '--cacert', cert, '--cert', cert, '--key', key, `${url}/health`])).code === 0,
  );
  await work(url).finally(() => host.powerOff());
}

async function witnessProtects(site: Site): Promise<void> {
  await site.both((host) => statusShows(host, /^PROTECTED/m));
  const [owner, other] = site.hosts.filter((host) => host.hasAddress(serviceAddress));
  assert.ok(owner !== undefined && other === undefined, 'The address is not on exactly one host.');
  owner.freeze();
  await firstAnswerOf(site.peerOf(owner), serviceAddress);
  assert.ok(!owner.hasAddress(serviceAddress), 'The host that hangs still has the address.');
}

function withWitness(site: Site, mode: string): Promise<void> {
  return withEtcd(site, async (url) => {
    const command = [...addressOnly, '--mode', mode, ...certified, '--witness', 'etcd'];
    await isRefused(site, [...command, url.replace('https', 'http')], /has no TLS/);
    await isRefused(site, [...command, url.replace(':2379', ':2378')], /2378/);
    assert.match(await succeeds(site, [...command, url]), /^PROTECTED/m);
    await witnessProtects(site);
  });
}

function laterWitness(site: Site): Promise<void> {
  return withEtcd(site, async (url) => {
    await succeeds(site, [...addressOnly, '--no-drill']);
    await succeeds(site, ['pairbeat', 'witness', 'add', 'etcd', url, ...certified]);
    await witnessProtects(site);
  });
}

function witnessWithPasswords(site: Site): Promise<void> {
  return withEtcd(site, async (url) => {
    const [node1] = site.hosts;
    await succeeds(site, [...addressOnly, '--no-drill']);
    for (const name of ['id_ed25519', 'known_hosts']) node1.remove(`/root/.ssh/${name}`);
    const line = `sudo pairbeat witness add etcd ${url} ${certified.join(' ')} --peer admin@node2`;
    const terminal = await openTerminal(node1, `runuser -u admin -- ${line}`);
    await terminal.answer(/password for admin:/, adminPassword);
    await terminal.answer(/continue connecting/, 'yes');
    await terminal.answer(/admin@node2's password:/, adminPassword);
    await terminal.answer(/Password for sudo/, adminPassword);
    await terminal.succeeds();
    await witnessProtects(site);
  });
}

async function existingFiles(site: Site): Promise<void> {
  for (const host of site.hosts)
    for (const file of ['/etc/ha.d/ha.cf', '/etc/ha.d/haresources', '/var/lib/heartbeat/crm/cib.xml']) {
      host.write(file, 'the text of the administrator\n');
      await isRefused(site, initCommand(), new RegExp(`${host.name} already has a configuration`));
      host.remove(file);
    }
}

async function missingUnit(site: Site): Promise<void> {
  site.hosts[0].write('/etc/systemd/system/shop.service', '[Service]\nExecStart=/bin/sleep infinity\n');
  await isRefused(site, [...initCommand(), '--service', 'shop'], /shop.service does not exist on node2/);
}
