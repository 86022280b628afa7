/** `npm run package`: builds a Debian package, an RPM and a tarball that include Node.js. */
import { accessSync, constants, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { debianTools } from '../debian.ts';
import { runtimeLicenses } from '../runtime/licenses.ts';
import { readRuntime } from '../runtime/runtime.ts';
import { supportWarning } from '../runtime/support.ts';
import { BuildError, hasProgram, pack, root } from '../tools.ts';
import { type Artifacts, type Release, stageRelease } from './contents.ts';
import { buildDeb } from './deb.ts';
import { publish } from './output.ts';
import { buildRpm } from './rpm.ts';
import { buildTarball } from './tarball.ts';

interface Format {
  readonly name: string;
  readonly title: string;
  readonly tools: readonly string[];
  readonly debianPackages: string;
  readonly build: (release: Release) => Artifacts;
}

interface Options {
  readonly node?: string;
  readonly format?: string;
  readonly output?: string;
  readonly packed?: string;
}

const formats: readonly Format[] = [
  { name: 'deb', title: 'Debian package', tools: debianTools, debianPackages: 'dpkg-dev debhelper', build: buildDeb },
  { name: 'rpm', title: 'RPM', tools: ['rpmbuild'], debianPackages: 'rpm', build: buildRpm },
  { name: 'tar', title: 'tarball', tools: [], debianPackages: '', build: buildTarball },
];

const command: Command = new Command('npm run package --')
  .description('Builds a Debian package, an RPM and a tarball that include Node.js.')
  .option(
    '--node <DIR>',
    'the Node.js to include, for x86-64 or arm64: an official build or a conda environment (default: the running one)',
  )
  .option('--format <LIST>', 'any of deb,rpm,tar (default: all whose tools are installed)')
  .option('--output <DIR>', 'the folder for the results (default: release)')
  .option('--packed <FILE>', 'use this result of "npm pack" instead of building Pairbeat')
  .showHelpAfterError('Put "--" before the options, as in: npm run package -- --node DIR');

try {
  build(command.parse().opts<Options>());
} catch (error) {
  if (!(error instanceof BuildError || (error instanceof Error && 'syscall' in error))) throw error;
  console.error(`npm run package: ${error.message}`);
  process.exitCode = 1;
}

function build(options: Options): void {
  // npm takes `--node=DIR` for itself if the separator is missing, and the wrong runtime would be included.
  for (const name of ['node', 'format', 'output', 'packed'])
    if (process.env[`npm_config_${name}`] !== undefined) command.error(`npm has not passed on the option --${name}.`);
  const chosen = chooseFormats(options.format);
  const { engines } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { engines: { node: string } };
  const runtime = readRuntime(pathOf(options.node) ?? process.execPath, engines.node.replace('>=', ''));
  const licenses = runtimeLicenses(runtime);
  const packed = pathOf(options.packed);
  if (packed !== undefined && !existsSync(packed))
    throw new BuildError(`${packed} does not exist. "npm pack" writes such a file.`);
  const output = pathOf(options.output) ?? join(root, 'release');
  process.umask(0o022);
  mkdirSync(output, { recursive: true });
  accessSync(output, constants.W_OK);
  const work = mkdtempSync(join(tmpdir(), 'pairbeat-package-'));
  try {
    const arch = runtime.architecture.node;
    console.log(`Building Pairbeat with Node.js ${runtime.version} for ${arch}, from ${runtime.prefix}.`);
    const release = stageRelease(packed ?? pack(work), work, runtime, licenses);
    const artifacts: Artifacts = { [`LICENSES-${arch}.txt`]: join(release.staging.product, 'LICENSES.txt') };
    for (const format of chosen) {
      console.log(`Building the ${format.title}.`);
      Object.assign(artifacts, format.build(release));
    }
    publish(artifacts, output);
    console.log(`\nWritten to ${output}:\n  ${['SHA256SUMS', ...Object.keys(artifacts)].join('\n  ')}`);
    console.log(
      `The nodes need glibc ${release.needs.glibc} or newer. docs/start/install.md has the install commands.`,
    );
    const warning = supportWarning(runtime.version, new Date());
    if (warning !== undefined) console.error(warning);
    if (options.format === undefined)
      for (const format of formats) if (!chosen.includes(format)) console.error(whyNot(format));
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

function chooseFormats(list: string | undefined): Format[] {
  if (list === undefined) return formats.filter(({ tools }) => tools.every(hasProgram));
  return [...new Set(list.split(','))].map((wanted) => {
    const format = formats.find(({ name }) => name === wanted);
    if (format === undefined)
      throw new BuildError(`"${wanted}" is not a format. Use deb, rpm or tar, separated by commas.`);
    if (!format.tools.every(hasProgram)) throw new BuildError(whyNot(format));
    return format;
  });
}

function whyNot({ title, tools, debianPackages }: Format): string {
  return `The ${title} was not built, because it needs ${tools.join(' and ')}. On Debian, as root: apt-get install ${debianPackages}`;
}

/** npm runs a script in the checkout, but a relative path means the folder in which the user typed it. */
function pathOf(argument: string | undefined): string | undefined {
  return argument === undefined ? undefined : resolve(process.env['INIT_CWD'] ?? '.', argument);
}
