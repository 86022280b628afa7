/**
 * Tests every file that a node reads at startup with every kind of damage. The node either starts with correct data or
 * refuses with a reason. It never uses a lower generation, never forgets a failed stop, and never blocks on a special
 * file. test/unit/io/agent-host/inventory-file.test.ts does the same for the agent host's inventory.
 */
import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { createRespawnRecord } from '../../../../src/agent-host/respawn/respawn-record.ts';
import type { Problem, Result } from '../../../../src/core/base/result.ts';
import { findDaemon, nodeNameIn } from '../../../../src/daemon/pid-files.ts';
import { createHostCache } from '../../../../src/daemon/state/host-cache.ts';
import { openRecords } from '../../../../src/daemon/state/records.ts';
import { hostFiles } from '../../../../src/io/agent-host/host-files.ts';
import { recordedHost } from '../../../../src/io/agent-host/host-launch.ts';
import { createDurableFiles } from '../../../../src/io/files/durable-file.ts';
import { openFifo } from '../../../../src/io/files/fifo.ts';
import { nextGeneration } from '../../../../src/io/files/node-identity.ts';
import { createJournal } from '../../../../src/io/journal/journal.ts';
import { describe as describeProblem } from '../../../../src/messages/catalogue.ts';
import { otherUsers } from '../../../support/abilities.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

type Damage = (path: string) => void;

/** The ways in which a file can be damaged or replaced. Truncation and flipped bits have their own tests below. */
const damages: Readonly<Record<string, Damage>> = {
  empty: (path) => fs.writeFileSync(path, ''),
  'cut off': (path) => fs.truncateSync(path, Math.floor(fs.statSync(path).size / 2)),
  noise: (path) => fs.writeFileSync(path, Buffer.from(Array.from({ length: 3000 }, (_, at) => (at * 193) & 255))),
  zeros: (path) => fs.writeFileSync(path, Buffer.alloc(fs.statSync(path).size)),
  'a gigabyte': (path) => fs.truncateSync(path, 2 ** 30),
  'a directory': (path) => {
    fs.rmSync(path);
    fs.mkdirSync(path);
  },
  'a FIFO': (path) => {
    fs.rmSync(path);
    execFileSync('mkfifo', [path]);
  },
  'a link to nowhere': (path) => {
    fs.rmSync(path);
    fs.symlinkSync('/nowhere/at/all', path);
  },
  'a link to something endless': (path) => {
    fs.rmSync(path);
    fs.symlinkSync('/dev/zero', path);
  },
  'of a later version': (path) => fs.writeFileSync(path, 'pairbeat-file 2 5 blake3 00\nhello'),
  "somebody else's and open to all": (path) => {
    fs.chmodSync(path, 0o777);
    fs.chownSync(path, ...somebody);
  },
};
const somebody: readonly [number, number] = otherUsers.isPresent()
  ? [65534, 65534]
  : [process.getuid!(), process.getgid!()];
const harmless = "somebody else's and open to all";
const damageNames = Object.keys(damages);

let directory: string;
beforeEach(() => {
  directory = temporaryDirectory();
});
const at = (name: string): string => join(directory, name);

/** Expects a refusal whose message names the file. */
function expectRefusal(result: Result<unknown>): void {
  expect(result.ok).toBe(false);
  if (result.ok) return;
  const { what, advice } = describeProblem(result.problem);
  expect(what).toContain(directory);
  expect(advice).toBeTruthy();
}

