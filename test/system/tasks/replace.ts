/** `npm test -- task-new-hosts replace [STORY]`: replaces hosts under writing clients. Each story needs hosts of its own. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { exitCode } from '../../support/results.ts';
import { openTerminal } from '../first-pair/terminal.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { startSiteWitness } from '../hosts/witness.ts';
import type { Database } from '../postgresql/database.ts';
import { configFolderOf, serviceAddress as databaseAddress, fencing, sql, startPair } from '../postgresql/pair.ts';
import { addDatabase } from '../postgresql/set-up.ts';
import { attachWatchdogs } from '../postgresql/witness.ts';
import { pairbeat, statusOn, systemctl, until } from '../units/pair.ts';
import { countSteps, hasRecord, pressCtrlC } from './interrupt.ts';
import { basePackages, isProtected, isServed, printState, serviceAddress } from './pair.ts';
import { cloneOnto, installHosts, keepOldHost, password, readdress, shell, wipe } from './replace-hosts.ts';

const init = `pairbeat init --address ${serviceAddress} --service nginx --deadtime 5 --no-drill --yes`;
const words = ['replace', 'node2', '--yes'];
let database: Database;

async function protectDatabase(site: Site): Promise<void> {
  await site.hosts[0].must(['crm', 'configure', 'load', 'update', '-'], { input: fencing });
  await isProtected(site.hosts[0]);
  database = await addDatabase(site);
}

async function isRefused(host: Host, target: string, reason: RegExp): Promise<void> {
  const { code, stderr } = await host.run(['pairbeat', 'replace', target, '--yes']);
  assert.match(stderr.replace(/\s+/g, ' '), new RegExp(`${reason.source}.*Nothing was changed`));
  assert.notEqual(code, 0);
}

/** The survivor's servers must be the same processes afterwards. */
async function replacesQuietly(survivor: Host, replace: () => Promise<string>): Promise<string> {
  const processes = async (): Promise<string[]> => [
    await sql(survivor, 'select pg_postmaster_start_time()'),
    survivor.read('/run/nginx.pid'),
  ];
  const before = await processes();
  const output = await replace();
  console.log(output);
  assert.match(output, /\bPROTECTED\b/);
  assert.deepEqual(await processes(), before);
  return output;
}

const statusHas = async (host: Host, field: string): Promise<boolean> =>
  (await host.run(['pairbeat', 'status', '--json'])).stdout.includes(`"${field}":`);

async function lose(host: Host): Promise<void> {
  await database.survivesLossOf(host);
  await until('the survivor has its proof', () => statusHas(database.site.peerOf(host), 'proof'));
}

async function pressCtrlCAtEachStep(host: Host): Promise<string> {
  const count = await countSteps(host, words);
  assert.match((await pressCtrlC(host, words, 1)).stderr, /were undone/);
  assert.doesNotMatch(host.read('/etc/ha.d/pairbeat.conf'), /replaced_uuids/);
  for (let step = 2; step <= count; step += 1)
    assert.match((await pressCtrlC(host, words, step)).stderr, /interrupted.*changes so far stay/s);
  return pairbeat(host, ...words);
}

