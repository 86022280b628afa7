/** Builds the project for the tests, unless nothing has changed since the last build. */

import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, lstatSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generatedPages } from '../../packaging/manual/generated.ts';
import { projectRoot } from '../support/project-root.ts';
import { isVitestFile } from './vitest-files.ts';

const inputFolders = ['src', 'resource-agents', 'scripts', 'packaging', 'docs/reference', 'test'];
const inputFiles = ['package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json'];
const stamp = join(projectRoot, 'dist/.inputs');

/** Returns false if the build fails. */
export function ensureBuild(): boolean {
  const inputs = digestOfInputs();
  // An interrupted `npm pack` leaves dist without its programs.
  const outputs = ['dist/bin/pairbeat.js', ...Object.keys(generatedPages)];
  const hasOutputs = outputs.every((file) => existsSync(join(projectRoot, file)));
  if (hasOutputs && existsSync(stamp) && readFileSync(stamp, 'utf8') === inputs) return true;
  console.error('Building (npm run build).');
  rmSync(stamp, { force: true });
  const { status } = spawnSync('npm', ['run', '--silent', 'build'], { cwd: projectRoot, stdio: ['ignore', 2, 2] });
  if (status === 0) writeFileSync(stamp, inputs);
  return status === 0;
}

/** Returns the command that runs the built form of a source file. */
export function builtCommand(file: string, args: readonly string[]): string[] {
  return [process.execPath, join(projectRoot, 'dist', file.replace(/\.ts$/, '.js')), ...args];
}

function digestOfInputs(): string {
  const below = (folder: string): string[] =>
    readdirSync(join(projectRoot, folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file));
  // The build holds V8 code caches, which fit one version of Node.js.
  const hash = createHash('sha256').update(process.version);
  for (const file of [...inputFiles, ...inputFolders.flatMap(below)].filter((file) => !(file in generatedPages))) {
    const status = lstatSync(join(projectRoot, file));
    if (!status.isDirectory() && !isVitestFile(file)) hash.update(`${file} ${status.ctimeMs}\n`);
  }
  return hash.digest('hex');
}
