/** Opens the records of record-hosts.ts. Their readers treat an unreadable record as none, so each value is compared with the file's. */
import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { readRecord } from '../../../src/admin/procedures/init/record.ts';
import { readLog } from '../../../src/admin/procedures/postgresql/node/undo-log.ts';
import type { PairFacts } from '../../../src/core/agent-kit/resident.ts';
import type { WatchdogDriver } from '../../../src/core/config/runtime/watchdog-driver.ts';
import type { Activity } from '../../../src/daemon/activity.ts';
import { steadyMs, watchVerdict } from '../../../src/daemon/alerts/verdict-watcher.ts';
import { TestRecords } from '../../../src/daemon/watchdog/test-records.ts';
import { createDurableFiles } from '../../../src/io/files/durable-file.ts';
import { openRecordFile } from '../../../src/postgresql/manager/record-file.ts';
import { readMarker } from '../../../src/postgresql/server/data-state.ts';
import type { ServerOptions } from '../../../src/postgresql/server/types.ts';
import { lostTablespace, requireVolumes } from '../../../src/postgresql/server/volumes.ts';
import { unitExchange } from '../../../src/postgresql/units/peer-units.ts';
import type { ClusterModel } from '../../../src/protocol/cluster-model.ts';
import { recordDirectory } from '../../../src/protocol/postgresql.ts';
import type { CheckContext } from '../../../src/readiness/check.ts';
import { acceptable } from '../../../src/readiness/ports/acceptable.ts';
import { backendsCheck } from '../../../src/readiness/ports/backends-check.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import {
  expectBackupOpensWhole,
  expectOpensWhole,
  expectWorkContinues,
  laterRecordNames,
  recordNames,
} from './record-readers.ts';
import { isAtLeast, releases, unpackStoredFiles } from './releases.ts';
import { expectTasksResumable } from './task-records.ts';

const pgdata: string = '/var/lib/postgresql/17/main';

