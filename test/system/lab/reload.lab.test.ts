/** Lab tests of configuration reloads on a running pair, which must interrupt nothing needlessly. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { currentLabMode } from '../../../src/demo/lab/enter.ts';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { seedAddress, seedConfiguration } from '../../../src/demo/lab/seed.ts';
import { readScheduling } from '../../../src/io/system/scheduling.ts';
import { watchRemovals } from './address-watch.ts';
import { type LabTest, labTest } from './runner.ts';
import { ms, openScene, quickTimers, type Scene } from './scene.ts';

const second = '192.168.1.101';
const line = (...resources: readonly string[]): string => `node1 ${resources.join(' ')}\n`;
const first = `IPaddr::${seedAddress}/24/eth0`;

export const reloadTests: readonly LabTest[] = [
  labTest('reload: an address is added and removed on a running pair, and the rest is not touched', async (context) => {
    const scene = await openScene(context);
    const { lab, pair, node1, node2, probe } = scene;
    const actions = pair.httpdActions(node1).length;
    const added = await lab.probe(second);
    node1.writeFile('haresources', line(first, `${second}/24/eth0`, 'httpd'));
    const plan = await pair.run(node1, 'pairbeat', 'reload', '--dry-run');
    expectTrue(plan.stdout.includes(`starts ${second}/24/eth0`), 'the plan says what would be started', plan);
    const beforeUs = lab.nowUs();
    await reload(scene, node1);
    await added.steady({ owner: 'node1' });
    const tookMs = ((await added.owners(beforeUs)).at(0)!.fromUs - beforeUs) / 1000;
    context.note(`answers ${ms(tookMs)} after "heartbeat -r" was typed`);
    node2.writeFile('haresources', line(first, `${second}/24/eth0`, 'httpd'));
    await reload(scene, node2);
    await pair.settled();
    expectEqual(pair.httpdActions(node1).slice(actions), [], 'what was done to the web server to add the address');

    // The address now belongs to the group, so the peer takes over both.
    expectEqual((await pair.run(node1, 'hb_standby')).code, 0, 'exit code of hb_standby');
    await added.steady({ owner: 'node2' });
    // The web server starts after the address, and a starting group cannot be handed over.
    await pair.settled();
    expectEqual((await pair.run(node2, 'hb_standby')).code, 0, 'exit code of hb_standby back');
    await added.steady({ owner: 'node1' });
    await probe.steady({ owner: 'node1' });
    await pair.settled();
    const movedUs = lab.nowUs();
    const [removed, secondRemoved] = [await watchRemovals(node1), await watchRemovals(node1, second)];
    for (const host of [node2, node1]) {
      host.writeFile('haresources', line(first, 'httpd'));
      await reload(scene, host);
    }
    await eventually(
      'the address is gone',
      async () => (await added.owners(lab.nowUs() - 100_000)).length,
      (owners) => owners === 0,
    );
    await eventually('the kernel has told of it', secondRemoved, (lines) => lines.length === 1);
    expectEqual(removed(), [], 'removals of the first address while the second goes');
    const touched = pair
      .httpdActions(node1)
      .slice(actions)
      .filter(({ atUs: us }) => us > movedUs);
    expectEqual(touched, [], 'what was done to the web server by the reloads');
    expectEqual(await scene.doubleOwnerMs(), 0, 'two owners');
    await expectNoNodeDeclaredDead(scene);
  }),

  labTest(
    'reload: nothing starts after a resource that fails to start, and running resources keep running',
    async (context) => {
      const scene = await openScene(context);
      const { lab, pair, node1, node2, probe } = scene;
      for (const host of [node1, node2]) {
        host.writeFile('resource.d/store', '#!/bin/sh\n[ "$1" = start ] && exit 1; echo stopped; exit 0\n', 0o755);
        host.writeFile('resource.d/db', '#!/bin/sh\necho "$1" >> /var/log/db-actions; echo stopped\n', 0o755);
      }
      const actions = pair.httpdActions(node1).length;
      const atUs = lab.nowUs();
      for (const host of [node2, node1]) {
        host.writeFile('haresources', line(first, 'httpd', 'store', 'db'));
        await reload(scene, host);
      }
      await eventually(
        'the alarm names the file system',
        async () => (await pair.status(node1))?.alarms.find(({ code }) => code === 'resource-left-out')?.text ?? '',
        (text) => text.includes('store'),
      );
      await pair.settled();
      for (const host of [node1, node2]) {
        const log = host.path('/var/log/db-actions');
        const done = existsSync(log) ? readFileSync(log, 'utf8').split('\n') : [];
        expectTrue(!done.includes('start'), `the database was not started on ${host.name}`, done);
      }
      expectEqual(pair.httpdActions(node1).length, actions, 'actions of the web server');
      const owners = new Set((await probe.owners(atUs)).map(({ owner }) => owner));
      expectEqual([...owners], ['node1'], 'who answered for the address');

      // A service that is not installed is refused, and the running resources keep running.
      node1.writeFile('haresources', line(first, 'htpd'));
      const refused = await pair.run(node1, 'pairbeat', 'reload');
      expectEqual(refused.code, 6, `exit code of a reload with a typing mistake (${refused.stderr})`);
      expectTrue(pair.httpdRuns(node1), 'the web server runs');
      expectEqual(pair.httpdActions(node1).length, actions, 'actions of the web server');
    },
  ),

  labTest(
    'reload: timing and links change without a node being declared dead, and an invalid file changes nothing',
    async (context) => {
      const scene = await openScene(context, {
        links: ['bcast eth0', 'ucast eth1 10.0.9.103', 'ucast eth1 10.0.9.121'],
      });
      const { pair, node1, node2 } = scene;
      const removed = await watchRemovals(node1);
      for (const host of [node1, node2]) {
        host.writeConfiguration(
          seedConfiguration({
            ...quickTimers,
            deadtimeMs: 4000,
            links: ['bcast eth0', 'bcast eth1'],
            extra: ['debug 1'],
          }),
        );
        await reload(scene, host);
      }
      await eventually(
        'both nodes see both links up, and each other with the new deadtime',
        async () => (await pair.status(node1))?.nodes.find(({ name }) => name === 'node2'),
        (node) => node?.deadtimeMs === 4000 && node.links.length === 2 && node.links.every(({ up }) => up),
      );
      const before = await pair.status(node1);
      node1.writeFile('ha.cf', `${seedConfiguration(quickTimers).haCf}deadtime 10 ms\n`);
      const refused = await pair.run(node1, 'heartbeat', '-r');
      expectEqual(refused.code, 6, 'exit code of a reload with a bad file');
      expectTrue(refused.stderr.includes('^'), 'the error is shown with a caret', refused.stderr);
      expectEqual((await pair.run(node1, 'pairbeat', 'reload')).code, 6, 'exit code of pairbeat reload');
      expectEqual(
        (await pair.status(node1))?.configuration,
        before?.configuration,
        'what holds after a refused reload',
      );
      await eventually(
        'the error is in the log',
        () => logOf(node1),
        (log) => /ERROR: .*deadtime 10 ms/.test(log),
      );
      node1.writeConfiguration({
        ...seedConfiguration({
          ...quickTimers,
          deadtimeMs: 4000,
          links: ['bcast eth0', 'bcast eth1'],
          extra: ['debug 1'],
        }),
        haresources: '# cut short\n',
      });
      const emptied = await pair.run(node1, 'pairbeat', 'reload');
      expectEqual(emptied.code, 107, `exit code of a reload that would stop everything (${emptied.stderr})`);
      expectEqual((await pair.status(node1))?.groups.length, 1, 'groups after an empty haresources was refused');
      expectEqual(removed(), [], 'removals of the address while times and links change');
      expectEqual(await scene.doubleOwnerMs(), 0, 'two owners');
      await expectNoNodeDeclaredDead(scene);
    },
  ),

  labTest('heartbeat -R: the daemon is replaced without an interruption', async (context) => {
    const scene = await openScene(context);
    const { lab, pair, node1, node2, probe } = scene;
    const actions = pair.httpdActions(node1).length;
    const generation = (await pair.status(node1))!.generation;
    const atUs = lab.nowUs();
    const removed = await watchRemovals(node1);
    const done = await pair.run(node1, 'heartbeat', '-R');
    expectEqual(done.code, 0, `exit code of heartbeat -R (${done.stderr})`);
    context.note(`took ${ms((lab.nowUs() - atUs) / 1000)}`);
    await pair.settled();
    expectTrue((await pair.status(node1))!.generation > generation, 'it is a new incarnation');
    await eventually(
      'node2 counts by the configured deadtime again',
      async () => (await pair.status(node2))?.nodes.find(({ name }) => name === 'node1')?.deadtimeMs,
      (deadtimeMs) => deadtimeMs === quickTimers.deadtimeMs,
    );
    await sleep(3 * quickTimers.deadtimeMs);
    const outage = await probe.outage(atUs);
    context.note(`longest gap of the client ${ms(outage.ms)}`);
    expectEqual(removed(), [], 'removals of the address while the daemon restarts');
    expectEqual(pair.httpdActions(node1).length, actions, 'actions of the web server');
    expectTrue(!pair.httpdRuns(node2), 'node2 has taken nothing');
    expectEqual(await scene.doubleOwnerMs(), 0, 'two owners');
  }),

  labTest('heartbeat -R applies realtime and rtprio to the agent host that keeps running', async (context) => {
    if (currentLabMode() !== 'root') context.skip('real-time priority needs root');
    const timers = { keepaliveMs: 200, deadtimeMs: 10_000 };
    const { pair, node1 } = await openScene(context, timers);
    const hostPid = await pair.agentHostPid(node1);
    for (const [setting, expected] of [
      ['realtime off', undefined],
      ['rtprio 5', 6],
    ] as const) {
      node1.writeFile('ha.cf', `${seedConfiguration(timers).haCf}${setting}\n`);
      const done = await pair.run(node1, 'heartbeat', '-R');
      expectEqual(done.code, 0, `exit code of heartbeat -R (${done.stderr})`);
      await pair.settled();
      await eventually(
        `the agent host follows "${setting}"`,
        async () => readScheduling(hostPid),
        (scheduling) => scheduling !== undefined && scheduling.realtimePriority === expected,
      );
    }
  }),
];

async function reload({ pair }: Scene, host: Host): Promise<void> {
  const done = await pair.run(host, 'heartbeat', '-r');
  expectEqual(done.code, 0, `exit code of heartbeat -r on ${host.name} (${done.stderr})`);
}

const logOf = (host: Host): string => readFileSync(join(host.logDirectory, 'ha-log'), 'utf8');

/** Checks that neither node has logged its peer as silent. */
async function expectNoNodeDeclaredDead({ pair, node1, node2 }: Scene): Promise<void> {
  for (const host of [node1, node2]) {
    const other = (await pair.status(host))!.nodes.find(({ self }) => !self)!;
    expectEqual(other.status, 'active', `${other.name} as ${host.name} sees it`);
    const silences = logOf(host)
      .split('\n')
      .filter((text) => text.includes('has been silent'));
    expectEqual(silences, [], `silences in the log of ${host.name}`);
  }
}
