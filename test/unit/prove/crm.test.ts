/** Tests `pairbeat prove` in crm mode: for each remedy, a CIB that needs it and one that has it. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { cibAccess } from '../../../src/cli/crm/configure/cib-access.ts';
import type { CibAccess, ProveQuestion } from '../../../src/protocol/prove-report.ts';
import { type LoadedCib, loadCib } from '../../../src/prove/crm/load-cib.ts';
import type { BadResult } from '../../../src/prove/crm/remedies.ts';
import { runCrmTrial } from '../../../src/prove/crm/trial.ts';
import { resultsOf, tryRemedies } from '../../../src/prove/crm/try-remedies.ts';
import { failuresFor } from '../../../src/prove/failures.ts';
import { loadPair } from '../../../src/prove/load-pair.ts';
import { proveDirectory } from '../../../src/prove/prove-directory.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

const root = temporaryDirectory();
const { signal } = new AbortController();
const haCf = 'keepalive 2\nwarntime 5\ndeadtime 10\ninitdead 20\nbcast eth0\nauto_failback off\nnode alpha beta\n';

function directoryWith(texts: Readonly<Record<string, string>>): string {
  const directory = mkdtempSync(join(root, 'ha.d-'));
  const all = {
    'ha.cf': `${haCf}crm on\n`,
    authkeys: 'auth 1\n1 sha256 a-secret-of-the-test-that-is-long\n',
    ...texts,
  };
  for (const [name, text] of Object.entries(all)) writeFileSync(join(directory, name), text);
  return directory;
}

const access = (...files: string[]): CibAccess => cibAccess(files, { environment: {} });

async function load(cib: string, settings = '', ...earlier: string[]): Promise<LoadedCib> {
  const directory = directoryWith({ cib, 'pairbeat.conf': settings });
  const files = await loadPair(directory);
  const loaded = files.ok ? await loadCib(files.value.views, access(...earlier, join(directory, 'cib'))) : files;
  if (!loaded.ok) throw new Error(JSON.stringify(loaded));
  return loaded.value;
}

function trialsOf({ pair }: LoadedCib, kind: string, count: number) {
  const kinds = failuresFor(pair).map(({ name }) => name);
  expect(kinds).toContain(kind);
  return Array.from({ length: count }, (_, turn) => runCrmTrial(pair, kinds.indexOf(kind) + 1 + turn * kinds.length));
}

function ask(cib: string, question: Partial<ProveQuestion> = {}, texts = {}) {
  const directory = directoryWith({ cib, ...texts });
  return proveDirectory(directory, {
    seeds: 1,
    signal,
    onProgress: () => {},
    cib: access(join(directory, 'cib')),
    ...question,
  });
}

const devices = `primitive bmc-a stonith:fence_ipmilan params ip=10.0.0.1 password=planted-secret pcmk_host_list=alpha
primitive bmc-b stonith:fence_ipmilan params ip=10.0.0.2 password=planted-secret pcmk_host_list=beta
`;
const vip = 'primitive vip IPaddr2 params ip=192.168.1.100 cidr_netmask=24 nic=eth0 op monitor interval=10s\n';
const web = 'primitive web service:nginx op monitor interval=10s\n';
const site = `${devices}${vip}${web}group site vip web\n`;
const database = `${devices}primitive db ocf:heartbeat:pgsql\nclone db-pair db meta promotable=true notify=true\n`;
const ping =
  'primitive ping ocf:pacemaker:ping params host_list=192.168.1.1 op monitor interval=10s\nclone pings ping\n';
const files = 'primitive files Filesystem params device=/dev/sdb directory=/srv fstype=ext4 op monitor interval=10s\n';

describe('the loss that no fence device confirms', () => {
  const etcd = { 'pairbeat.conf': 'witness etcd http://192.168.1.9:2379 name=web\n' };
  const inFiles = { 'ha.cf': `${haCf}stonith_host * fence_virsh ip=a\n`, haresources: 'alpha 192.168.1.100/24/eth0\n' };

  it.each([
    ['BMCs', site, {}, expect.stringMatching(/a node loses its power.*add witness/)],
    ['a witness that lacks watchdogs', site, etcd, expect.stringMatching(/loses its power.*a watchdog/)],
    ['a witness and only an address', devices + vip, etcd, undefined],
    ['guests in haresources mode', '', inFiles, expect.stringMatching(/hypervisor of a node/)],
  ])('is reported as in the status, with %s', async (_, cib, texts, text) => {
    const answer = await ask(cib, cib === '' ? { cib: access() } : {}, texts);
    expect(answer.ok && 'protection' in answer.value && answer.value.fencingGap).toEqual(text);
  });
});

describe('a bad result', () => {
  it.each<[remedy: string, cib: string, kind: string, result: BadResult, trials: number, settings?: string]>([
    ['property stonith-enabled=true', `${web}property stonith-enabled=false\n`, 'long-split', 'ran-twice', 1],
    ['monitor web 10s', `${devices}primitive web service:nginx\n`, 'service-died', 'stayed-down', 1],
    ['monitor db:Promoted 9s', database, 'service-died', 'stayed-down', 1],
    [
      'set web.monitor.10s.on-fail restart',
      `${devices}${web.trim()} on-fail=block\n`,
      'service-died',
      'stayed-down',
      1,
    ],
    ['rsc_defaults migration-threshold=3', site, 'service-keeps-dying', 'stayed-down', 1],
    ['rsc_defaults failure-timeout=120s', site, 'start-failed-everywhere', 'stayed-down', 1],
    ['delete off-beta', `${site}location off-beta site -inf: beta\n`, 'node-lost-for-good', 'stayed-down', 1],
    [
      'set 2.standby off',
      `${site}node 1: alpha\nnode 2: beta attributes standby=on\n`,
      'node-lost-for-good',
      'stayed-down',
      1,
    ],
    ['property no-quorum-policy=ignore', site, 'node-lost-for-good', 'stayed-down', 1, 'two_node off\n'],
    ['primitive fence-alpha-pdu', site, 'fence-device-dead', 'stayed-down', 1],
    [
      'primitive fence-alpha-pdu',
      `${site}primitive again stonith:fence_redfish\n`,
      'fence-device-dead',
      'stayed-down',
      1,
    ],
    ['location site-connected site rule -inf', site + ping, 'uplink-lost', 'stayed-down', 1],
    ['colocation vip-with-web inf: vip web', devices + vip + web, 'clock-jumped', 'ran-apart', 1],
    [
      'order files-then-web',
      `${devices}${files}${web}colocation c inf: web files\n`,
      'clock-jumped',
      'started-early',
      1,
    ],
    [
      'order data-then-web',
      `${devices}primitive data systemd:srv.mount op monitor interval=10s\n${web}colocation c inf: web data\n`,
      'clock-jumped',
      'started-early',
      1,
    ],
    ['rsc_defaults resource-stickiness=150', `${site}location home site 50: alpha\n`, 'rebooted', 'moved-back', 4],
    ['property priority-fencing-delay=10s', site, 'long-split', 'fenced-each-other', 4, 'fence_delay 0\n'],
  ])('is prevented by "%s"', async (remedy, cib, kind, result, count, settings) => {
    const bad = await load(cib, settings);
    const trials = trialsOf(bad, kind, count);
    expect(trials.map(({ fault }) => fault).filter(Boolean)).toEqual([]);
    expect(trials.flatMap(resultsOf)).toContain(result);
    const { preventions, preventedBy } = await tryRemedies(bad.pair, bad.remedies, trials, signal);
    const cures = preventedBy(kind, result).map((number) => preventions[number - 1]!.lines.map(({ line }) => line));
    expect(cures).toContainEqual(expect.arrayContaining([expect.stringContaining(remedy)]));

    const good = await load(cib + cures.find((lines) => lines.join().includes(remedy))!.join('\n'), settings);
    expect(trialsOf(good, kind, count).flatMap(resultsOf)).not.toContain(result);
  });

  it('is prevented by a witness, which the pair then has among its failures', async () => {
    const cib = `${vip}property stonith-enabled=false\n`;
    const bad = await load(cib);
    const { preventions } = await tryRemedies(bad.pair, bad.remedies, trialsOf(bad, 'long-split', 1), signal);
    const line = expect.stringMatching(/^witness etcd /);
    expect(preventions.map(({ lines }) => lines)).toContainEqual([{ file: 'pairbeat.conf', line }]);

    const good = await load(cib, 'witness etcd http://192.168.1.9:2379 name=web\n');
    expect(good.protection.state).toBe('PROTECTED');
    for (const kind of ['long-split', 'witness-and-standby-lost', 'power-lost-unconfirmed'])
      expect(trialsOf(good, kind, 1)).toMatchObject([{ twice: undefined, stillDown: [], fault: undefined }]);
  });

  it('never gets a remedy that removes a protection', async () => {
    const guarded = `${devices}${web.trim()} on-fail=fence op stop on-fail=block\nlocation stale web rule -inf: defined behind\n`;
    const statements = async (cib: string, settings = '') =>
      (await load(cib, settings)).remedies.candidates.map((each) => each.statements.join('\n'));
    expect((await statements(guarded)).join('\n')).not.toMatch(/on-fail|delete|stonith-enabled=false/);
    const unfenced = await statements(`${web}property stonith-enabled=false`, 'two_node off\n');
    expect(unfenced.filter((text) => text.includes('no-quorum-policy'))).toEqual([
      expect.stringContaining('stonith-enabled=true'),
    ]);
  });
});

it.each([
  ['haresources', { 'ha.cf': haCf, haresources: 'alpha 192.168.1.100/24/eth0 httpd\n' }],
  ['crm', {}],
])('tells the same story of a seed twice in %s mode, with the names of the nodes', async (mode, texts) => {
  const question = { story: 6, ...(mode === 'crm' ? {} : { cib: access() }) };
  const [first, second] = [await ask(site, question, texts), await ask(site, question, texts)];
  expect(first).toMatchObject({ ok: true, value: { failure: expect.stringMatching(/^(alpha|beta) lost power/) } });
  expect(second).toEqual(first);
  expect(JSON.stringify(first)).not.toMatch(/node[12]|planted-secret/);
});

it.each(['drbd', 'paf', 'pgsql', 'redis'])('promotes the other node in the recipe %s', async (recipe) => {
  const loaded = await load(devices, '', join(import.meta.dirname, `../../../docs/recipes/${recipe}/cluster.crm`));
  expect(loaded.summary.neverStarted).toEqual([]);
  expect(loaded.summary.notSimulated.join()).toContain('Replication of');
  const [trial] = trialsOf(loaded, 'node-lost-for-good', 1);
  expect(resultsOf(trial!)).toEqual([]);
  // The peer waits for the deadtime of 10 s, counted from the last keepalive.
  expect(trial!.outages.find(({ group }) => group.endsWith('(Promoted)'))?.us).toBeGreaterThan(8_000_000);
});

it('says that nothing starts without a fence device, and goes on with one', async () => {
  const { summary } = await load(web);
  expect(summary.neverStarted).toEqual([{ resource: 'web', why: expect.stringContaining('fence device') }]);
  expect(summary.startsWith).toMatchObject({ isAssumed: true, what: expect.stringContaining('fencing') });
});

it('names the attributes that no simulated agent sets', async () => {
  const { summary } = await load(`${site}location stale site rule -inf: defined behind\n`);
  expect(summary.notSimulated.join()).toContain('stay undefined: behind.');
});

it.each([
  ['broken XML', '<cib><configuration>', 'prove-cib-invalid'],
  ['a mistyped statement', 'primitive db pgsql parms password=planted-secret op\n', 'prove-cib-invalid'],
  ['a missing resource', `${devices}group site vip\n`, 'prove-cib-invalid'],
  ['no resources', devices, 'prove-no-resources'],
  ['only stopped resources', `${devices}${web.trim()} meta target-role=Stopped\n`, 'prove-nothing-starts'],
])('refuses a CIB with %s', async (_what, cib, code) => {
  const answer = await ask(cib);
  expect(answer).toMatchObject({ ok: false, problem: { code } });
  expect(JSON.stringify(answer)).not.toContain('planted-secret');
});

it('lets a resource die on whichever node it runs', async () => {
  const spread = `${devices}${web}primitive mail service:postfix\ncolocation apart -100: mail web\n`;
  const down = trialsOf(await load(spread), 'service-died', 2).flatMap(({ stillDown }) => stillDown);
  expect(down.map(({ group }) => group)).toEqual(['mail']);
});

it('refuses a file that does not exist', async () => {
  const answer = await ask('', { cib: access(join(root, 'missing.xml')) });
  expect(answer).toMatchObject({ ok: false, problem: { code: 'prove-cib-unreadable' } });
});

it('refuses --cib in haresources mode', async () => {
  const answer = await ask(site, {}, { 'ha.cf': haCf, haresources: 'alpha httpd\n' });
  expect(answer).toMatchObject({ ok: false, problem: { code: 'prove-not-crm-mode' } });
});
