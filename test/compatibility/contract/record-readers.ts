/** Opens the JSON records that are new in release 1.2.0. Their readers treat an unreadable record as none. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { applyGuard, type GuardMachine } from '../../../src/admin/local/unit-guard/apply.ts';
import type { NodeState } from '../../../src/core/node/state.ts';
import { parseRecords, recordsFile } from '../../../src/daemon/failures/records.ts';
import { FailoverSetting } from '../../../src/daemon/health/failover-setting.ts';
import { RequestSetting } from '../../../src/daemon/requests/setting.ts';
import { initialSetting } from '../../../src/daemon/units/guard-request.ts';
import { createDurableFiles } from '../../../src/io/files/durable-file.ts';
import { readJournal, readSets, readState } from '../../../src/io/kept-files/records.ts';
import { readRecord } from '../../../src/readiness/compare/record.ts';
import { readDataFolders } from '../../../src/readiness/data/record.ts';
import { readRehearsal } from '../../../src/readiness/rehearsal/record.ts';

const everyFolder = (folder: string) => ({ haDir: folder, stateDir: folder, runDir: folder });

async function healthFailoverIn(stateDir: string): Promise<unknown> {
  const publish = vi.fn<(text: string) => void>();
  const disk = createDurableFiles(stateDir);
  await new FailoverSetting({ self: 'node1', peerName: 'node2', disk, publish, peer: () => 'offline' }).load();
  const [serial, state] = publish.mock.lastCall?.[0].split(' ') ?? [];
  return { serial: Number(serial), isOn: state === 'on' };
}

async function requestsIn(stateDir: string): Promise<unknown> {
  const read = await createDurableFiles(stateDir).read('requests.json');
  const disk = {
    read: async (name: string) => (name === 'requests.json' ? read : expect.unreachable(name)),
    write: vi.fn(),
  };
  const node = { attributes: { peerHidden: new Map() } } as unknown as NodeState;
  const publish = vi.fn<(name: string, text: string) => void>();
  const setting = new RequestSetting({ disk, node: () => node, hasPeer: () => false, publish });
  setting.load();
  // `load` returns no promise. The file is already in memory, so it has finished after this.
  await new Promise(setImmediate);
  return { serial: JSON.parse(publish.mock.lastCall?.[1] ?? '{}').serial, requests: setting.current() };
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
