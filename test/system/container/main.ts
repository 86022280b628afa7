/** `npm test -- container [PART...]`: builds the image from the tarball, and runs it under podman on two hosts. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { exitCode } from '../../support/results.ts';
import { waitUntil } from '../hosts/commands.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import { podmanPackages } from '../hosts/podman.ts';
import { releaseFiles } from '../hosts/release.ts';
import type { Site } from '../hosts/site.ts';
import { reportRun, reportSteps, type Step } from '../hosts/steps.ts';
import { hasNone, ipv4, ipv6, servedBy, timeoutMs, withoutOverlap } from './addresses.ts';
import {
  addressVariable,
  buildImage,
  compose,
  create,
  image,
  inside,
  key,
  keyMount,
  logOf,
  nodes,
  podman,
  privileges,
  settled,
  statusOf,
} from './containers.ts';

const daemonOf = async (host: Host): Promise<string> => (await inside(host, 'cat', '/run/heartbeat.pid')).trim();

/** A trial begins and ends with a settled pair, and no address may be on both hosts in between. */
const trial = (site: Site, name: string, work: (active: Host, standby: Host) => Promise<unknown>): Step => [
  name,
  async () => {
    const hosts = await settled(site);
    return withoutOverlap(site, () => work(...hosts).then(() => settled(site)));
  },
];

function faults(site: Site): Step[] {
  return [
    trial(site, 'stop hands the addresses over', async (active, standby) => {
      await podman(active, 'stop', '--time=60');
      await servedBy(site, standby);
      assert.equal(await podman(active, 'inspect', '--format={{.State.ExitCode}}'), '0\n');
      assert.doesNotMatch(await statusOf(standby), /systemctl/);
      await podman(active, 'start');
    }),
    trial(site, 'kill leaves no address behind', async (active, standby) => {
      await podman(active, 'kill');
      await servedBy(site, standby);
      assert.match(await active.must(['ip', '-6', 'route', 'show', 'fd00::/64']), /^(?!.*expires).*eth0/);
      await podman(active, 'start');
    }),
    trial(site, 'pause moves the addresses, and unpause does not add them again', async (active, standby) => {
      await podman(active, 'pause');
      await servedBy(site, standby);
      await podman(active, 'unpause');
      await sleep(3000);
    }),
    trial(site, 'heartbeat -R restarts the daemon', async (active) => {
      assert.match(await inside(active, 'heartbeat', '-R'), /the resources kept running/);
    }),
  ];
}

/** The whole host is frozen, because `podman unpause` may take until the takeover. */
const stall = (site: Site): Step =>
  trial(site, 'addresses that expire in a short pause come back', async (active) => {
    active.freeze();
    await waitUntil('the addresses expire', timeoutMs, () => hasNone(active), 10).finally(() => active.thaw());
  });

function withCompose(site: Site): Step[] {
  const server = "require('http').createServer((_, response) => response.end()).listen(80)";
  const serve = (host: Host): Promise<string> => host.must(['systemd-run', '--unit=web', 'node', '-e', server]);
  const up = async (host: Host): Promise<string> => serve(host).then(() => compose(host, 'up', '-d'));
  return [
    ['the Compose file starts a pair', () => site.both(up).then(() => undefined)],
    trial(site, 'both are healthy, serve the page, and log no key', () =>
      site.both(async (host) => {
        await podman(host, 'healthcheck', 'run');
        const get = "fetch('http://127.0.0.1:9664/metrics').then((page) => page.text()).then(console.log)";
        await waitUntil('the page answers', timeoutMs, async () =>
          (await host.run(['node', '-e', get])).stdout.includes('node2'),
        );
        assert(!(await logOf(host)).includes(key));
      }),
    ),
    trial(site, 'a failing check moves the addresses', async (active, standby) => {
      await active.must(['systemctl', 'stop', 'web']);
      await servedBy(site, standby);
      assert.match(await statusOf(active), /check service fails/);
      await serve(active);
    }),
    trial(site, 'down and up recreate the container', async (active, standby) => {
      await compose(active, 'down');
      await servedBy(site, standby);
      await compose(active, 'up', '-d');
    }),
    trial(site, 'the engine restarts a container whose first process is killed', async (active) => {
      const pid = await podman(active, 'inspect', '--format={{.State.Pid}}');
      await active.must(['kill', '-KILL', pid.trim()]);
    }),
    trial(site, 'a hung daemon makes the container unhealthy', async (_active, standby) => {
      const daemon = await daemonOf(standby);
      await podman(standby, 'healthcheck', 'run');
      await inside(standby, 'sh', '-c', 'kill -STOP "$0"', daemon);
      assert.notEqual((await standby.run(['podman', 'healthcheck', 'run', 'pairbeat'])).code, 0);
      await waitUntil('it is replaced', 2 * timeoutMs, async () => (await daemonOf(standby)) !== daemon, 3000);
    }),
  ];
}

