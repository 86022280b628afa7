/**
 * Lab tests of ping nodes, ipfail and dopd on a real network, in which nodes lose their connection to a host that
 * answers pings.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { Pair } from '../../../src/demo/lab/pair.ts';
import { cib, homeOf, writeCib } from './crm.lab.test.ts';
import { drbdCalls, installDrbd, setDrbdConnected } from './drbd.ts';
import { type LabTest, labTest } from './runner.ts';
import { ms, openScene, quickTimers, type SceneOptions } from './scene.ts';

/** The lab's client answers pings. The ping nodes of the seed configuration are unreachable in the lab. */
const gateway = '192.168.1.200';
const deadpingMs = 500;
const keepaliveMs = 100;

/** The path from the built test to the script in the package's example configuration. */
const ownDrbddisk = join(import.meta.dirname, '../../../../ha.d/resource.d/drbddisk');

const withIpfail = (deadMs: number): SceneOptions => ({
  links: ['bcast eth0', 'bcast eth1'],
  extra: [`deadping ${deadMs}ms`, `ping ${gateway}`, 'respawn root /usr/lib/heartbeat/ipfail'],
  keepaliveMs,
});

export const pingTests: readonly LabTest[] = [
  labTest(
    'ipfail: the resources move when the owner loses the service network, and fail back when it returns',
    async (context) => {
      const { lab, pair, node1, node2, probe, doubleOwnerMs } = await openScene(context, withIpfail(deadpingMs));
      await eventually(
        'both nodes reach the gateway',
        () => pair.status(node1),
        (status) => status?.nodes.every((node) => node.livePingNodes === 1) === true,
      );
      // Deadping counts from the last reply, which is older than one keepalive if the daemon sent its ping late.
      const askedUs = lab.nowUs();
      const heard = (await pair.status(node1))?.pingNodes?.find((node) => node.name === gateway);
      const heardUs = askedUs - heard!.lastHeardMs! * 1000;
      const cutUs = await node1.cut({ device: 'eth0' });
      await probe.steady({ owner: 'node2' });
      const outage = await probe.outage(cutUs);
      context.note(`moved after ${ms(outage.ms)} (deadping ${deadpingMs} ms, keepalive ${keepaliveMs} ms)`);
      expectTrue(
        outage.toUs - heardUs >= (deadpingMs + 2 * keepaliveMs) * 1000,
        'not before deadping and two keepalives',
        outage,
        heardUs,
      );
      await eventually('the web server follows', () => pair.httpdRuns(node2) && !pair.httpdRuns(node1), Boolean);
      const report = await pair.status(node1);
      expectEqual(report?.pingNodes?.find((node) => node.name === gateway)?.status, 'dead', 'the gateway, by node1');
      expectEqual((await pair.run(node1, 'cl_status', 'nodestatus', gateway)).stdout, 'dead\n', 'cl_status nodestatus');

      const healedUs = await node1.heal({ device: 'eth0' });
      await probe.steady({ owner: 'node1' });
      const back = await probe.move(healedUs);
      context.note(`home ${ms((back!.toUs - healedUs) / 1000)} after the cable was back, gap ${ms(back!.ms)}`);
      expectTrue(
        back!.toUs - healedUs >= deadpingMs * 1000,
        'home only after the view has been good for deadping',
        back,
      );
      expectEqual(await doubleOwnerMs(), 0, 'two owners');
    },
  ),

  labTest('a dead port that only receives: the address moves to the node that reaches the gateway', async (context) => {
    const options: SceneOptions = { links: ['bcast eth0', 'bcast eth1'], keepaliveMs };
    const { node1, node2, probe, doubleOwnerMs } = await openScene(context, options);
    for (const host of [node1, node2]) await host.exec(['ip', 'route', 'add', '10.77.0.0/16', 'via', gateway]);
    await node1.cut({ device: 'eth0', direction: 'out' });
    await probe.steady({ owner: 'node2' });
    await node1.heal({ device: 'eth0' });
    await probe.steady({ owner: 'node1' });
    expectEqual(await doubleOwnerMs(), 0, 'two owners');
  }),

  labTest('a dead port in crm mode: an address that a commit has just added moves too', async (context) => {
    const links = ['bcast eth0', 'bcast eth1'];
    const scene = await openScene(context, { start: false, links, extra: ['crm respawn'] });
    const { pair, node1, node2, probe } = scene;
    const [group = ''] = /<group[\s\S]*<\/group>/.exec(cib()) ?? [];
    for (const host of [node1, node2]) {
      await host.exec(['ip', 'route', 'add', '10.77.0.0/16', 'via', gateway]);
      writeCib(host, cib().replace(group, ''));
      host.writeFile('authkeys', 'auth 1\n1 sha256 only-for-the-hosts-of-this-test-0123456789\n', 0o600);
    }
    await pair.startBoth();
    await pair.settled();
    const { stderr } = await pair.run(node1, 'cibadmin', '--create', '--scope', 'resources', '--xml-text', group);
    context.note(stderr || 'committed');
    const { home, other } = await homeOf(scene);
    await home.cut({ device: 'eth0' });
    await probe.steady({ owner: other.name });
    expectEqual(await scene.doubleOwnerMs(), 0, 'two owners');
  }),

  labTest('an unplugged service cable: the address moves without any ping node, and fails back', async (context) => {
    const options: SceneOptions = { links: ['bcast eth0', 'bcast eth1'], keepaliveMs };
    const { pair, node1, node2, probe, doubleOwnerMs } = await openScene(context, options);
    await node1.plug('eth0', false);
    await probe.steady({ owner: 'node2' });
    await eventually('the web server comes along', () => pair.httpdRuns(node2) && !pair.httpdRuns(node1), Boolean);
    await node1.plug('eth0', true);
    await probe.steady({ owner: 'node1' });
    await eventually('and goes home', () => pair.httpdRuns(node1) && !pair.httpdRuns(node2), Boolean);
    expectEqual(await doubleOwnerMs(), 0, 'two owners');
  }),

  labTest('ipfail: both nodes lose the gateway: nothing moves', async (context) => {
    // The nodes detect the loss up to one keepalive apart, and ipfail waits for two, which leaves one for a late
    // daemon.
    const timers = { keepaliveMs: 500, deadtimeMs: 5000 };
    const scene = await openScene(context, { ...withIpfail(3 * timers.keepaliveMs), ...timers, start: false });
    const { lab, pair, node1, node2, probe, doubleOwnerMs } = scene;
    // node2 may use ping sockets, and node1 must use a raw socket.
    await node2.exec(['sysctl', '-qw', 'net.ipv4.ping_group_range=0 0']);
    await pair.startBoth();
    await probe.steady({ owner: 'node1' });
    await pair.settled();
    await eventually(
      'both nodes reach the gateway',
      () => pair.status(node1),
      (status) => status?.nodes.every((node) => node.livePingNodes === 1) === true,
    );
    expectEqual(await socketsOf(node1), { ping: 0, raw: 1 }, 'sockets for pings on node1');
    expectEqual(await socketsOf(node2), { ping: 1, raw: 0 }, 'sockets for pings on node2');
    const atUs = lab.nowUs();
    // The gateway ignores pings, but the network works.
    await lab.client.exec(['sysctl', '-qw', 'net.ipv4.icmp_echo_ignore_all=1']);
    await eventually(
      'node1 sees that both reach nobody',
      () => pair.status(node1),
      (status) => status?.nodes.every((node) => node.livePingNodes === 0) === true,
    );
    await sleep(3 * timers.keepaliveMs);
    expectEqual(
      (await probe.owners(atUs)).map((spell) => spell.owner),
      ['node1'],
      'owners since',
    );
    expectEqual(
      pair.httpdActions(node1).map((action) => action.action),
      ['start'],
      'what the web server was asked',
    );
    expectEqual(await doubleOwnerMs(), 0, 'two owners');
  }),

  labTest("dopd and drbddisk: the node that continues alone marks the peer's copy outdated", async (context) => {
    const lab = await context.lab();
    const pair = new Pair(lab, {
      ...quickTimers,
      extra: ['respawn root /usr/lib/heartbeat/dopd'],
      haresources: 'node1 drbddisk::data0 192.168.1.100/24/eth0\n',
    });
    const [node1, node2] = [lab.host('node1'), lab.host('node2')];
    for (const host of lab.hosts) {
      await installDrbd(host);
      host.writeFile('resource.d/drbddisk', readFileSync(ownDrbddisk, 'utf8'), 0o755);
    }
    await pair.startBoth();
    const outdater = (host: Host, peer: string, resource: string) =>
      pair.run(host, 'drbd-peer-outdater', '-r', resource, '-p', peer, '-t', '5').then(({ code }) => code);
    await eventually(
      'node1 runs the group',
      () => pair.status(node1),
      (report) => report?.groups[0]?.holdings['node1'] === 'running',
    );
    expectEqual(drbdCalls(node1), ['primary data0'], 'node1 owns the group: drbdadm there');
    expectEqual(await outdater(node1, 'node2', 'data0'), 4, 'node2 is secondary: outdated');
    expectEqual(drbdCalls(node2), ['outdate data0'], 'drbdadm on node2');
    expectEqual(await outdater(node2, 'node1', 'data0'), 6, 'node1 is primary: it stays as it is');
    expectEqual(await outdater(node1, 'node2', 'data0;reboot'), 20, 'a name that cannot be one');
    expectEqual(await outdater(node1, 'nobody', 'data0'), 5, 'a node that is not of this pair');

    await setDrbdConnected(node2, true);
    const delayed = pair.run(node1, 'drbd-peer-outdater', '-r', 'data1', '-p', 'node2', '-t', '60');
    await eventually(
      'node2 repeats the command while it has no effect',
      async () => drbdCalls(node2).filter((call) => call === 'outdate data1'),
      (calls) => calls.length > 1,
    );
    await setDrbdConnected(node2, false);
    expectEqual((await delayed).code, 4, 'node2 has noticed the broken link: outdated');

    expectEqual((await pair.run(node1, 'hb_standby', '--wait')).code, 0, 'hb_standby');
    expectEqual(drbdCalls(node1).at(-1), 'secondary data0', 'node1 gives the group away');
    expectEqual(drbdCalls(node2).at(-1), 'primary data0', 'node2 takes it');
    node1.crash();
    expectEqual(await outdater(node2, 'node1', 'data0'), 5, 'node1 is off');
  }),
];

/** Returns the ICMP sockets of a host, as its kernel lists them. */
async function socketsOf(host: Host): Promise<{ readonly ping: number; readonly raw: number }> {
  const count = async (file: string): Promise<number> => {
    const { stdout } = await host.exec(['cat', file]);
    return stdout.trim().split('\n').length - 1;
  };
  return { ping: await count('/proc/net/icmp'), raw: await count('/proc/net/raw') };
}
