/**
 * Runs the installation commands of docs/start/install.md without a network. It relies on the installed
 * node_modules, and on dist (`npm run build`).
 */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

const root = join(import.meta.dirname, '../../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const { bin, files, version } = JSON.parse(read('package.json')) as {
  readonly bin: Readonly<Record<string, string>>;
  readonly files: readonly string[];
  readonly version: string;
};
const folder = temporaryDirectory();
const clone = join(folder, 'clone');
const prefix = join(folder, 'prefix');

beforeAll(() => {
  for (const path of ['package.json', 'README.md', 'LICENSE', ...files.filter((path) => !path.startsWith('!'))])
    cpSync(join(root, path), join(clone, path), { recursive: true, filter: (file) => !file.endsWith('.map') });
  mkdirSync(prefix);
});

function type(command: string) {
  const env = {
    PATH: `${prefix}/bin:${process.env['PATH']}`,
    HOME: folder,
    npm_config_prefix: prefix,
    npm_config_offline: 'true',
    npm_config_ignore_scripts: 'true',
    npm_config_update_notifier: 'false',
  };
  const done = spawnSync('sh', ['-c', command], { cwd: clone, env, encoding: 'utf8' });
  return { code: done.status, out: done.stdout, error: done.stderr };
}

it('installs, runs and uninstalls', () => {
  const line = /`npm ci && (npm pack && npm install -g [^`]*)`/.exec(read('docs/start/install.md'))?.[1] ?? '';
  expect(type(line)).toMatchObject({ code: 0 });
  for (const name of Object.keys(bin)) expect(existsSync(join(prefix, 'bin', name)), name).toBe(true);
  expect(type('heartbeat -V')).toMatchObject({ code: 0, out: `${version} (pairbeat)\n`, error: '' });
  expect(type('pairbeat unit').out).toContain(`ExecStart=/usr/bin/env ${process.execPath} ${prefix}`);
  expect(existsSync(join(prefix, 'share/man/man8/heartbeat.8'))).toBe(true);
  const removal = /^npm uninstall -g .*$/m.exec(read('docs/start/install.md'))?.[0] ?? '';
  expect(type(removal)).toMatchObject({ code: 0 });
  expect(existsSync(join(prefix, 'bin/heartbeat'))).toBe(false);
});
