/**
 * npm's `prepare` step, which runs before a package is made and after an installation from git. With `npm install -g`
 * and a git address, npm puts the development tools elsewhere, so they are installed here again.
 *
 * A package gets a clean build. tsc never deletes outputs, so those of renamed or removed sources would otherwise be
 * packed.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBuild, ensureDependencies, root } from './bootstrap.mjs';

releaseGlobalLink();
const packs = ['pack', 'publish'].includes(process.env.npm_command ?? '');
// The options of the calling npm must not reach the npm commands that this script runs.
const ofThatNpm = /^npm_config_(?:global|location|prefix|omit|include|production|pack_destination|json|dry_run)$/i;
for (const name of Object.keys(process.env)) if (ofThatNpm.test(name)) delete process.env[name];
if (!existsSync(join(root, 'node_modules', 'typescript'))) ensureDependencies();
if (packs)
  for (const output of ['bin', 'native', 'src', 'resource-agents', '.tsbuildinfo'])
    rmSync(join(root, 'dist', output), { recursive: true, force: true });
ensureBuild();
if (packs) addOtherMachines();

/**
 * Removes a link that `npm install -g` with a git address leaves from the package's place to its temporary clone. npm
 * would otherwise unpack the package through that link, into a clone that it then deletes.
 */
function releaseGlobalLink() {
  const {
    npm_config_global: global,
    npm_config_prefix: prefix = '',
    npm_config_global_prefix: other = prefix,
  } = process.env;
  if (global !== 'true' || !root.includes('_cacache')) return;
  const link = join(other, 'lib', 'node_modules', 'pairbeat');
  if (!lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink()) return;
  rmSync(link);
  mkdirSync(link);
}

/**
 * Adds the native library for the other architectures that Debian and Node.js support. The build has it only for this
 * machine.
 */
function addOtherMachines() {
  const { version, optionalDependencies } = JSON.parse(
    readFileSync(join(root, 'node_modules', 'koffi', 'package.json'), 'utf8'),
  );
  const natives = join(root, 'dist', 'native', '@koromix');
  for (const name of Object.keys(optionalDependencies).filter((one) => one.includes('/koffi-linux-'))) {
    const target = join(natives, name.slice(name.indexOf('/') + 1));
    if (existsSync(target)) continue;
    const packed = spawnSync('npm', ['pack', '--silent', '--ignore-scripts', `${name}@${version}`], {
      cwd: natives,
      stdio: ['ignore', 'pipe', 'inherit'],
      encoding: 'utf8',
    });
    const archive = join(natives, packed.stdout.trim().split('\n').at(-1) ?? '');
    if (packed.status !== 0 || !archive.endsWith('.tgz')) {
      process.stderr.write(
        `pairbeat: ${name} cannot be fetched: the package will lack native calls on such machines\n`,
      );
      continue;
    }
    mkdirSync(target);
    spawnSync('tar', ['-xzf', archive, '-C', target, '--strip-components=1'], { stdio: 'inherit' });
    rmSync(archive);
  }
}
