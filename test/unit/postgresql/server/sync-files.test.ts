import { readFileSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { flush } from '../../../../src/postgresql/rejoin/storage.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

it('flushes only the named files, also with the sync of uutils', async () => {
  const bindir = temporaryDirectory();
  const script = `#!/bin/sh\ncase $1 in -d|--data) shift 2; echo "$@";; *) echo everything;; esac >${bindir}/flushed\n`;
  writeFileSync(join(bindir, 'sync'), script, { mode: 0o755 });
  const { uid, gid, username: name } = userInfo();
  const installation = { bindir, pgdata: bindir, user: { name, uid, gid, groups: [] } };
  await flush({ installation, signal: new AbortController().signal } as never, ['/one', '/two']);
  expect(readFileSync(join(bindir, 'flushed'), 'utf8')).toBe('/one /two\n');
});
