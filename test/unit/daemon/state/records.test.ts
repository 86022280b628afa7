import { readFileSync, rmSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type Result, success } from '../../../../src/core/base/result.ts';
import { nodeName } from '../../../../src/core/base/types.ts';
import { openRecords, type Records } from '../../../../src/daemon/state/records.ts';
import type { Disk } from '../../../../src/ports/disk.ts';
import { createFakeDisk, type FakeDisk } from '../../../support/fakes/fake-disk.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const directory = '/var/lib/heartbeat';
const bootId = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
const nextGeneration = async (): Promise<Result<number>> => success(101);
const uuid = (number: number): string => number.toString(16).padStart(32, '0');

async function opened(disk: Disk, runDir?: string): Promise<Records> {
  const records = await openRecords(disk, nextGeneration, runDir);
  if (!records.ok) throw new Error(records.problem.code);
  return records.value;
}

/** Returns a disk with a file whose checksum is valid and whose content is arbitrary. */
async function diskWith(name: string, text: string): Promise<{ readonly twin: FakeDisk; readonly disk: Disk }> {
  const fake = createFakeDisk();
  const disk = fake.disk(directory);
  expect(await disk.write(name, new TextEncoder().encode(text))).toMatchObject({ ok: true });
  return { twin: fake, disk };
}

describe('records', () => {
  it('are empty on a new disk', async () => {
    const records = await opened(createFakeDisk().disk(directory));
    expect(records).toMatchObject({
      persistedPeers: [],
      stickyStopFailures: [],
      takenUnfenced: [],
      splitGroups: [],
    });
    expect(await records.nextGeneration()).toEqual(success(101));
  });

  it("have the peer's generation from the run directory while the disk is behind it", async () => {
    const runDir = temporaryDirectory();
    onTestFinished(() => rmSync(runDir, { recursive: true }));
    const disk = createFakeDisk().disk(directory);
    await (await opened(disk)).savePeerGeneration('node2', uuid(2), 7);
    const sick = await opened({ ...disk, write: () => new Promise(() => {}) }, runDir);
    void sick.savePeerGeneration('node2', uuid(2), 8, 'abcd0123');
    expect(sick.notePeers?.()).toBe(true);
    const next = await opened(disk, runDir);
    expect(next.persistedPeers.at(-1)).toMatchObject({ generation: 8, incarnationId: 'abcd0123' });
    await next.savePeerGeneration('node2', uuid(2), 9);
    expect((await opened(disk, runDir)).persistedPeers).toMatchObject([{ generation: 9 }]);
    expect((await opened(disk, `${runDir}/missing`)).notePeers?.()).toBe(false);
  });

  it('are read by the next daemon, even after a power loss', async () => {
    const fake = createFakeDisk();
    const records = await opened(fake.disk(directory));
    expect(await records.savePeerGeneration('node2', uuid(2), 7)).toMatchObject({ ok: true });
    for (const [name, group] of [
      ['failed-stops.json', 'database'],
      ['taken-on-silence.json', 'web'],
      ['split.json', 'mail'],
    ] as const)
      expect(await records.save(name, JSON.stringify({ groups: [group] }))).toMatchObject({ ok: true });
    fake.restart();
    expect(await opened(fake.disk(directory))).toMatchObject({
      persistedPeers: [{ node: 'node2', uuid: uuid(2), generation: 7 }],
      stickyStopFailures: ['database'],
      takenUnfenced: ['web'],
      splitGroups: ['mail'],
    });
  });

  it('of running groups last for one boot, and a split brain until it is acknowledged', async () => {
    const fake = createFakeDisk();
    const disk = fake.disk(directory);
    const earlier = new TextEncoder().encode(JSON.stringify({ bootId: 'an earlier boot', groups: ['web'] }));
    for (const name of ['failed-stops.json', 'taken-on-silence.json', 'split.json']) await disk.write(name, earlier);
    expect(await opened(disk)).toMatchObject({ stickyStopFailures: [], takenUnfenced: [], splitGroups: ['web'] });
  });

  it('of unmanaged groups last for one boot, with the operator and the time', async () => {
    const unmanaged = [{ group: 'web', who: 'root', at: '2026-01-02T03:04:05Z' }];
    const disk = createFakeDisk().disk(directory);
    await (await opened(disk)).save('unmanaged.json', JSON.stringify({ unmanaged }));
    expect((await opened(disk)).unmanaged).toEqual(unmanaged);
    await disk.write('unmanaged.json', new TextEncoder().encode(JSON.stringify({ unmanaged, bootId: 'another' })));
    expect((await opened(disk)).unmanaged).toEqual([]);
    await disk.write('unmanaged.json', new TextEncoder().encode('{"unmanaged":[{"group":"web"}]}'));
    expect(await openRecords(disk, nextGeneration)).toMatchObject({ problem: { code: 'record-unreadable' } });
  });

  it.each([
    ['this release', { unheardGeneration: 7 }],
    ['release 1.0.0', {}],
  ])('of %s confirm an unheard peer as off until it returns', async (_, more) => {
    const times = { requestedUs: 1, confirmedUs: 2 };
    const fenced = { by: 'operator', name: 'root', action: 'word', verified: false, peerGeneration: 0, ...times };
    const disk = createFakeDisk().disk(directory);
    const records = await opened(disk);
    await records.savePeerGeneration('node2', uuid(2), 7);
    await records.save('fenced-peer.json', JSON.stringify({ fenced, ...more }));
    expect((await opened(disk)).fencedPeer).toEqual(fenced);
    await records.savePeerGeneration('node2', uuid(2), 8);
    const contact = { kind: 'known', writerUs: 1, generation: 8, deadtimeMs: 1000 };
    if (!('unheardGeneration' in more)) await records.save('peer-contact.json', JSON.stringify({ contact }));
    expect((await opened(disk)).fencedPeer).toBeUndefined();
  });

  it("of the peer's shutdown last until it returns", async () => {
    const departure = { writerUs: 1, generation: 7, atUs: 2 };
    const disk = createFakeDisk().disk(directory);
    const records = await opened(disk);
    await records.savePeerGeneration('node2', uuid(2), 7);
    await records.save('peer-contact.json', JSON.stringify({ departure }));
    expect((await opened(disk)).departure).toEqual(departure);
    await records.savePeerGeneration('node2', uuid(2), 8);
    expect((await opened(disk)).departure).toBeUndefined();
  });

  it('of a fenced peer last for one boot, and until a newer incarnation of the peer is accepted', async () => {
    const fenced = {
      by: 'device',
      name: 'ipmi',
      action: 'reset',
      verified: true,
      peerGeneration: 7,
      requestedUs: 1,
      confirmedUs: 2,
    };
    const fake = createFakeDisk();
    const disk = fake.disk(directory);
    const records = await opened(disk);
    await records.savePeerGeneration('node2', uuid(2), 7);
    await records.save('fenced-peer.json', JSON.stringify({ fenced }));
    expect((await opened(disk)).fencedPeer).toEqual({ ...fenced });
    await records.savePeerGeneration('node2', uuid(2), 8);
    expect((await opened(disk)).fencedPeer).toBeUndefined();
    await disk.write('peers.json', new TextEncoder().encode('[]'));
    await disk.write('fenced-peer.json', new TextEncoder().encode(JSON.stringify({ fenced, bootId: 'another' })));
    expect((await opened(disk)).fencedPeer).toBeUndefined();
    await disk.write('fenced-peer.json', new TextEncoder().encode(JSON.stringify({ fenced: { ...fenced, by: 'me' } })));
    expect(await openRecords(disk, nextGeneration)).toMatchObject({ problem: { code: 'record-unreadable' } });
  });

  it('carry the current boot ID, whatever the content has', async () => {
    const disk = createFakeDisk().disk(directory);
    const records = await opened(disk);
    await records.save('failed-stops.json', JSON.stringify({ groups: ['web'], bootId: 'another' }));
    const read = await disk.read('failed-stops.json');
    expect(read.ok && JSON.parse(new TextDecoder().decode(read.value))).toEqual({ bootId, groups: ['web'] });
  });

  it('return an error if the write fails', async () => {
    const fake = createFakeDisk();
    const records = await opened(fake.disk(directory));
    fake.failWrites('ENOSPC');
    expect(await records.savePeerGeneration('node2', uuid(2), 7)).toMatchObject({
      ok: false,
      problem: { code: 'disk-full' },
    });
    expect(await records.save('split.json', '{"groups":[]}')).toMatchObject({ ok: false });
  });

  it('with an invalid checksum are not treated as empty', async () => {
    const { twin: fake, disk } = await diskWith('peers.json', '[]');
    fake.tamper(`${directory}/peers.json`, (bytes) => bytes.slice(0, -1));
    expect(await openRecords(disk, nextGeneration)).toMatchObject({ ok: false, problem: { code: 'file-damaged' } });
  });

  it.each([
    ['peers.json', ''],
    ['peers.json', '[{'],
    ['peers.json', '{}'],
    ['peers.json', '[null]'],
    ['peers.json', '[{"node":"node2","uuid":"aa"}]'],
    ['peers.json', '[{"node":"node2","uuid":"aa","generation":1.5}]'],
    ['failed-stops.json', 'null'],
    ['failed-stops.json', '["web"]'],
    ['failed-stops.json', '{"bootId":"x"}'],
    ['failed-stops.json', '{"groups":[1]}'],
    ['taken-on-silence.json', '{"groups":"web"}'],
    ['split.json', '{"groups":{}}'],
  ])('are refused if %s contains %s, instead of being treated as empty', async (name, text) => {
    const { disk } = await diskWith(name, text);
    expect(await openRecords(disk, nextGeneration)).toEqual({
      ok: false,
      problem: { code: 'record-unreadable', fields: { file: name } },
    });
  });
});

