/** `npm test -- task-reports web [STORY...]`: `pairbeat add web` and `remove web`, with curl as the client. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { systemctl } from '../units/pair.ts';
import { issue, runStories, settingsOf, type, until } from './alert-and-web-lab.ts';
import { cutPower } from './interrupt.ts';
import { activeHost, isProtected, serviceAddress } from './pair.ts';
import { password, signIn, signInAtBoth } from './web-client.ts';

const adding = (...more: string[]): string[] => [
  'add',
  'web',
  '--password-file',
  '/mnt/shared/password',
  '--yes',
  ...more,
];
const removing = ['remove', 'web', '--yes'];
const unchanged = /"outcome": ?"unchanged"/;

const unitsOf = async (host: Host): Promise<string> =>
  (await host.must([
    'systemctl',
    'show',
    '-p',
    'ActiveState,UnitFileState,DropInPaths',
    'pairbeat-web',
    'pairbeat-serve',
  ])) + (await host.run(['ufw', 'status'])).stdout;
const stateOf = async (site: Site): Promise<unknown> => [await settingsOf(site), await site.both(unitsOf)];

async function isRefused(site: Site, words: readonly string[], code: number, reason: RegExp): Promise<void> {
  const before = await stateOf(site);
  assert.match(await type(site.hosts[0], words, code), reason);
  assert.deepEqual(await stateOf(site), before);
}

async function enableUfw(host: Host): Promise<void> {
  for (const rule of [['694/udp'], ['80/tcp'], ['from', '192.168.122.102']]) await host.must(['ufw', 'allow', ...rule]);
  await host.must(['ufw', '--force', 'enable']);
  await systemctl(host, 'enable', 'ufw');
  await host.syncSetUp();
}

async function survivesCut(site: Site): Promise<void> {
  const [node1] = site.hosts;
  await enableUfw(node1);
  const before = await stateOf(site);
  await cutPower(node1, adding(), 3);
  await Promise.all([signInAtBoth(site), isProtected(node1)]);
  await cutPower(node1, removing, 3).then(() => isProtected(node1));
  assert.deepEqual(await stateOf(site), before);
}

await runStories(
  import.meta.url,
  {
    page: {
      async 'a port that is taken on the peer is refused'(site) {
        const listen = "require('net').createServer().listen(9664)";
        await site.hosts[1].must(['systemd-run', '--unit=squatter', 'node', '-e', listen]);
        await until('the port is taken', () => site.hosts[1].procNet('tcp6').includes(':25C0 '));
        await isRefused(site, adding(), 108, /port 9664 of node2/).finally(() =>
          systemctl(site.hosts[1], 'stop', 'squatter'),
        );
      },
      async 'one command gives a page that a client trusts under each name'(site) {
        const output = await type(site.hosts[0], adding());
        await signInAtBoth(site);
        await signIn(site, serviceAddress);
        await signIn(site, site.hosts[1].address, { name: 'node2' });
        const shown = await run([
          'openssl',
          'x509',
          '-noout',
          '-fingerprint',
          '-sha256',
          '-in',
          join(site.shared, 'trusted.pem'),
        ]);
        assert.ok(output.includes(shown.stdout.trim().split('=')[1]!));
      },
      async 'a visitor gets the verdict, and the metrics need an account'(site) {
        const curl = ['curl', '-sS', '--noproxy', '*', '--cacert', join(site.shared, 'trusted.pem')];
        const get = async (path: string, ...more: string[]): Promise<string> =>
          (await run([...curl, ...more, `https://${serviceAddress}:9664/${path}`])).stdout;
        assert.deepEqual(Object.keys(JSON.parse(await get('api/status'))), ['ageMs', 'summary']);
        assert.match(await get('metrics'), /web-sign-in-needed/);
        assert.match(await get('metrics', '-u', `admin:${password}`), /^pairbeat_up 1/m);
      },
      async 'a second run changes nothing, and a second account restarts nothing'(site) {
        const pids = (): unknown => site.hosts.map((host) => host.processesOf('pairbeat-web.service')[0]?.pid);
        const [state, before] = [await stateOf(site), pids()];
        assert.match(await type(site.hosts[1], adding('--json')), unchanged);
        await type(site.hosts[0], ['add', 'web']);
        assert.deepEqual(await stateOf(site), state);
        await type(site.hosts[1], adding('--user', 'Bob', '--role', 'viewer'));
        await signInAtBoth(site, { user: 'bob' });
        await type(site.hosts[0], [...removing, '--user', 'bob']);
        assert.deepEqual([await stateOf(site), pids()], [state, before]);
      },
      async 'the page answers during and after a power cut of either host'(site) {
        for (const _ of site.hosts) {
          const victim = activeHost(site);
          await victim.powerOff();
          await signIn(site, serviceAddress, {}, 1);
          await victim.powerOn();
          await signIn(site, victim.address);
          await isProtected(victim);
        }
      },
      async "the user's certificate serves on another port, and a wrong one is refused"(site) {
        const own = ['--cert', '/mnt/shared/ha.pem', '--key', '/mnt/shared/ha.key'];
        await isRefused(site, adding(...own), 65, /not valid for .* valid for DNS:ha.example.com/);
        await isRefused(site, adding(...own.with(3, '/mnt/shared/ca.key')), 65, /does not belong/);
        await type(site.hosts[0], adding(...own, '--host', 'ha.example.com', '--port', '8443'));
        await signInAtBoth(site, { name: 'ha.example.com', ca: 'ca.pem', port: 8443 });
        assert.match(await type(site.hosts[1], ['add', 'web', '--json']), unchanged);
        await type(site.hosts[0], ['add', 'web', '--self-signed', '--yes']);
        await signInAtBoth(site, { name: 'ha.example.com', port: 8443 });
      },
      async 'the removal leaves no file and no unit'(site) {
        await type(site.hosts[1], removing);
        assert.doesNotMatch(JSON.stringify(await stateOf(site)), /web|=active|=enabled/);
        assert.match(await type(site.hosts[0], [...removing, '--json']), unchanged);
      },
    },
    past: {
      async 'metrics over HTTP are replaced only on request, and return if the page fails'(site) {
        const [node1, node2] = site.hosts;
        node2.write('/etc/default/heartbeat', 'PAIRBEAT_LISTEN=0.0.0.0:9664\n');
        await systemctl(node2, 'enable', '--now', 'pairbeat-serve');
        await isRefused(site, adding(), 107, /--replace-http/);
        const rule = 'add table ip t; add chain ip t in { type filter hook input priority 0; }; add rule ip t in';
        await node1.must(['nft', `${rule} tcp dport 9664 reject`]);
        await isRefused(site, adding('--replace-http'), 69, /node2 cannot open the web page of node1/).finally(() =>
          node1.must(['nft', 'delete table ip t']),
        );
        await systemctl(node2, 'disable', '--now', 'pairbeat-serve');
      },
      async 'a page that was set up by hand keeps its certificates, port and accounts'(site) {
        for (const host of site.hosts) {
          await issue(site, host.name, `DNS:${host.name}`);
          await host.must(['install', '-m', '600', `/mnt/shared/${host.name}.key`, '/etc/ha.d/web-key.pem']);
          await host.must(['install', '-m', '644', `/mnt/shared/${host.name}.pem`, '/etc/ha.d/web-cert.pem']);
          await host.must(['pairbeat', 'web-user', 'add', 'alice'], { input: `${password}\n` });
          const tls = '--tls-cert /etc/ha.d/web-cert.pem --tls-key /etc/ha.d/web-key.pem';
          host.write('/etc/default/heartbeat', `PAIRBEAT_LISTEN=${host.address}:9443\nPAIRBEAT_WEB_OPTIONS="${tls}"\n`);
          await systemctl(host, 'enable', '--now', 'pairbeat-web');
        }
        await type(site.hosts[0], ['add', 'web', '--yes']);
        await site.both((host) =>
          signIn(site, host.address, { user: 'alice', name: host.name, ca: 'ca.pem', port: 9443 }),
        );
        for (const host of site.hosts) assert.doesNotMatch(host.read('/etc/ha.d/web.env'), /0\.0\.0\.0|--actions/);
        await type(site.hosts[0], removing);
        for (const host of site.hosts) {
          assert.match(host.read('/etc/ha.d/web-key.pem'), /PRIVATE KEY/);
          for (const file of ['ha.d/web-key.pem', 'ha.d/web-cert.pem', 'default/heartbeat'])
            host.remove(`/etc/${file}`);
        }
      },
    },
    firewalls: {
      async 'ufw and firewalld are opened, and closed again'(site) {
        const [node1, node2] = site.hosts;
        const openCluster = async (): Promise<void> => {
          await node2.must(['firewall-offline-cmd', '--add-port=694/udp', '--add-port=80/tcp']);
          await systemctl(node2, 'start', 'firewalld');
        };
        await Promise.all([enableUfw(node1), openCluster()]);
        const rules = async (): Promise<string[]> => [
          await node1.must(['ufw', 'status']),
          await node2.must(['firewall-cmd', '--list-ports']),
          await node2.must(['firewall-cmd', '--permanent', '--list-ports']),
        ];
        const before = await rules();
        await type(node1, adding());
        await signInAtBoth(site);
        for (const listing of await rules()) assert.match(listing, /9664\/tcp/);
        await type(node2, removing);
        assert.deepEqual(await rules(), before);
        await Promise.all([node1.must(['ufw', 'disable']), systemctl(node2, 'stop', 'firewalld')]);
      },
    },
    cut: { 'the command continues after a power cut while the peer changes': survivesCut },
  },
  async (site) => {
    writeFileSync(join(site.shared, 'password'), `${password}\n`);
    await issue(site, 'ha', 'DNS:ha.example.com');
  },
);
