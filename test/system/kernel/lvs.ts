/**
 * The LVS recipe with the kernel's ip_vs and Debian's ldirectord. The two real servers are network namespaces on the
 * client's switch, set up as the recipe describes. Each answers with its own address.
 */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { must } from '../hosts/commands.ts';
import { send } from './client.ts';
import type { Machine } from './machine.ts';
import { type Pair, type Roles, type Suite, serviceAddress, until } from './pair.ts';
import { recipeFile } from './payload.ts';

const realServers = ['192.168.1.201', '192.168.1.202'] as const;
const running = new Map<string, ChildProcess>();
const server = `require('node:http').createServer((_, answer) => answer.end('well ' + process.argv[1])).listen(80)`;

async function connectRealServer(address: string, index: number): Promise<void> {
  const outside = [
    `netns add ${address}`,
    `link add real${index} type veth peer name eth0 netns ${address}`,
    `link set real${index} master sw-eth0 up`,
  ];
  await must(['ip', '-batch', '-'], { input: `${outside.join('\n')}\n` });
  const sysctls = ['net.ipv4.conf.all.arp_ignore=1', 'net.ipv4.conf.all.arp_announce=2'];
  await must(['ip', 'netns', 'exec', address, 'sysctl', '-w', ...sysctls]);
  const inside = [
    'link set lo up',
    'link set eth0 up',
    `address add ${address}/24 dev eth0`,
    `address add ${serviceAddress}/32 dev lo`,
  ];
  await must(['ip', '-netns', address, '-batch', '-'], { input: `${inside.join('\n')}\n` });
}

function startRealServers(): void {
  for (const address of realServers.filter((address) => !running.has(address)))
    running.set(
      address,
      spawn('ip', ['netns', 'exec', address, process.execPath, '-e', server, address], { stdio: 'ignore' }),
    );
}

async function tableOf(director: Machine): Promise<string[]> {
  const table = await director.must('ipvsadm', '-L', '-n');
  return realServers.filter((address) => table.includes(address));
}

/** Waits until the director's table has exactly these servers. Then all of 20 requests must be answered by them. */
async function expectBalancing(director: Machine, servers: readonly string[]): Promise<string> {
  const names = servers.join(' and ');
  await until(`${director.name} lists ${names}`, async () => (await tableOf(director)).join(' and ') === names);
  await until('the service address answers', async () => (await send('GET', '/')) !== undefined);
  const answers: (string | undefined)[] = [];
  while (answers.length < 20) answers.push(await send('GET', '/'));
  assert.deepEqual(new Set(answers), new Set(servers.map((address) => `well ${address}`)));
  return `20 of 20 requests through ${director.name} answered by ${names}`;
}

async function restore(pair: Pair): Promise<Roles> {
  startRealServers();
  await pair.start();
  const roles = await pair.settled();
  await expectBalancing(roles.active, realServers);
  return roles;
}

export const lvsSuite: Suite = {
  name: 'lvs',
  configuration: () => ({
    haCf: ['auto_failback off'],
    files: {
      '/etc/ha.d/haresources': recipeFile('lvs/haresources'),
      '/etc/ha.d/ldirectord.cf': recipeFile('lvs/etc/ha.d/ldirectord.cf'),
    },
  }),
  async prepare() {
    await Promise.all(realServers.map(connectRealServer));
  },
  cases: {
    async 'a dead real server is taken out, and returns'(pair) {
      const { active } = await restore(pair);
      const [dead, alive] = realServers;
      running.get(dead)!.kill('SIGKILL');
      running.delete(dead);
      const result = await expectBalancing(active, [alive]);
      startRealServers();
      await expectBalancing(active, realServers);
      return result;
    },

    async switchover(pair) {
      const { active, standby } = await restore(pair);
      await active.must('hb_standby', '--wait');
      const result = await expectBalancing(standby, realServers);
      assert.deepEqual(await tableOf(active), [], 'the table of the former director');
      return result;
    },

    async 'power cut of the director'(pair) {
      const { active, standby } = await restore(pair);
      await active.powerOff();
      return expectBalancing(standby, realServers);
    },
  },
};
