/** A pair that has a witness instead of a fence device. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Story } from './story.ts';
import { pauseWatchdog } from './witness.ts';

const watchMs: number = 10_000;

export const witnessStories: readonly Story[] = [
  ...(['primary', 'replica'] as const).map(
    (role): Story => ({
      name: `witness: the ${role} loses power`,
      hasWitness: true,
      async play(database, roles) {
        await database.survivesLossOf(roles[role]);
        await roles[role].powerOn();
      },
    }),
  ),
  {
    name: 'witness: the nodes lose contact while the clients reach both',
    hasWitness: true,
    async play(database) {
      await database.site.network.block();
      await database.serves();
      await database.site.network.unblock();
      await database.site.both((host) => host.powerOn());
    },
  },
  {
    name: 'witness: the primary is paused, and acknowledges no write after it has resumed',
    hasWitness: true,
    async play(database, { primary, replica }) {
      const { clients } = database;
      const { pid, hostPid } = JSON.parse(await primary.must(['pairbeat', 'status', '--json']));
      // The clock of a real guest pauses too, so its daemon does not notice the pause at once.
      await primary.must(['kill', '-STOP', String(pid), String(hostPid)]);
      const pausedMs = performance.now();
      primary.freeze();
      await pauseWatchdog(primary);
      await database.serves(replica);
      const resumedMs = performance.now();
      primary.thaw();
      await sleep(watchMs);
      await primary.must(['kill', '-CONT', String(pid), String(hostPid)]);
      await sleep(watchMs);
      await primary.powerOff();
      const late = clients.acknowledged.filter(({ node, sentAtMs }) => node === primary.name && sentAtMs > resumedMs);
      assert.deepEqual(late, []);
      // The resumed server has accepted transactions. The judge still finds each lost one that it has acknowledged.
      for (const period of clients.periods)
        if (period.node === primary.name) period.lastAskedAtMs = Math.min(period.lastAskedAtMs, pausedMs);
      await primary.powerOn();
    },
  },
  {
    name: 'witness: the primary reaches only its clients',
    hasWitness: true,
    async play(database, { primary, replica }) {
      await database.witness?.cutFrom(primary);
      await database.site.network.block();
      await database.serves(replica);
      await database.witness?.reconnect();
      await database.site.network.unblock();
      await primary.powerOn();
    },
  },
];
