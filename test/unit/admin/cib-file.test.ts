import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { cibFile } from '../../../src/admin/cib-file.ts';
import type { CibReading, CibSource } from '../../../src/client/cib-source.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

let directory = '';
beforeEach(() => {
  directory = temporaryDirectory();
});

async function readingOf(source: CibSource): Promise<CibReading> {
  const read = await source.read();
  if (!read.ok) throw new Error(read.problem.code);
  return read.value;
}

const cib = (epoch: number) => `<cib admin_epoch="0" epoch="${epoch}" num_updates="0"><configuration/></cib>\n`;

it('reads a missing file as an empty CIB, and creates it with mode 0600 at the first commit', async () => {
  const path = join(directory, 'cib.xml');
  const source = cibFile(path);
  const { text, base } = await readingOf(source);
  expect(text).toContain('<configuration>');
  expect(await source.commit(cib(3), base, 'test')).toEqual({ ok: true, value: { version: '0.3.0' } });
  expect(readFileSync(path, 'utf8')).toBe(cib(3));
  expect(statSync(path).mode & 0o777).toBe(0o600);
});

it('refuses a commit that is based on an outdated version, and one that is not a CIB', async () => {
  const path = join(directory, 'cib.xml');
  writeFileSync(path, cib(1));
  const source = cibFile(path);
  const { base } = await readingOf(source);
  expect(await source.commit('<cib', base, 'test')).toMatchObject({ ok: false });
  writeFileSync(path, cib(2));
  expect(await source.commit(cib(3), base, 'test')).toMatchObject({
    ok: false,
    problem: { code: 'cib-file-changed' },
  });
  expect(readFileSync(path, 'utf8')).toBe(cib(2));
});
