/** The rare cases of the durable writer, and the changes of other programs. */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { write } from '../../../packaging/tools.ts';
import { runProgram } from '../../../src/admin/procedures/init/systemd.ts';
import {
  outputOf,
  removeFile,
  thisMachine,
  writeFile,
  writeOwnFile,
} from '../../../src/admin/procedures/switch/machine.ts';
import { createDurably, outputDurably, replaceDurably } from '../../../src/durable/files.ts';
import { remoteReplace } from '../../../src/durable/remote-files.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

vi.mock('node:fs', async (original) => {
  const real = await original<typeof fs>();
  return { ...real, fsyncSync: vi.fn(real.fsyncSync) };
});

let folder: string;
let file: string;
let bin: string;
beforeEach(() => {
  [folder, bin] = [temporaryDirectory(), temporaryDirectory()];
  file = join(folder, "o'ld $file");
  fs.writeFileSync(file, 'old');
  vi.stubEnv('PATH', `${bin}:${process.env['PATH']}`);
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.mocked(fs.fsyncSync).mockReset();
});

const contents = (): string[] => fs.readdirSync(folder).map((name) => fs.readFileSync(join(folder, name), 'utf8'));
const fake = (name: string, code = 0): void =>
  write(join(bin, name), `#!/bin/sh\necho ${name} "$@" >>${bin}/log\nexit ${code}\n`, 0o755);
const lastCall = (): string | undefined => fs.readFileSync(join(bin, 'log'), 'utf8').trim().split('\n').at(-1);

function failSyncs(code: string, of: 'isFile' | 'isDirectory'): void {
  vi.mocked(fs.fsyncSync).mockImplementation((descriptor) => {
    if (fs.fstatSync(descriptor)[of]()) throw Object.assign(new Error(code), { code });
  });
}

describe('a local write', () => {
  it('leaves only the old file if the new content cannot be synced', () => {
    failSyncs('ENOSPC', 'isFile');
    expect(() => replaceDurably(file, 'new', 0o600)).toThrow('ENOSPC');
    expect(() => createDurably(join(folder, 'key'), 'new', 0o600)).toThrow('ENOSPC');
    expect(() => createDurably(file, 'new', 0o600)).toThrow('EEXIST');
    expect(contents()).toEqual(['old']);
  });

  it('fails if the disk cannot store the new name', () => {
    failSyncs('EIO', 'isDirectory');
    expect(() => replaceDurably(file, 'new', 0o600)).toThrow('EIO');
  });

  it('works on a file system that cannot sync directories', () => {
    failSyncs('EINVAL', 'isDirectory');
    replaceDurably(file, 'new', 0o600);
    expect(contents()).toEqual(['new']);
  });

  it('sends output to a device, and through a link', () => {
    outputDurably('/dev/null', 'new');
    fs.symlinkSync(file, join(folder, 'link'));
    outputDurably(join(folder, 'link'), 'new');
    expect(contents()).toEqual(['new', 'new']);
  });
});

describe('a write on the peer', () => {
  const send = (input: string): number | null =>
    spawnSync('sh', ['-c', remoteReplace(file, 0o640, 3)], { input }).status;

  it('replaces a file with any name', () => {
    expect([send('new'), contents(), fs.statSync(file).mode & 0o777]).toEqual([0, ['new'], 0o640]);
  });

  it('leaves only the old file if the connection breaks', () => {
    expect([send('ne'), contents()]).toEqual([1, ['old']]);
  });

  it('leaves only the old file if the sync fails', () => {
    fake('sync', 1);
    expect([send('new'), contents()]).toEqual([1, ['old']]);
  });
});

describe.each([
  ['init and add postgresql', runProgram],
  ['the switch of cluster managers', (argv: readonly string[]) => outputOf(thisMachine('a'), argv)],
])('a program of %s', (_name, run) => {
  it.each([
    ['systemctl', 'enable -- a'],
    ['systemctl', '--no-reload disable a'],
    ['firewall-cmd', '--permanent --add-port=694/udp'],
    ['ufw', 'delete allow 694/udp'],
  ])('has succeeded only when the sync after it has: %s %s', async (name, words) => {
    fake(name);
    for (const code of [0, 1]) {
      fake('sync', code);
      expect((await run([name, ...words.split(' ')])).ok).toBe(code === 0);
      expect(lastCall()).toMatch(/^sync -f -- \/etc/);
    }
  });

  it('does not wait for the disk after a stop', async () => {
    for (const name of ['systemctl', 'sync']) fake(name);
    await run(['systemctl', 'stop', 'enable']);
    expect(lastCall()).toBe('systemctl stop enable');
  });
});

it('the switch of cluster managers syncs after each write and removal', async () => {
  for (const name of ['install', 'dd', 'mv', 'rm', 'sync']) fake(name);
  const machine = thisMachine('a');
  await writeFile(machine, { path: file, text: '', mode: '600' });
  expect(lastCall()).toBe(`sync -f -- ${file}`);
  await writeOwnFile(machine, file, '');
  expect(lastCall()).toBe(`sync -f -- ${file}`);
  await removeFile(machine, file);
  expect(lastCall()).toBe(`sync -f -- ${folder}`);
});
