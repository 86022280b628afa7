/** Tests `pairbeat prove` on typical configuration files: which risks it must report, and which it must not. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { ProveQuestion, ProveReport, ProveStory } from '../../../src/protocol/prove-report.ts';
import { proveDirectory } from '../../../src/prove/prove-directory.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

const directories: string[] = [];
afterEach(() => {
  for (const directory of directories.splice(0)) rmSync(directory, { recursive: true });
});

/** One network for everything, as many small pairs have it. */
const haCf = `keepalive 1
warntime 5
deadtime 10
initdead 60
bcast eth0
auto_failback on
node alpha
node beta
`;
const fenceLines = `stonith_host alpha fence_ipmilan ip=10.0.0.2 username=admin password=secret
stonith_host beta fence_ipmilan ip=10.0.0.1 username=admin password=secret
`;

function files(texts: Readonly<Record<string, string>> = {}): string {
  const directory = temporaryDirectory();
  directories.push(directory);
  const all = {
    'ha.cf': haCf,
    haresources: 'alpha 192.168.1.100/24/eth0 httpd\n',
    authkeys: 'auth 1\n1 sha1 a-secret-of-the-test\n',
    ...texts,
  };
  // The files are world-readable, because a copy for simulation need not be protected like the real one.
  for (const [name, text] of Object.entries(all)) writeFileSync(join(directory, name), text, { mode: 0o644 });
  return directory;
}

async function ask(directory: string, question: Partial<ProveQuestion>): Promise<ProveReport & ProveStory> {
  const { signal } = new AbortController();
  const result = await proveDirectory(directory, { seeds: 70, signal, onProgress: () => {}, ...question });
  expect(result.ok ? undefined : result.problem).toBeUndefined();
  return (result as unknown as { readonly value: ProveReport & ProveStory }).value;
}

/** The report for the files above, computed once. */
let plain: ProveReport;
beforeAll(async () => {
  plain = await ask(files(), {});
});

describe('without a fence device', () => {
  it('finds that the loss of every network runs everything twice, and what prevents it', () => {
    const report = plain;
    const found = report.ranTwice.find(({ kind }) => kind === 'every-network-cut');
    expect(found?.resources).toEqual(['192.168.1.100/24/eth0', 'httpd']);
    const cures = found!.preventedBy.map((number) => report.preventions[number - 1]!);
    expect(cures.flatMap(({ lines }) => lines.map(({ file, line }) => `${file}: ${line}`))).toEqual([
      'ha.cf: stonith_host alpha fence_ipmilan ip=BMC-OF-beta username=USER password=PASSWORD lanplus=1',
      'ha.cf: stonith_host beta fence_ipmilan ip=BMC-OF-alpha username=USER password=PASSWORD lanplus=1',
      'pairbeat.conf: fence_delay 5',
      'pairbeat.conf: witness etcd https://WITNESS:2379 name=NAME-OF-THIS-PAIR',
      'ha.cf: watchdog /dev/watchdog',
    ]);
    expect(cures[0]).toMatchObject({
      stillTwice: 0,
      triedAgain: report.ranTwice.reduce((sum, { times }) => sum + times, 0),
    });
    expect(report.faults).toEqual([]);
  });

  it('says which line makes the longest outage shorter', () => {
    const { longestOutage } = plain;
    expect(longestOutage).toMatchObject({
      kind: 'both-lost-power',
      shorterWith: { file: 'ha.cf', line: 'initdead 20' },
    });
    expect(longestOutage!.shorterWith!.seconds).toBeLessThan(longestOutage!.seconds);
  });

  it('names the services that need an administrator, with advice', () => {
    const { stayedDown } = plain;
    expect(stayedDown.find(({ kind }) => kind === 'stop-failed')?.advice).toContain('pairbeat cleanup');
  });

  it('tries nothing with devices that the pair does not have', () => {
    const { kinds } = plain;
    expect(kinds.filter(({ kind }) => /fence|ping|witness/.test(kind))).toEqual([]);
    expect(kinds.every(({ tried }) => tried > 0)).toBe(true);
  });
});

describe('with a fence device for each node', () => {
  it('finds nothing that ran twice, whatever the devices report', async () => {
    const report = await ask(files({ 'ha.cf': haCf + fenceLines, 'pairbeat.conf': 'fence_delay 5\n' }), { seeds: 100 });
    expect(report.kinds.map(({ kind }) => kind)).toContain('fence-device-lied');
    expect(report.ranTwice).toEqual([]);
    expect(report.faults).toEqual([]);
  });
});

