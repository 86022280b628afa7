/**
 * Tests docs/recipes/redis with the distribution's Redis. A write counts as acknowledged when the
 * replica has it (`WAIT 1`).
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { seedAddress } from '../../../../src/demo/lab/seed.ts';
import type { LabTest } from '../runner.ts';
import { databaseTest, must, recipeFile, usePrivateAgents } from './database-pair.ts';

const password = 'secret4redis';
const client = ['env', `REDISCLI_AUTH=${password}`, 'redis-cli'];

const say = async (host: Host, ...words: readonly string[]): Promise<string> =>
  (await host.exec([...client, ...words])).stdout.trim();

/**
 * Creates the package's directories, private to this host and kept across a power cut, and installs the recipe's file.
 */
async function prepare(host: Host): Promise<void> {
  const data = join(host.storage, 'redis');
  const files = join(host.storage, 'redis-configuration');
  for (const directory of [data, files]) mkdirSync(directory, { recursive: true });
  await must(host, 'sh', '-c', `cp -n /etc/redis/redis.conf ${recipeFile('redis', 'pair.conf')} ${files}`);
  await must(host, 'sh', '-c', `printf '%s ${password}\\n' requirepass masterauth >> ${files}/pair.conf`);
  await must(host, 'install', '-d', '-o', 'redis', data, '/run/redis', '/var/log/redis');
  await usePrivateAgents(host);
  await must(host, 'install', '-D', recipeFile('redis', 'redis'), '/usr/lib/ocf/resource.d/recipe/redis');
  await must(host, 'chown', '-R', 'redis', files);
  await must(host, 'mount', '--bind', data, '/var/lib/redis');
  await must(host, 'mount', '--bind', files, '/etc/redis');
}

async function stateOf(host: Host): Promise<string> {
  const information = await say(host, 'info', 'replication');
  const value = (name: string): string => new RegExp(`^${name}:(.*?)\\r?$`, 'm').exec(information)?.[1] ?? '';
  return value('role') === 'master' ? `primary-${value('connected_slaves')}` : value('master_link_status');
}

/**
 * Sends two commands per number and checks both answers. redis-cli would reconnect in between, and the second answer
 * could come from another server.
 */
const eachAnswered = (commands: string, answers: string): string =>
  `timeout 3 bash -c '
    printf -v cr "\\r"
    exec 3<> /dev/tcp/${seedAddress}/6379 || exit
    printf "AUTH ${password}\\r\\n" >&3 && read -r first <&3 || exit
    for one; do
      printf "${commands}\\r\\n" >&3
      read -r first <&3 && read -r second <&3 || exit
      [ "$first $second" = "${answers.replace(' ', '$cr ')}$cr" ] && echo "$one" || exit
    done' writer $numbers`;

export const redisTests: readonly LabTest[] = [
  databaseTest({
    recipe: 'redis',
    needs: ['/usr/bin/redis-server', '/usr/lib/ocf/resource.d/heartbeat/redis'],
    prepare,
    needsNames: true,
    create: async () => undefined,
    states: async (hosts) => (await Promise.all(hosts.map(stateOf))).join(' '),
    inSync: ['primary-1 up', 'up primary-1'],
    createTable: async () => undefined,
    write: eachAnswered('SADD ledger $one\\r\\nWAIT 1 1000', ':1 :1'),
    writeAlone: eachAnswered('SET last $one\\r\\nPING', '+OK +PONG'),
    read: `${client.join(' ')} smembers ledger`,
  }),
];
