/** A browser test of each node's readiness: ready, with a warning, not ready, withheld from a visitor, and not known. */
import { expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import { account, addAccount, startWebServer } from './web-server.ts';
import type { Story } from './web-test.ts';

export const readinessCard = (name: string): string => `#readiness article[aria-label="The readiness of ${name}"]`;

const output = '<marquee>unknown</marquee> directive';

export const readinessStory: Story = {
  name: 'the readiness of each node shows its findings as text, and is not known for an offline peer',
  async run({ start, open, examine }) {
    const { pair, node1, node2 } = await start({
      prepare: (host) => host.writeFile('ready.d/shop', '#!/bin/sh\n', 0o755),
    });
    const testOnNode2 = async (line: string): Promise<void> => {
      node2.writeFile('ready.d/shop', `#!/bin/sh\n${line}\n`, 0o755);
      await pair.run(node1, 'pairbeat', 'readiness');
    };
    await addAccount(node1);
    const { url } = await startWebServer(node1, '--actions');
    const [visit, stranger] = [await open(url), await open(url)];
    const seesState = (node: string, state: string, by = visit): Promise<unknown> =>
      by.sees(`${readinessCard(node)} h3 .state`, new RegExp(`^${state}$`));
    await visit.signIn(account);
    for (const node of ['node1', 'node2']) {
      await seesState(node, 'ready');
      await visit.sees(readinessCard(node), 'shop: ready.d/shop');
      await seesState(node, 'not known', stranger);
      await stranger.sees(readinessCard(node), /sign in/i);
    }

    await visit.sees('#settings', 'Recipients of alerts');
    await visit.sees('#files', 'Copied files');
    for (const panel of ['#settings', '#files']) await stranger.sees(panel, /sign in/i);

    await testOnNode2('echo "warning: The cache is cold."');
    await seesState('node2', 'ready, with warnings');
    await visit.sees(readinessCard('node2'), 'warning for shop The cache is cold.');

    await testOnNode2(`echo '${output}' >&2; exit 1`);
    await seesState('node2', 'not ready');
    await visit.sees(readinessCard('node2'), `blocker for shop The test /etc/ha.d/ready.d/shop fails: ${output}`);
    await visit.sees(readinessCard('node2'), 'Correct that on node2.');
    await seesState('node1', 'ready');
    expectEqual(await visit.page.locator('marquee').count(), 0, 'elements made from markup');
    await examine(visit, 'not-ready');
    await seesState('node2', 'not ready', stranger);
    const shown = (await stranger.page.locator('main').textContent())!;
    expectTrue(!shown.includes(output), "a visitor who has not signed in does not see a test's output", shown);

    await testOnNode2('exit 0');
    await seesState('node2', 'ready');
    await pair.stop(node2);
    await seesState('node2', 'not known');
    await visit.sees(readinessCard('node2'), 'node2 is offline.');
    await seesState('node1', 'ready');
    await examine(visit, 'readiness-not-known');
  },
};
