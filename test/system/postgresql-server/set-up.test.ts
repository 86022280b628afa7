/** The steps of `pairbeat add postgresql` on a real server. */
import { appendFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { changingSteps } from '../../../src/admin/procedures/postgresql/node/changes.ts';
import { examine, valuesOf } from '../../../src/admin/procedures/postgresql/node/clusters.ts';
import { checkReplica, describe as describeDatabase } from '../../../src/admin/procedures/postgresql/node/needs.ts';
import { mistakeInSettings, unloggedData } from '../../../src/admin/procedures/postgresql/node/restart-checks.ts';
import { startService } from '../../../src/admin/procedures/postgresql/node/service.ts';
import { undo } from '../../../src/admin/procedures/postgresql/node/undo.ts';
import { otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { soon } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { createPrimary, Node, patienceMs, versions } from './servers.ts';

describe.each(versions)('PostgreSQL %i', { timeout: 300_000 }, (version) => {
  needs(otherUsers);

  it('finds unlogged rows, also in a stopped server', async () => {
    const node = await createPrimary(version);
    await node.sql('CREATE UNLOGGED TABLE public.cache (entry int)');
    expect(await unloggedData(node.installation)).toBeUndefined();
    await node.sql('INSERT INTO public.cache VALUES (1)');
    expect(await unloggedData(node.installation)).toContain('cache');
    await node.shutDown();
    expect(await unloggedData(node.installation)).toMatch(/_init$/);
  });

  it('names the slots that stay behind, and the rules without a password', async () => {
    const node = await Node.create(version);
    await node.initialize();
    appendFileSync(node.installation.config, 'wal_level = logical\n');
    await node.becomePrimary();
    await node.sql(
      "SELECT pg_create_physical_replication_slot('barman'), pg_create_logical_replication_slot('cdc', 'pgoutput')",
    );
    if (version >= 17)
      await node.sql("SELECT pg_create_logical_replication_slot('moves', 'pgoutput', failover => true)");
    appendFileSync(join(node.home, 'pg_hba.conf'), '\nhost all all 0.0.0.0/0 trust\n');
    expect(await describeDatabase(node.installation)).toMatchObject({
      localSlots: ['barman', 'cdc'],
      openRules: [{ text: 'host all all 0.0.0.0/0 trust', isForNetwork: true }],
    });
    await node.shutDown();
    expect((await describeDatabase(node.installation)).localSlots).toContain('barman');
  });

  it('refuses a peer with another version of a library that sorts an index', async () => {
    const node = await createPrimary(version);
    const location = await examine((await Node.create(version, { isSelfContained: true })).installation);
    const needed = async () => (await describeDatabase(node.installation)).needs;
    expect((await needed()).collationLibraries).toEqual([]);
    await node.sql("CREATE DATABASE shop ENCODING 'UTF8' TEMPLATE template0");
    // conda-forge builds some versions without ICU.
    const hasIcu = (await node.sql("SELECT 1 FROM pg_collation WHERE collname = 'de-x-icu'")) !== '';
    const collation = hasIcu ? 'de-x-icu' : 'C';
    await valuesOf(
      node.installation,
      `CREATE TABLE public.names (name text COLLATE "${collation}" PRIMARY KEY)`,
      'shop',
    );
    const same = await needed();
    expect(same.collationLibraries).toMatchObject(hasIcu ? [{ name: 'ICU' }] : []);
    expect(await checkReplica('node2', { location, needs: same, setAside: [] })).toMatchObject({ ok: true });
    for (const name of hasIcu ? (['glibc', 'ICU'] as const) : (['glibc'] as const)) {
      const other = { ...same, collationLibraries: [{ name, version: '2.17' }] };
      expect(await checkReplica('node2', { location, needs: other, setAside: [] })).toMatchObject({
        problem: { code: 'postgresql-collations-differ', fields: { found: expect.stringMatching(/^\d/) } },
      });
    }
  });

  it("removes the agent's slots in an undo, and then refuses wal_level=minimal", async () => {
    const node = await Node.create(version);
    await node.initialize();
    const [stateDir, location] = [temporaryDirectory(), await examine(node.installation)];
    const steps = changingSteps({ node: 'node1', runDir: stateDir, stateDir, hasAgent: true });
    const slots = (): string[] => readdirSync(join(location.pgdata, 'pg_replslot'));
    await steps.begin({ location, resource: 'db' });
    await steps.takeOver({ location, access: { nodeAddresses: [], clientNetworks: [], setsListenAddresses: false } });
    await node.becomePrimary();
    expect(await node.sql('SHOW ssl')).toBe('on');
    await soon(() => node.observe(patienceMs).then(() => expect(slots()).not.toEqual([])));
    await node.shutDown();
    await undo(stateDir);
    expect(slots()).toEqual([]);
    expect(readdirSync(node.home)).not.toContain('pairbeat-tls.pem');

    expect(await mistakeInSettings(node.installation)).toBeUndefined();
    appendFileSync(
      location.config,
      `data_directory = '${location.pgdata}'\nwal_level = minimal\nmax_wal_senders = 0\n`,
    );
    await startService(node.installation, undefined);
    expect(await mistakeInSettings(node.installation)).toContain('wal_level=minimal');
  });
});