describe('the generations of peers', () => {
  it('are ordered by their last update, so the last UUID of a node is its current one', async () => {
    const disk = createFakeDisk().disk(directory);
    const records = await opened(disk);
    await records.savePeerGeneration('node2', uuid(1), 5);
    await records.savePeerGeneration('node2', uuid(2), 1);
    await records.savePeerGeneration('node2', uuid(1), 6);
    expect((await opened(disk)).persistedPeers).toEqual([
      { node: 'node2', uuid: uuid(2), generation: 1 },
      { node: 'node2', uuid: uuid(1), generation: 6 },
    ]);
  });

  it('are kept for the latest 32 peers', async () => {
    const disk = createFakeDisk().disk(directory);
    const records = await opened(disk);
    for (let number = 1; number <= 40; number++) await records.savePeerGeneration('node2', uuid(number), number);
    const { persistedPeers } = await opened(disk);
    expect(persistedPeers.map(({ generation }) => generation)).toEqual(Array.from({ length: 32 }, (_, at) => at + 9));
  });

  it('are all there when two are saved at the same time', async () => {
    const disk = createFakeDisk().disk(directory);
    const records = await opened(disk);
    await Promise.all([records.savePeerGeneration('node2', uuid(1), 1), records.savePeerGeneration('B', uuid(2), 2)]);
    expect((await opened(disk)).persistedPeers).toEqual([
      { node: nodeName('node2'), uuid: uuid(1), generation: 1 },
      { node: nodeName('b'), uuid: uuid(2), generation: 2 },
    ]);
  });
});
