/** A node starts before its network is ready, with an ha.cf that has the `ucast` lines of both nodes. */
import { isDeepStrictEqual } from 'node:util';
import { eventually, expectEqual } from '../../../src/demo/lab/expect.ts';
import { type LabTest, labTest } from './runner.ts';
import { openScene } from './scene.ts';

const links: readonly string[] = [
  ...['ucast eth0 192.168.1.6', 'ucast eth0 192.168.1.8', 'ucast eth1 10.0.9.103', 'ucast eth1 10.0.9.121'],
  ...['ucast6 eth0 fd00:1::6', 'ucast6 eth0 fd00:1::8'],
];
const toNode1: readonly string[] = ['ucast/eth0/192.168.1.6', 'ucast/eth1/10.0.9.103', 'ucast6/eth0/fd00:1::6'];

export const lateNetworkTests: readonly LabTest[] = [
  labTest('a device or an address that comes after the start leaves no link to the node itself', async (context) => {
    const { pair, node1, node2, probe, doubleOwnerMs } = await openScene(context, { links, start: false });
    const ip = async (words: string): Promise<void> =>
      expectEqual((await node2.exec(['ip', ...words.split(' ')])).stderr, '', words);
    const hasWorkingLinks = (expected: readonly string[]): Promise<unknown> =>
      eventually(
        `node2 has only the links ${expected.join(', ')}`,
        async () => (await pair.status(node2))?.nodes.find(({ name }) => name === node1.name)?.links ?? [],
        (found) =>
          isDeepStrictEqual(
            found.map(({ link, up }) => up && link),
            expected,
          ),
      );
    await ip('link set eth1 down');
    await ip('address delete fd00:1::8/64 dev eth0');
    await pair.startBoth();
    await probe.steady({ owner: 'node1' });
    await ip('link set eth1 up');
    await ip('address add fd00:1::8/64 dev eth0 nodad');
    await hasWorkingLinks(toNode1);
    // The peer's address, added here by mistake, costs its link only while it is here.
    await ip('address add 10.0.9.103/32 dev lo');
    await hasWorkingLinks(toNode1.toSpliced(1, 1));
    await ip('address delete 10.0.9.103/32 dev lo');
    await hasWorkingLinks(toNode1);
    expectEqual(await doubleOwnerMs(), 0, 'two owners');
  }),
];
