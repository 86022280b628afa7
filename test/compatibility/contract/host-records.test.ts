/** Opens the records of record-hosts.ts. Their readers treat an unreadable record as none, so each value is compared with the file's. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { readRecord } from '../../../src/admin/procedures/init/record.ts';
import { readLog } from '../../../src/admin/procedures/postgresql/node/undo-log.ts';
import type { WatchdogDriver } from '../../../src/core/config/runtime/watchdog-driver.ts';
import { TestRecords } from '../../../src/daemon/watchdog/test-records.ts';
import { createDurableFiles } from '../../../src/io/files/durable-file.ts';
import { openRecordFile } from '../../../src/postgresql/manager/record-file.ts';
import { readMarker } from '../../../src/postgresql/server/data-state.ts';
import type { ServerOptions } from '../../../src/postgresql/server/types.ts';
import { recordDirectory } from '../../../src/protocol/postgresql.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { isAtLeast, releases, unpackStoredFiles } from './releases.ts';

const pgdata: string = '/var/lib/postgresql/17/main';

describe.each(releases.filter((release) => isAtLeast(release, '1.1.0')))('the records of release %s', (release) => {
  let folder: string;
  beforeAll(() => {
    folder = temporaryDirectory();
    unpackStoredFiles(release, 'hosts', folder);
  });

  /** Returns each version of a file without its checksum line, and the state directory that holds it. */
  function versionsOf(name: string): { stateDir: string; text: string }[] {
    const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => basename(path) === name);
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
});
