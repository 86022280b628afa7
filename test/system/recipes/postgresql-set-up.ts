/** `pairbeat add postgresql` beside the usual case: refusals, failures, and other addresses and clusters. */
import assert from 'node:assert/strict';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import { cutAllPower } from '../postgresql/faults.ts';
import { sql } from '../postgresql/pair.ts';
import {
  add,
  expectFailure,
  expectSynchronous,
  freshCluster,
  settings,
  shell,
  stateOf,
  whileWriting,
} from './add-postgresql.ts';
import type { Page } from './page.ts';
import { address, healthy, until } from './pair.ts';
import type { Recipe } from './recipe.ts';
import { postgresqlPackages } from './sql-client.ts';

export const postgresqlSetUps: readonly Recipe[] = Object.entries({ refusals, undo, layouts, loss }).map(
  ([variant, steps]) => ({
    folder: 'postgresql',
    variant,
    mode: 'crm',
    packages: postgresqlPackages,
    steps,
  }),
);

const clientTable =
  "create role client login password 'client'; create table ledger (number int); grant all on ledger to client";
const psql = 'runuser -u postgres -- psql';

async function withData(site: Site): Promise<void> {
  await site.both(freshCluster);
  await sql(site.hosts[0], clientTable);
}

function refusals(site: Site): Story {
  const [node1, node2] = site.hosts;
  let before: string[];
  const refusedAfter = (host: Host, cause: string, repair: string, problem: string) => async (): Promise<void> => {
    await shell(host, cause);
    await expectFailure(node1, add, `postgresql-${problem}`);
    await shell(host, repair);
  };
  const state = async (): Promise<string[]> => [
    ...(await stateOf(site)),
    await sql(node1, 'select pg_postmaster_start_time()'),
  ];
  const unit = 'postgresql@17-main';
  const [programs, library] = ['/usr/lib/postgresql/17/bin/postgres', '/usr/lib/postgresql/17/lib/plpgsql.so'];
  return {
    'node1 has data': async () => {
      await withData(site);
      before = await state();
    },
    'not root': () => expectFailure(node1, ['runuser', '-u', 'postgres', '--', ...add], 'postgresql-needs-root'),
    'no confirmation': () =>
      expectFailure(
        node1,
        add.filter((word) => word !== '--yes'),
        'postgresql-not-confirmed',
      ),
    'a dry run accepts a stopped, unused cluster': async () => {
      await node2.must(['systemctl', 'stop', unit]);
      assert.match(await node1.must([...add, '--dry-run']), /Set aside the unused cluster/);
      await node2.must(['systemctl', 'start', unit]);
    },
    'the data is on the peer': () => expectFailure(node2, add, 'postgresql-data-on-peer'),
    'the peer has a large object': refusedAfter(
      node2,
      `${psql} -c 'select lo_create(7)'; systemctl stop ${unit}`,
      `systemctl start ${unit}; ${psql} -c 'select lo_unlink(7)'`,
      'peer-has-data',
    ),
    'the peer has a table in a template': refusedAfter(
      node2,
      `${psql} template1 -c 'create table t ()'`,
      'true',
      'peer-has-data',
    ),
    'the same with a stopped server': refusedAfter(
      node2,
      `systemctl stop ${unit}`,
      `systemctl start ${unit}; ${psql} template1 -c 'drop table t'`,
      'peer-has-data',
    ),
    'the address is in use': () => expectFailure(node1, [...add, '--address', '192.168.122.1'], 'init-address-in-use'),
    'the address is in no network': () =>
      expectFailure(node1, [...add, '--address', '198.51.100.7'], 'init-address-outside'),
    'fencing is off': refusedAfter(
      node1,
      'crm -w configure property stonith-enabled=false',
      'crm -w configure property stonith-enabled=true',
      'needs-fencing',
    ),
    'the peer is in standby': refusedAfter(
      node1,
      'crm -w node standby node2',
      'crm -w node online node2',
      'node-unavailable',
    ),
    'the peer lacks the server': refusedAfter(
      node2,
      `mv ${programs}{,.away}`,
      `mv ${programs}{.away,}`,
      'not-installed',
    ),
    'the peer lacks a library': refusedAfter(node2, `mv ${library}{,.away}`, `mv ${library}{.away,}`, 'peer-lacks'),
    'there are two clusters': refusedAfter(
      node1,
      'pg_createcluster 17 more -- --no-sync',
      'pg_dropcluster 17 more',
      'several-clusters',
    ),
    'the port is blocked': refusedAfter(
      node2,
      'ip rule add ipproto tcp sport 5432 blackhole',
      'ip rule del ipproto tcp sport 5432 blackhole',
      'port-blocked',
    ),
    'the peer has too little space': refusedAfter(
      node2,
      `systemctl stop ${unit}; mount -t tmpfs -o size=30m,uid=postgres none /var/lib/postgresql/17`,
      `umount /var/lib/postgresql/17; systemctl start ${unit}`,
      'no-space',
    ),
    'nothing has changed': async () => assert.deepEqual(await state(), before),
    'the peer is down': refusedAfter(node2, 'systemctl stop heartbeat', 'true', 'node-unavailable'),
  };
}

