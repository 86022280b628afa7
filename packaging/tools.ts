/** The checkout, and the programs and file operations that all package builders use. */
import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

export const root: string = join(import.meta.dirname, '..');

/** A mistake in the arguments or on the build machine. Its message is printed without a stack trace. */
export class BuildError extends Error {}

export function hasProgram(name: string): boolean {
  return spawnSync(name, ['--version']).error === undefined;
}

/** With `errors: 'pipe'`, the standard error is shown only after a failure. */
export function run(
  command: string,
  args: readonly string[],
  cwd = root,
  errors: 'inherit' | 'pipe' = 'inherit',
): string {
  const { status, stdout, stderr, error } = spawnSync(command, args, {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', errors],
  });
  if (status === 0) return stdout.trim();
  throw new BuildError(
    `${command} ${args.join(' ')} failed${error === undefined ? '' : `: ${error.message}`}\n${stdout}${stderr ?? ''}`,
  );
}

export function pack(work: string): string {
  return join(work, run('npm', ['pack', '--silent', '--pack-destination', work]).split('\n').at(-1)!);
}

/** Returns the package version. A later commit gives a higher version, so that it installs as an upgrade. */
export function versionOf(version: string): string {
  const git = (...args: string[]): string =>
    spawnSync('git', args, { cwd: root, encoding: 'utf8', env: { ...process.env, TZ: 'UTC' } }).stdout?.trim() ?? '';
  if (!existsSync(join(root, '.git')) || git('tag', '--points-at', 'HEAD').split('\n').includes(`v${version}`))
    return version;
  return `${version}+git${git('log', '-1', '--date=format-local:%Y%m%d%H%M%S', '--format=%cd.%h')}`;
}

/** Creates a relative link, as Debian policy requires within one top-level folder. */
export function link(target: string, path: string): void {
  mkdirSync(dirname(path), { recursive: true });
  symlinkSync(relative(dirname(path), target), path);
}

export function write(file: string, content: string | Buffer, mode = 0o644): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content, { mode });
}

export function edit(file: string, change: (text: string) => string): void {
  writeFileSync(file, change(readFileSync(file, 'utf8')));
}

/** Returns the text of a file in this folder. */
export function template(name: string): string {
  return readFileSync(join(import.meta.dirname, name), 'utf8');
}

/** Lists the files and links below a folder, as sorted paths that begin with a slash. Links are not followed. */
export function filesBelow(folder: string, path = '/'): string[] {
  if (!lstatSync(join(folder, path)).isDirectory()) return [path];
  return readdirSync(join(folder, path))
    .flatMap((name) => filesBelow(folder, join(path, name)))
    .sort();
}
