/**
 * Lab tests of IPsrcaddr, which check the source address that servers see. The client machine acts as a local server, a
 * server behind a second device, and a router to a remote server. The observer is a second router to that server.
 */
import { fileURLToPath } from 'node:url';
import { eventually, expectEqual, expectTrue } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import type { Lab } from '../../../../src/demo/lab/lab.ts';
import type { Machine } from '../../../../src/demo/lab/machine.ts';
import type { LabProcess } from '../../../../src/demo/lab/processes.ts';
import { type LabTest, labTest } from '../runner.ts';
import { openScene } from '../scene.ts';
import { Hand } from './address-client.ts';

const main = fileURLToPath(new URL('./source-main.js', import.meta.url));
const local = '192.168.1.200';
const remote = '203.0.113.9';
const second = '10.0.9.200';
const local6 = 'fd00:1::200';
const remote6 = '2001:db8:9::9';
const servers = [local, remote, second, local6, remote6] as const;

const client = {
  eth0: ['192.168.1.200/24', '192.168.1.254/24', 'fd00:1::200/64', 'fd00:1::254/64'],
  eth1: ['10.0.9.200/24'],
};
const own: Readonly<Record<string, readonly [string, string, string]>> = {
  node1: ['192.168.1.6', '10.0.9.103', 'fd00:1::6'],
  node2: ['192.168.1.8', '10.0.9.121', 'fd00:1::8'],
};
const service = ['192.168.1.100', 'fd00:1::100'] as const;

async function ip(machine: Machine, ...lines: readonly string[]): Promise<void> {
  const done = await machine.exec(['ip', '-batch', '-'], { input: `${lines.join('\n')}\n` });
  expectEqual([done.code, done.stderr], [0, ''], `${machine.name}: ip ${lines.join('; ')}`);
}

/** Sets up the routers, servers and default routes. */
async function prepare(lab: Lab): Promise<void> {
  await ip(lab.client, `address add ${remote}/32 dev lo`, `address add ${remote6}/128 dev lo nodad`);
  await ip(lab.observer, 'address add 192.168.1.253/24 dev eth0', `address add ${remote}/32 dev lo`);
  for (const host of lab.hosts)
    await ip(host, 'route add default via 192.168.1.254 dev eth0', 'route add ::/0 via fd00:1::254 dev eth0');
  for (const machine of [lab.client, lab.observer]) {
    const server = await machine.spawn([process.execPath, main, 'serve']);
    await eventually(
      'the servers listen',
      () => server.output(),
      (text) => text.includes('ready'),
    );
  }
}

/** Returns, for each server, the source addresses that it saw for a connection and a datagram. */
async function seenFrom(host: Machine, ...asked: readonly string[]): Promise<Record<string, [string, string]>> {
  const { stdout } = await host.exec([process.execPath, main, 'ask', ...asked]);
  return JSON.parse(stdout);
}

const seen = (...pairs: readonly (readonly [string, string])[]): Record<string, string[]> =>
  Object.fromEntries(pairs.map(([server, address]) => [server, [address, address]]));

/**
 * Returns all routes of both families, sorted. It omits lifetimes, and link-local routes, which appear only after
 * duplicate address detection.
 */
async function routesOf(host: Machine): Promise<readonly string[]> {
  const tables = await Promise.all(
    ['-4', '-6'].map((version) => host.exec(['ip', version, 'route', 'show', 'table', 'all'])),
  );
  const rows = tables.flatMap(({ stdout }) => stdout.replace(/ expires \S+/g, '').split('\n'));
  return rows.filter((row) => !row.startsWith('local fe80:')).sort();
}

const expectActive = async (host: Host): Promise<void> => {
  const [, device] = own[host.name]!;
  expectEqual(
    await seenFrom(host, ...servers),
    seen([local, service[0]], [remote, service[0]], [second, device], [local6, service[1]], [remote6, service[1]]),
    `what servers see of ${host.name}, which is active`,
  );
};

const expectPassive = async (host: Host): Promise<void> => {
  const [address, device, address6] = own[host.name]!;
  expectEqual(
    await seenFrom(host, ...servers),
    seen([local, address], [remote, address], [second, device], [local6, address6], [remote6, address6]),
    `what servers see of ${host.name}, which is passive`,
  );
};

