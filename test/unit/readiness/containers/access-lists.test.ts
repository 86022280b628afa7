/** The group of this process stands in for the group docker. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { composeOf, sourcesRule } from '../../../../src/readiness/containers/compose-file.ts';
import { ability } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { canSetAttributes, namedAcl, setAttribute } from '../../admin/procedures/files/attributes.ts';
import { put } from '../units/fixture.ts';

const host = vi.hoisted(() => ({ unit: '', group: '' }));

vi.mock('../../../../src/io/system/users.ts', async (original) => ({
  ...(await original<object>()),
  linesOf: (file: string) => (file === '/etc/group' ? [[host.group, 'x', `${process.getegid!()}`, '']] : []),
}));
vi.mock('../../../../src/readiness/units/unit-files.ts', async (original) => {
  const real = await original<typeof import('../../../../src/readiness/units/unit-files.ts')>();
  return {
    ...real,
    textOf: (path: string) => (path.endsWith('/compose-wiki.service') ? host.unit : real.textOf(path)),
  };
});
vi.mock('../../../../src/readiness/program.ts', async (original) => ({
  ...(await original<object>()),
  runProgram: async (_: string, __: string[], { cwd }: { cwd: string }) => {
    const output = JSON.stringify({ name: 'wiki', services: { web: { build: { context: cwd } } } });
    return { kind: 'exited', exitCode: 0, output, errorOutput: '' };
  },
}));

needs(ability('a file system and the right to set capabilities and access control lists', canSetAttributes));

function listedFolder(mode: number): string {
  const folder = temporaryDirectory();
  setAttribute(folder, 'system.posix_acl_access', namedAcl);
  chmodSync(folder, mode);
  return folder;
}

it.each([
  ['[Unit]', 'docker', 0o775, /^exited$/],
  ['[Unit]', 'docker', 0o777, /can change/],
  ['[Unit]', 'staff', 0o775, /can change/],
  [sourcesRule, 'docker', 0o775, /can change/],
])('the unit "%s", in a listed folder of %s with the mode %i, gives %s', async (unit, group, mode, expected) => {
  Object.assign(host, { unit, group });
  const file = put(join(listedFolder(mode), 'compose.yaml'), 'build: .');
  expect(await composeOf(file, 'wiki')(['up']).then(({ kind }) => kind, String)).toMatch(expected);
});
