/** The replication slots of other programs on a pair of real servers. */
import { describe, expect, it } from 'vitest';
import { unwrap } from '../../../src/postgresql/server/outcome.ts';
import { otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { soon } from '../../support/soon.ts';
import { alterSystem, check, joinSynchronously, pairWith } from './checks.ts';
import { type Node, never, versions } from './servers.ts';

const consume = (node: Node) =>
  node.sql("SELECT string_agg(substring(data, 'row-\\d+'), ' ') FROM pg_logical_slot_get_changes('feed', NULL, NULL)");
const positionOn = (node: Node) =>
  node.sql("SELECT confirmed_flush_lsn FROM pg_replication_slots WHERE slot_name = 'feed' AND NOT temporary");

async function synchronize(replica: Node, primary: Node) {
  await soon(async () => {
    expect(await check(replica, primary)).not.toContain('feed');
    expect(await positionOn(replica)).toBe(await positionOn(primary));
  });
}

async function pairWithSlot(...settings: string[]) {
  const [first, second] = await pairWith(17, 'wal_level = logical', ...settings);
  await first.sql("SELECT pg_create_logical_replication_slot('feed', 'test_decoding', failover => true)");
  await soon(async () => {
    await check(second, first);
    await first.sql('SELECT pg_log_standby_snapshot()');
    await first.write('other');
    await consume(first);
    expect(await positionOn(second)).not.toBe('');
  });
  await synchronize(second, first);
  return [first, second] as const;
}

describe('a failover slot', () => {
  needs(otherUsers);

  it('survives moves and rewinds while its consumer is away, and gives each change once (patroni#3493)', async () => {
    let [primary, replica] = await pairWithSlot('sync_replication_slots = on', 'hot_standby_feedback = on');
    for (const [index, method] of ['follow', 'rewind', 'follow', 'rewind'].entries()) {
      await primary.write(`row-${index}`);
      if (method === 'follow') await primary.shutDown();
      await replica.becomePrimary();
      if (method === 'rewind')
        await primary.sql("SET synchronous_commit = local; INSERT INTO public.notes VALUES ('row-99')");
      await primary.crash();
      [primary, replica] = [replica, primary];
      expect(await joinSynchronously(replica, primary)).toBe(method);
      if (index === 2) expect(await consume(primary)).toBe('row-0 row-1 row-2');
      await synchronize(replica, primary);
    }
    expect(await consume(primary)).toBe('row-3');
  });

  it('gives no change that the replica lacks, until the primary continues alone (pg_failover_slots#10)', async () => {
    const [first, second] = await pairWithSlot();
    await second.shutDown();
    await first.sql("SET synchronous_commit = local; INSERT INTO public.notes VALUES ('row-1')");
    const changes = consume(first);
    await soon(async () =>
      expect(
        await first.sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'WaitForStandbyConfirmation'"),
      ).toBe('1'),
    );
    unwrap(await first.releaseSynchronous());
    expect(await changes).toBe('row-1');
  });

  it('does not delay a promotion while its synchronization waits for a silent primary', async () => {
    const [first, second] = await pairWithSlot();
    first.signalAll('SIGSTOP');
    await soon(async () =>
      expect(
        await second.sql("SELECT wait_event FROM pg_stat_activity WHERE backend_type = 'slotsync worker'"),
      ).toMatch(/libpq/i),
    );
    unwrap(await second.promote({ synchronous: false }, never));
    await second.write('row-1');
    expect(await consume(second)).toBe('row-1');
  });

  it("keeps waiting for the administrator's own standby", async () => {
    const [first] = await pairWith(17, 'wal_level = logical');
    await first.sql("SELECT pg_create_physical_replication_slot('remote')");
    await alterSystem(first, "synchronized_standby_slots = 'remote'");
    for (const _ of [1, 2]) await check(first);
    await soon(async () => expect(await first.sql('SHOW synchronized_standby_slots')).toBe('remote,pairbeat_replica'));
    unwrap(await first.releaseSynchronous());
    expect(await first.sql('SHOW synchronized_standby_slots')).toBe('remote');
  });

  it('is a finding while the replica has no usable copy', async () => {
    const [first, second] = await pairWith(17, 'wal_level = logical');
    await first.sql("SELECT pg_create_logical_replication_slot('feed', 'test_decoding', failover => true)");
    expect(await check(second, first)).toMatch(/warning: The replica has no usable copy .*: feed\./);
  });
});

describe.each(versions)('other slots of PostgreSQL %i', (version) => {
  needs(otherUsers);

  it('are named before and after the move that leaves them behind', async () => {
    const [first, second] = await pairWith(version, 'wal_level = logical');
    await first.sql(
      "SELECT pg_create_logical_replication_slot('feed', 'test_decoding'), pg_create_physical_replication_slot('barman')",
    );
    expect(await check(first)).toMatch(/note: .* would not survive a move or failover: barman, feed\./);
    await first.shutDown();
    await second.becomePrimary();
    await first.join(second);
    expect(await check(first, second)).toMatch(/note: .* do not follow the primary: barman, feed\./);
  });
});
