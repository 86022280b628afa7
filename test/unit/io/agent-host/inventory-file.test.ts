import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { openInventoryFile, readInventoryFile } from '../../../../src/io/agent-host/inventory-file.ts';
import { bootId } from '../../../../src/io/system/boot-id.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

vi.mock('node:fs', async (original) => {
  const real = await original<typeof fs>();
  return { ...real, openSync: vi.fn(real.openSync), writeSync: vi.fn(real.writeSync) };
});

let directory: string;
let path: string;
beforeEach(() => {
  directory = temporaryDirectory();
  path = join(directory, 'inventory.ndjson');
});
afterEach(() => {
  vi.mocked(fs.openSync).mockRestore();
  vi.mocked(fs.writeSync).mockRestore();
});

const keysIn = (): string[] | undefined => readInventoryFile(path, bootId())?.records.map(({ key }) => key);
const wide = 'x'.repeat(64 * 1024);

it('replaces a large file with the current state, and continues to append', () => {
  const file = openInventoryFile(path, [{ key: 'first' }], () => undefined);
  for (let round = 0; round < 5; round += 1) file.append({ key: 'a', token: wide }, () => [{ key: 'present' }]);
  file.append({ key: 'b' }, () => []);
  expect(keysIn()).toEqual(['present', 'a', 'b']);
  expect(fs.statSync(path).mode & 0o777).toBe(0o600);
});

it('keeps using the old file if a new one cannot be opened', () => {
  const problems: string[] = [];
  const file = openInventoryFile(path, [], (reason) => problems.push(reason));
  vi.mocked(fs.openSync).mockImplementation(() => {
    throw new Error('EMFILE: too many open files');
  });
  for (let round = 0; round < 4; round += 1) file.append({ key: 'a', token: wide }, () => [{ key: 'present' }]);
  expect(problems).toEqual(['EMFILE: too many open files']);
  file.append({ key: 'b' }, () => [{ key: 'present' }]);
  vi.mocked(fs.openSync).mockRestore();
  expect(keysIn()).toEqual(['a', 'a', 'a', 'a', 'b']);
});

it('keeps one descriptor open, however often the file is replaced', () => {
  const open = (): number =>
    fs.readdirSync('/proc/self/fd').filter((fd) => {
      try {
        return fs.readlinkSync(`/proc/self/fd/${fd}`).startsWith(directory);
      } catch {
        return false;
      }
    }).length;
  const file = openInventoryFile(path, [], () => undefined);
  for (let round = 0; round < 20; round += 1) file.append({ key: 'a', token: wide }, () => []);
  expect(open()).toBe(1);
});

describe('on a full disk', () => {
  const full = (): never => {
    throw Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC' });
  };

  it.each<[string, () => number]>([
    ['takes nothing', full],
    ['takes half a line', () => 7],
  ])('and %s: the file is marked as incomplete until it can be rewritten', (_, write) => {
    const problems: string[] = [];
    const file = openInventoryFile(path, [{ key: 'first' }], (reason) => problems.push(reason));
    const real = vi.mocked(fs.writeSync).getMockImplementation()!;
    vi.mocked(fs.writeSync).mockImplementationOnce(write);
    file.append({ key: 'lost' }, () => []);
    expect(problems).toHaveLength(1);
    expect(readInventoryFile(path, bootId())).toEqual({ records: [], complete: false });
    vi.mocked(fs.writeSync).mockImplementation(real);
    file.append({ key: 'b' }, () => [{ key: 'first' }, { key: 'lost' }, { key: 'b' }]);
    expect(keysIn()).toEqual(['first', 'lost', 'b']);
    file.append({ key: 'c' }, () => []);
    expect(keysIn()).toEqual(['first', 'lost', 'b', 'c']);
  });
});

describe('a damaged file is never read as empty', () => {
  const written = (): Buffer => {
    const file = openInventoryFile(path, [{ key: 'zeroth' }, { key: 'first' }], () => undefined);
    file.append({ key: 'second' }, () => []);
    return fs.readFileSync(path);
  };
  /** Returns whether all records were read, or the file is reported as incomplete. */
  const isHonest = (): boolean => {
    const read = readInventoryFile(path, bootId());
    return read?.complete === false || read?.records.map(({ key }) => key).join(' ') === 'zeroth first second';
  };

  it('when it is truncated before its last line', () => {
    const bytes = written();
    const lastLine = bytes.lastIndexOf(0x0a, bytes.length - 2) + 1;
    for (let length = 0; length < lastLine - 1; length += 1) {
      fs.writeFileSync(path, bytes.subarray(0, length));
      expect(readInventoryFile(path, bootId())?.complete === false, `${length} bytes of ${bytes.length}`).toBe(true);
    }
  });

  it('when any single bit is changed', () => {
    const bytes = written();
    for (let bit = 0; bit < bytes.length * 8; bit += 7) {
      const damaged = Buffer.from(bytes);
      damaged[bit >> 3] = damaged[bit >> 3]! ^ (1 << (bit & 7));
      fs.writeFileSync(path, damaged);
      // Changing the final newline only makes the last line a torn one.
      if (bit >> 3 !== bytes.length - 1) expect(isHonest(), `bit ${bit}`).toBe(true);
    }
  });

  it.each<[string, () => void]>([
    ['empty', () => fs.writeFileSync(path, '')],
    ['noise', () => fs.writeFileSync(path, Buffer.alloc(5000, 0xa5))],
    ['a gigabyte of nothing', () => fs.truncateSync(path, 2 ** 30)],
    [
      'a directory',
      () => {
        fs.rmSync(path);
        fs.mkdirSync(path);
      },
    ],
    [
      'a FIFO',
      () => {
        fs.rmSync(path);
        execFileSync('mkfifo', [path]);
      },
    ],
    [
      'a link to something endless',
      () => {
        fs.rmSync(path);
        fs.symlinkSync('/dev/zero', path);
      },
    ],
  ])('when %s is at its path', (_, damage) => {
    written();
    damage();
    expect(readInventoryFile(path, bootId())).toMatchObject({ complete: false });
  });

  it('except that a file of an earlier release, without checksums, is accepted', () => {
    const header = { boot: bootId(), hostPid: 1, hostStartTime: 2 };
    fs.writeFileSync(path, [header, { key: 'old' }].map((line) => `${JSON.stringify(line)}\n`).join(''));
    expect(readInventoryFile(path, bootId())).toEqual({ records: [{ key: 'old' }], complete: true });
  });
});