export const sourceAddressTests: readonly LabTest[] = [
  labTest(
    'IPsrcaddr: servers see the service address of whichever node is active, and the routes are as before afterwards',
    async (context) => {
      const line = `node1 ${service[0]}/24/eth0 IPsrcaddr::${service[0]} IPv6addr::${service[1]}/64/eth0 IPsrcaddr::${service[1]}\n`;
      const scene = await openScene(context, {
        start: false,
        lab: { client },
        links: ['ucast eth1 10.0.9.103', 'ucast eth1 10.0.9.121'],
        haresources: line,
      });
      const { lab, pair, node1, node2, probe } = scene;
      await prepare(lab);
      const before = [await routesOf(node1), await routesOf(node2)];
      const held = await node1.spawn([process.execPath, main, 'hold', remote]);
      await eventually(
        'a connection from before',
        () => held.output(),
        (text) => text.includes('192.168.1.6'),
      );
      await pair.startBoth();
      await probe.steady({ owner: 'node1' });
      // The first address answers before the rest of its group has started.
      await pair.settled();
      await expectActive(node1);
      await expectPassive(node2);
      // These are the peer and a ping node of ha.cf.
      for (const spared of ['192.168.1.8', '192.168.12.237'])
        await eventually(
          `the cluster speaks to ${spared} from the node's own address`,
          async () => (await node1.exec(['ip', 'route', 'get', spared])).stdout,
          (text) => text.includes('src 192.168.1.6'),
        );
      expectEqual((await pair.run(node1, 'hb_standby')).code, 0, 'exit code of hb_standby');
      await probe.steady({ owner: 'node2' });
      await pair.settled();
      await expectActive(node2);
      await expectPassive(node1);
      await expectGoesOn(held, '192.168.1.6');
      expectEqual(await pair.stop(node1), 0, 'exit code of the daemon of node1');
      expectEqual(await pair.stop(node2), 0, 'exit code of the daemon of node2');
      expectEqual([await routesOf(node1), await routesOf(node2)], before, 'the routes of both nodes');
    },
  ),

  labTest(
    'IPsrcaddr follows a new gateway, a device that went down and up, and an address that was removed and added',
    async (context) => {
      const lab = await context.lab({ client });
      await prepare(lab);
      const node1 = lab.host('node1');
      const before = await routesOf(node1);
      const hand = await Hand.open(node1);
      const order = async (action: 'start' | 'stop' | 'status', type: string, address: string) =>
        (await hand.order({ do: action, type, address })).result?.outcome;
      const addresses = [`${service[0]}/24/eth0`, `${service[1]}/64/eth0`] as const;
      for (const [at, word] of addresses.entries()) {
        expectEqual(await order('status', 'IPsrcaddr', service[at]!), 'not-running', 'status before');
        expectEqual(await order('start', 'IPaddr', word), 'done', 'start of the address');
        expectEqual(await order('start', 'IPsrcaddr', service[at]!), 'done', 'start of IPsrcaddr');
        expectEqual(await order('start', 'IPsrcaddr', service[at]!), 'done', 'start of what runs');
      }
      const leavesFromService = (): Promise<unknown> =>
        eventually(
          'servers see the service address again',
          () => seenFrom(node1, ...servers),
          (answer) =>
            JSON.stringify(answer) ===
            JSON.stringify(
              seen(
                [local, service[0]],
                [remote, service[0]],
                [second, '10.0.9.103'],
                [local6, service[1]],
                [remote6, service[1]],
              ),
            ),
        );
      await leavesFromService();

      await ip(node1, 'route replace default via 192.168.1.253 dev eth0');
      await eventually(
        'the own routes go through the new gateway',
        async () => (await node1.exec(['ip', 'route', 'get', remote])).stdout,
        (text) => text.includes('via 192.168.1.253') && text.includes(`src ${service[0]}`),
      );
      await leavesFromService();

      await ip(node1, 'link set eth0 down', 'link set eth0 up');
      // The kernel drops the default routes and the IPv6 address, so restore them as a network manager would.
      await ip(
        node1,
        'address replace fd00:1::6/64 dev eth0 nodad',
        `address replace ${service[1]}/64 dev eth0 nodad`,
        'route replace default via 192.168.1.254 dev eth0',
        'route replace ::/0 via fd00:1::254 dev eth0',
      );
      await leavesFromService();
      for (const address of service) expectEqual(await order('status', 'IPsrcaddr', address), 'running', 'status');

      await ip(node1, `address delete ${service[0]}/24 dev eth0`, `address delete ${service[1]}/64 dev eth0`);
      await eventually(
        'without the service address the node uses its own',
        () => seenFrom(node1, local, remote, local6, remote6),
        (answer) =>
          JSON.stringify(answer) ===
          JSON.stringify(
            seen([local, '192.168.1.6'], [remote, '192.168.1.6'], [local6, 'fd00:1::6'], [remote6, 'fd00:1::6']),
          ),
      );
      for (const address of service) expectEqual(await order('status', 'IPsrcaddr', address), 'not-running', 'status');
      for (const word of addresses) expectEqual(await order('start', 'IPaddr', word), 'done', 'the address is back');
      await leavesFromService();

      for (const [at, word] of addresses.entries()) {
        expectEqual(await order('stop', 'IPsrcaddr', service[at]!), 'done', 'stop of IPsrcaddr');
        expectEqual(await order('stop', 'IPsrcaddr', service[at]!), 'done', 'stop of what is stopped');
        expectEqual(await order('stop', 'IPaddr', word), 'done', 'stop of the address');
      }
      expectEqual(await routesOf(node1), before, 'the routes');
      await hand.close();
    },
  ),
];

async function expectGoesOn(held: LabProcess, address: string): Promise<void> {
  const answers = () =>
    held
      .output()
      .split('\n')
      .filter((line) => line === address).length;
  const before = answers();
  await eventually('the connection from before goes on', answers, (count) => count > before + 3);
  expectTrue(!held.output().includes('lost'), 'it was never lost');
}
