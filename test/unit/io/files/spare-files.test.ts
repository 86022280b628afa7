/** Tests the spare files in a real directory in which no new file can be written. */
import { linkSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createDurableFiles } from '../../../../src/io/files/durable-file.ts';
import { realFileOperations } from '../../../../src/io/files/file-operations.ts';
import { identityFiles, nextGeneration } from '../../../../src/io/files/node-identity.ts';
import { createSpares, withSpares } from '../../../../src/io/files/spare-files.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

async function failingDisk(code = 'ENOSPC') {
  const directory = temporaryDirectory();
  await createSpares(directory, [...identityFiles, 'record']);
  const writeSynced = () => Promise.reject(Object.assign(new Error(code), { code }));
  const files = withSpares({ ...realFileOperations, writeSynced });
  return { directory, files, disk: createDurableFiles(directory, { files }) };
}

it('replaces a record and the generation more often than there are spares', async () => {
  const { directory, files, disk } = await failingDisk();
  for (let generation = 1; generation <= 6; generation++) {
    const value = new Uint8Array(100 - generation).fill(generation);
    expect(await disk.write('record', value)).toMatchObject({ ok: true });
    expect(await disk.read('record')).toEqual({ ok: true, value });
    expect(await nextGeneration(directory, { wallSeconds: () => 0, files })).toMatchObject({ value: { generation } });
  }
});

it('does not overwrite a spare that a crash has left as a second name of the file', async () => {
  const { directory, disk } = await failingDisk();
  await disk.write('record', Buffer.from('first'));
  rmSync(join(directory, 'spare/record.2'));
  linkSync(join(directory, 'record'), join(directory, 'spare/record.2'));
  expect(await disk.write('record', Buffer.from('second'))).toMatchObject({ ok: true });
  expect(readFileSync(join(directory, 'record.previous'), 'utf8')).toMatch(/first$/);
});

it.each([
  ['a file without spares', 'ENOSPC', 'other', 1, 'disk-full'],
  ['content that does not fit', 'ENOSPC', 'record', 5000, 'disk-full'],
  ['a read-only disk', 'EROFS', 'record', 1, 'disk-read-only'],
])('reports the failure for %s', async (_, error, name, bytes, code) => {
  const { disk } = await failingDisk(error);
  expect(await disk.write(name, new Uint8Array(bytes))).toMatchObject({ problem: { code } });
});