function undo(site: Site): Story {
  const [node1] = site.hosts;
  let before: string[];
  const signalAt = (step: string, signal: string): Promise<string> =>
    shell(
      node1,
      `: > /tmp/out; ${add.join(' ')} > /tmp/out 2>&1 &
       until grep -q '^.[0-9]/.. ${step}' /tmp/out; do kill -0 $!; sleep 0.02; done
       kill -${signal} $!; wait $! || true; cat /tmp/out`,
    );
  return {
    'node1 has data': async () => {
      await withData(site);
      before = await stateOf(site);
    },
    'a mistake that would prevent the restart is found first': async () => {
      for (const file of ['postgresql.conf', 'pg_hba.conf']) {
        await shell(node1, `echo 'mistyped = 1' >> ${settings}/${file}`);
        assert.match(await expectFailure(node1, add, 'postgresql-cluster-unusable'), /mistyped/);
        await shell(node1, `sed -i /mistyped/d ${settings}/${file}`);
      }
    },
    'Ctrl-C restores both nodes': async () => {
      assert.match(await signalAt('Give', 'INT'), /were undone/);
      assert.deepEqual(await stateOf(site), before);
    },
    'if the agent cannot start the server, it runs as before': async () => {
      await shell(node1, `mkdir ${settings}/pairbeat.conf.new`);
      assert.match(await expectFailure(node1, add, 'postgresql-not-ready'), /"complete"/);
      assert.deepEqual(await stateOf(site), before);
      await sql(node1, 'insert into ledger values (1)');
      await shell(node1, `rmdir ${settings}/pairbeat.conf.new`);
    },
    'a killed command is undone and repeated': async () => {
      await signalAt('Give', 'KILL');
      assert.match(await node1.must(add), /earlier run was interrupted/);
      await expectSynchronous(node1);
      await whileWriting(node1, () => node1.must(['pairbeat', 'move', 'postgresql', 'node2']));
    },
  };
}

function layouts(site: Site, page: Page): Story {
  const [node1, node2] = site.hosts;
  const moves = async (resource: string, to: Host, server: string): Promise<void> => {
    await whileWriting(node1, () => node1.must(['pairbeat', 'move', resource, to.name]), server);
    await healthy(node1);
  };
  return {
    'a new database takes the address of a group that runs on the peer': async () => {
      await site.both((host) => shell(host, 'find /var/lib/postgresql /etc/postgresql -mindepth 1 -delete'));
      const input = `primitive address IPaddr2 params ip=${address}\nprimitive app Dummy\ngroup service address app
location first service 1: node1\nrsc_defaults resource-stickiness=100\n`;
      await node1.must(['crm', '-w', 'configure', 'load', 'update', '-'], { input });
      await node1.must(['crm', 'resource', 'ban', 'service', 'node2']);
      await expectFailure(node2, add, 'postgresql-address-unsuitable');
      await node1.must(['crm', 'resource', 'clear', 'service']);
      await node2.must(add);
      await expectSynchronous(node2);
      await sql(node2, clientTable);
      await moves('postgresql', node1, address);
    },
    'a second, stopped database gets an IPv6 address': async () => {
      await site.both((host) => shell(host, `ip address add fd00:1::${host.name.at(-1)}/64 dev eth0 nodad`));
      await page.type(node1, 'pg_createcluster');
      await node1.must([...add, '--address', 'fd00:1::100', '--strict']);
      await shell(node1, `${psql} -p 5433 -c "${clientTable}"`);
      await moves('postgresql-reports', node2, '[fd00:1::100]:5433');
    },
    'a third one has its settings in its data directory': async () => {
      await shell(
        node1,
        `install -d -o postgres /srv/db; cd /; bin="runuser -u postgres -- /usr/lib/postgresql/17/bin"
         $bin/initdb --no-sync --auth-local=peer /srv/db/data; echo "port = 5440" >> /srv/db/data/postgresql.conf
         $bin/pg_ctl -D /srv/db/data -l /srv/db/log start
         ${psql} -p 5440 -c "${clientTable}" -c "alter system set listen_addresses = 'localhost'"`,
      );
      const third = [...add, '--address', '192.168.122.130', '--cluster', '/srv/db/data', '--name', 'third'];
      await shell(node1, `${psql} -p 5440 -c 'create unlogged table cache as select 1'`);
      await expectFailure(node1, third, 'postgresql-unlogged-tables');
      assert.match(await node1.must([...third, '--discard-unlogged']), /unlogged tables are emptied/);
      await moves('third', node2, '192.168.122.130:5440');
    },
  };
}

function loss(site: Site): Story {
  const [node1, node2] = site.hosts;
  const promote = ['pairbeat', 'postgresql', 'promote'];
  return {
    'both nodes lose power, and only the replica returns': async () => {
      await withData(site);
      await node1.must(add);
      await sql(node1, 'insert into ledger values (7)');
      await shell(node1, 'systemctl disable heartbeat; sync');
      await cutAllPower(site);
      await node2.powerOn();
    },
    'its copy can be promoted once the fence device reports the peer as off': async () => {
      await until('the loss can be shown', async () => (await node2.run([...promote, '--dry-run'])).code === 0);
      assert.equal(await sql(node2, 'select pg_is_in_recovery()'), 't');
      assert.match(await node2.must([...promote, '--yes']), /would\s+be\s+lost/);
      assert.equal(await sql(node2, 'insert into ledger values (8)', 'select sum(number) from ledger'), '15');
    },
  };
}
