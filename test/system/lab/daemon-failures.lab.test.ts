/** Lab tests of daemons that die, restart or hang while their machine keeps running. */
import { readFileSync, writeFileSync } from 'node:fs';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { sendSignal, sleep } from '../../../src/demo/lab/machine.ts';
import { slowHttpd } from '../../../src/demo/lab/seed.ts';
import { watchRemovals } from './address-watch.ts';
import { type LabTest, labTest } from './runner.ts';
import { ms, openScene, type Scene } from './scene.ts';
import { oneOwner } from './split.ts';

/** The default margin is a tenth of the deadtime, 200 ms here, which a busy machine can use up. */
const wideMargin = { pairbeatConf: 'guardian_margin 900ms\n' } as const;

export const dyingTests: readonly LabTest[] = [
  labTest('daemon killed: its guardian has stopped everything before the peer starts', async (context) => {
    const scene = await openScene(context, wideMargin);
    const { lab, pair, node1, node2, probe, observer } = scene;
    const atUs = lab.nowUs();
    pair.daemon(node1).kill('SIGKILL');
    await probe.steady({ owner: 'node2' });
    await eventually('the web server runs on node2', () => pair.httpdRuns(node2), Boolean);
    const spells = await eventually(
      'the observer has seen node2 as well',
      () => observer.owners(atUs),
      (seen) => seen.some((spell) => spell.owner === 'node2'),
    );
    expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
    const released = spells.findLast((spell) => spell.owner === 'node1')!.toUs;
    const taken = spells.find((spell) => spell.owner === 'node2')!.fromUs;
    context.note(`released ${ms((released - atUs) / 1000)}, taken ${ms((taken - atUs) / 1000)} after the kill`);
    expectTrue(!pair.httpdRuns(node1), 'the guardian stopped the web server as well');
    expectServiceNeverTwice(scene);
  }),

  labTest(
    'daemon killed while a service stops slowly: the peer starts it only after it has stopped',
    async (context) => {
      const scene = await openScene(context, wideMargin);
      const { pair, node1, node2 } = scene;
      // The stop outlasts the deadtime and the silence after it.
      slowHttpd(node1, 8);
      pair.daemon(node1).kill('SIGKILL');
      await eventually('the web server runs on node2', () => pair.httpdRuns(node2), Boolean);
      expectTrue(!pair.httpdRuns(node1), 'it has stopped on node1');
      const report = await pair.status(node2);
      expectTrue(report?.lastFailover?.protection !== 'UNPROTECTED', 'the takeover rests on a proof');
      expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
      expectServiceNeverTwice(scene);
    },
  ),

  labTest(
    'a service started at boot while the peer runs it is stopped, and the peer is not disturbed',
    async (context) => {
      const scene = await openScene(context);
      const { pair, node1, node2 } = scene;
      const before = pair.httpdActions(node1).length;
      pair.daemon(node2).kill('SIGTERM');
      await pair.daemon(node2).exited;
      writeFileSync(node2.path('/run/httpd.running'), '');
      await pair.start(node2);
      await eventually('it is stopped on node2', () => !pair.httpdRuns(node2), Boolean);
      expectEqual(pair.httpdActions(node1).slice(before), [], 'nothing was done to it on node1');
    },
  ),

  labTest('daemon killed and restarted within the margin: nothing stops, no outage', async (context) => {
    // A busy machine needs a long time to start a daemon.
    const deadtimeMs = 20_000;
    const scene = await openScene(context, { keepaliveMs: 500, deadtimeMs });
    const { lab, pair, node1, node2, probe } = scene;
    const before = pair.httpdActions(node1).length;
    const atUs = lab.nowUs();
    const removed = await watchRemovals(node1);
    pair.daemon(node1).kill('SIGKILL');
    await pair.daemon(node1).exited;
    await pair.start(node1);
    await pair.settled();
    // Wait until the guardian of the killed daemon would have acted.
    await sleep(Math.max(0, deadtimeMs + 1000 - (lab.nowUs() - atUs) / 1000));
    const outage = await probe.outage(atUs);
    context.note(`longest gap ${ms(outage.ms)}`);
    expectEqual(removed(), [], 'removals of the address while the daemon restarts');
    expectEqual(
      (await probe.owners(atUs)).map((spell) => spell.owner),
      ['node1'],
      'owners',
    );
    expectEqual(pair.httpdActions(node1).slice(before), [], 'nothing was stopped or started');
    const report = await pair.status(node1);
    expectEqual(report?.groups[0]?.holdings['node1'], 'running', 'the new daemon knows that the group');
    expectTrue(pair.httpdActions(node2).length === 0, 'node2 did nothing');
  }),

  labTest(
    'the guardian acts just after it has greeted the next daemon, which then restarts everything',
    async (context) => {
      // The guardian acts after 3 s, and the peer waits for longer than this test takes.
      const scene = await openScene(context, { deadtimeMs: 60_000, pairbeatConf: 'guardian_margin 57\n' });
      const { pair, node1 } = scene;
      const [killed, starts] = [
        pair.daemon(node1),
        () => pair.httpdActions(node1).filter(({ action }) => action === 'start'),
      ];
      const agentHost = await pair.agentHostPid(node1);
      node1.pause(agentHost);
      killed.kill('SIGKILL');
      await killed.exited;
      const sockets = () => readFileSync(`/proc/${agentHost}/net/unix`, 'latin1').split('host.sock').length;
      const before = sockets();
      await sleep(3000);
      const daemon = await pair.start(node1);
      await eventually('the next daemon knocks', sockets, (count) => count > before);
      await sleep(100);
      // Suspend the daemon, so that it reads the greeting and the guardian's report together.
      node1.pause(daemon.pid);
      node1.resume(agentHost);
      await eventually('the guardian has stopped the web server', () => !pair.httpdRuns(node1), Boolean);
      node1.resume(daemon.pid);
      await eventually('the web server is started again on node1', starts, (all) => all.length > 1);
      await eventually('one owner, at rest', () => atRest(scene), Boolean);
      expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
      expectServiceNeverTwice(scene);
    },
  ),

  labTest('daemon suspended: the guardian stops everything before the peer starts', async (context) => {
    const scene = await openScene(context, wideMargin);
    const { pair, node1, probe } = scene;
    node1.pause(pair.daemon(node1).pid);
    await probe.steady({ owner: 'node2' });
    expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
    await sleep(500);
    node1.resume(pair.daemon(node1).pid);
    await eventually('one owner, at rest', () => atRest(scene), Boolean);
    expectServiceNeverTwice(scene);
  }),

  labTest(
    'daemon suspended and agent host killed: the peer reports UNPROTECTED, and node1 releases first when it resumes',
    async (context) => {
      const scene = await openScene(context);
      const { lab, pair, node1, node2, probe, observer } = scene;
      const daemon = pair.daemon(node1).pid;
      node1.pause(daemon);
      for (const { pid } of node1.processes()) if (pid !== daemon) sendSignal(pid, 'SIGKILL');
      const report = await eventually(
        'node2 takes over',
        () => pair.status(node2),
        (status) => status?.lastFailover?.kind === 'crash' && status.groups[0]?.holdings['node2'] === 'running',
      );
      expectEqual(report?.lastFailover?.protection, 'UNPROTECTED', 'the takeover is recorded as');
      expectEqual(report?.protection.state, 'UNPROTECTED', 'node2 shows');
      await sleep(500);
      const wokenUs = lab.nowUs();
      node1.resume(daemon);
      // It must release the address at once. auto_failback decides whether it gets it back later.
      await oneOwner(scene);
      const last = (await observer.doubleOwners(wokenUs)).at(-1);
      context.note(`two owners for ${ms(((last?.toUs ?? wokenUs) - wokenUs) / 1000)} after waking`);
      await probe.steady();
    },
  ),
];

async function atRest({ pair, lab }: Scene): Promise<boolean> {
  await pair.settled();
  return lab.hosts.filter((host) => pair.httpdRuns(host)).length === 1;
}

/**
 * Checks in the script's log (10 ms resolution) that the web server stopped on one host before it started on the other.
 */
function expectServiceNeverTwice({ pair, node1, node2 }: Scene): void {
  const events = [node1, node2]
    .flatMap((host: Host) => pair.httpdActions(host).map((entry) => ({ ...entry, host: host.name })))
    .sort((left, right) => left.atUs - right.atUs || (left.action === 'stop' ? -1 : 1));
  const running = new Set<string>();
  for (const { action, host } of events) {
    if (action === 'start') running.add(host);
    if (action === 'stop') running.delete(host);
    expectTrue(running.size < 2, 'the web server never runs twice', events);
  }
}