describe('the identity of a node', () => {
  const firstGeneration = 1_800_000_000;
  const begin = (reported: Problem[] = []): ReturnType<typeof nextGeneration> =>
    // The clock has been set back, so a generation taken from it would be lower.
    nextGeneration(directory, { wallSeconds: () => 1000, onDamage: (problem) => reported.push(problem) });
  const known = async (): Promise<string> => {
    const first = await nextGeneration(directory, { wallSeconds: () => firstGeneration - 1 });
    if (!first.ok) throw new Error(first.problem.code);
    return first.value.uuid;
  };
  const identityFiles = ['hb_generation', 'hb_uuid', 'pairbeat-identity'];
  const each = identityFiles.flatMap((file) => damageNames.map((damage) => [file, damage] as const));

  it.each(each)('%s is %s: the generation never drops, and the UUID never changes silently', async (file, damage) => {
    const uuid = await known();
    damages[damage]!(at(file));
    const reported: Problem[] = [];
    const next = await begin(reported);
    if (!next.ok) return expectRefusal(next);
    expect(next.value).toEqual({ uuid, generation: firstGeneration + 1 });
    if (damage !== harmless) expect(reported).not.toEqual([]);
  });

  it.each(damageNames)('all files are %s: the start is refused', async (damage) => {
    const uuid = await known();
    for (const file of identityFiles) damages[damage]!(at(file));
    const next = await begin();
    if (damage === harmless) expect(next).toMatchObject({ value: { uuid, generation: firstGeneration + 1 } });
    else expectRefusal(next);
  });

  it('is truncated at any length: the generation still grows', async () => {
    for (let length = 0; length < 16; length += 1) {
      fs.rmSync(directory, { recursive: true });
      fs.mkdirSync(directory);
      await known();
      fs.truncateSync(at('hb_generation'), length);
      expect(await begin(), `${length} bytes`).toMatchObject({ value: { generation: firstGeneration + 1 } });
    }
  });
});

describe('the records in the state directory', () => {
  const bootId = fs.readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
  const groups = JSON.stringify({ bootId, groups: ['web'] });
  const contents: Readonly<Record<string, string>> = {
    'peers.json': JSON.stringify([{ node: 'node2', uuid: 'ab'.repeat(16), generation: 7 }]),
    'failed-stops.json': groups,
    'taken-on-silence.json': groups,
    'split.json': groups,
    'stuck-at-peer.json': groups,
    'unmanaged.json': JSON.stringify({ bootId, unmanaged: [{ group: 'web', who: 'root', at: 'now' }] }),
  };
  const files = Object.keys(contents);
  const write = async (file: string, text: string): Promise<void> => {
    const written = await createDurableFiles(directory).write(file, Buffer.from(text));
    if (!written.ok) throw new Error(written.problem.code);
  };
  const open = (reported: Problem[] = []) =>
    openRecords(createDurableFiles(directory, { onDamage: (problem) => reported.push(problem) }), async () => ({
      ok: true,
      value: 1,
    }));
  const isRemembered = (records: Awaited<ReturnType<typeof open>>, file: string): boolean => {
    if (!records.ok) return false;
    const { persistedPeers, stickyStopFailures, takenUnfenced, splitGroups, stopFailedAtPeer, unmanaged } =
      records.value;
    const all = [persistedPeers, stickyStopFailures, takenUnfenced, splitGroups, stopFailedAtPeer, unmanaged];
    return all[files.indexOf(file)]!.length === 1;
  };
  const each = files.flatMap((file) => damageNames.map((damage) => [file, damage] as const));

  it.each(each)('%s is %s, and there is no copy: the start is refused', async (file, damage) => {
    await write(file, contents[file]!);
    damages[damage]!(at(file));
    const records = await open();
    if (damage === harmless) expect(isRemembered(records, file)).toBe(true);
    else expectRefusal(records);
  });

  it.each(each)(
    '%s is %s, and there is a good copy: the copy is used and logged, or the start is refused',
    async (file, damage) => {
      await write(file, contents[file]!);
      await write(file, contents[file]!);
      damages[damage]!(at(file));
      const reported: Problem[] = [];
      const records = await open(reported);
      if (!records.ok) return expectRefusal(records);
      expect(isRemembered(records, file)).toBe(true);
      if (damage !== harmless) expect(reported.map(({ code }) => code)).toEqual(['file-damaged-previous-used']);
    },
  );

  it('a flipped bit or a truncation is never read as different content', async () => {
    await write('failed-stops.json', groups);
    const good = fs.readFileSync(at('failed-stops.json'));
    for (let bit = 0; bit < good.length * 8; bit += 11) {
      const damaged = Buffer.from(good);
      damaged[bit >> 3] = damaged[bit >> 3]! ^ (1 << (bit & 7));
      fs.writeFileSync(at('failed-stops.json'), damaged);
      expect((await open()).ok, `bit ${bit}`).toBe(false);
    }
    for (let length = 0; length < good.length; length += 1) {
      fs.writeFileSync(at('failed-stops.json'), good.subarray(0, length));
      expect((await open()).ok, `${length} bytes`).toBe(false);
    }
  });
});

