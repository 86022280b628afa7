/** The package is installed again while the database serves. */
import { deepStrictEqual } from 'node:assert';
import { sql } from './pair.ts';
import type { Story } from './story.ts';

const upgradeMs = 120_000;

export const upgradeStory: Story = {
  name: 'the package is replaced node by node, and no server restarts',
  async play(database, { primary, replica }) {
    const { site } = database;
    const servers = () => site.both((host) => sql(host, 'select pg_postmaster_start_time(), pg_is_in_recovery()'));
    const before = await servers();
    for (const host of [replica, primary]) {
      await site.upgradeRunning(host, upgradeMs);
      await database.recovers();
    }
    deepStrictEqual(await servers(), before);
    await database.survivesLossOf(primary);
    await primary.powerOn();
  },
};
