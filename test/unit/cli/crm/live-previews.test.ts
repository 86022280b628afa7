/** Tests `crm history versions` and the preview of a cleanup in crm mode, with a real store behind cib.sock. */
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { runCrm } from '../../../../src/cli/crm/crm.ts';
import { liveCib } from '../../../../src/client/cluster-cib.ts';
import { failure, success } from '../../../../src/core/base/result.ts';
import { createPlainFiles } from '../../../../src/io/files/plain-files.ts';
import { serveCib } from '../../../../src/planner/cib-server.ts';
import { CibService } from '../../../../src/planner/cib-service.ts';
import { ConfigurationManager } from '../../../../src/planner/configuration-manager.ts';
import { type FakeDaemon, startFakeDaemon } from '../fake-daemon.ts';
import { pairStatus } from './pair-status.ts';
import { ShellFixture } from './shell-fixture.ts';

let shell: ShellFixture;
let daemon: FakeDaemon;
beforeEach(async () => {
  shell = new ShellFixture();
  const status = pairStatus([{ key: 'db', holdings: { alpha: 'stopped', beta: 'stop-failed' } }]);
  daemon = await startFakeDaemon({ status: success({ ...status, resourceManager: 'crm' }) });
  shell.runDir = daemon.runDir;
});
afterEach(async () => {
  await daemon.end();
  shell.remove();
});

async function startPlanner(): Promise<void> {
  const folder = join(shell.folder, 'store');
  mkdirSync(folder, { mode: 0o700 });
  const manager = new ConfigurationManager(createPlainFiles(folder), { changed() {}, problem() {}, send() {} });
  await manager.open({ node: 'alpha' });
  const service = new CibService({
    store: manager.store!,
    commit: (candidate) => manager.commit(candidate),
    confirmationLeftMs: () => 0,
    situation: () => Promise.resolve(undefined),
    withStatus: (cib) => cib,
    nodes: ['alpha', 'beta'],
    now: () => '2026-01-01T00:00:00Z',
  });
  const access = { rules: [], builtIn: [], ownerUid: 0 };
  const served = await serveCib(daemon.runDir, access, (question) =>
    service.answer(question, { name: 'root', isRoot: true }),
  );
  if (!served.ok) throw new Error(served.problem.code);
  onTestFinished(() => void served.value.close());
}

async function crm(line: string): Promise<string> {
  let said = '';
  const append = (text: string): void => {
    said += text;
  };
  const openCib = async () => {
    const cib = await liveCib(daemon.runDir);
    return cib.ok && cib.value !== undefined ? success(cib.value) : failure('planner-gone');
  };
  await runCrm(line.split(' '), { ...shell.systemAccess(append, append), openCib });
  return said;
}

it('lists the versions and their changes, without secrets even for root', async () => {
  await startPlanner();
  await crm('-F configure primitive db Dummy params passwd=Zq7-one fake=https://me:Zq7-two@host state=a');
  await crm('-F resource param db set passwd Zq7-three');
  await crm('-F resource param db set state b');
  await crm('-F configure alert hook /bin/true to https://hooks.example.org/Zq7-four');
  const list = (await crm('history versions')).trim().split('\n');
  expect(list).toHaveLength(4);
  expect(list[1]).toMatch(/^0\.\d+\.0 {2}2026-01-01T00:00:00Z {2}root {2}crm resource param$/);
  const changes: string[] = [];
  for (const line of list) changes.push(await crm(`history versions ${line.split(' ')[0]}`));
  expect(changes[1]).toMatch(/^- .*state: a\n\+ .*state: b\n$/);
  expect(changes[2]).toMatch(/^- .*passwd: \*+\n\+ .*passwd: \*+\n$/);
  expect(changes[3]).toContain('+ primitive db');
  expect(changes.join('') + (await crm('--json history versions'))).not.toMatch(/Zq7|[0-9a-f]{64}/);
  expect(await crm('history versions 9.9.9')).toContain('no version 9.9.9');
});

it('says that a planner of an earlier release has no list of versions', async () => {
  const refusal = `${JSON.stringify(failure('frame-malformed', { bytes: 20 }))}\n`;
  const server = createServer((client) => client.once('data', () => client.end(refusal)));
  onTestFinished(() => void server.close());
  await once(server.listen(join(daemon.runDir, 'cib.sock')), 'listening');
  expect(await crm('history versions')).toContain('from an earlier release');
});

it('says that a cleanup after a failed stop is an assurance', async () => {
  await startPlanner();
  await crm('-F configure primitive db Dummy');
  await crm('-F configure primitive web Dummy');
  expect(await crm('-n resource cleanup db')).toContain('db on beta.\nA cleanup is your assurance that it has stopped');
  expect(await crm('-n resource cleanup web')).toBe('Would clear the failures of web.\n');
  expect(daemon.asked.filter(({ verb }) => verb === 'cleanup')).toEqual([]);
});
