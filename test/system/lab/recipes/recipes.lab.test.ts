/**
 * Tests every directory of docs/recipes with the programs of the Debian packages, under load through the service
 * address.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { bootTimeUs } from '../../../../src/demo/lab/libc.ts';
import type { Machine } from '../../../../src/demo/lab/machine.ts';
import { installPowerSwitch } from '../../../../src/demo/lab/power-switch.ts';
import { installDrbd } from '../drbd.ts';
import { type LabTest, type LabTestContext, labTest } from '../runner.ts';
import { Clients } from './clients.ts';
import { type Cooked, cook } from './recipe.ts';

const url = 'http://192.168.1.100/';
const backends = ['192.168.1.202', '192.168.1.203'];
/** The lab's observer already uses the recipe's other backend address. The backends share port 8080 with the HAProxy test. */
const otherBackend = { '192.168.1.201': '192.168.1.203', ':80 gate': ':8080 gate' };
/** The script that the ldirectord package installs. */
const ldirectordScript = '/etc/ha.d/resource.d/ldirectord';
const nginx = ['/usr/sbin/nginx', '/etc/init.d/nginx'];
/** The lab's hosts have no systemd. */
const initScript = { 'systemd::nginx': 'nginx' };

/** Moves the service from node1 by a handover, and back by a power cut of node2. */
async function moveTwice(context: LabTestContext, { lab, pair, node1, node2 }: Cooked): Promise<void> {
  const clients = await Clients.open(lab.client, url);
  const planned = await clients.during(() => pair.run(node1, 'hb_standby', '--wait'));
  const crash = await clients.during(async () => {
    node2.crash();
  });
  context.note(`switchover: ${planned}; crash: ${crash}`);
  await eventually(
    'everything runs on node1',
    () => pair.status(node1),
    (report) => report?.groups.every(({ holdings }) => holdings['node1'] === 'running') === true,
  );
}

/** Starts nginx outside the cluster, as a boot script would. */
async function startNginx(host: Host): Promise<void> {
  expectEqual((await host.exec(['/etc/init.d/nginx', 'start'])).code, 0, 'exit code of nginx');
}

/** Starts the web servers behind a load balancer. */
async function openBackends(client: Machine): Promise<(address: string) => Promise<void>> {
  const code = `require('node:http').createServer((_, answer) => answer.end('well\\n')).listen(8080, process.argv[1], () => console.log('ready'))`;
  const servers = new Map<string, Awaited<ReturnType<Machine['spawn']>>>();
  for (const address of backends) {
    await client.exec(['ip', 'address', 'add', `${address}/24`, 'dev', 'eth0']);
    const server = await client.spawn([process.execPath, '-e', code, address]);
    await eventually(
      'a web server listens',
      () => server.output(),
      (text) => text.includes('ready'),
    );
    servers.set(address, server);
  }
  return async (address) => {
    servers.get(address)!.kill('SIGKILL');
    await servers.get(address)!.exited;
  };
}

