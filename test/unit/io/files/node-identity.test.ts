import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Problem } from '../../../../src/core/base/result.ts';
import { type IdentityOptions, nextGeneration, readIdentity } from '../../../../src/io/files/node-identity.ts';
import { createFakeDisk, type FakeDisk } from '../../../support/fakes/fake-disk.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const wallSeconds = () => 1_800_000_000;
const uuid = '0123456789abcdef0123456789abcdef';

describe('hbgenmethod time', () => {
  it('uses the clock if it is ahead, and always advances by at least one', async () => {
    const fake = createFakeDisk();
    const at = (seconds: number) => ({ wallSeconds: () => seconds, fromClock: true });
    const generations: (number | undefined)[] = [];
    for (const seconds of [1000, 5000, 5000, 70]) {
      const made = await next(fake, at(seconds));
      generations.push(made.ok ? made.value.generation : undefined);
    }
    expect(generations).toEqual([1001, 5000, 5001, 5002]);
  });
});

describe('node identity', () => {
  it('starts with wall clock plus one and grows by one with every start', async () => {
    const fake = createFakeDisk();
    for (const generation of [1_800_000_001, 1_800_000_002, 1_800_000_003]) {
      expect(await next(fake)).toEqual({ ok: true, value: { uuid, generation } });
    }
  });

  it('ignores the wall clock once there is a generation (S22, no wall clock)', async () => {
    const fake = createFakeDisk();
    await next(fake);
    for (const wall of [0, 4_000_000_000]) {
      const before = await generationOf(fake);
      await next(fake, { wallSeconds: () => wall });
      expect(await generationOf(fake)).toBe(before + 1);
    }
  });

  it("reads and continues Heartbeat's own files", async () => {
    const fake = createFakeDisk();
    await fake.files.writeSynced('/state/hb_generation', Buffer.from('     1731000042\n'));
    await fake.files.writeSynced('/state/hb_uuid', Buffer.from(uuid, 'hex'));
    expect(await readIdentity('/state', fake.files)).toEqual({ ok: true, value: { uuid, generation: 1731000042 } });
    expect(await next(fake, { makeUuid: () => 'ff'.repeat(16) })).toEqual({
      ok: true,
      value: { uuid, generation: 1731000043 },
    });
  });

  it("writes Heartbeat's formats on a real disk: 15 right-aligned digits and a newline, 16 raw bytes", async () => {
    const directory = temporaryDirectory();
    try {
      await nextGeneration(directory, { wallSeconds, makeUuid: () => uuid });
      expect(await readFile(join(directory, 'hb_generation'), 'latin1')).toBe('     1800000001\n');
      expect((await readFile(join(directory, 'hb_uuid'))).toString('hex')).toBe(uuid);
      expect(await readIdentity(directory)).toEqual({ ok: true, value: { uuid, generation: 1_800_000_001 } });
    } finally {
      await rm(directory, { recursive: true });
    }
  });

  it('makes the two Heartbeat files durable before it returns, because Heartbeat may start next', async () => {
    for (let seed = 0; seed < 20; seed += 1) {
      const fake = createFakeDisk(seed);
      await next(fake);
      fake.restart();
      await fake.files.remove('/state/pairbeat-identity');
      expect(await readIdentity('/state', fake.files)).toEqual({
        ok: true,
        value: { uuid, generation: 1_800_000_001 },
      });
    }
  });

  it('makes a random version 4 uuid for a new node', async () => {
    const made = [await makeFresh(), await makeFresh()];
    for (const each of made) expect(each).toMatch(/^[0-9a-f]{12}4[0-9a-f]{3}[89ab][0-9a-f]{15}$/);
    expect(made[0]).not.toBe(made[1]);
  });

  it('is reported as missing to a reader, and not created', async () => {
    expect(await readIdentity('/state', createFakeDisk().files)).toMatchObject({
      ok: false,
      problem: { code: 'identity-missing' },
    });
  });

  it.each([
    ['cut short', (bytes: Uint8Array) => bytes.slice(0, 0)],
    ['full of zeros', (bytes: Uint8Array) => bytes.fill(0)],
    ['not a number', () => Buffer.from('     18000x0001\n')],
  ])('recovers from a generation file that is %s, using the side copy', async (_, damage) => {
    const fake = createFakeDisk();
    await next(fake);
    fake.tamper('/state/hb_generation', damage);
    const reported: Problem[] = [];
    expect(await next(fake, { onDamage: (problem) => reported.push(problem) })).toMatchObject({
      value: { generation: 1_800_000_002 },
    });
    expect(reported.map(({ code }) => code)).toEqual(['identity-file-damaged']);
  });

  it('takes the higher of the two generations, whichever copy was restored from a backup', async () => {
    const fake = createFakeDisk();
    await next(fake);
    fake.tamper('/state/hb_generation', () => Buffer.from('     1700000000\n'));
    expect(await next(fake)).toMatchObject({ value: { generation: 1_800_000_002 } });
    fake.tamper('/state/hb_generation', () => Buffer.from('     1900000000\n'));
    expect(await next(fake)).toMatchObject({ value: { generation: 1_900_000_001 } });
  });

  it('recovers from a side copy that is damaged in all its versions', async () => {
    const fake = createFakeDisk();
    await next(fake);
    fake.tamper('/state/pairbeat-identity', () => new Uint8Array(3));
    expect(await next(fake)).toEqual({ ok: true, value: { uuid, generation: 1_800_000_002 } });
  });

  it('keeps the uuid when its file is all zeros', async () => {
    const fake = createFakeDisk();
    await next(fake);
    fake.tamper('/state/hb_uuid', (bytes) => bytes.fill(0));
    expect(await next(fake, { makeUuid: () => 'ff'.repeat(16) })).toMatchObject({ value: { uuid } });
  });

  it.each([
    ['half of it zeros', (bytes: Uint8Array) => bytes.fill(0, 8)],
    ['a bit of it another', (bytes: Uint8Array) => bytes.with(3, bytes[3]! ^ 4)],
    ['the rest of another one', (bytes: Uint8Array) => bytes.fill(0xee, 5)],
  ])('keeps the uuid when its file is torn, %s, and repairs the file from the side copy', async (_, tear) => {
    const fake = createFakeDisk();
    await next(fake);
    fake.tamper('/state/hb_uuid', tear);
    expect(await readIdentity('/state', fake.files)).toMatchObject({ value: { uuid } });
    const reported: Problem[] = [];
    expect(await next(fake, { onDamage: (problem) => reported.push(problem) })).toMatchObject({ value: { uuid } });
    expect(reported.map(({ code }) => code)).toEqual(['identity-uuid-differs']);
    await fake.files.remove('/state/pairbeat-identity');
    expect(await readIdentity('/state', fake.files)).toMatchObject({ value: { uuid } });
  });

  it.each([0, 1, 8, 15])(
    'refuses a uuid file of %s bytes without another copy, and creates no new uuid',
    async (length) => {
      const fake = createFakeDisk();
      await fake.files.writeSynced('/state/hb_generation', Buffer.from('     1731000042\n'));
      await fake.files.writeSynced('/state/hb_uuid', Buffer.from(uuid, 'hex').subarray(0, length));
      expect(await next(fake)).toMatchObject({ ok: false, problem: { code: 'identity-uuid-damaged' } });
    },
  );

  it('creates a new uuid if all copies were removed, and continues the generation', async () => {
    const fake = createFakeDisk();
    await next(fake);
    for (const name of ['hb_uuid', 'pairbeat-identity', 'pairbeat-identity.previous'])
      await fake.files.remove(`/state/${name}`);
    const fresh = 'ff'.repeat(16);
    expect(await next(fake, { makeUuid: () => fresh })).toEqual({
      ok: true,
      value: { uuid: fresh, generation: 1_800_000_002 },
    });
  });

  it('never returns a generation twice, whenever the machine stops', async () => {
    for (let steps = 0; steps < 30; steps += 1) {
      for (let seed = 0; seed < 20; seed += 1) {
        const fake = createFakeDisk(seed);
        await next(fake);
        fake.crashAfter(steps);
        const crashed = await next(fake);
        fake.restart();
        const highest = crashed.ok ? crashed.value.generation : 1_800_000_001;
        const after = await next(fake, { makeUuid: () => 'ff'.repeat(16) });
        expect(after, `crash after ${steps} steps, seed ${seed}`).toMatchObject({ ok: true, value: { uuid } });
        expect(after.ok && after.value.generation > highest, `crash after ${steps} steps, seed ${seed}`).toBe(true);
      }
    }
  });

  it('refuses to start without a durable generation', async () => {
    const fake = createFakeDisk();
    fake.failWrites('ENOSPC');
    expect(await next(fake)).toMatchObject({ ok: false, problem: { code: 'disk-full' } });
  });
});

function next(fake: FakeDisk, options: Partial<IdentityOptions> = {}): ReturnType<typeof nextGeneration> {
  return nextGeneration('/state', { wallSeconds, files: fake.files, makeUuid: () => uuid, ...options });
}

async function generationOf(fake: FakeDisk): Promise<number> {
  const read = await readIdentity('/state', fake.files);
  return read.ok ? read.value.generation : Number.NaN;
}

async function makeFresh(): Promise<string> {
  const made = await nextGeneration('/state', { wallSeconds, files: createFakeDisk().files });
  return made.ok ? made.value.uuid : '';
}
