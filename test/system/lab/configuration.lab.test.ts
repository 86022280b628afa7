/** Lab tests of CIB commits on two real nodes: on a running pair, during a partition, and while planners are killed. */
import { setTimeout as delay } from 'node:timers/promises';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { cib, homeOf, killPlanner, writeCib } from './crm.lab.test.ts';
import { type Change, change, optionIn, readFrom, withOption } from './live-configuration.ts';
import { type LabTest, labTest } from './runner.ts';
import { openScene, type Scene } from './scene.ts';

export const configurationTests: readonly LabTest[] = [
  labTest('configuration: a commit on either node is active on both', async (context) => {
    const scene = await openEmptyScene(context);
    const { node1, node2 } = scene;
    expectEqual(await change(node1, withDummy('one')), 'committed', 'the first commit');
    await waitUntilActive(scene, 'one');
    expectEqual(await change(node2, withDummy('two')), 'committed', 'one on the other node');
    await waitUntilActive(scene, 'one two');
    expectEqual(await change(node1, withoutDummy('one')), 'committed', 'a removal');
    await waitUntilActive(scene, 'two');
  }),

  labTest('configuration: a commit is refused with a key that can be forged', async (context) => {
    const { node1, node2 } = await openEmptyScene(context, 'auth 1\n1 crc\n');
    expectEqual(await change(node1, withDummy('one')), 'configuration-weak-key', 'the commit');
    for (const host of [node1, node2]) expectEqual(await resourcesOf(host), '', `${host.name} has`);
  }),

  labTest(
    'configuration: commits on both nodes during a partition are reconciled, and none is lost',
    async (context) => {
      const scene = await openEmptyScene(context);
      const { node1, node2 } = scene;
      expectEqual(await change(node1, withDummy('one')), 'committed', 'before the cut');
      await waitUntilActive(scene, 'one');
      node1.isolate(false);
      const isAlone = async (host: Host): Promise<boolean> => (await change(host, withDummy(host.name))) === 'here';
      for (const host of [node1, node2]) await eventually(`${host.name} commits alone`, () => isAlone(host), Boolean);
      node1.isolate(true);
      await eventually(
        'both have the same, and it is one of the two',
        async () => [await resourcesOf(node1), await resourcesOf(node2)],
        ([one, two]) => one === two && (one === 'one node1' || one === 'one node2'),
      );
      expectEqual(await change(node2, withDummy('two')), 'committed', 'after the cut');
    },
  ),

  labTest('configuration: planners die during commits, and no committed version is lost', async (context) => {
    const scene = await openEmptyScene(context);
    const { node1, node2 } = scene;
    const answers: string[] = [];
    const committed: string[] = [];
    for (let number = 0; number < 24; number += 1) {
      const name = `d${number}`;
      const [asked, other] = number % 2 === 0 ? [node1, node2] : [node2, node1];
      const answer = change(asked, withDummy(name));
      // Vary the delay, so that the kill hits the read, the write, the transfer or the acknowledgement.
      await delay(15 * number);
      if (number % 3 === 1) killPlanner(asked);
      if (number % 3 === 2) killPlanner(other);
      answers.push(await answer);
      if (['committed', 'here'].includes(answers.at(-1)!)) committed.push(name);
    }
    expectTrue(committed.length >= 8, 'what nobody disturbed goes through', answers);
    const all = async (): Promise<string[]> => [await resourcesOf(node1), await resourcesOf(node2)];
    await eventually('both nodes have the same', all, ([one, two]) => one === two && one !== '');
    const [names = ''] = await all();
    const missing = committed.filter((name) => !names.split(' ').includes(name));
    expectEqual(missing, [], 'committed and gone');
  }),

  labTest(
    'configuration: commits continue while the node that runs the service crashes and returns',
    async (context) => {
      const scene = await openScene(context, { start: false, extra: ['crm respawn'], authkeys: strongKey });
      const { pair, probe } = scene;
      for (const host of [scene.node1, scene.node2]) writeCib(host, cib());
      await pair.startBoth();
      const { home, other } = await homeOf(scene);
      let last = 0;
      let commits = 0;
      let isOver = false;
      const committing = (async () => {
        for (let count = 1; !isOver; count += 1) {
          const answer = await change(other, withOption('count', count));
          if (answer === 'committed' || answer === 'here') [last, commits] = [count, commits + 1];
          await delay(200);
        }
      })();
      const goOn = (when: string): Promise<number> => {
        const before = commits;
        return eventually(
          `commits go on ${when}`,
          () => commits,
          (now) => now >= before + 2,
        );
      };
      await goOn('before the crash');
      home.crash();
      await probe.steady({ owner: other.name });
      await goOn('while a node is away');
      await home.boot();
      await pair.start(home);
      await pair.settled();
      await goOn('when it is back');
      isOver = true;
      await committing;
      const countOn = async (host: Host): Promise<number> => optionIn((await readFrom(host))?.text ?? '', 'count');
      const counts = async (): Promise<number[]> => [await countOn(home), await countOn(other)];
      await eventually('both nodes have the last one', counts, ([one, two]) => one === two && one === last);
      expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
    },
  ),
];

const dummy = (id: string): string => `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"/>`;

const withDummy =
  (id: string): Change =>
  (text) =>
    text.includes('<resources/>')
      ? text.replace('<resources/>', `<resources>${dummy(id)}</resources>`)
      : text.replace('</resources>', `${dummy(id)}</resources>`);

const withoutDummy =
  (id: string): Change =>
  (text) =>
    text.replace(dummy(id), '');

async function resourcesOf(host: Host): Promise<string> {
  const read = await readFrom(host);
  return [...(read?.text ?? '').matchAll(/<primitive id="([^"]+)"/g)].map(([, id]) => id).join(' ');
}

/** Waits until the daemon uses the configuration too. */
async function waitUntilActive({ pair, node1, node2 }: Scene, resources: string): Promise<void> {
  for (const host of [node1, node2]) {
    const goesBy = async (): Promise<string> =>
      ((await pair.status(host))?.groups ?? []).map(({ key }) => key).join(' ');
    await eventually(
      `${host.name} has it`,
      () => resourcesOf(host),
      (now) => now === resources,
    );
    await eventually(`${host.name} goes by it`, goesBy, (now) => now === resources);
  }
}

const strongKey = 'auth 1\n1 sha256 known-only-to-this-lab-4c1e\n';

async function openEmptyScene(context: Parameters<typeof openScene>[0], authkeys = strongKey): Promise<Scene> {
  const scene = await openScene(context, { start: false, extra: ['crm respawn'], authkeys });
  await scene.pair.startBoth();
  return scene;
}
