/** Opens every file that the frozen releases stored in a real run, with the code that reads it in service. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { readVersion } from '../../../src/admin/procedures/files/store.ts';
import type { SystemAccess } from '../../../src/cli/crm/context/system-access.ts';
import { UndoStack } from '../../../src/cli/crm/context/undo-stack.ts';
import type { Result } from '../../../src/core/base/result.ts';
import { parseCib } from '../../../src/core/cib/xml.ts';
import { digestOfCheckpoint, restoreNode } from '../../../src/core/journal/recording/checkpoint.ts';
import { createNode } from '../../../src/core/node/state.ts';
import { OutboxFile } from '../../../src/daemon/alerts/outbox-file.ts';
import { loadConfiguration } from '../../../src/daemon/configuration/load-configuration.ts';
import { parseHostCache } from '../../../src/daemon/state/host-cache.ts';
import { LastDrill } from '../../../src/daemon/state/last-drill.ts';
import { readRecords, type StoredRecords } from '../../../src/daemon/state/records.ts';
import { loadVersions } from '../../../src/io/files/configuration-store.ts';
import { createDurableFiles } from '../../../src/io/files/durable-file.ts';
import { readIdentity } from '../../../src/io/files/node-identity.ts';
import { createPlainFiles } from '../../../src/io/files/plain-files.ts';
import { decodeHistoryLines, linesOf } from '../../../src/io/journal/history-files.ts';
import { readSegment } from '../../../src/io/journal/read.ts';
import { readState } from '../../../src/io/kept-files/records.ts';
import { parseNames } from '../../../src/planner/configuration-manager.ts';
import type { Log } from '../../../src/ports/log.ts';
import { verdictConditions } from '../../../src/protocol/alerts.ts';
import { defaultDirectories } from '../../../src/protocol/directories.ts';
import { isPasswordOf, parseAccounts } from '../../../src/protocol/web-accounts.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { webPassword } from './caller.ts';
import {
  expectBackupOpensWhole,
  expectOpensWhole,
  expectWorkContinues,
  laterRecordNames,
  recordNames,
} from './record-readers.ts';
import { unpackStoredFiles } from './releases.ts';
import { releasesWith, scenarios } from './scenarios.ts';
import { copiedFolder } from './steps.ts';

interface StoredFile {
  readonly path: string;
  readonly node: string;
  readonly stateDir: string;
}

const refuse = (problem: unknown): never => expect.unreachable(JSON.stringify(problem));
const contentOf = <Value>(result: Result<Value>): Value => (result.ok ? result.value : refuse(result.problem));
const strictLog = { write: (_level, problem) => refuse(problem) } as Log;
const diskOf = (stateDir: string) => createDurableFiles(stateDir, { onDamage: refuse });
const textOf = (path: string): string => readFileSync(path, 'utf8');
const lineCount = (path: string): number => textOf(path).split('\n').length - 1;

/** The field that shows each record. A record may also be empty, so the value is compared with the file's own. */
const records: Readonly<Record<string, (read: StoredRecords, written: Record<string, unknown>) => void>> = {
  'peers.json': (read, written) =>
    expect(read.persistedPeers).toMatchObject([{ uuid: (written[0] as { uuid: string }).uuid }]),
  'failed-stops.json': (read, written) => expect(read.stickyStopFailures).toEqual(written['groups']),
  'taken-on-silence.json': (read, written) => expect(read.takenUnfenced).toEqual(written['groups']),
  'split.json': (read, written) => expect(read.splitGroups).toEqual(written['groups']),
  'stuck-at-peer.json': (read, written) => expect(read.stopFailedAtPeer).toEqual(written['groups']),
  'unmanaged.json': (read, written) => expect(read.unmanaged).toEqual(written['unmanaged']),
  'unmanaged-at-peer.json': (read, written) => expect(read.unmanagedAtPeer?.groups).toEqual(written['groups']),
  'crm-failures.json': (read, written) => expect(read.crmFailures).toEqual(written['failures']),
  'fenced-peer.json': (read, written) => expect(read.fencedPeer).toEqual(written['fenced']),
  'fencing-rule.json': (read, written) => expect(read.fencingRule?.needsProof).toBe(written['needsProof']),
  'peer-contact.json': (read, written) => expect(read.peerContact).toEqual(written['contact']),
  'standby.json': (read, written) => expect(read.standby ?? false).toBe(written['standby']),
  'lease.json': (read, { bootId: _, ...written }) => expect(read.leaseRecord).toMatchObject(written),
};