describe('with a witness', () => {
  const settings = { 'pairbeat.conf': 'witness etcd http://192.168.1.9:2379 name=web\n' };

  it('finds that a pair of addresses survives the failures of the witness, and runs nothing twice', async () => {
    const haresources = 'alpha 192.168.1.100/24/eth0\n';
    const { kinds } = await ask(files({ ...settings, haresources }), { seeds: 30 });
    const of = (name: string) => kinds.find(({ kind }) => kind === name);
    for (const name of ['witness-lost', 'witness-and-standby-lost'])
      expect(of(name)).toMatchObject({ tried: 1, ranTwice: 0, stayedDown: 0, longestOutageSeconds: 0 });
    for (const name of ['witness-split', 'power-lost-unconfirmed', 'processes-hung', 'processes-killed'])
      expect(of(name)).toMatchObject({ ranTwice: 0, stayedDown: 0 });
    expect(of('power-lost-unconfirmed')?.longestOutageSeconds).toBeGreaterThan(10);
    expect(of('power-lost-unconfirmed')?.longestOutageSeconds).toBeLessThan(30);
  });
});

describe('a heartbeat network of its own', () => {
  it('makes the loss of any single network harmless', async () => {
    const report = await ask(files({ 'ha.cf': haCf.replace('bcast eth0', 'bcast eth0 eth1') }), {});
    expect(report.kinds.find(({ kind }) => kind === 'one-network-cut')).toMatchObject({ ranTwice: 0 });
    expect(report.ranTwice.map(({ kind }) => kind)).toContain('every-network-cut');
  });
});

describe('one seed', () => {
  it('gives the same timeline every time, with the configured names', async () => {
    const directory = files();
    const { seed, longestSeconds, failure } = plain.ranTwice.find(({ kind }) => kind === 'every-network-cut')!;
    const timeline = await ask(directory, { story: seed });
    expect(timeline).toMatchObject({ failure, ranTwiceSeconds: longestSeconds });
    const text = timeline.story.join('\n');
    expect(text).toMatch(/192\.168\.1\.100\/24\/eth0 runs on alpha AND beta/);
    expect(text).not.toMatch(/node[12]/);
    expect(await ask(directory, { story: seed })).toEqual(timeline);
  });
});

describe('the peer has different files', () => {
  it('lists the differences, and simulates the timing of the peer', async () => {
    const directory = files();
    const meaning = ['keepalive 1', 'deadtime 25', 'warntime 5', 'initdead 60', 'auto_failback on'];
    const report = await ask(directory, { seeds: 30, peer: { node: 'alpha', meaning } });
    expect(report.onlyThere).toContain('deadtime 25');
    const same = await ask(directory, { seeds: 30 });
    expect(report.kinds).not.toEqual(same.kinds);
  });

  it('tries a recommended line on both nodes', async () => {
    const meaning = ['keepalive 1', 'deadtime 10', 'warntime 4', 'initdead 60', 'auto_failback on'];
    const { longestOutage } = await ask(files(), { peer: { node: 'alpha', meaning } });
    expect(longestOutage?.shorterWith?.line).toBe(plain.longestOutage?.shorterWith?.line);
  });
});

describe('files that cannot be tried', () => {
  it.each([
    ['no directory', () => '/nowhere/ha.d', 'prove-no-directory', 0],
    ['an error', () => files({ 'ha.cf': `${haCf}deadtime soon\n` }), 'prove-configuration-invalid', 1],
    ['no ha.cf', () => files({ 'ha.cf': '' }), 'prove-configuration-invalid', 1],
    ['crm mode without a CIB', () => files({ 'ha.cf': `${haCf}crm respawn\n` }), 'prove-no-resources', 0],
    ['one node', () => files({ 'ha.cf': haCf.replace('node beta\n', '') }), 'prove-no-pair', 0],
    ['nothing to run', () => files({ haresources: '# nothing yet\n' }), 'prove-no-groups', 0],
  ])('%s is refused at once', async (_what, make, code, findings) => {
    const { signal } = new AbortController();
    const result = await proveDirectory(make(), { seeds: 1_000_000, signal, onProgress: () => expect.unreachable() });
    expect(result).toMatchObject({ ok: false, problem: { code } });
    expect(result.ok ? 0 : result.findings.length).toBeGreaterThanOrEqual(findings);
  });
});
