/** "Change over from the stock agent or PAF": each story sets its former recipe up, and converts it under a writing client. */
import assert from 'node:assert/strict';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import { add, expectFailure, expectSynchronous, shell, whileWriting } from './add-postgresql.ts';
import { paf } from './paf.ts';
import { activeHost, address, expectNoWarnings, healthy, until } from './pair.ts';
import { pgsql } from './pgsql.ts';
import type { Recipe } from './recipe.ts';

/** The first two steps of both recipes end with a replica, and with the client's table. */
const conversionOf = (former: Recipe, variant: string, more: (site: Site) => Story): Recipe => ({
  ...former,
  variant,
  steps: (site, page) => ({
    ...Object.fromEntries(Object.entries(former.steps(site, page)).slice(0, 2)),
    ...more(site),
  }),
});

export const postgresqlConversions: readonly Recipe[] = [
  conversionOf(pgsql, 'conversion', (site) => ({ ...interruption(site), ...conversion(site, false) })),
  conversionOf(paf, 'conversion', (site) => ({ ...failure(site), ...conversion(site, false) })),
  conversionOf(pgsql, 'conversion-after-crash', (site) => ({ ...crash(site), ...conversion(site, true) })),
];

function interruption({ hosts: [node1] }: Site): Story {
  return {
    'after Ctrl-C the former agent serves again': async () => {
      const script = `${add.join(' ')} > /tmp/out 2>&1 &
        until grep -qs '^.2/' /tmp/out; do kill -0 $!; sleep 0.02; done; kill -INT $!; wait $! || cat /tmp/out`;
      await whileWriting(node1, async () => assert.match(await shell(node1, script), /were undone/));
      await healthy(node1);
    },
  };
}

function failure({ hosts: [node1] }: Site): Story {
  const obstacle = '/var/lib/postgresql/paf/pairbeat.conf.new';
  return {
    'if the new agent cannot start, the former one serves again': async () => {
      await node1.must(['mkdir', obstacle]);
      await whileWriting(node1, async () =>
        assert.match(await expectFailure(node1, add, 'postgresql-not-ready'), /"complete"/),
      );
      await node1.must(['rmdir', obstacle]);
      await healthy(node1);
    },
  };
}

function crash({ hosts: [node1, node2] }: Site): Story {
  return {
    'a crash leaves the former primary with a copy that cannot start': async () => {
      await node1.powerOff();
      await until('node1 has failed to start', async () =>
        /INFINITY\s+on\s+node1/.test((await node2.run(['pairbeat', 'status'])).stdout),
      );
    },
  };
}

function conversion(site: Site, needsCopy: boolean): Story {
  return {
    'the command is refused on the other node': async () =>
      expectFailure(site.peerOf(await activeHost(site)), add, 'postgresql-not-on-primary'),
    'the conversion loses no write': async () => {
      const primary = await activeHost(site);
      await whileWriting(primary, async () => assert.equal((await primary.must(add)).includes('Set aside'), needsCopy));
      await expectSynchronous(await activeHost(site));
      assert.match(await primary.must(['crm', 'configure', 'show', 'db']), /ocf:pairbeat:PostgreSQL/);
      await site.both((host) => host.must(['systemctl', 'enable', 'heartbeat']));
      await expectNoWarnings(site, 'crm');
    },
    'the pair now repairs itself after a power cut': async () => {
      const primary = await activeHost(site);
      const replica = site.peerOf(primary);
      await whileWriting(replica, async () => {
        await primary.powerOff();
        await until('the replica has the address', () => replica.hasAddress(address));
      });
      await healthy(replica);
      await expectSynchronous(replica);
    },
  };
}