describe.each(releases.filter((release) => isAtLeast(release, '1.1.0')))('the records of release %s', (release) => {
  let folder: string;
  beforeAll(() => {
    folder = temporaryDirectory();
    unpackStoredFiles(release, 'hosts', folder);
  });

  /** Returns each version of a file without its checksum line, and the state directory that holds it. */
  function versionsOf(name: string): { stateDir: string; text: string }[] {
    const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) =>
      path.endsWith(`/${name}`),
    );
    expect(paths).not.toEqual([]);
    return paths.sort().map((path) => ({
      stateDir: join(folder, path.split('/')[0]!),
      text: readFileSync(join(folder, path), 'utf8').replace(/^pairbeat-file .*\n/, ''),
    }));
  }

  it("PostgreSQL's record opens whole in every standing", async () => {
    const standings = new Set<string | undefined>();
    for (const { stateDir, text } of versionsOf('record.json')) {
      const record = await (await openRecordFile(recordDirectory(stateDir, pgdata))).read();
      expect(record).toEqual(JSON.parse(text));
      standings.add(record?.standing);
    }
    expect([...standings].sort()).toEqual(['alone', 'replica', 'shared']);
  });

  it('the marker of an unfinished rejoin opens whole', async () => {
    for (const { stateDir, text } of versionsOf('unfinished-rejoin')) {
      const marker = await readMarker({ stateDirectory: recordDirectory(stateDir, pgdata) } as ServerOptions);
      expect([marker?.step, marker?.systemIdentifier, marker?.keptName].join(' ').trim()).toBe(text.trim());
    }
  });

  it.each([
    ['postgresql-setup.json', readLog],
    ['init.json', readRecord],
  ] as const)('%s opens whole at every step', (name, read) => {
    for (const { stateDir, text } of versionsOf(name)) expect(read(stateDir)).toEqual(JSON.parse(text));
  });

  it('a watchdog test opens whole before and after the reset', async () => {
    const stages: string[] = [];
    for (const { stateDir, text } of versionsOf('watchdog-tests.json')) {
      const { begun, results } = JSON.parse(text);
      const { machine, driver, bootId: _, ...report } = begun ?? results[0];
      const records = new TestRecords(createDurableFiles(stateDir), { id: machine, isGuest: false });
      await records.open();
      expect(records.begun).toEqual(begun);
      expect(records.lastTest({ identity: driver } as WatchdogDriver)).toEqual(begun ? undefined : report);
      stages.push(report.outcome ?? 'begun');
    }
    expect(stages).toEqual(['begun', 'passed']);
  });

  if (!isAtLeast(release, '1.2.0')) return;

  it.each(recordNames)('%s opens whole in every version', async (name) => {
    for (const { stateDir } of versionsOf(name)) await expectOpensWhole(stateDir, name);
  });

  it('an interrupted command opens whole at every step, and its plan gives as many steps as it had', async () => {
    await expectTasksResumable(versionsOf('procedure.json').map(({ stateDir }) => stateDir));
  });

  it('an accepted warning stays a note', async () => {
    for (const { stateDir, text } of versionsOf('accepted-backends')) {
      const findings = [{ level: 'warning', text: text.trim() } as const];
      const check = acceptable({ name: backendsCheck.name, run: async () => ({ checked: [], findings }) });
      const result = await check.run({ directories: { stateDir } } as CheckContext);
      expect(result.findings).toMatchObject([{ level: 'note' }]);
    }
  });

  it('a reported verdict with findings gets its all-clear', async () => {
    const { stateDir } = versionsOf('verdict').find(({ text }) => text.includes('\n'))!;
    const read = vi.fn(createDurableFiles(stateDir).read);
    const [send, follow, nowMs] = [vi.fn(), vi.fn<Activity['follow']>(), vi.fn()];
    const healthy = { verdict: { state: 'ok', canFailOver: true, reasons: [] }, resources: [] };
    const parts = { node: 'node1', model: () => healthy as unknown as ClusterModel, send, nowMs };
    watchVerdict({
      ...parts,
      activity: { follow } as unknown as Activity,
      disk: { read, write: vi.fn(), remove: vi.fn() },
    });
    await read.mock.results[0]?.value;
    for (const ms of [0, steadyMs]) {
      nowMs.mockReturnValue(ms);
      follow.mock.lastCall?.[0].run();
    }
    expect(send.mock.calls).toMatchObject([[{ condition: 'healthy' }]]);
  });

  /** The data directory is empty, as if its volume were not mounted. */
  const serverWith = (stateDir: string): ServerOptions =>
    ({
      stateDirectory: recordDirectory(stateDir, pgdata),
      installation: { version: 17, user: userInfo(), pgdata: temporaryDirectory() },
    }) as unknown as ServerOptions;

  it('PostgreSQL waits for a recorded volume', async () => {
    for (const { stateDir, text } of versionsOf('volumes')) {
      const areas = [{ path: join(text, 'data'), hasData: false }];
      await expect(requireVolumes(serverWith(stateDir), areas, stateDir)).rejects.toThrow(`${text} is not mounted`);
    }
  });

  it('PostgreSQL misses the files of a recorded tablespace', async () => {
    for (const { stateDir, text } of versionsOf('tablespaces')) {
      const [server, location] = [serverWith(stateDir), temporaryDirectory()];
      mkdirSync(join(server.installation.pgdata, 'pg_tblspc'));
      symlinkSync(location, join(server.installation.pgdata, 'pg_tblspc', text));
      expect(await lostTablespace(server)).toBe(location);
    }
  });

  it('the backup units of a peer that is down are known', async () => {
    const facts = { self: 'node1', peer: 'node2', instances: [{ name: 'db', id: 'db' }] } as unknown as PairFacts;
    const link = { facts: () => facts, attribute: () => undefined, publish: vi.fn() };
    for (const { stateDir, text } of versionsOf('backup-units-of-peer')) {
      const peer = await unitExchange(link, 'db', recordDirectory(stateDir, pgdata))([]);
      expect(peer?.units).toEqual(text.split(' '));
    }
  });

  if (!isAtLeast(release, '1.3.0')) return;

  it.each(laterRecordNames)('%s opens whole in every version', async (name) => {
    for (const { stateDir } of versionsOf(name)) await expectOpensWhole(stateDir, name);
  });

  it('a backup opens whole, with the settings of both hosts', () => {
    const { images } = expectBackupOpensWhole(join(folder, 'pairbeat.backup'));
    const withSettings = { trees: { 'state/rehearsal-setting.json': [{}], 'state/data-judged': [{}] } };
    expect(images).toMatchObject([withSettings, withSettings]);
  });

  it('a new daemon continues the planned work in every phase', async () => {
    for (const { stateDir } of versionsOf('planned-work')) await expectWorkContinues(stateDir);
  });
});
