import { chmodSync, lchownSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { preparePrivateDirectory } from '../../../../src/io/files/private-directory.ts';
import { otherUsers } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let parent: string;
let directory: string;
beforeEach(() => {
  parent = temporaryDirectory();
  directory = join(parent, 'crm');
});

it('excludes other users, even if the directory was open before', () => {
  mkdirSync(directory);
  chmodSync(directory, 0o777);
  expect(preparePrivateDirectory(directory)).toEqual({ ok: true, value: [] });
  expect(statSync(directory).mode & 0o777).toBe(0o700);
});

it('renames the files of another user, and reports their owner', () => {
  needs(otherUsers);
  mkdirSync(directory);
  writeFileSync(join(directory, 'cib.xml'), '<cib/>');
  lchownSync(join(directory, 'cib.xml'), 4711, 4711);
  lchownSync(directory, 4711, 4711);
  expect(preparePrivateDirectory(directory)).toMatchObject({
    value: [{ code: 'configuration-file-of-others', fields: { user: 4711, aside: 'cib.xml.foreign-4711' } }],
  });
  expect(readdirSync(directory)).toEqual(['cib.xml.foreign-4711']);
  expect(statSync(directory).uid).toBe(0);
});

it('refuses a file in place of the directory', () => {
  writeFileSync(directory, '');
  expect(preparePrivateDirectory(directory)).toMatchObject({ problem: { code: 'cib-directory-unusable' } });
});