/** Reads the records as a daemon would in the boot that wrote them. */
async function openRecord({ path, stateDir }: StoredFile): Promise<void> {
  const disk = diskOf(stateDir);
  const written = JSON.parse(new TextDecoder().decode(contentOf(await disk.read(basename(path)))));
  const reading = readRecords(written.bootId ?? '');
  let next = reading.next();
  while (next.done !== true) next = reading.next(await disk.read(next.value));
  records[basename(path)]!(contentOf(next.value), written);
}

const stores = new Map<string, ReturnType<typeof loadVersions>>();

/** Loading a store parses all its versions, so its files share one result. */
function storeIn(folder: string): ReturnType<typeof loadVersions> {
  if (!stores.has(folder)) stores.set(folder, loadVersions(createPlainFiles(folder)));
  return stores.get(folder)!;
}

/** Each pattern matches paths below the folder of a node. The first match counts. */
const readers: readonly (readonly [RegExp, (file: StoredFile) => void | Promise<void>])[] = [
  [
    /^ha\.d\/(ha\.cf|authkeys|haresources|pairbeat\.conf)$/,
    async ({ path, node }) => {
      const { findings, configuration } = await loadConfiguration({ haDir: dirname(path) }, { node, isCopy: true });
      expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
      expect(configuration).toBeDefined();
    },
  ],
  // `pairbeat add-address` leaves this copy for the operator. No program reads it.
  [/^ha\.d\/haresources\.before$/, ({ path }) => expect(textOf(path)).toMatch(/^node1 IPaddr::/)],
  [
    /^ha\.d\/web-users$/,
    async ({ path }) => {
      const accounts = contentOf(parseAccounts(textOf(path), path));
      expect(accounts).toMatchObject([{ name: 'ada', role: 'operator' }]);
      expect(await isPasswordOf(accounts[0], webPassword)).toBe(true);
    },
  ],
  [
    /^state\/(hb_uuid|hb_generation|pairbeat-identity)$/,
    async ({ stateDir }) => {
      const uuid = readFileSync(join(stateDir, 'hb_uuid'), 'hex');
      const generation = Number(textOf(join(stateDir, 'hb_generation')));
      expect(contentOf(await readIdentity(stateDir))).toEqual({ uuid, generation });
      const copy = contentOf(await diskOf(stateDir).read('pairbeat-identity'));
      expect(new TextDecoder().decode(copy)).toContain(uuid);
    },
  ],
  [
    /^state\/(del)?hostcache$/,
    ({ path }) => {
      expect(parseHostCache(textOf(path))).toMatchObject({ ignored: 0, entries: { length: lineCount(path) } });
    },
  ],
  [new RegExp(`^state/(${Object.keys(records).join('|')})$`), openRecord],
  [
    new RegExp(`^state/(${[...recordNames, ...laterRecordNames].join('|')})$`),
    ({ path, stateDir }) => expectOpensWhole(stateDir, relative(stateDir, path)),
  ],
  [/^state\/planned-work$/, ({ stateDir }) => expectWorkContinues(stateDir)],
  // It only turned on a check that is now always on, and holds nothing.
  [/^state\/data-judged$/, ({ path }) => expect(readFileSync(path, 'utf8')).toBe('')],
  [/^state\/pairbeat\.backup$/, ({ path }) => expect(expectBackupOpensWhole(path).nodes).toEqual(['node1', 'node2'])],
  [
    /^state\/files\/previous\//,
    ({ path, stateDir }) => {
      const contents = new Map();
      for (const { name } of readState({ stateDir }).versions) readVersion({ stateDir }, name, copiedFolder, contents);
      expect([...contents.values()].map(String)).toContain(textOf(path));
    },
  ],
  [
    /^state\/last-drill\.json$/,
    async ({ node, stateDir }) => {
      const drill = new LastDrill(node, () => undefined);
      await drill.open(diskOf(stateDir), strictLog);
      expect(drill.report()).toMatchObject({ node: 'node1', outcome: 'passed' });
    },
  ],
  [
    /^state\/outbox$/,
    async ({ stateDir }) => {
      expect(await new OutboxFile(diskOf(stateDir), strictLog, () => new Map()).load()).not.toEqual([]);
    },
  ],
  [
    /^state\/verdict$/,
    async ({ stateDir }) => {
      const [condition] = new TextDecoder().decode(contentOf(await diskOf(stateDir).read('verdict'))).split('\n');
      expect(verdictConditions).toContain(condition);
    },
  ],
  [
    /^state\/[\w.-]+\.previous$/,
    async ({ path, stateDir }) => {
      // The previous copy is read only in place of a missing or damaged file.
      const folder = mkdtempSync(join(stateDir, '..', 'previous-'));
      cpSync(path, join(folder, basename(path)));
      expect(contentOf(await createDurableFiles(folder).read(basename(path, '.previous')))?.length).toBeGreaterThan(0);
    },
  ],
  [
    /^state\/journal\/journal-\d+\.ndjson$/,
    ({ path }) => {
      const { records, damage } = readSegment(readFileSync(path));
      expect({ damage, count: records.length }).toEqual({ count: lineCount(path) });
      const checkpoints = records.filter((record) => record.kind === 'checkpoint');
      expect(checkpoints).not.toEqual([]);
      for (const { state, digest } of checkpoints) {
        const { node } = state as { node: unknown };
        expect(digestOfCheckpoint(node)).toBe(digest);
        const restored = restoreNode(node);
        expect(Object.keys(restored).sort()).toEqual(
          Object.keys(createNode(restored.options, restored.generation)).sort(),
        );
      }
    },
  ],
  [
    /^state\/journal\/history-(own|peer)-\d+\.ndjson$/,
    ({ path }) => {
      expect(decodeHistoryLines(linesOf(textOf(path)))).toHaveLength(lineCount(path));
    },
  ],
  [
    /^state\/crm\/cib(-\d\d)?\.xml$/,
    async ({ path }) => {
      const loaded = contentOf(await storeIn(dirname(path)));
      expect(loaded).toMatchObject({ condition: 'loaded', problems: [], skipped: 0, isCurrentFileStale: false });
      expect([...loaded.files.keys(), 'cib.xml']).toContain(basename(path));
      expect(parseCib(textOf(path))).toMatchObject({ ok: true });
    },
  ],
  [
    /^state\/crm\/nodes\.json$/,
    ({ path, node }) => {
      expect(parseNames(textOf(path))).toEqual({ node, peer: node === 'node1' ? 'node2' : 'node1' });
    },
  ],
  [/^state\/crm\/shadow\//, ({ path }) => expect(parseCib(textOf(path))).toMatchObject({ ok: true })],
  [
    /^state\/operator\/pairbeat\/undo\//,
    ({ path, stateDir }) => {
      const terminal = { environment: { XDG_STATE_HOME: join(stateDir, 'operator') } };
      const stack = new UndoStack({ terminal, directories: defaultDirectories } as unknown as SystemAccess);
      expect(stack.list('the cluster')).toHaveLength(readdirSync(dirname(path)).length);
    },
  ],
];

const recordings = scenarios.flatMap((scenario) =>
  releasesWith(scenario).map((release) => ({ release, scenario: scenario.name })),
);

describe.each(recordings)('the files of the $scenario pair of release $release', ({ release, scenario }) => {
  let folder: string;
  beforeAll(() => {
    folder = temporaryDirectory();
    unpackStoredFiles(release, scenario, folder);
  });

  it.each(['node1', 'node2'])('all open whole on %s', async (node) => {
    const home = join(folder, node);
    const names = readdirSync(home, { recursive: true, encoding: 'utf8' }).filter((name) =>
      statSync(join(home, name)).isFile(),
    );
    expect(names).toEqual(
      expect.arrayContaining(['ha.d/ha.cf', 'state/peers.json', 'state/journal/journal-0000000001.ndjson']),
    );
    const readerOf = (name: string) => readers.find(([pattern]) => pattern.test(name))?.[1];
    expect(
      names.filter((name) => readerOf(name) === undefined),
      'files without a reader',
    ).toEqual([]);
    for (const name of names) await readerOf(name)!({ path: join(home, name), node, stateDir: join(home, 'state') });
  });
});

it.each(releasesWith({ since: '1.2.0' }))(
  'a pair of release %s still relies on its fence devices after a reboot',
  async (release) => {
    const folder = temporaryDirectory();
    unpackStoredFiles(release, 'fallback', folder);
    const disk = diskOf(join(folder, 'node2/state'));
    const reading = readRecords('another boot');
    let next = reading.next();
    while (next.done !== true) next = reading.next(await disk.read(next.value));
    const { leaseRecord } = contentOf(next.value);
    expect(leaseRecord?.awayWitness).toBeTypeOf('string');
    expect(leaseRecord?.bound).toBeUndefined();
  },
);
