/** A copy of this checkout in which the owner has prepared a release. */
import { execFileSync, type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { downloadPages, withDownload } from '../../../packaging/repository/pages.ts';
import { edit } from '../../../packaging/tools.ts';
import { appendEntry, recordPath, sourcesOf } from '../../runner/record.ts';
import { jobsOf } from '../../runner/selection.ts';
import { suites } from '../../suites.ts';
import { projectRoot } from '../../support/project-root.ts';

export const server: string = 'git.example.org';
export const address: string = `http://${server}/example/pairbeat`;
export const version: string = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8')).version;
export const tag: string = `v${version}`;

export function git(checkout: string, ...args: string[]): string {
  const settings = ['user.name=Test', 'user.email=test@example.org', 'commit.gpgSign=false', 'tag.gpgSign=false'];
  const argv = [...settings.flatMap((setting) => ['-c', setting]), ...args];
  return execFileSync('git', argv, { cwd: checkout, encoding: 'utf8', stdio: 'pipe', maxBuffer: 1 << 24 });
}

/** Copies the given paths, or all, and commits and tags them with the record of a gate that has passed. */
export function prepareCheckout(checkout: string, paths: readonly string[] = []): void {
  const files = git(projectRoot, 'ls-files', '-z', '--cached', '--others', '--exclude-standard', ...paths).split('\0');
  for (const file of files.filter((name) => name !== '' && existsSync(join(projectRoot, name))))
    cpSync(join(projectRoot, file), join(checkout, file), { verbatimSymlinks: true });
  symlinkSync(join(projectRoot, 'node_modules'), join(checkout, 'node_modules'));
  edit(join(checkout, 'package.json'), (text) => JSON.stringify({ ...JSON.parse(text), repository: address }));
  edit(join(checkout, 'CHANGELOG.md'), (text) => `${text}\n## ${version}\n`);
  for (const page of downloadPages) edit(join(checkout, page), (text) => withDownload(page, text, address));
  for (const tier of ['gate', 'rotation'] as const) rmSync(join(checkout, recordPath(tier)), { force: true });
  git(checkout, 'init');
  commitAndTag(checkout);
  const entry = { ...sourcesOf(checkout), build: '', package: undefined, date: '', ms: 0, addedMs: 0 };
  for (const { suite } of jobsOf(suites, 'gate'))
    appendEntry(checkout, 'gate', { ...entry, suite: suite.name, outcome: 'passed' });
  commitAndTag(checkout);
}

export function commitAndTag(checkout: string): void {
  git(checkout, 'add', '.');
  git(checkout, 'commit', '--message', 'release');
  git(checkout, 'tag', '--force', tag);
}

export function runRelease(checkout: string, args: readonly string[], variables: object): SpawnSyncReturns<string> {
  const env = { ...process.env, GITHUB_REPOSITORY: '', ...variables };
  return spawnSync('npm', ['run', '--silent', 'release', '--', ...args], { cwd: checkout, env, encoding: 'utf8' });
}

export function runSigning(checkout: string, variables: object): SpawnSyncReturns<string> {
  const env = { ...process.env, GITHUB_REPOSITORY: '', ...variables };
  const args = ['packaging/repository/sign.ts', tag];
  return spawnSync(process.execPath, args, { cwd: checkout, env, encoding: 'utf8' });
}
