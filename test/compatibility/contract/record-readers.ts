/** Opens the JSON records of release 1.2.0 and later ones. Their readers treat an unreadable record as none. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, vi } from 'vitest';
import { applyGuard, type GuardMachine } from '../../../src/admin/local/unit-guard/apply.ts';
import { type Backup, readBackup } from '../../../src/admin/procedures/backup/backup-file.ts';
import { restoredCib } from '../../../src/admin/procedures/backup/restored-cib.ts';
import type { Cib } from '../../../src/core/cib/model.ts';
import { parseCib } from '../../../src/core/cib/xml.ts';
import { PlannedWork, type WorkParts } from '../../../src/daemon/alerts/planned-work.ts';
import { parseRecords, recordsFile } from '../../../src/daemon/failures/records.ts';
import { failoverSetting } from '../../../src/daemon/health/failover-setting.ts';
import { requestSetting } from '../../../src/daemon/requests/setting.ts';
import { initialSetting } from '../../../src/daemon/units/guard-request.ts';
import { createDurableFiles } from '../../../src/io/files/durable-file.ts';
import { readJournal, readSets, readState } from '../../../src/io/kept-files/records.ts';
import { readRecord } from '../../../src/readiness/compare/record.ts';
import { readDataFolders } from '../../../src/readiness/data/record.ts';
import { readRehearsal } from '../../../src/readiness/rehearsal/record.ts';
import { TestLink } from '../../support/peer-channel.ts';

const everyFolder = (folder: string) => ({ haDir: folder, stateDir: folder, runDir: folder });

async function healthFailoverIn(stateDir: string): Promise<unknown> {
  const { channel, hidden } = new TestLink('node1', 'node2');
  await failoverSetting(channel, createDurableFiles(stateDir)).load();
  const [serial, state] = hidden.get('#host-failover')?.split(' ') ?? [];
  return { serial: Number(serial), isOn: state === 'on' };
}

async function requestsIn(stateDir: string): Promise<unknown> {
  const { channel, hidden } = new TestLink('node1', 'node2');
  const setting = requestSetting(channel, createDurableFiles(stateDir));
  await setting.load();
  const { serial } = JSON.parse(hidden.get('#host-requests') ?? '{}');
  return { serial, requests: setting.current(), ...(setting.awaited.length > 0 && { awaited: setting.awaited }) };
}

async function unitGuardIn(folder: string): Promise<unknown> {
  const request = {
    ...everyFolder(folder),
    setting: initialSetting,
    resources: 'unknown',
    hasDatabase: false,
  } as const;
  return (await applyGuard(request, { unitDir: folder } as GuardMachine)).setting;
}

async function failuresIn(stateDir: string): Promise<unknown> {
  const read = await createDurableFiles(stateDir).read(recordsFile);
  const parsed = parseRecords(read.ok ? new TextDecoder().decode(read.value) : '');
  return parsed.ok ? parsed.value : parsed.problem;
}

const readers: Readonly<Record<string, (folder: string) => unknown>> = {
  'health-failover.json': healthFailoverIn,
  'requests.json': requestsIn,
  'unit-guard.json': unitGuardIn,
  'earlier-failures.json': failuresIn,
  'compared.json': readRecord,
  'files.json': (folder) => ({ sets: readSets(everyFolder(folder)) }),
  'files/state.json': (stateDir) => readState({ stateDir }),
  'files/undo.json': (stateDir) => readJournal({ stateDir }),
};

const laterReaders: typeof readers = {
  'rehearsal-setting.json': (stateDir) => readRehearsal(stateDir, 'setting'),
  'rehearsal-result.json': (stateDir) => readRehearsal(stateDir, 'result'),
  'rehearsal-accepted.json': (stateDir) => readRehearsal(stateDir, 'accepted'),
  'data-folders.json': readDataFolders,
};

export const recordNames: readonly string[] = Object.keys(readers);
/** These are new in release 1.3.0. */
export const laterRecordNames: readonly string[] = Object.keys(laterReaders);

export async function expectOpensWhole(folder: string, name: string): Promise<void> {
  const written = JSON.parse(readFileSync(join(folder, name), 'utf8').replace(/^pairbeat-file .*\n/, ''));
  expect(await (readers[name] ?? laterReaders[name]!)(folder)).toEqual(written);
}

/** A new daemon stores the work again, but forgets which node is away. It would ignore an old record. */
export async function expectWorkContinues(stateDir: string): Promise<void> {
  const written = JSON.parse(readFileSync(join(stateDir, 'planned-work'), 'utf8').replace(/^pairbeat-file .*\n/, ''));
  delete written.note.away;
  const disk = { read: createDurableFiles(stateDir).read, write: vi.fn() };
  const work = new PlannedWork({ disk, bootId: written.bootId, nowMs: () => 0 } as unknown as WorkParts);
  vi.useFakeTimers({ toFake: ['Date', 'setInterval'], now: written.beganWallMs });
  await work.open().finally(() => vi.useRealTimers());
  expect(JSON.parse(new TextDecoder().decode(disk.write.mock.lastCall?.[1]))).toEqual(written);
}

/** Reads a file of `pairbeat backup` as `pairbeat restore` does. */
export function expectBackupOpensWhole(path: string): Backup {
  const written: Backup = JSON.parse(gunzipSync(readFileSync(path)).toString());
  expect(readBackup(path)).toEqual({ ok: true, value: written });
  if (written.cib === undefined) return written;
  const { cib } = (parseCib(written.cib) as { value: { cib: Cib } }).value;
  expect(restoredCib(cib, [], written.needs.units)).toMatchObject({ ok: true });
  return written;
}
