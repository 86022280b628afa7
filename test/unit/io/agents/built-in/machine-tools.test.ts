import {
  chmodSync,
  chownSync,
  lchownSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { createMachineTools } from '../../../../../src/io/agents/built-in/machine-tools.ts';
import { findLocalUser } from '../../../../../src/io/system/users.ts';
import { otherUsers } from '../../../../support/abilities.ts';
import { needs } from '../../../../support/needs.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

let directory = '';
beforeEach(() => {
  directory = temporaryDirectory();
});

const noteOf = (instance: string) => createMachineTools({ directory, instance, environment: {} }).note;

const long = `process::/usr/bin/java::-cp::${'/opt/shop/lib/part.jar:'.repeat(12)}`;

it.each([
  ['that differ at the end of a long line', `${long}::Orders`, `${long}::Invoices`],
  ['that differ in a sign only', 'process::/srv/shop/run', 'process::/srv/shop_run'],
])('uses separate state files for two resources %s', (_, one, other) => {
  noteOf(one).write('100.1');
  expect(noteOf(other).read()).toBeUndefined();
  noteOf(other).erase();
  expect(noteOf(one).read()).toBe('100.1');
});

describe("files in a directory of the service's user", () => {
  needs(otherUsers);
  const nobody = findLocalUser('nobody')!;
  const at = (name: string): string => join(directory, name);
  const tools = () => createMachineTools({ directory, instance: 'shop', environment: {} });
  const linkOfUser = (target: string, name: string): void => {
    symlinkSync(at(target), at(name));
    lchownSync(at(name), nobody.uid, nobody.gid);
  };
  /** Runs a program that prints one line, and returns whether it was started. */
  const logTo = (name: string, user?: string): Promise<boolean> =>
    new Promise((resolve) => {
      const program = {
        file: '/bin/echo',
        args: ['hello'],
        logFile: at(name),
        ...(user === undefined ? {} : { user }),
      };
      void tools()
        .launch(program, () => resolve(true))
        .then((started) => started.ok || resolve(false));
    });

  beforeEach(() => {
    chmodSync(directory, 0o755);
    mkdirSync(at('root'), { mode: 0o755 });
    writeFileSync(at('root/file'), 'kept', { mode: 0o600 });
    mkdirSync(at('shop'));
    chownSync(at('shop'), nobody.uid, nobody.gid);
  });

  it('creates the log as that user', async () => {
    expect(await logTo('shop/log', 'nobody')).toBe(true);
    expect(readFileSync(at('shop/log'), 'utf8')).toBe('hello\n');
    expect(statSync(at('shop/log')).uid).toBe(nobody.uid);
  });

  describe.each(['nobody', undefined])('for a program of the user %s', (user) => {
    it.each([
      ['a link to a file', () => linkOfUser('root/file', 'shop/log'), 'shop/log'],
      ['a link to a new file', () => linkOfUser('root/new', 'shop/log'), 'shop/log'],
      ['a link to a directory', () => linkOfUser('root', 'shop/logs'), 'shop/logs/file'],
      ['a hard link', () => linkSync(at('root/file'), at('shop/log')), 'shop/log'],
    ])('does not log through %s of root', async (_, prepare, name) => {
      prepare();
      expect(await logTo(name, user)).toBe(false);
      expect(readdirSync(at('root'))).toEqual(['file']);
      expect(readFileSync(at('root/file'), 'utf8')).toBe('kept');
    });
  });

  it('still logs to a directory that only root can change', async () => {
    expect(await logTo('root/log', 'nobody')).toBe(true);
    expect(readFileSync(at('root/log'), 'utf8')).toBe('hello\n');
  });

  it('keeps the log that an earlier release created as root, and begins a new one', async () => {
    writeFileSync(at('shop/log'), 'old\n', { mode: 0o640 });
    expect(await logTo('shop/log', 'nobody')).toBe(true);
    const texts = readdirSync(at('shop')).map((name) => readFileSync(at(`shop/${name}`), 'utf8'));
    expect(texts).toEqual(['hello\n', 'old\n']);
  });

  it('does not read, write or erase a state file through a link to a directory of root', () => {
    linkOfUser('root', 'shop/state');
    const file = tools().file(at('shop/state/file'));
    expect(file.read()).toBeUndefined();
    expect(() => file.write('new')).toThrow(/symbolic link/);
    expect(() => tools().file(at('shop/state/more/file')).write('new')).toThrow(/symbolic link/);
    file.erase();
    expect(readdirSync(at('root'))).toEqual(['file']);
    expect(readFileSync(at('root/file'), 'utf8')).toBe('kept');
  });

  it("follows the user's link within the user's own directories", () => {
    linkOfUser('shop', 'shop/current');
    const file = tools().file(at('shop/current/state'));
    file.write('started');
    expect(file.read()).toBe('started');
    file.erase();
    expect(readdirSync(at('shop'))).toEqual(['current']);
  });
});