function withVariables(site: Site): Step[] {
  const options = [`--env=PAIRBEAT_NODES=${nodes}`, addressVariable];
  return [
    ['two containers start without a volume', () => site.both((host) => create(host, options)).then(() => undefined)],
    ...faults(site),
    stall(site),
    trial(site, 'a container that is killed and recreated is accepted, and can take over', async (active, standby) => {
      await podman(active, 'kill');
      await podman(active, 'rm', '--force');
      await create(active, options);
      await settled(site);
      await podman(standby, 'stop');
      await servedBy(site, active);
      await podman(standby, 'start');
    }),
    trial(site, 'a crashed daemon is restarted, and orphans are reaped', async (active) => {
      const daemon = await daemonOf(active);
      await inside(active, 'sh', '-c', 'kill -KILL "$0"', daemon);
      await waitUntil('another daemon runs', timeoutMs, async () => (await daemonOf(active)) !== daemon);
      const orphan = (await inside(active, 'sh', '-c', 'sleep 1 >/dev/null 2>&1 & echo $!')).trim();
      await waitUntil(
        'the orphan is gone',
        timeoutMs,
        async () => !(await inside(active, 'ls', '/proc')).split('\n').includes(orphan),
      );
    }),
    trial(site, 'one host serves even if the other lists the nodes in reverse', async (_active, standby) => {
      await podman(standby, 'rm', '--force');
      await create(standby, [`--env=PAIRBEAT_NODES=${nodes.split(' ').reverse().join(' ')}`, addressVariable]);
    }),
  ];
}

function inCrmMode(site: Site): Step[] {
  const start = async (): Promise<undefined> => {
    await site.both((host) => {
      const link = `ucast6 eth0 fd00::${site.peerOf(host).number}`;
      host.write('/srv/ha.d/ha.cf', `node node1 node2\n${link}\nkeepalive 300ms\ndeadtime 5\ncrm respawn\n`);
      return create(host, [
        '--uts=host',
        '--read-only',
        '--volume=/srv/ha.d:/etc/ha.d',
        '--volume=cib:/var/lib/heartbeat',
      ]);
    });
    const input = [
      'property stonith-enabled=false',
      'rsc_defaults resource-stickiness=100',
      `primitive v4 IPaddr2 params ip=${ipv4} cidr_netmask=24 nic=eth0`,
      `primitive v6 IPaddr2 params ip=${ipv6} cidr_netmask=64 nic=eth0`,
      'group addresses v4 v6',
      'commit\n',
    ].join('\n');
    const [node1] = site.hosts;
    const isOnline = async (): Promise<boolean> =>
      /Online: \[ node1 node2/.test((await node1.run(['podman', 'exec', 'pairbeat', 'crm_mon', '-1'])).stdout);
    await waitUntil('both nodes are online', timeoutMs, isOnline, 1000);
    await node1.must(['podman', 'exec', '-i', 'pairbeat', 'crm', 'configure'], { input });
  };
  const maintenance = (host: Host, isOn: boolean): Promise<string> =>
    inside(host, 'crm', 'configure', 'property', `maintenance-mode=${isOn}`);
  return [
    ['two read-only containers start with a mounted ha.cf', start],
    ...faults(site),
    stall(site),
    trial(site, 'a kill in maintenance mode leaves no address behind', async (active) => {
      await maintenance(active, true);
      await podman(active, 'kill');
      await waitUntil('the addresses expire', timeoutMs, () => hasNone(active));
      await podman(active, 'start');
      await waitUntil(
        'maintenance ends',
        timeoutMs,
        () =>
          maintenance(active, false).then(
            () => true,
            () => false,
          ),
        1000,
      );
    }),
  ];
}

function mistakes({ hosts: [host] }: Site): Step[] {
  const refused = (name: string, options: readonly string[], code: number, text: RegExp): Step => [
    name,
    async () => {
      const outcome = await host.run([
        'podman',
        'run',
        '--rm',
        '--pull=never',
        `--env=PAIRBEAT_NODES=${nodes}`,
        addressVariable,
        ...options,
        image,
      ]);
      assert.match(outcome.stderr, text);
      assert.equal(outcome.code, code);
      return undefined;
    },
  ];
  const usual = [...privileges, keyMount];
  return [
    refused('no NET_ADMIN', ['--network=host', '--cap-add=NET_RAW', keyMount], 4, /lacks NET_ADMIN\./),
    refused('no NET_RAW', ['--network=host', '--cap-add=NET_ADMIN', keyMount], 4, /lacks NET_RAW\./),
    refused('no host network', ['--network=none', '--cap-add=NET_ADMIN,NET_RAW', keyMount], 6, /--network host/),
    refused('no key', privileges, 6, /pairbeat_key cannot be used: it does not exist/),
    refused('no writable /etc/ha.d', [...usual, '--read-only'], 6, /needs a tmpfs/),
    refused('a wrong web address', [...usual, '--env=PAIRBEAT_WEB=yes'], 6, /PAIRBEAT_WEB cannot be used/),
    refused('a wrong option of the check', [...usual, '--env=PAIRBEAT_CHECK=fall=x /bin/true'], 6, /fall=x/),
  ];
}

const parts: Readonly<Record<string, (site: Site) => Step[]>> = {
  mistakes,
  variables: withVariables,
  crm: inCrmMode,
  compose: withCompose,
};
const named = process.argv.slice(2);
if (named.some((name) => !(name in parts))) {
  console.error(`The parts are: ${Object.keys(parts).join(', ')}.`);
  process.exit(2);
}

await enterHosts(import.meta.url, { packages: podmanPackages, packageFile: releaseFiles().tar }, async (site) => {
  if (!(await reportRun('the image builds', () => buildImage(site)))) return exitCode();
  for (const [part, stepsOf] of Object.entries(parts)) {
    if (named.length > 0 && !named.includes(part)) continue;
    const havePassed = await reportSteps(stepsOf(site).map(([name, run]) => [`${part}: ${name}`, run]));
    if (!havePassed) for (const host of site.hosts) console.log(await logOf(host), await statusOf(host));
    await site.both((host) => podman(host, 'rm', '--force'));
  }
  return exitCode();
});
