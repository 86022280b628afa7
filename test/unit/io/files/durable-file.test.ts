import { describe, expect, it } from 'vitest';
import type { Problem } from '../../../../src/core/base/result.ts';
import { createDurableFiles } from '../../../../src/io/files/durable-file.ts';
import { createFakeDisk, type FakeDisk } from '../../../support/fakes/fake-disk.ts';

const old = new TextEncoder().encode('old content');
const newer = new TextEncoder().encode('newer content');
/** More steps than a write or remove takes, so that the last ones end without a crash. */
const mostSteps = 14;
const seeds = Array.from({ length: 60 }, (_, seed) => seed);

describe('durable file under a crash', () => {
  it('is old or new whenever the machine stops during a write, and new once the write was confirmed', async () => {
    const outcomes = { old: 0, new: 0, confirmed: 0 };
    await atEveryStep(async (fake, where) => {
      const confirmed = await attempt(() => fake.disk('/state').write('record', newer));
      fake.restart();
      const content = await readText(fake);
      if (confirmed) expect(content, where).toBe('newer content');
      else expect(['old content', 'newer content'], where).toContain(content);
      outcomes[confirmed ? 'confirmed' : content === 'old content' ? 'old' : 'new'] += 1;
    });
    // All three outcomes must occur, or this test would prove nothing.
    expect(Math.min(outcomes.old, outcomes.new, outcomes.confirmed)).toBeGreaterThan(0);
  });

  it('is old or removed whenever the machine stops during a remove, and never an older version', async () => {
    const twice = async (seed: number): Promise<FakeDisk> => {
      const fake = await withOldContent(seed);
      await fake.disk('/state').write('record', newer);
      return fake;
    };
    await atEveryStep(async (fake, where) => {
      const confirmed = await attempt(() => fake.disk('/state').remove('record'));
      fake.restart();
      const content = await readText(fake);
      if (confirmed) expect(content, where).toBe(undefined);
      else expect(['newer content', undefined], where).toContain(content);
    }, twice);
  });

  it('can be written and read again after any crash', async () => {
    await atEveryStep(async (fake, where) => {
      await attempt(() => fake.disk('/state').write('record', newer));
      fake.restart();
      expect(await fake.disk('/state').write('record', new TextEncoder().encode('newest')), where).toMatchObject({
        ok: true,
      });
      fake.restart();
      expect(await readText(fake), where).toBe('newest');
    });
  });

  it('would lose a new file whose directory was not synced, so the fake disk is as strict as a real one', async () => {
    const lost = seeds
      .filter((seed) => seed > 0)
      .map(async (seed) => {
        const fake = createFakeDisk(seed);
        await fake.files.writeSynced('/state/record', old);
        fake.restart();
        return !fake.exists('/state/record');
      });
    expect(new Set(await Promise.all(lost))).toEqual(new Set([true, false]));
  });
});

describe('durable file on a failing disk', () => {
  it.each([
    ['ENOSPC', 'disk-full'],
    ['EDQUOT', 'disk-full'],
    ['EROFS', 'disk-read-only'],
    ['EIO', 'disk-failed'],
    ['EACCES', 'file-permission'],
  ])('%s is the problem %s, and the old content stays', async (error, code) => {
    const fake = await withOldContent(1);
    fake.failWrites(error);
    expect(await fake.disk('/state').write('record', newer)).toMatchObject({
      ok: false,
      problem: { code, fields: { file: '/state/record', error } },
    });
    expect(await readText(fake)).toBe('old content');
  });

  it('works again after the failure', async () => {
    const fake = await withOldContent(1);
    fake.failWrites('ENOSPC');
    await fake.disk('/state').write('record', newer);
    fake.failWrites(undefined);
    expect(await fake.disk('/state').write('record', newer)).toMatchObject({ ok: true });
    expect(await readText(fake)).toBe('newer content');
  });

  it('reports the use of the previous copy for a damaged file, but not after a mere crash', async () => {
    const fake = await withOldContent(1);
    await fake.disk('/state').write('record', newer);
    fake.tamper('/state/record', (bytes) => bytes.fill(0));
    const reported: Problem[] = [];
    const disk = createDurableFiles('/state', { files: fake.files, onDamage: (problem) => reported.push(problem) });
    await disk.read('record');
    expect(reported).toEqual([{ code: 'file-damaged-previous-used', fields: { file: '/state/record' } }]);
    await fake.files.remove('/state/record');
    await disk.read('record');
    expect(reported).toHaveLength(1);
  });
});

/** Runs the check with a crash after 0, 1, 2 ... steps, each with many choices of which data survives. */
async function atEveryStep(
  check: (fake: FakeDisk, where: string) => Promise<void>,
  prepare: (seed: number) => Promise<FakeDisk> = withOldContent,
): Promise<void> {
  for (let steps = 0; steps < mostSteps; steps += 1) {
    for (const seed of seeds) {
      const fake = await prepare(seed);
      fake.crashAfter(steps);
      await check(fake, `crash after ${steps} steps, seed ${seed}`);
    }
  }
}

async function withOldContent(seed: number): Promise<FakeDisk> {
  const fake = createFakeDisk(seed);
  await fake.disk('/state').write('record', old);
  return fake;
}

/** Returns whether the operation was confirmed. */
async function attempt(operation: () => Promise<{ readonly ok: boolean }>): Promise<boolean> {
  return (await operation()).ok;
}

async function readText(fake: FakeDisk): Promise<string | undefined> {
  const read = await fake.disk('/state').read('record');
  expect(read).toMatchObject({ ok: true });
  return read.ok && read.value !== undefined ? Buffer.from(read.value).toString() : undefined;
}
