/** Finds out which Debian packages are missing, and installs them. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline/promises';
import { findCommand } from '../../src/demo/lab/enter.ts';

/** Commands or absolute paths, each with its Debian package. */
export type SystemFiles = Readonly<Record<string, string>>;

export function isRootOnDebian(): boolean {
  return process.getuid?.() === 0 && existsSync('/etc/debian_version');
}

export function describeMissing(files: SystemFiles): string | undefined {
  const packages = missingPackages(files);
  if (packages.length === 0) return undefined;
  return `packages are missing (on Debian, as root: apt-get install ${packages.join(' ')})`;
}

/** Asks first, unless `CI` is set. It never fails, because whatever needs a package reports its absence. */
export async function installMissing(files: SystemFiles): Promise<void> {
  const packages = missingPackages(files);
  if (packages.length === 0) return;
  if (!isRootOnDebian() || !(await mayInstall(packages))) return console.error(`Some ${describeMissing(files)}.`);
  console.error(`Installing the Debian packages ${packages.join(', ')}.`);
  aptGet('update');
  if (!aptGet('install', '-y', '--no-install-recommends', '--no-remove', ...packages))
    console.error('The installation failed, so the tests that need these packages cannot run.');
}

function missingPackages(files: SystemFiles): string[] {
  const exists = (name: string): boolean => (name.startsWith('/') ? existsSync(name) : findCommand(name) !== undefined);
  return [...new Set(Object.entries(files).flatMap(([name, debianPackage]) => (exists(name) ? [] : [debianPackage])))];
}

async function mayInstall(packages: readonly string[]): Promise<boolean> {
  if (process.env['CI']) return true;
  if (!process.stdin.isTTY || !process.stderr.isTTY) return false;
  const terminal = createInterface({ input: process.stdin, output: process.stderr, terminal: false });
  const answer = await terminal.question(`Packages are missing. Run "apt-get install ${packages.join(' ')}"? [y/N] `);
  terminal.close();
  return /^y/i.test(answer);
}

function aptGet(...args: readonly string[]): boolean {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  return spawnSync('apt-get', ['-qq', ...args], { stdio: ['ignore', 'ignore', 'inherit'], env }).status === 0;
}
