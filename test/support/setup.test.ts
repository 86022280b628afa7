/** Tests that a vitest file is separated from the machine. */
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, openSync, readdirSync, rmdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { homedir } from 'node:os';
import { expect, it } from 'vitest';
import { defaultDirectories, directoriesFrom } from '../../src/protocol/directories.ts';
import { takeRefusedPaths } from './machine-paths.ts';

const { haDir, stateDir, runDir } = defaultDirectories;

it.each([haDir, stateDir, runDir, '/usr/lib/ocf', '/etc/init.d'])('hides %s', async (directory) => {
  const path = `${directory}/absent`;
  expect(existsSync(directory)).toBe(false);
  await expect(readFile(path)).rejects.toMatchObject({ code: 'ENOENT', path: `/nonexistent${path}` });
  await expect(once(connect({ path }), 'connect')).rejects.toMatchObject({ address: `/nonexistent${path}` });
});

it('hides the same paths from the descendants that run Node.js', () => {
  const inner = `fs.stat('${haDir}', (error) => console.log(error.path))`;
  const outer = `child_process.spawn(process.execPath, ['--eval', process.argv[1]], { stdio: 'inherit', env: {} })`;
  const { stdout } = spawnSync(process.execPath, ['--eval', outer, inner], { encoding: 'utf8', env: {} });
  expect(stdout).toBe(`/nonexistent${haDir}\n`);
});

it('refuses and records an attempt to change or run a hidden file', () => {
  // None of these calls would have an effect if it were let through.
  const path = '/usr/sbin/fence_absent/absent';
  for (const attempt of [() => openSync(path, 'r+'), () => rmdirSync(path), () => spawnSync(path)])
    expect(attempt).toThrow('must not change or run');
  expect(takeRefusedPaths()).toEqual([path, path, path]);
});

it("gives child processes an empty home, which also contains Pairbeat's directories", () => {
  expect(readdirSync(homedir())).toEqual([]);
  for (const directory of Object.values(directoriesFrom({}, process.env))) expect(directory).toContain(homedir());
});

it('fixes the time zone and the locale', () => {
  expect(new Date(0).getTimezoneOffset()).toBe(0);
  expect((1234.5).toLocaleString()).toBe('1,234.5');
});
