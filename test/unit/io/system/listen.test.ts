/** A run directory of another user must be taken over before any socket in it is used. */
import { chownSync, existsSync, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { prepareRunDirectory } from '../../../../src/io/system/listen.ts';
import { otherUsers } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

it('removes the files of another user, and keeps those of this user', () => {
  needs(otherUsers);
  const directory = temporaryDirectory(0o755);
  const path = (name: string): string => join(directory, name);
  try {
    for (const name of ['host.pid', 'host-inventory.ndjson']) writeFileSync(path(name), '{}');
    mkdirSync(path('crm'));
    for (const name of ['host.pid', 'crm', '']) chownSync(path(name), 4711, 4711);
    expect(prepareRunDirectory(directory)).toEqual({ ok: true, value: undefined });
    expect(statSync(directory).uid).toBe(0);
    expect(['host.pid', 'host-inventory.ndjson', 'crm'].map((name) => existsSync(path(name)))).toEqual([
      false,
      true,
      true,
    ]);
  } finally {
    rmSync(directory, { recursive: true });
  }
});
