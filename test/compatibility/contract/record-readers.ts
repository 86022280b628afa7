/** Opens the JSON records that are new in release 1.2.0. Their readers treat an unreadable record as none. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { applyGuard, type GuardMachine } from '../../../src/admin/local/unit-guard/apply.ts';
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
  return { serial: JSON.parse(hidden.get('#host-requests') ?? '{}').serial, requests: setting.current() };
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

const unreleasedReaders: typeof readers = {
  'rehearsal-setting.json': (stateDir) => readRehearsal(stateDir, 'setting'),
  'rehearsal-result.json': (stateDir) => readRehearsal(stateDir, 'result'),
  'rehearsal-accepted.json': (stateDir) => readRehearsal(stateDir, 'accepted'),
  'data-folders.json': readDataFolders,
};

export const recordNames: readonly string[] = Object.keys(readers);
/** Release 1.2.0 does not have these. */
export const unreleasedRecordNames: readonly string[] = Object.keys(unreleasedReaders);

export async function expectOpensWhole(folder: string, name: string): Promise<void> {
  const written = JSON.parse(readFileSync(join(folder, name), 'utf8').replace(/^pairbeat-file .*\n/, ''));
  expect(await (readers[name] ?? unreleasedReaders[name]!)(folder)).toEqual(written);
}
