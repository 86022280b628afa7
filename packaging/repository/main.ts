/** `npm run release`: builds the packages of a tag, which sign.ts then signs. See docs/internals/release.md. */
import { cpSync, existsSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { Command } from 'commander';
import { judgeRecord } from '../../test/runner/record.ts';
import { suites } from '../../test/suites.ts';
import { debianTools } from '../debian.ts';
import { runtimeLicenses } from '../runtime/licenses.ts';
import { readRuntime } from '../runtime/runtime.ts';
import { BuildError, filesBelow, hasProgram, pack, root, run } from '../tools.ts';
import { releaseAddress } from './address.ts';
import { checkTag } from './tag.ts';

const tools: readonly string[] = [...debianTools, 'git', 'rpmbuild'];
const debianPackages: string = 'git dpkg-dev debhelper rpm';
const output: string = join(root, 'release/packages');

const command: Command = new Command('npm run release --')
  .description('Builds the packages of both architectures. It does not sign them.')
  .argument('<TAG>', 'the tag of this commit, such as v1.3.0')
  .argument('<NODE...>', 'two folders, with the same version of Node.js for x86-64 and for arm64')
  .showHelpAfterError();

try {
  const [tag = '', ...folders] = command.parse().args;
  // npm runs a script in the checkout, but a relative path means the folder in which the user typed it.
  const nodes = folders.map((folder) => resolve(process.env['INIT_CWD'] ?? '.', folder));
  release(tag, nodes);
} catch (error) {
  if (!(error instanceof BuildError || (error instanceof Error && 'syscall' in error))) throw error;
  console.error(`npm run release: ${error.message}`);
  process.exitCode = 1;
}

function release(tag: string, nodes: readonly string[]): void {
  if (process.env['PAIRBEAT_SIGNING_KEY'])
    throw new BuildError("The build's dependencies can read PAIRBEAT_SIGNING_KEY. Set it only for sign.ts.");
  const missing = tools.filter((tool) => !hasProgram(tool));
  if (missing.length > 0)
    throw new BuildError(
      `A release needs ${missing.join(', ')}. On Debian, as root: apt-get install ${debianPackages}`,
    );
  releaseAddress(root, process.env);
  checkTag(root, tag);
  checkRecords();
  if (existsSync(output)) throw new BuildError(`${output} exists from an earlier run. Remove it first.`);
  checkRuntimes(nodes);
  process.umask(0o022);
  const work = mkdtempSync(join(tmpdir(), 'pairbeat-release-'));
  try {
    buildPackages(nodes, work, join(work, 'packages'));
    cpSync(join(work, 'packages'), output, { recursive: true });
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
  console.log(`\nWritten to ${output}:`);
  for (const file of filesBelow(output)) console.log(`  ${file.slice(1)}`);
}

function checkRecords(): void {
  const verdicts = [judgeRecord(root, 'gate', suites), judgeRecord(root, 'rotation', suites)];
  const text = verdicts.flatMap(({ lines }) => lines).join('\n');
  if (!verdicts.every(({ hasPassed }) => hasPassed)) throw new BuildError(text);
  console.log(text);
}

/** The version of Node.js is part of a package's version, and the one `pairbeat-crm` must fit both architectures. */
function checkRuntimes(nodes: readonly string[]): void {
  const { engines } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { engines: { node: string } };
  const runtimes = nodes.map((folder) => readRuntime(folder, engines.node.replace('>=', '')));
  const found = runtimes.map(({ version, architecture }) => `${version} for ${architecture.node}`).sort();
  const version = runtimes[0]?.version;
  if (found.join() !== `${version} for arm64,${version} for x64`)
    throw new BuildError(
      `The folders have Node.js ${found.join(' and ')}. Name one for x64 and one for arm64, with the same version.`,
    );
  for (const runtime of runtimes) runtimeLicenses(runtime, true);
}

function buildPackages(nodes: readonly string[], work: string, folder: string): void {
  console.log('Building Pairbeat.');
  const packed = pack(work);
  for (const node of nodes) {
    console.log(`Building the packages with ${node}.`);
    const options = ['--format', 'deb,rpm,tar', '--node', node, '--packed', packed, '--output', folder];
    run('npm', ['run', '--silent', 'package', '--', ...options]);
  }
  // A GitHub release has no folders. Without `pairbeat-crm` in the index, an upgrade would remove that package.
  const optional = join(folder, 'optional');
  for (const file of filesBelow(optional)) renameSync(join(optional, file), join(folder, basename(file)));
  rmSync(optional, { recursive: true });
}
