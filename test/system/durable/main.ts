/** `npm test -- durable STORY [PACKAGE]`: both hosts lose power right after each command that writes, and keep its changes. */

import assert from 'node:assert/strict';
import { createDurableFiles } from '../../../src/io/files/durable-file.ts';
import { exitCode } from '../../support/results.ts';
import { boot } from '../first-pair/hosts.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Site } from '../hosts/site.ts';
import { reportSteps, type Step } from '../hosts/steps.ts';
import { startSiteWitness } from '../hosts/witness.ts';
import { until } from '../postgresql/database.ts';
import { addPostgresql, bothReturn, init, install, packages, shopRunsOnce } from '../tasks/database-pair.ts';
import { lostAfter } from './cut.ts';

const state: string = '/var/lib/heartbeat';
const wants: string = '/etc/systemd/system/multi-user.target.wants';
const address: string = '192.168.122.120';

const type = ({ hosts }: Site, line: string): Promise<string> => hosts[0].must(['sh', '-ec', line]);

/** Returns the maker of steps. Each waits until the hosts are `ready`, and runs `line` on node1 unless it has a `command`. */
const stepsWhen =
  (site: Site, ready: () => Promise<unknown>) =>
  (line: string, file: string | undefined, command: () => Promise<unknown> = () => type(site, line)): Step => [
    line,
    async () => {
      await site.both(boot);
      await ready();
      assert.deepEqual(await lostAfter(site, command, file), []);
    },
  ];

function withoutDaemon(site: Site): Step[] {
  const step = stepsWhen(site, async () => {});
  const [node1, node2] = site.hosts;
  node1.write('/srv/keepalived.conf', `vrrp_instance V {\ninterface eth0\nvirtual_ipaddress {\n${address}/24\n}\n}\n`);
  node2.write('/root/.ssh/id_ed25519', node1.read('/root/.ssh/id_ed25519'), 0o600);
  node2.write('/root/.ssh/known_hosts', `* ${node1.read('/etc/ssh/ssh_host_ed25519_key.pub')}`);
  node1.write('/root/.ssh/authorized_keys', node2.read('/root/.ssh/authorized_keys'));
  return [
    [
      'the cut loses a write that nobody has synced',
      async () => void assert.notDeepEqual(await lostAfter(site, () => type(site, 'date >/srv/x'), 'node1:/srv/x'), []),
    ],
    step('crm cluster disable', `node1:${wants}/heartbeat.service`, () =>
      site.both((host) => host.must(['crm', 'cluster', 'disable'])),
    ),
    step('pairbeat keygen --write', 'node1:/etc/ha.d/authkeys'),
    step('crm cluster init -N node2 --name shop', 'node1:/etc/ha.d/ha.cf'),
    step('ssh node2 crm cluster join -c node1', 'node2:/etc/ha.d/authkeys'),
    step('crm cluster copy /srv/keepalived.conf', 'node2:/srv/keepalived.conf'),
    step('pairbeat import keepalived /srv/keepalived.conf --nodes node1,node2 --output /srv/a', 'node1:/srv/a/ha.cf'),
    step('pairbeat import haresources /srv/a --replace', `node1:${state}/crm/cib.xml`),
    step('crm configure save /srv/saved', 'node1:/srv/saved'),
    step('CIB_shadow_dir=/srv/b crm cib new test', 'node1:/srv/b/test.xml'),
    step('CIB_shadow_dir=/srv/b crm cib delete test', 'node1:/srv/b/test.xml'),
    step('echo a-long-password | pairbeat web-user add alice', 'node1:/etc/ha.d/web-users'),
    step('pairbeat unit serve --write', 'node1:/etc/systemd/system/pairbeat-serve.service'),
    step('pairbeat ra new Mine --dir /srv', 'node1:/srv/Mine'),
    step('pairbeat report --output /srv/report', 'node1:/srv/report'),
    step('crm cluster enable --all', `node2:${wants}/heartbeat.service`),
  ];
}