export const recipeTests: readonly LabTest[] = [
  labTest('recipe: address-and-nginx', async (context) => {
    await moveTwice(context, await cook(context, 'address-and-nginx', { needs: nginx, instead: initScript }));
  }),

  labTest('recipe: address-and-nginx, with nginx on both nodes all the time', async (context) => {
    const needs = nginx;
    await moveTwice(
      context,
      await cook(context, 'address-and-nginx', {
        needs,
        instead: { 'eth0 systemd::nginx': 'eth0' },
        prepare: startNginx,
      }),
    );
  }),

  labTest('recipe: haproxy', async (context) => {
    let kill = async (_address: string): Promise<void> => undefined;
    const cooked = await cook(context, 'haproxy', {
      needs: ['haproxy', '/etc/init.d/haproxy'],
      instead: otherBackend,
      async prepare(host, lab) {
        if (host.name === 'node1') kill = await openBackends(lab.client);
      },
    });
    const clients = await Clients.open(cooked.lab.client, url);
    context.note(`a server dies: ${await clients.during(() => kill(backends[0]!))}`);
    await moveTwice(context, cooked);
  }),

  labTest('recipe: source-address', async (context) => {
    const cooked = await cook(context, 'source-address', {
      needs: nginx,
      instead: initScript,
      // The agent adds its routes in addition to the default route.
      prepare: async (host) => {
        await host.exec(['ip', 'route', 'add', 'default', 'via', '192.168.1.250', 'dev', 'eth0']);
      },
    });
    const leavesFrom = async (host: Host): Promise<string | undefined> => {
      const { stdout } = await host.exec(['ip', '-json', 'route', 'get', '203.0.113.9']);
      return (JSON.parse(stdout) as { prefsrc?: string }[])[0]?.prefsrc;
    };
    expectEqual(
      [await leavesFrom(cooked.node1), await leavesFrom(cooked.node2)],
      ['192.168.1.100', '192.168.1.8'],
      'source addresses of both nodes',
    );
    await moveTwice(context, cooked);
  }),

  labTest('recipe: one-address-two-servers', async (context) => {
    const cooked = await cook(context, 'one-address-two-servers', {
      needs: nginx,
      prepare: startNginx,
    });
    await moveTwice(context, cooked);
  }),

  labTest('recipe: lvs', async (context) => {
    let kill = async (_address: string): Promise<void> => undefined;
    const { pair, node1, node2 } = await cook(context, 'lvs', {
      needs: [ldirectordScript],
      instead: otherBackend,
      async prepare(host, lab) {
        host.writeFile('resource.d/ldirectord', readFileSync(ldirectordScript, 'utf8'), 0o755);
        host.writeFile('bin/ipvsadm', ipvsadm, 0o755);
        await host.exec(['mount', '--bind', '/etc/ha.d/bin/ipvsadm', '/usr/sbin/ipvsadm']);
        if (host.name === 'node1') kill = await openBackends(lab.client);
      },
    });
    const serves = (host: Host, servers: readonly string[]): Promise<unknown> =>
      eventually(
        `${host.name} sends clients to ${servers.join(' and ') || 'nobody'}`,
        () => tableOf(host),
        (table) => JSON.stringify(table) === JSON.stringify(servers),
      );
    await serves(node1, backends);
    await kill(backends[0]!);
    await serves(node1, backends.slice(1));
    await pair.run(node1, 'hb_standby', '--wait');
    await serves(node2, backends.slice(1));
    await serves(node1, []);
    context.note('with a stand-in for ipvsadm: the kernel need not have ip_vs');
  }),

  labTest('recipe: drbd', async (context) => {
    const disk = openDisk();
    try {
      const cooked = await cook(context, 'drbd', {
        needs: [...nginx, '/usr/lib/ocf/resource.d/heartbeat/Filesystem', 'modprobe'],
        instead: { '/dev/drbd0': disk.device },
        prepare: async (host) => {
          await installDrbd(host);
          host.writeFile('bin/modprobe', '#!/bin/sh\nexit 0\n', 0o755);
          await host.exec(['mkdir', '-p', '/run/www']);
        },
      });
      await moveTwice(context, cooked);
    } finally {
      disk.close();
    }
  }),

  labTest('recipe: database', async (context) => {
    const needs = ['/etc/init.d/postgresql', '/usr/lib/ocf/resource.d/heartbeat/Filesystem', 'modprobe'];
    const disk = openDisk('/var/lib/postgresql');
    try {
      const cooked = await cook(context, 'database', {
        needs,
        instead: { '/dev/sdb1': disk.device, 'systemd::postgresql@17-main': 'postgresql' },
        extra: ['stonith_host * fence_lab password=secret'],
        async prepare(host, lab) {
          if (host.name === 'node1') installPowerSwitch(lab);
          await host.exec([
            'install',
            '-d',
            '-o',
            'postgres',
            '-g',
            'postgres',
            '/run/postgresql',
            '/var/log/postgresql',
          ]);
        },
      });
      const { pair, node1, node2 } = cooked;
      const ask = async (host: Host, sql: string): Promise<string> => {
        const { stdout, stderr } = await host.exec(['runuser', '-u', 'postgres', '--', 'psql', '-qAt', '-c', sql]);
        return `${stdout}${stderr}`.trim();
      };
      const runsOn = (host: Host): Promise<unknown> =>
        eventually(
          `the database answers on ${host.name}`,
          () => ask(host, 'select 1'),
          (answer) => answer === '1',
        );
      await runsOn(node1);
      await ask(node1, 'create table kept (word text)');
      expectEqual(await ask(node1, "insert into kept values ('committed') returning word"), 'committed', 'the row');
      await eventually(
        'the pair is PROTECTED',
        () => pair.status(node2),
        (report) => report?.protection.state === 'PROTECTED',
      );
      const atUs = node1.crash();
      await runsOn(node2);
      context.note(`crash: the database answers again after ${((bootTimeUs() - atUs) / 1e6).toFixed(1)} s`);
      expectEqual(await ask(node2, 'select word from kept'), 'committed', 'what was committed before the crash');
      node2.crash();
    } finally {
      disk.close();
    }
  }),

  labTest('recipe: stock-agent', async (context) => {
    const needs = ['/usr/sbin/nginx', '/usr/lib/ocf/resource.d/heartbeat/nginx'];
    await moveTwice(context, await cook(context, 'stock-agent', { needs }));
  }),
];

/** Creates a block device that both hosts can use, with the contents of a directory. */
export function openDisk(content?: string): { readonly device: string; close(): void } {
  const file = join('/dev/shm', `pairbeat-disk-${process.pid}`);
  execFileSync('truncate', ['-s', '256M', file]);
  const from = content !== undefined && existsSync(content) ? ['-d', content] : [];
  execFileSync('mkfs.ext4', ['-q', ...from, file]);
  const device = execFileSync('losetup', ['--find', '--show', file], { encoding: 'utf8' }).trim();
  return {
    device,
    close() {
      execFileSync('losetup', ['--detach', device]);
      execFileSync('rm', ['-f', file]);
    },
  };
}

const tableOf = (host: Host): string[] => {
  try {
    const lines = readFileSync(host.path('/run/ipvs'), 'utf8').split('\n').filter(Boolean);
    return lines.map((line) => line.split(':')[0]!).sort();
  } catch {
    return [];
  }
};

/** A fake ipvsadm that keeps one virtual server and its real servers in files. */
const ipvsadm = `#!/bin/sh
table=/run/ipvs
exec 9>$table.lock
flock 9
touch $table
last=
for word; do
  case "$last" in
    -r) real=$word ;;
    -t) virtual=$word ;;
  esac
  last=$word
done
case "$1" in
  -A) echo "$virtual" > $table.virtual ;;
  -a) grep -qx "$real" $table || echo "$real" >> $table ;;
  -d) grep -vx "$real" $table > $table.new; mv $table.new $table ;;
  -D | -C) : > $table; rm -f $table.virtual ;;
  -L*)
    echo "IP Virtual Server version 1.2.1 (size=4096)"
    echo "Prot LocalAddress:Port Scheduler Flags"
    echo "  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn"
    [ -r $table.virtual ] && echo "TCP  $(cat $table.virtual) wrr"
    while read -r real; do echo "  -> $real           Route   1      0          0"; done < $table ;;
esac
exit 0
`;