const stories: Readonly<Record<string, (site: Site, node1: Host, node2: Host) => Story>> = {
  fresh: (site, node1, node2) => ({
    'init asks for the password of sudo-rs, and ends after three wrong ones': async () => {
      await installHosts(site);
      const refused = await openTerminal(node1, `! ${init} admin@node2`);
      for (let attempt = 0; attempt < 3; attempt += 1) await refused.answer(/Password for sudo/, 'wrong');
      const output = await refused.succeeds();
      console.log(output);
      assert.match(output, /sudo failed there/);
    },
    'init works with the right password after a wrong one': async () => {
      const terminal = await openTerminal(node1, `${init} admin@node2`);
      for (const typed of ['wrong', password]) await terminal.answer(/Password for sudo/, typed);
      await terminal.succeeds();
      await protectDatabase(site);
    },
    'the peer that is online is left as it is': async () => {
      assert.equal(JSON.parse(await pairbeat(node1, ...words, '--json')).outcome, 'unchanged');
    },
    'a wrong name, missing software, a closed port and foreign data are refused': async () => {
      await lose(node2);
      await wipe(node2);
      await shell(node2, 'hostname web2');
      await isRefused(node1, 'node2', /hostnamectl set-hostname node2/);
      await shell(node2, 'hostname node2; systemctl mask nginx; mv /usr/sbin/fence_strip /root');
      await isRefused(node1, 'node2', /nginx.service \(it is masked\); \/usr\/sbin\/fence_strip/);
      await shell(node2, 'systemctl unmask nginx; mv /root/fence_strip /usr/sbin; ufw allow ssh; ufw --force enable');
      await isRefused(node1, 'node2', /TCP port 5432 of node2/);
      await shell(node2, 'ufw allow 5432/tcp; ufw allow 80/tcp');
      await sql(node2, 'create table orders ()');
      await isRefused(node1, 'node2', /has the relation orders/);
      await sql(node2, 'drop table orders');
      assert.equal(node2.read('/etc/ha.d/authkeys'), '');
    },
    'a new host behind ufw becomes the peer, with one password': async () => {
      await replacesQuietly(node1, async () => {
        const terminal = await openTerminal(node1, 'pairbeat replace admin@node2');
        await terminal.answer(/Password for sudo/, password);
        await terminal.answer(/\[y\/N\]/, 'y');
        return terminal.succeeds();
      });
      assert.ok(readdirSync(node2.path('/var/lib/postgresql/17')).some((name) => name.startsWith('main.before')));
      await node2.run(['systemctl', 'start', 'nginx']);
      assert.equal(node2.read('/run/nginx.pid'), '', 'The unit is not guarded.');
      assert.equal(JSON.parse(await pairbeat(node1, ...words, '--json')).outcome, 'unchanged');
    },
    'the new host serves after a power cut of the survivor': () => lose(node1).then(() => isServed()),
    'a clone of the primary becomes the peer': async () => {
      await cloneOnto(node2, node1);
      await replacesQuietly(node2, () => pairbeat(node2, 'replace', 'node1', '--yes'));
      assert.ok(!hasRecord(node1));
    },
    'the clone serves after a power cut of its original': () => lose(node2).then(() => isServed()),
  }),

  address: (site, node1, node2) => {
    let old: Host;
    return {
      'a pair has its peer at other addresses': async () => {
        await installHosts(site);
        await readdress(node2, 3);
        await shell(node1, `${init} 192.168.122.103`);
        await protectDatabase(site);
      },
      'a silent peer is no proof': async () => {
        await shell(node1, 'mv /usr/sbin/fence_strip /root');
        await node2.powerOff();
        await until('the peer is silent', () => statusHas(node1, 'absence'));
        old = await keepOldHost(site, node2);
        await wipe(node2);
        await isRefused(node1, 'node2', /confirm-off node2/);
        await pairbeat(node1, 'confirm-off', 'node2', '--yes', '--force', 'replaced');
        await shell(node1, 'mv /root/fence_strip /usr/sbin');
        await database.serves(node1);
      },
      'this host and a device of the old machine are refused': async () => {
        await isRefused(node1, 'node1', /The peer is this host/);
        const agent = node1.read('/usr/sbin/fence_strip');
        node1.write(
          '/usr/sbin/fence_strip',
          agent.replace('fail() {', '[ $action != status ] || exit 2\nfail() {'),
          0o755,
        );
        await isRefused(node1, 'node2', /reports node2 as off/);
        node1.write('/usr/sbin/fence_strip', agent, 0o755);
      },
      'a host with new addresses becomes the peer': async () => {
        await node1.syncSetUp();
        await pairbeat(node1, ...words);
        await isProtected(node1);
        const texts = [await shell(node1, 'crm configure show')];
        for (const host of site.hosts)
          texts.push(host.read('/etc/ha.d/ha.cf'), host.read(`${configFolderOf(host)}/pg_hba.conf`));
        for (const text of texts) assert.doesNotMatch(text, /122\.103|10\.9\.9\.3/);
      },
      'the old host returns, and is refused': async () => {
        await systemctl(old, 'start', 'heartbeat');
        await until('the old host knows it', async () => /has been replaced/.test(await statusOn(old)));
        await until('the survivor names it', async () => /former node2/.test(await statusOn(node1)));
        await database.redundant();
      },
      'only the new host serves after a power cut of the survivor': async () => {
        await lose(node1);
        await sleep(35_000);
        assert.ok(!old.hasAddress(serviceAddress) && !old.hasAddress(databaseAddress));
      },
    };
  },

  witness: (site, node1, node2) => {
    let old: Host;
    return {
      'a pair has etcd, watchdogs and broadcast links': async () => {
        const watchdog = await attachWatchdogs(site);
        await installHosts(site);
        const witness = await startSiteWitness(site, 'etcd');
        const address = `primitive address IPaddr2 params ip=${serviceAddress}\nlocation first address 100: node1`;
        await startPair(site, `property stonith-enabled=false\n${address}\n`, [watchdog]);
        for (const host of site.hosts) await host.must(witness.add.argv, { input: witness.add.input ?? '' });
        await systemctl(node1, 'enable', 'heartbeat');
        database = await addDatabase(site, witness);
      },
      'after the end of the lease, a clone becomes the peer despite Ctrl-C at each step': async () => {
        await lose(node2);
        old = await keepOldHost(site, node2);
        await cloneOnto(node1, node2);
        assert.match(await replacesQuietly(node1, () => pressCtrlCAtEachStep(node1)), /its\s+lease\s+has\s+ended/);
      },
      'an old host that reaches only etcd gets no vote': async () => {
        await shell(
          old,
          `nft add table ip f; nft 'add chain ip f i { type filter hook input priority 0; udp dport 694 drop; }'`,
        );
        await systemctl(old, 'start', 'heartbeat');
        for (let second = 0; second < 35; second += 1) {
          await sleep(1000);
          assert.ok(!old.hasAddress(serviceAddress), 'The old host runs the address.');
        }
        console.log(await statusOn(old));
        assert.doesNotMatch(await pairbeat(node1, 'witness', 'status'), /has its vote/);
      },
      'the new host serves after a power cut of the survivor': () => lose(node1),
    };
  },
};

const chosen = process.argv[2];
if (chosen === undefined) {
  const runs = Object.keys(stories).map((name) =>
    spawnSync(process.execPath, [...process.execArgv, process.argv[1]!, name], { stdio: 'inherit' }),
  );
  process.exit(runs.every(({ status }) => status === 0) ? 0 : 1);
}
const story = stories[chosen] ?? assert.fail(`The stories are ${Object.keys(stories).join(', ')}.`);
await enterHosts(import.meta.url, { packages: [...basePackages, 'postgresql', 'sudo-rs', 'ufw'] }, async (site) => {
  if (!(await reportStory(`replace, ${chosen}`, story(site, ...site.hosts)))) await printState(site);
  database?.clients.stop();
  return exitCode();
});
