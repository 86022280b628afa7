import { closeSync, linkSync, mkdirSync, openSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { checkFolder, measureFolder, processesUsing } from '../../../../../src/admin/procedures/volume/folder.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

it('counts a hard link once, reads names that are not UTF-8, and follows no link', () => {
  const folder = temporaryDirectory();
  const odd = Buffer.concat([Buffer.from(`${folder}/caf`), Buffer.from([0xe9])]);
  mkdirSync(odd);
  writeFileSync(Buffer.concat([odd, Buffer.from('/inner')]), 'text');
  writeFileSync(join(folder, 'large'), Buffer.alloc(2 ** 20, 1));
  linkSync(join(folder, 'large'), join(folder, 'same'));
  symlinkSync('/usr', join(folder, 'link'));
  const { files, bytes } = measureFolder(folder);
  expect([files, Math.floor(bytes / 2 ** 20)]).toEqual([5, 1]);
});

it('names a process that has a file of the folder open, but not of a folder with a longer name', () => {
  const folder = join(temporaryDirectory(), 'data');
  mkdirSync(folder);
  const descriptor = openSync(join(folder, 'log'), 'w');
  expect([processesUsing(folder).join(), processesUsing(folder.slice(0, -1))]).toEqual([
    expect.stringContaining(`(pid ${process.pid})`),
    [],
  ]);
  closeSync(descriptor);
});

it.each([
  ['/tmp/data', /other than root can change \/tmp/],
  ['/etc/passwd/data', /not a folder/],
  ['/proc', /is mounted at \/proc/],
  ['/proc/self', /through a link/],
])('refuses %s', (path, reason) => {
  expect(checkFolder('node1', path)).toMatchObject({ problem: { fields: { reason: expect.stringMatching(reason) } } });
});
