/** A browser test of the line about the losses that no fence device can confirm. */
import { startWebServer } from './web-server.ts';
import type { Story } from './web-test.ts';

export const gapStory: Story = {
  name: 'the verdict names the gap of a BMC until it is accepted',
  async run({ start, open, examine }) {
    const { pair, node1, node2 } = await start({ fenceAgent: 'fence_ipmilan' });
    const visit = await open((await startWebServer(node1)).url);
    const line = await visit.sees('#verdict.good .reason', 'Not covered: if a node loses its power');
    await examine(visit, 'fencing-gap');
    await pair.run(node2, 'pairbeat', 'readiness', 'accept', '--always', 'power-loss');
    await line.waitFor({ state: 'detached' });
    await visit.sees('#verdict .facts', 'PROTECTED');
  },
};