async function inHaresourcesMode(site: Site): Promise<Step[]> {
  const [node1, node2] = site.hosts;
  const step = stepsWhen(site, async () => {
    await bothReturn(site);
    await until('the address is up', () => site.hosts.some((host) => host.hasAddress(address)));
  });
  site.configure(['keepalive 500ms', 'deadtime 15', 'initdead 120', 'auto_failback off']);
  await site.both((host) => host.write('/etc/ha.d/haresources', `node1 ${address}/24/eth0\n`));
  const split = JSON.stringify({ groups: [`${address}/24/eth0`], bootId: 'earlier' });
  await createDurableFiles(node1.path(state)).write('split.json', Buffer.from(split));
  await site.both((host) => host.must(['systemctl', 'start', 'heartbeat']));
  const { add } = await startSiteWitness(site, 'etcd');
  const addWitness = add.argv.filter((word) => word !== '--local');
  return [
    step('pairbeat standby is not done while the disk of the peer hangs', `node2:${state}/standby.json`, async () => {
      await node2.disk.hang();
      const { code, stderr } = await node1.run(['pairbeat', 'standby', 'node2']);
      node2.disk.unhang();
      assert.notEqual(code, 0);
      assert.match(stderr, /node2 has not confirmed/);
      await type(site, 'pairbeat standby node2');
    }),
    step('pairbeat online node2', `node2:${state}/standby.json`),
    step('hb_setweight node1 70', `node2:${state}/hostcache`),
    step('pairbeat acknowledge-split', `node1:${state}/split.json`),
    step('echo "# new" >/etc/ha.d/pairbeat.conf; pairbeat reload', 'node1:/etc/ha.d/pairbeat.conf'),
    step('echo "warntime 6" >>/etc/ha.d/ha.cf; pairbeat push-config --yes', 'node2:/etc/ha.d/pairbeat.conf'),
    step('pairbeat witness add', 'node2:/etc/ha.d/witness/key.pem', () =>
      node1.must(addWitness, { input: add.input ?? '' }),
    ),
    step('pairbeat witness remove', 'node2:/etc/ha.d/witness'),
    step('pairbeat timeline --export /srv/journal', 'node1:/srv/journal'),
    step('pairbeat rotate-key --step add', 'node1:/etc/ha.d/authkeys.backup'),
    step('ssh node2 systemctl stop heartbeat; hb_delnode node2', `node1:${state}/delhostcache`),
    step('pairbeat add-address 192.168.122.121/24/eth0', 'node1:/etc/ha.d/haresources.before'),
  ];
}

function inCrmMode(site: Site): Step[] {
  const step = stepsWhen(site, () => bothReturn(site).then(() => shopRunsOnce(site)));
  const cib = `node2:${state}/crm/cib.xml`;
  return [
    stepsWhen(site, async () => {})('the undo of a failed pairbeat init', undefined, async () => {
      const folder = '/run/systemd/system/heartbeat.service.d';
      await site.hosts[1].must(['mkdir', '-p', folder]);
      await site.hosts[1].must(['tee', `${folder}/fail.conf`], { input: '[Service]\nExecStartPre=/bin/false\n' });
      await site.hosts[1].must(['systemctl', 'daemon-reload']);
      await assert.rejects(
        init(site),
        /heartbeat\.service\s+has\s+failed.*status=1\/FAILURE.*Both hosts are as they were/s,
      );
    }),
    stepsWhen(site, async () => {})('pairbeat init', `node2:${wants}/shop.service`, () => init(site)),
    step('crm configure primitive strip stonith:fence_strip params pcmk_host_list=node1,node2', cib),
    step('pairbeat standby node2', cib),
    step('pairbeat online node2', cib),
    step('pairbeat guard-units --off', `node2:${state}/unit-guard.json`),
    step('pairbeat guard-units', `node2:${state}/unit-guard.json`),
    step('pairbeat health-failover', `node2:${state}/health-failover.json`),
    step('pairbeat request remove', `node2:${state}/requests.json`),
    step('pairbeat export pacemaker', 'node1:/etc/ha.d/to-pacemaker/cib.xml'),
    step(addPostgresql.join(' '), '/main/pg_hba.conf'),
  ];
}

const stories: Readonly<Record<string, (site: Site) => Step[] | Promise<Step[]>>> = {
  files: withoutDaemon,
  haresources: inHaresourcesMode,
  crm: inCrmMode,
};
const story = stories[process.argv[2] ?? ''];
assert.ok(story, `Name one of these stories: ${Object.keys(stories).join(', ')}.`);

await enterHosts(import.meta.url, { packageFile: process.argv[3], packages }, async (site: Site): Promise<number> => {
  await install(site);
  await reportSteps(await story(site));
  return exitCode();
});
