/** The contract of the port for plain files. It runs on a real directory and on the fake disk. */
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { createPlainFiles } from '../../../../src/io/files/plain-files.ts';
import type { PlainFiles } from '../../../../src/ports/plain-files.ts';
import { createFakeDisk } from '../../../support/fakes/fake-disk.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

interface Setup {
  readonly files: PlainFiles;
  /** Returns the content that another program would read. */
  raw(name: string): Promise<string | undefined>;
  tidyUp(): Promise<void>;
}

const limit = 1000;
const implementations: readonly { readonly name: string; readonly setUp: () => Promise<Setup> }[] = [
  {
    name: 'real directory',
    setUp: async () => {
      const directory = temporaryDirectory();
      const place = join(directory, 'made', 'when needed');
      return {
        files: createPlainFiles(place),
        raw: (name) => readFile(join(place, name), 'utf8').catch(() => undefined),
        tidyUp: () => rm(directory, { recursive: true }),
      };
    },
  },
  {
    name: 'in-memory twin',
    setUp: async () => {
      const fake = createFakeDisk();
      return {
        files: createPlainFiles('/state', fake.files),
        raw: async (name) => {
          const bytes = await fake.files.read(`/state/${name}`, limit);
          return bytes === undefined ? undefined : Buffer.from(bytes).toString();
        },
        tidyUp: async () => {},
      };
    },
  },
];

describe.each(implementations)('plain files: $name', ({ setUp }) => {
  const setups: Setup[] = [];
  afterEach(async () => {
    for (const setup of setups.splice(0)) await setup.tidyUp();
  });
  async function fresh(): Promise<Setup> {
    const setup = await setUp();
    setups.push(setup);
    return setup;
  }

  it('are undefined if they were never written, and a missing directory can be synced', async () => {
    const { files } = await fresh();
    expect(await files.read('cib.xml', limit)).toEqual({ ok: true, value: undefined });
    expect(await files.sync()).toEqual({ ok: true, value: undefined });
  });

  it('hold exactly the bytes that were written last, for every reader', async () => {
    const { files, raw } = await fresh();
    for (const content of ['<cib/>\n', '<cib epoch="2"/>\n', '']) {
      expect(await files.replace('cib.xml', text(content))).toEqual({ ok: true, value: undefined });
      expect(await raw('cib.xml')).toBe(content);
      expect(await files.read('cib.xml', limit)).toEqual({ ok: true, value: text(content) });
    }
    expect(await raw('cib.xml.new')).toBe(undefined);
  });

  it('give one byte more than the limit, so that a larger file is noticed', async () => {
    const { files } = await fresh();
    await files.replace('cib.xml', text('0123456789'));
    expect(await files.read('cib.xml', 4)).toEqual({ ok: true, value: text('01234') });
  });

  it('are gone once removed, and may be removed twice', async () => {
    const { files } = await fresh();
    await files.replace('cib.xml', text('<cib/>'));
    expect(await files.remove('cib.xml')).toEqual({ ok: true, value: undefined });
    expect(await files.remove('cib.xml')).toEqual({ ok: true, value: undefined });
    expect(await files.read('cib.xml', limit)).toEqual({ ok: true, value: undefined });
  });

  it.each(['../outside', '/absolute', '.hidden', '', 'cib.xml.new'])('reject the name "%s"', async (name) => {
    const { files } = await fresh();
    expect(() => files.replace(name, text(''))).toThrow(/name for a plain file/);
  });
});

describe('plain files under a crash', () => {
  const seeds = Array.from({ length: 60 }, (_, seed) => seed);

  it('are old or new whenever the machine stops, and new once that was confirmed', async () => {
    const outcomes = { old: 0, new: 0, confirmed: 0 };
    for (let steps = 0; steps < 8; steps++) {
      for (const seed of seeds) {
        const fake = createFakeDisk(seed);
        const files = createPlainFiles('/state', fake.files);
        await files.replace('cib.xml', text('old'));
        fake.crashAfter(steps);
        const { ok } = await files.replace('cib.xml', text('newer'));
        fake.restart();
        const read = await files.read('cib.xml', limit);
        const content = read.ok && read.value !== undefined ? Buffer.from(read.value).toString() : 'nothing';
        expect(ok ? ['newer'] : ['old', 'newer'], `${steps} steps, seed ${seed}`).toContain(content);
        outcomes[ok ? 'confirmed' : content === 'old' ? 'old' : 'new'] += 1;
      }
    }
    expect(Math.min(outcomes.old, outcomes.new, outcomes.confirmed)).toBeGreaterThan(0);
  });

  it('report when a failure left the file unchanged', async () => {
    const fake = createFakeDisk(1);
    const files = createPlainFiles('/state', fake.files);
    await files.replace('cib.xml', text('old'));
    fake.failWrites('ENOSPC');
    expect(await files.replace('cib.xml', text('newer'))).toMatchObject({
      ok: false,
      problem: { code: 'disk-full', fields: { unchanged: true } },
    });
    fake.failWrites(undefined);
    const failing = createPlainFiles('/state', {
      ...fake.files,
      syncDirectory: () => Promise.reject(Object.assign(new Error('EIO'), { code: 'EIO' })),
    });
    const answer = await failing.replace('cib.xml', text('newer'));
    expect(answer).toMatchObject({ ok: false, problem: { code: 'disk-failed' } });
    expect(answer.ok || answer.problem.fields['unchanged']).toBe(undefined);
  });

  it('leave no temporary files on a real disk', async () => {
    const directory = temporaryDirectory();
    const files = createPlainFiles(directory);
    for (const content of ['1', '2', '3']) await files.replace('cib.xml', text(content));
    expect(await readdir(directory)).toEqual(['cib.xml']);
  });
});

function text(content: string): Uint8Array {
  return new Uint8Array(Buffer.from(content));
}
