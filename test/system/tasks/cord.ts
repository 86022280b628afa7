/** `npm test -- task-fencing cord [STORY...]`: the README's pair loses a host together with its BMC. `volume-pairs cord` has the volume. */
import assert from 'node:assert/strict';
import { exitCode } from '../../support/results.ts';
import { servingHost } from '../first-pair/client.ts';
import { plugCord, pullCord } from '../hosts/cord.ts';
import { enterHosts } from '../hosts/enter.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import type { WitnessKind } from '../lab/witness/server.ts';
import { Database, type Roles, until } from '../postgresql/database.ts';
import { pairbeat, statusOn } from '../units/pair.ts';
import { addWitness, makePair, packages, removeWitness } from './cord/pair.ts';
import { addStripAgent, startStrip } from './fencing/strip.ts';
import { printState } from './pair.ts';
import { untilHealthy, webAddress } from './web-pair.ts';

const gap: RegExp = /loses its power/;

await enterHosts(import.meta.url, { packages }, async (site) => {
  const watchdog = await makePair(site, 6, '--deadtime', '5');
  const database = new Database(site, undefined);
  /** The status exits with 0, or `pairbeat` throws. */
  const statuses = (): Promise<string[]> =>
    site.both(async (host) => (await pairbeat(host, 'status')).replace(/\s+/g, ' '));
  async function gather(): Promise<Roles> {
    const roles = await database.recovers();
    if (!roles.primary.hasAddress(webAddress)) await pairbeat(roles.primary, 'move', 'service', roles.primary.name);
    await untilHealthy(site);
    return roles;
  }
  const survivesCordOf = (role: keyof Roles) => async (): Promise<void> => {
    const victim = (await gather())[role];
    const survivor = site.peerOf(victim);
    await pullCord(victim);
    await database.serves(survivor);
    assert.equal(await servingHost(site.hosts, webAddress), survivor);
    await database.judge(survivor);
    await plugCord(victim);
    await database.recovers();
  };
  const remedied: Story = {
    async 'the status names no gap'() {
      for (const host of site.hosts) assert.doesNotMatch((await statusOn(host)).replace(/\s+/g, ' '), gap);
    },
    "the services return after the active host's cord is pulled": survivesCordOf('primary'),
    "the writes continue after the passive host's cord is pulled": survivesCordOf('replica'),
  };

  const withWitness = (kind: WitnessKind): Story => ({
    'the pair gets a witness': () => addWitness(site, watchdog, kind),
    ...remedied,
    'the witness is removed': () => removeWitness(site),
  });

  const stories: Record<string, Story> = {
    alone: {
      async 'the pair is PROTECTED, and the status names the gap'() {
        for (const status of await statuses()) assert.match(status, new RegExp(`^PROTECTED.*${gap.source}`));
      },
      async 'the peer takes over only after confirm-off'() {
        const { primary, replica } = await gather();
        await pullCord(primary);
        const sinceMs = performance.now();
        await until('the peer asks for a confirmation', async () => /confirm-off node\d/.test(await statusOn(replica)));
        await database.acknowledgesNothing(20_000, sinceMs);
        assert.ok(!replica.hasAddress(webAddress));
        await pairbeat(replica, 'confirm-off', primary.name, '--yes');
        await database.serves(replica);
        await plugCord(primary);
        await database.recovers();
      },
    },
    qnetd: withWitness('qnetd'),
    etcd: withWitness('etcd'),
    strip: {
      'a power strip becomes the second level': () =>
        startStrip(site)
          .then(() => addStripAgent(site))
          .then(() => untilHealthy(site)),
      ...remedied,
    },
  };
  for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(stories)) {
    if (await reportStory(name, stories[name] ?? assert.fail(`There is no story ${name}.`))) continue;
    await printState(site);
    break;
  }
  database.clients.stop();
  return exitCode();
});
