/** In crm mode, nginx runs before `init`. In haresources mode, a user's own unit does not. */
import assert from 'node:assert/strict';
import { connect, type Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import type { Step } from '../hosts/steps.ts';
import { canFailOver, pairbeat, statusOn, systemctl, until } from '../units/pair.ts';

const address = '192.168.122.120';
const broken = '/srv/broken';
const nginxSite = `server { listen 80; location / { if (-f ${broken}) { return 500; } return 200 $hostname; } }\n`;
/** After SIGUSR2, it neither answers nor handles SIGTERM. */
const shop = `process.on('SIGTERM', () => process.exit());
process.on('SIGUSR2', () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0));
require('http').createServer((_, response) =>
  response.writeHead(require('fs').existsSync('${broken}') ? 503 : 200).end(require('os').hostname())).listen(80).maxConnections = 20;
`;

async function server(): Promise<string | undefined> {
  const options = { signal: AbortSignal.timeout(1000), headers: { connection: 'close' } };
  return fetch(`http://${address}/`, options).then(
    (response) => (response.ok ? response.text() : undefined),
    () => undefined,
  );
}

export function stories(site: Site): Record<'crm' | 'haresources', Step[]> {
  const [node1, node2] = site.hosts;
  const init = (...words: string[]): Promise<string> =>
    pairbeat(node1, 'init', 'node2', '--address', address, '--deadtime', '10', '--yes', ...words);
  const filter = (host: Host): Promise<string> =>
    host.must([
      'nft',
      `table ip site { chain input { type filter hook input priority 0; iif != lo ip saddr ${site.peerOf(host).address} tcp dport 80 drop; }; }`,
    ]);
  const recovers = async (host: Host, cause: string): Promise<string> => {
    const beganMs = performance.now();
    await until('the status has the error', async () => new RegExp(`DOWN.*${cause}`).test(await statusOn(node2)));
    await until(`${host.name} serves`, async () => (await server()) === host.name);
    return `served after ${Math.round((performance.now() - beganMs) / 1000)} s`;
  };
  return {
    crm: [
      [
        'init proposes a request, and its drill measures with it',
        async () => {
          await site.both((host) => host.write('/etc/nginx/sites-available/default', nginxSite));
          await systemctl(node1, 'start', 'nginx');
          const output = await init('--service', 'nginx');
          assert.match(output, /request +http:\/\/192.168.122.120\/ monitors nginx.*from\sthe\sother\shost/s);
          assert.match(await pairbeat(node2, 'request'), /nginx.service is monitored with http:/);
          return output;
        },
      ],
      [
        'a stopped nginx is restarted',
        async () => {
          await systemctl(node1, 'kill', '--signal=STOP', 'nginx');
          return recovers(node1, 'there is no answer');
        },
      ],
      [
        'an error on both hosts moves the service twice, and the status recovers by itself',
        async () => {
          await pairbeat(node1, 'cleanup');
          await site.both((host) => host.write(broken, ''));
          await until('node2 has the address', () => node2.hasAddress(address));
          for (const host of site.hosts)
            await until(`${host.name} shows the wait`, async () => /moves in \d+ min/.test(await statusOn(host)));
          assert.match(await statusOn(node1), /DOWN.*the HTTP status is 500/);
          await site.both((host) => host.remove(broken));
          assert.equal(await server(), 'node1');
          await canFailOver(node1);
          return undefined;
        },
      ],
    ],
    haresources: [
      [
        'init finds the port of a unit that was stopped',
        async () => {
          await site.both((host) => {
            host.write('/srv/shop.cjs', shop);
            host.write('/etc/systemd/system/store.service', '[Service]\nExecStart=/usr/bin/env node /srv/shop.cjs\n');
          });
          assert.match(
            await init('--service', 'store', '--mode', 'haresources', '--no-drill'),
            /store.service answers http:/,
          );
          return undefined;
        },
      ],
      [
        'an error on one host moves the service, and counts until a cleanup',
        async () => {
          await delay(3000);
          node1.write(broken, '');
          const result = await recovers(node2, 'the HTTP status is 503');
          await until('the status names node1', async () =>
            /DEGRADED.*moved away from node1.*503/.test(await statusOn(node2)),
          );
          node1.remove(broken);
          await pairbeat(node2, 'cleanup');
          await canFailOver(node2);
          return result;
        },
      ],
      [
        'the passive host refuses a wrong URL, and sets one with a name',
        async () => {
          const wrong = await node1.run(['pairbeat', 'request', 'add', '--url', `http://${address}:81/`]);
          assert.match(wrong.stderr, /fails on node2: the\s+connection\s+is\s+refused/);
          return pairbeat(node1, 'request', 'add', '--url', 'http://shop.example/health');
        },
      ],
      [
        'clients that use up the connections, and keep reconnecting, cause no restart',
        async () => {
          const pid = (): Promise<string> => node2.must(['systemctl', 'show', '--property=MainPID', 'store']);
          const [before, clients] = [await pid(), new Set<Socket>()];
          const hold = (): void => {
            const client = connect(80, address).on('error', () => undefined);
            clients.add(client.resume().once('close', () => clients.delete(client) && hold()));
          };
          for (let count = 0; count < 20; count += 1) hold();
          await until('the clients are dropped', async () =>
            /clients were dropped/.test(node2.read('/var/log/ha-log')),
          );
          for (const client of clients) clients.delete(client.destroy());
          await until('node2 serves', async () => (await server()) === 'node2');
          assert.equal(await pid(), before);
          return undefined;
        },
      ],
      [
        'a hung unit that ignores its stop is killed and restarted',
        async () => {
          await delay(3000);
          await systemctl(node2, 'kill', '--signal=USR2', 'store');
          const result = await recovers(node2, 'shop.example/health');
          assert.match(node2.read('/var/log/ha-log'), /its processes are killed/);
          return result;
        },
      ],
      [
        'without a request, the drill passes two firewalls that exclude the peer, and fails at one',
        async () => {
          await pairbeat(node2, 'request', 'remove');
          await pairbeat(node2, 'cleanup');
          await site.both(filter);
          await canFailOver(node2);
          assert.match(await pairbeat(node1, 'drill', '--yes'), /tested only on node1 itself/);
          await canFailOver(node1);
          await node2.must(['nft', 'delete table ip site']);
          const { code, stdout, stderr } = await node1.run(['pairbeat', 'drill', '--yes']);
          assert.match(
            stderr.replace(/\s+/g, ' '),
            /TCP port 80 after its move to node1: from node2, there is no answer/,
          );
          assert.equal(code, 1, stdout);
          await until('node2 serves again', async () => (await server()) === 'node2');
          return undefined;
        },
      ],
    ],
  };
}
