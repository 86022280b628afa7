/**
 * `node scripts/bootstrap.mjs [FILE.ts ARGUMENT...]` installs the dependencies if necessary, and then runs the TypeScript
 * program. It is plain JavaScript because it runs in a fresh clone, with only Node.js and npm.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

export const root = fileURLToPath(new URL('..', import.meta.url));

/** Runs `npm ci` if the dependencies are missing or older than the lock file. */
export function ensureDependencies() {
  const modules = join(root, 'node_modules');
  // If this is a link to another checkout's modules, `npm ci` would empty that directory.
  if (lstatSync(modules, { throwIfNoEntry: false })?.isSymbolicLink()) return;
  const installed = join(modules, '.package-lock.json');
  const lock = join(root, 'package-lock.json');
  if (existsSync(installed) && statSync(installed).mtimeMs >= statSync(lock).mtimeMs) return;
  say('installing the dependencies (npm ci)');
  // The build is a separate step, and no dependency needs its install script.
  run('npm', ['ci', '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund']);
}

export function ensureBuild() {
  run('npm', ['run', '--silent', 'build']);
}

/** The build tools would otherwise fail with an obscure error. */
function requireNewNode() {
  const needed = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).engines.node.replace('>=', '');
  if (process.versions.node.localeCompare(needed, 'en', { numeric: true }) >= 0) return;
  say(`Node.js ${process.versions.node} is too old; ${needed} or newer is needed. See docs/start/install.md.`);
  process.exit(1);
}

function say(text) {
  process.stderr.write(`pairbeat: ${text}\n`);
}

/** Runs a command in the project's directory. If it fails, this program exits with the same code. */
function run(command, args) {
  const result = spawnSync(command, args, { cwd: root, stdio: ['ignore', 2, 2] });
  if (result.status === 0) return;
  say(`${command} ${args.join(' ')} failed${result.error ? `: ${result.error.message}` : ''}`);
  process.exit(result.status ?? 1);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  requireNewNode();
  ensureDependencies();
  const [file] = process.argv.splice(2, 1);
  if (file !== undefined) await import(pathToFileURL(join(root, file)).href);
}
