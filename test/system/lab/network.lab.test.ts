/** Lab tests of network faults: partitions and their end, several links, IPv6, and invalid datagrams. */

import { eventually, expectAtMost, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { program } from '../../../src/demo/lab/pair.ts';
import { neighbourOf } from '../../../src/demo/lab/probe.ts';
import { seedAddress } from '../../../src/demo/lab/seed.ts';
import { watchRemovals } from './address-watch.ts';
import { startHostile } from './hostile.ts';
import { type LabTest, labTest } from './runner.ts';
import { ms, openScene } from './scene.ts';
import { oneOwner, splitPair } from './split.ts';

export const networkTests: readonly LabTest[] = [
  labTest(
    'links cut for three seconds and restored: one owner again, and the earlier owner was never interrupted',
    async (context) => {
      // The keepalive link is a network of its own, so that the client sees both hosts all the time.
      const scene = await openScene(context, splitPair);
      const { lab, pair, node1, node2, probe, observer } = scene;
      const removed = await watchRemovals(node1);
      await node2.cut({ device: 'eth1' });
      await eventually(
        'both own the address during the cut',
        () => observer.doubleOwners(),
        (spells) => spells.length > 0,
      );
      await sleep(2500);
      const actions = pair.httpdActions(node1).length;
      const healedUs = await node2.heal({ device: 'eth1' });
      await oneOwner(scene);
      const doubles = await observer.doubleOwners(healedUs);
      context.note(`one owner ${ms(((doubles.at(-1)?.toUs ?? healedUs) - healedUs) / 1000)} after the heal`);
      await pair.settled();
      expectEqual(
        await probe.steady({ steadyMs: 500 }),
        'node1',
        'the owner before the split keeps the address: owner',
      );
      expectTrue(pair.httpdRuns(node1) && !pair.httpdRuns(node2), 'the web server runs on node1 only');
      expectEqual(pair.httpdActions(node1).slice(actions), [], 'nothing was stopped or started on node1');
      expectEqual(await neighbourOf(lab, seedAddress), 'node1', 'the neighbour table of the client points to');
      expectEqual(removed(), [], 'removals of the address from node1');
      const status = await pair.status(node1);
      expectTrue(status?.split !== undefined, 'the split is on record, for the web server ran twice', status);
    },
  ),

  labTest('a client that learned the wrong owner during a cut reaches the right one', async (context) => {
    const scene = await openScene(context, {
      links: ['bcast eth0'],
      pairbeatConf: 'detour off\n',
      haresources: `node1 IPaddr::${seedAddress}/24/eth0\n`,
    });
    const { lab, pair, node1, probe } = scene;
    // The owner loses its only cable: the client's table now names node2, which took over.
    await node1.cut({ device: 'eth0' });
    await probe.steady({ owner: 'node2' });
    await sleep(2500);
    const healedUs = await node1.heal({ device: 'eth0' });
    await oneOwner(scene);
    await pair.settled();
    const owner = await probe.steady({ steadyMs: 300 });
    const outage = await probe.outage(healedUs);
    context.note(`${owner} owns; longest gap after the heal ${ms(outage.ms)}`);
    expectEqual(await neighbourOf(lab, seedAddress), owner, 'the neighbour table of the client points to');
  }),

  labTest('two links, one of them cut: no resource moves, and the status says which link is down', async (context) => {
    const scene = await openScene(context, { links: ['bcast eth0', 'bcast eth1'] });
    const { pair, node1, node2, probe } = scene;
    const removed = await watchRemovals(node1);
    const atUs = await node2.cut({ device: 'eth1' });
    const down = await eventually(
      'node1 sees the link down',
      () => pair.status(node1),
      (status) =>
        status?.nodes.some(
          (node) => node.name === 'node2' && node.links.some((link) => link.device === 'eth1' && !link.up),
        ) === true,
    );
    expectTrue(
      down!.nodes.every((node) => node.status === 'active'),
      'both nodes stay active',
      down!.nodes,
    );
    await sleep(1000);
    await node2.heal({ device: 'eth1' });
    await eventually(
      'node1 sees the link up again',
      () => pair.status(node1),
      (status) => status?.nodes.every((node) => node.links.every((link) => link.up)) === true,
    );
    expectEqual(
      (await probe.owners(atUs)).map((spell) => spell.owner),
      ['node1'],
      'owners',
    );
    expectEqual(removed(), [], 'removals of the address from node1');
    expectEqual(pair.httpdActions(node2), [], 'node2 started nothing');
    expectEqual(await scene.doubleOwnerMs(), 0, 'two owners');
  }),

  labTest('one direction of the only link cut: the owner is not disturbed after the heal', async (context) => {
    const scene = await openScene(context, { ...splitPair, autoFailback: 'off' });
    const { pair, node1, node2, probe } = scene;
    await node2.cut({ device: 'eth1', direction: 'in' });
    await eventually(
      'the node that hears nothing has taken over, and the one that hears of that has let go',
      () => [pair.httpdRuns(node1), pair.httpdRuns(node2)],
      ([one, two]) => !one && two === true,
    );
    const removed = await watchRemovals(node2);
    await node2.heal({ device: 'eth1' });
    await pair.settled();
    await oneOwner(scene);
    expectEqual(await probe.steady({ steadyMs: 300 }), 'node2', 'owner');
    expectTrue(!pair.httpdRuns(node1) && pair.httpdRuns(node2), 'the web server runs on node2 only');
    expectEqual(removed(), [], 'removals of the address from node2');
  }),

  labTest(
    'wrong key, replayed, truncated and oversized datagrams: counted, hardly logged, no effect',
    async (context) => {
      const scene = await openScene(context, { authkeys: 'auth 1\n1 sha256 lab-key-of-thirty-two-characters\n' });
      const { lab, pair, node1, node2, probe } = scene;
      const before = await pair.status(node2);
      const removed = await watchRemovals(node1);
      const atUs = lab.nowUs();
      const sent = await startHostile(lab.client, { seconds: 4, datagrams: 2000 });
      context.note(`${sent.datagrams} hostile datagrams`);
      expectTrue(sent.captured > 0 && sent.datagrams > 2000, 'the attack took place', sent);
      await sleep(500);
      const after = await pair.status(node2);
      expectTrue(
        after!.nodes.every((node) => node.status === 'active'),
        'both nodes are active',
        after?.nodes,
      );
      expectEqual(
        after!.nodes.map((node) => node.generation),
        before!.nodes.map((node) => node.generation),
        'generations',
      );
      expectEqual(
        (await probe.owners(atUs)).map((spell) => spell.owner),
        ['node1'],
        'owners',
      );
      expectEqual(removed(), [], 'removals of the address from node1');
      expectEqual(pair.httpdActions(node2), [], 'node2 started nothing');
      const counted = total(after!.counters) - total(before!.counters);
      expectTrue(counted >= sent.datagrams / 2, 'they were counted', after?.counters);
      const lines = pair.daemon(node1).output().split('\n').length + pair.daemon(node2).output().split('\n').length;
      expectAtMost(lines, 400, 'lines in the logs of both daemons');
    },
  ),

  labTest('an IPv6 address moves as well', async (context) => {
    const scene = await openScene(context, {
      address: 'fd00:1::100',
      haresources: 'node1 IPv6addr::fd00:1:0:0:0:0:0:100/64/eth0\n',
    });
    const { lab, pair, node1, probe } = scene;
    const standbyUs = lab.nowUs();
    expectEqual((await pair.run(node1, 'hb_standby')).code, 0, 'exit code of hb_standby');
    await probe.steady({ owner: 'node2' });
    const standby = await probe.outage(standbyUs);
    // The address answers before node1 learns that the handover is over, and until then it refuses another one.
    await pair.settled();
    expectEqual((await pair.run(node1, 'hb_takeover')).code, 0, 'exit code of hb_takeover');
    await probe.steady({ owner: 'node1' });
    await pair.settled();
    const atUs = node1.crash();
    await probe.steady({ owner: 'node2' });
    const outage = await probe.outage(atUs);
    context.note(`standby ${ms(standby.ms)}, crash ${ms(outage.ms)}`);
  }),

  labTest('ucast links work like bcast', async (context) => {
    const scene = await openScene(context, {
      links: ['ucast eth0 192.168.1.6', 'ucast eth0 192.168.1.8', 'mcast eth1 225.0.0.1 694 1 0'],
    });
    const { pair, node1, node2, probe } = scene;
    // One link is enough for the pair to settle.
    for (const kind of ['ucast', 'mcast'])
      await eventually(
        `the ${kind} link is up`,
        async () => (await pair.status(node1))?.nodes.find((node) => node.name === 'node2'),
        (peer) => peer?.links.some((link) => link.link.startsWith(`${kind}/`) && link.up) === true,
      );
    node1.crash();
    await probe.steady({ owner: 'node2' });
    expectTrue(
      node2.processes().some(({ argv }) => argv.includes(program('heartbeat')[1]!)),
      'the daemon of node2 lives',
    );
  }),
];

const total = (counters: Readonly<Record<string, number>>): number =>
  Object.entries(counters)
    .filter(([name]) =>
      /bad|wrong|replay|rate-limited|drop|discard|reject|malformed|truncat|oversize|auth|duplicate|ignored/i.test(name),
    )
    .reduce((sum, [, value]) => sum + value, 0);