describe('files that the start does not depend on', () => {
  const log = () => {
    const codes: string[] = [];
    return { codes, write: (_level: unknown, { code }: Problem) => void codes.push(code) };
  };

  it.each(damageNames)('hostcache is %s: the node starts with the defaults', async (damage) => {
    const line = `node1\t${'ab'.repeat(16)}\t100\tberlin\n`;
    fs.writeFileSync(at('hostcache'), line);
    damages[damage]!(at('hostcache'));
    const cache = createHostCache({ stateDir: directory, nodes: ['node1', 'node2'], uuidOf: () => '', log: log() });
    expect(cache.weightAndSiteOf('node1').weight).toBe(100);
  });

  it.each(damageNames)('the FIFO is %s: this is logged, and the node runs without it', (damage) => {
    fs.writeFileSync(at('fifo'), 'x');
    damages[damage]!(at('fifo'));
    const opened = openFifo(at('fifo'), { data: () => {}, failed: () => {} });
    if (opened.ok) opened.value.close();
    else expectRefusal(opened);
  });

  it.each(damageNames)('the journal is %s: a new segment begins, or the loss is logged', (damage) => {
    const path = at('journal');
    const options = { directory: path, maxBytes: 10_000, segments: 4, nowUs: () => 1, wallSeconds: () => 1 };
    fs.mkdirSync(path);
    fs.writeFileSync(join(path, 'journal-0000000007.ndjson'), 'x'.repeat(100));
    damages[damage]!(join(path, 'journal-0000000007.ndjson'));
    const problems: Problem[] = [];
    const journal = createJournal({ ...options, onProblem: (problem) => problems.push(problem) });
    journal.append({ kind: 'event', us: 1 });
    journal.flushSync();
    journal.close();
    expect(problems).toEqual([]);
    expect(fs.readFileSync(join(path, 'journal-0000000008.ndjson'), 'utf8')).toContain('"kind":"event"');
  });

  it('a file is in place of the journal directory: this is logged once', () => {
    fs.writeFileSync(at('journal'), '');
    const problems: Problem[] = [];
    const options = { directory: at('journal'), maxBytes: 10_000, segments: 4, nowUs: () => 1, wallSeconds: () => 1 };
    const journal = createJournal({ ...options, onProblem: (problem) => problems.push(problem) });
    journal.append({ kind: 'event', us: 1 });
    journal.flushSync();
    journal.close();
    expect(problems.map(({ code }) => code)).toContain('file-wrong-type');
  });

  it.each(damageNames)('the pid files and nodeinfo are %s: they count as missing', (damage) => {
    for (const name of ['heartbeat.pid', 'nodeinfo']) {
      fs.writeFileSync(at(name), '1234567');
      damages[damage]!(at(name));
    }
    expect(findDaemon(directory).state).not.toBe('running');
    expect(nodeNameIn(directory).length).toBeLessThan(5000);
  });

  it.each(damageNames)(
    'the records of the agent host and its programs are %s: no wrong process is killed',
    async (damage) => {
      const files = hostFiles(directory);
      for (const path of [files.identity, files.services]) {
        fs.writeFileSync(path, JSON.stringify({ pid: process.pid, startTime: 1, processes: [] }));
        damages[damage]!(path);
      }
      if (damage !== harmless) expect(recordedHost(files)).toBeUndefined();
      expect(await createRespawnRecord(files.services).endLeftovers()).toBe(0);
    },
  );
});
