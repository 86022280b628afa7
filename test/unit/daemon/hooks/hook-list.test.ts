import { chmodSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { readHookList } from '../../../../src/daemon/hooks/hook-list.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let haDir: string;
beforeEach(() => {
  haDir = temporaryDirectory();
});

function script(name: string, mode = 0o755): string {
  const file = join(haDir, 'rc.d', name);
  mkdirSync(join(file, '..'), { recursive: true });
  writeFileSync(file, '#!/bin/sh\n');
  chmodSync(file, mode);
  return file;
}
const list = () => Object.fromEntries(readHookList(haDir).files);

it('is empty without rc.d', () => {
  expect(readHookList(haDir)).toEqual({ files: new Map(), problems: [] });
});

it("runs an administrator's hooks, but never the five scripts of Heartbeat's resource manager", () => {
  const own = ['ifstat', 'starting'].map((name) => script(name));
  for (const name of ['status', 'ip-request', 'ip-request-resp', 'ask_resources', 'hb_takeover']) script(name);
  expect(list()).toEqual({ ifstat: [own[0]], starting: [own[1]] });
});

it('runs the files of TYPE.d by name after the file of the type', () => {
  const [second, first] = [script('status.d/20-mail'), script('status.d/10-page')];
  const plain = script('resource');
  const more = script('resource.d/more');
  expect(list()).toEqual({ status: [first, second], resource: [plain, more] });
});

it('compares types in lower case, as harc did', () => {
  expect(list()).toEqual({});
  const file = script('IfStat');
  expect(list()).toEqual({ ifstat: [file] });
});

it('skips backup files and files that are not executable', () => {
  for (const name of ['ifstat~', 'ifstat.bak', '.ifstat.swp', 'status.dpkg-old', 'status.d/x.bak']) script(name);
  script('notes', 0o644);
  expect(readHookList(haDir)).toEqual({ files: new Map(), problems: [] });
});

it('reports a world-writable file and does not run it', () => {
  const file = script('ifstat', 0o777);
  expect(readHookList(haDir).files.size).toBe(0);
  expect(readHookList(haDir).problems).toEqual([
    { code: 'hook-unsafe', fields: { hook: file, reason: 'every user may write to it' } },
  ]);
});

it('reports a symbolic link to itself and skips it', () => {
  script('status');
  const file = join(haDir, 'rc.d', 'ifstat');
  symlinkSync(file, file);
  expect(list()).toEqual({});
  expect(readHookList(haDir).problems).toMatchObject([{ fields: { reason: 'it cannot be accessed (ELOOP)' } }]);
});
