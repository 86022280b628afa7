/** Tests that every output (columns.ts) shows the true verdict in every situation (situations.ts), in both modes and on both nodes. */
import '../../compatibility/differential/virtual/mocks.ts';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from 'vitest';
import type { NodeName } from '../../compatibility/differential/story.ts';
import { pairbeat } from '../../compatibility/differential/virtual/commands.ts';
import { nodeNames } from '../../compatibility/differential/virtual/pair.ts';
import { columns } from './columns.ts';
import { modes, type Site, withSite } from './site.ts';
import { type Situation, situations } from './situations.ts';

/** Returns a line for each output of the node that shows something else than it should. */
async function wrongOutputs(site: Site, node: NodeName, situation: Situation): Promise<string[]> {
  const wrong: string[] = [];
  for (const [name, column] of Object.entries(columns)) {
    const expected = site.pair.isUp(node) ? column.expected(situation, node) : column.withoutDaemon;
    if (expected === undefined) continue;
    const shown = await column.read(site, node, situation);
    if (!isDeepStrictEqual(shown, expected))
      wrong.push(`${name} on ${node} shows ${JSON.stringify(shown)}, not ${JSON.stringify(expected)}`);
  }
  return wrong;
}

describe.each(modes)('in %s mode, all outputs agree when', (mode) => {
  for (const situation of situations.filter(({ only = mode }) => only === mode))
    it(situation.name, () =>
      withSite(mode, situation, async (site) => {
        await situation.cause(site);
        await site.settle();
        const wrong: string[] = [];
        for (const node of nodeNames) wrong.push(...(await wrongOutputs(site, node, situation)));
        const context = wrong.length === 0 ? '' : (await pairbeat(site.pair, 'node2', 'check-health')).out;
        expect(wrong.length, context + wrong.join('\n')).toBe(0);
        // The row itself must be true, so its primary is checked against what the agents really run.
        if (situation.primary !== 'neither') expect(site.nodesRunning('data')).toEqual([situation.primary]);
      }),
    );
});
