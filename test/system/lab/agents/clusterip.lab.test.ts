/** Lab tests of CLUSTERIP: both nodes answer one address, and each client is answered by exactly one of them. */
import { eventually, expectEqual, expectTrue } from '../../../../src/demo/lab/expect.ts';
import { type LabTest, labTest } from '../runner.ts';
import { openScene } from '../scene.ts';
import {
  allHeld,
  clientAddresses,
  clientAddresses6,
  expectOnce,
  giveAddresses,
  halves,
  holdConnections,
  holdersOf,
  knowEachOther,
  rulesOf,
  serve,
  startLoad,
} from './shares.ts';

const address = '192.168.1.100';
const address6 = 'fd00:1::100';
const line = `node1 CLUSTERIP::${address}/24/eth0\n`;
/** The request rate is low, so that a busy machine loses no packets by itself. */
const rate = 100;
const few = clientAddresses.slice(0, 60);

const bothNodes = (holders: string[]): boolean => holders.every((one) => one === 'node1' || one === 'node2');
const all =
  (node: string) =>
  (holders: string[]): boolean =>
    holders.every((one) => one === node);

export const clusterAddressTests: readonly LabTest[] = [
  labTest(
    'CLUSTERIP: each client is answered once while shares and the director move, and connections survive',
    async (context) => {
      const { lab, pair, node1, node2 } = await openScene(context, { start: false, haresources: line });
      await giveAddresses(lab.client, few);
      await pair.startBoth();
      await allHeld(pair, node1, address, 'every part has a node', bothNodes);
      await serve(lab.hosts, address);
      await knowEachOther(lab.hosts);
      const quiet = startLoad(lab.client, address, rate, few);
      const held = await holdConnections(lab.client, address, few.slice(0, 20));
      await eventually('connections on both nodes', held.output, (text) => /node1/.test(text) && /node2/.test(text));
      const report = await quiet.end();
      expectOnce(report, 'at rest');
      const counts = halves(report);
      context.note(`${counts['node1']} and ${counts['node2']} of ${few.length} clients`);
      expectTrue(counts['node1']! > 0 && counts['node2']! > 0, 'both nodes answer', counts);

      const moving = startLoad(lab.client, address, rate, few);
      for (const words of [['+2'], ['-1'], ['+4'], ['-2']])
        expectEqual((await pair.run(node1, 'pairbeat', 'shares', address, ...words)).code, 0, `shares ${words}`);
      await allHeld(pair, node1, address, 'shares are at rest', bothNodes);
      expectEqual((await pair.run(node1, 'hb_standby')).code, 0, 'exit code of hb_standby');
      await allHeld(pair, node2, address, 'node2 has everything', all('node2'));
      await pair.settled();
      expectEqual((await pair.run(node1, 'hb_takeover', 'local')).code, 0, 'exit code of hb_takeover');
      await eventually(
        'node1 is the director again',
        async () => holdersOf(await pair.status(node2), address)['director'],
        (holder) => holder === 'node1',
      );
      expectOnce(await moving.end(), 'during six moves');
      expectTrue(!/lost|closed/.test(held.output()), 'no connection was lost', held.output().slice(-400));
    },
  ),

  labTest('CLUSTERIP: the survivor answers the clients of a dead node, whichever was the director', async (context) => {
    const { lab, pair, node1, node2 } = await openScene(context, { start: false, haresources: line });
    await giveAddresses(lab.client, few);
    await pair.startBoth();
    await serve(lab.hosts, address);
    for (const [dying, survivor] of [
      [node2, node1],
      [node1, node2],
    ] as const) {
      await allHeld(
        pair,
        survivor,
        address,
        'every part has a node',
        (holders) => bothNodes(holders) && !all('node1')(holders) && !all('node2')(holders),
      );
      dying.crash();
      await allHeld(pair, survivor, address, `${survivor.name} has everything`, all(survivor.name));
      const report = await askAll(lab.client, few);
      expectOnce(report, `after the death of ${dying.name}`);
      expectEqual(halves(report), { [survivor.name]: few.length }, 'clients by server');
      await dying.boot();
      await pair.start(dying);
      await pair.settled();
      await serve([dying], address);
    }
  }),

  labTest('CLUSTERIP: flushed rules are restored', async (context) => {
    const { lab, pair, node1, node2 } = await openScene(context, { start: false, haresources: line });
    await giveAddresses(lab.client, few);
    await pair.startBoth();
    await allHeld(pair, node1, address, 'every part has a node', bothNodes);
    await serve(lab.hosts, address);
    for (const host of [node1, node2]) {
      const rules = (): Promise<string> => rulesOf(host);
      const before = await eventually('the rules know the other node', rules, (text) => text.includes('dup to'));
      await host.exec(['nft', 'flush', 'ruleset']);
      await eventually('the rules are back', rules, (text) => text === before);
      await host.exec(['nft', 'delete', 'table', 'ip', 'pairbeat_192_168_1_100']);
      await eventually(
        'a single table is back',
        rules,
        (text) => text.split('\n').sort().join() === before.split('\n').sort().join(),
      );
    }
    expectOnce(await askAll(lab.client, few), 'afterwards');
  }),

  labTest(
    'CLUSTERIP with a shared hardware address: nothing is answered twice, also while shares move',
    async (context) => {
      const haresources = `node1 CLUSTERIP::${address}/24/eth0::4::sourceip-sourceport::mac\n`;
      const { lab, pair, node1, node2 } = await openScene(context, { start: false, haresources });
      await giveAddresses(lab.client, few);
      await pair.startBoth();
      await allHeld(pair, node1, address, 'every share has a node', bothNodes);
      await serve(lab.hosts, address);
      expectOnce(await askAll(lab.client, few), 'at rest');
      const held = await holdConnections(lab.client, address, few.slice(0, 20));
      await eventually('connections on both nodes', held.output, (text) => /node1/.test(text) && /node2/.test(text));
      const moving = startLoad(lab.client, address, rate, few);
      expectEqual((await pair.run(node1, 'hb_standby')).code, 0, 'exit code of hb_standby');
      await allHeld(pair, node2, address, 'node2 has everything', all('node2'));
      const report = await moving.end();
      context.note(
        `longest gap ${report.longestGapMs} ms, ${report.datagrams.asked - report.datagrams.answered} datagrams lost`,
      );
      expectEqual(report.datagrams.twice, 0, 'datagrams answered twice');
      expectEqual(report.connections.failed, [], 'connections refused');
      const { length } = held.output();
      await eventually('node1 serves its connections', held.output, (text) => text.includes('node1', length));
      expectTrue(!/lost|closed/.test(held.output()), 'no connection was lost', held.output().slice(-400));
    },
  ),

  labTest('CLUSTERIP with IPv6: each client is answered once, also after a change of the director', async (context) => {
    const haresources = `node1 CLUSTERIP::${address6}/64/eth0\n`;
    const { lab, pair, node1, node2 } = await openScene(context, { start: false, haresources });
    const clients = clientAddresses6.slice(0, 40);
    await giveAddresses(lab.client, clients);
    await pair.startBoth();
    await allHeld(pair, node1, address6, 'every part has a node', bothNodes);
    await serve(lab.hosts, address6);
    await knowEachOther(lab.hosts);
    const quiet = await askAll(lab.client, clients, address6);
    expectOnce(quiet, 'at rest');
    expectEqual(Object.keys(halves(quiet)).sort(), ['node1', 'node2'], 'servers');
    const moving = startLoad(lab.client, address6, rate, clients);
    expectEqual((await pair.run(node1, 'hb_standby')).code, 0, 'exit code of hb_standby');
    await allHeld(pair, node2, address6, 'node2 has everything', all('node2'));
    expectOnce(await moving.end(), 'during the change');
  }),
];

/** Sends at least one request from every client. */
const askAll = async (
  client: Parameters<typeof startLoad>[0],
  clients: readonly string[],
  to = address,
): ReturnType<ReturnType<typeof startLoad>['end']> => startLoad(client, to, rate, clients).end();
