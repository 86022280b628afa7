/**
 * Builds the Debian packages `pairbeat` and `pairbeat-crm` (`npm run deb`). It arranges the output of `npm pack` in Debian's
 * layout in a temporary folder, and runs Debian's tools on it. `npm run deb -- pairbeat-1.0.0.tgz` uses an existing
 * packed file.
 */
import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { copyrightFile } from './copyright.ts';
import {
  crmPathOf,
  firewallFiles,
  foldersOf,
  privateBinFolder,
  productFolder,
  queryCommands,
  queryScript,
} from './layout.ts';

interface Manifest {
  readonly version: string;
  readonly bin: Readonly<Record<string, string>>;
}

const root = join(import.meta.dirname, '..');
requireTools();
const work = mkdtempSync(join(tmpdir(), 'pairbeat-deb-'));
/** dpkg-buildpackage writes its results next to the source folder. */
const source = join(work, 'source');
const tree = join(source, 'tree');
/** The files of `pairbeat-crm`: those whose names Pacemaker's packages or crmsh also use. */
const crmTree = join(source, 'crm-tree');
const product = join(tree, productFolder);
const documentation = join(tree, 'usr/share/doc/pairbeat');

try {
  unpack(process.argv[2] ?? pack());
  const manifest = JSON.parse(readFileSync(join(product, 'package.json'), 'utf8')) as Manifest;
  arrangeProduct();
  addPrograms(manifest);
  addCompletion(manifest);
  addCrmCommands(manifest);
  addDebianFolder(versionOf(manifest));
  const [main, crm] = build();
  console.log(`\nnpm run deb: ${main}\nnpm run deb: ${crm}`);
  console.log(`To install Pairbeat, as root: apt install ./${main}`);
  console.log('pairbeat-crm is optional, and removes Pacemaker and Corosync. Read docs/start/install.md first.');
} finally {
  rmSync(work, { recursive: true, force: true });
}

function requireTools(): void {
  const missing = ['dpkg-buildpackage', 'dh'].some((name) => spawnSync(name, ['--version']).error !== undefined);
  if (!missing) return;
  console.error("npm run deb: Debian's packaging tools are missing. As root: apt-get install dpkg-dev debhelper");
  process.exit(1);
}

function run(command: string, args: readonly string[], cwd = work): string {
  const { status, stdout, error } = spawnSync(command, args, {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (status === 0) return stdout.trim();
  throw new Error(`${command} ${args.join(' ')} failed${error === undefined ? '' : `: ${error.message}`}\n${stdout}`);
}

function pack(): string {
  return join(work, run('npm', ['pack', '--silent', '--pack-destination', work], root).split('\n').at(-1)!);
}

function unpack(archive: string): void {
  mkdirSync(product, { recursive: true });
  run('tar', ['-xzf', resolve(root, archive), '-C', product, '--strip-components=1', '--no-same-owner']);
}

/** Moves the manual and the examples to Debian's usual places, and links them from the paths that messages name. */
function arrangeProduct(): void {
  mkdirSync(documentation, { recursive: true });
  // The layout is that of the repository, so that the links between the pages work.
  for (const name of ['docs', 'README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md'])
    renameSync(join(product, name), join(documentation, name));
  renameSync(join(product, 'ha.d'), join(documentation, 'examples'));
  rmSync(join(product, 'LICENSE'));
  link(join(documentation, 'docs'), join(product, 'docs'));
  link(join(documentation, 'examples'), join(documentation, 'ha.d'));
  link(join(documentation, 'examples'), join(product, 'ha.d'));
  renameSync(join(product, 'dist/man'), join(tree, 'usr/share/man'));
  const natives = join(product, 'dist/native/@koromix');
  for (const name of readdirSync(natives))
    if (name !== `koffi-linux-${process.arch}`) rmSync(join(natives, name), { recursive: true });
  rmSync(join(natives, `koffi-linux-${process.arch}`, `musl_${process.arch}`), { recursive: true, force: true });
  mkdirSync(join(tree, 'etc/ha.d/resource.d'), { recursive: true });
  for (const [file, path] of Object.entries(firewallFiles)) cpSync(join(product, file), join(tree, path));
}

function addPrograms({ bin }: Manifest): void {
  for (const [name, path] of Object.entries(bin)) {
    const folders = foldersOf[name];
    if (folders === undefined) throw new Error(`packaging/layout.ts does not say where ${name} goes`);
    const program = join(product, path);
    // Use the Node.js that the package depends on, whatever is first in the user's PATH.
    writeFileSync(program, readFileSync(program, 'utf8').replace('#!/usr/bin/env node', '#!/usr/bin/node'));
    chmodSync(program, 0o755);
    for (const folder of folders) {
      const file = join(tree, folder, name);
      mkdirSync(dirname(file), { recursive: true });
      if (queryCommands.includes(name)) writeFileSync(file, queryScript(name), { mode: 0o755 });
      else link(program, file);
    }
  }
}

/** Installs the completion scripts. A shell finds a script by the name of its command. */
function addCompletion({ bin }: Manifest): void {
  const program = join(product, bin['pairbeat']!);
  const completed = Object.keys(bin).filter((name) => foldersOf[name]?.[0] !== privateBinFolder);
  const places = {
    bash: (name: string) => `usr/share/bash-completion/completions/${name}`,
    fish: (name: string) => `usr/share/fish/vendor_completions.d/${name}.fish`,
    zsh: () => 'usr/share/zsh/vendor-completions/_pairbeat',
  };
  // The crm shell has its own script, which starts no program.
  for (const [shell, place] of [
    ['bash', places.bash('crm')],
    ['fish', places.fish('crm')],
    ['zsh', 'usr/share/zsh/vendor-completions/_crm'],
  ] as const) {
    const file = join(crmTree, place);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${run(process.execPath, [join(product, bin['crm']!), 'completion', shell])}\n`);
  }
  for (const [shell, placeOf] of Object.entries(places)) {
    const file = join(tree, placeOf('pairbeat'));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${run(process.execPath, [program, 'completion', shell])}\n`);
    const script = readFileSync(file, 'utf8');
    for (const name of completed) {
      const other = join(tree, placeOf(name));
      if (script.includes(name) && !existsSync(other)) link(file, other);
    }
  }
}

/** Links Pacemaker's commands to their usual places in `pairbeat-crm`, and moves their man pages there. */
function addCrmCommands({ bin }: Manifest): void {
  // These are the units and scripts that pcs needs in addition.
  cpSync(join(import.meta.dirname, 'crm-files'), crmTree, { recursive: true, verbatimSymlinks: true });
  for (const name of Object.keys(bin)) {
    const path = crmPathOf(name);
    if (path === undefined) continue;
    link(join(crmTree, privateBinFolder, name), join(crmTree, path));
    for (const section of ['1', '8']) {
      const page = `man/man${section}/${name}.${section}`;
      const file = join(tree, 'usr/share', page);
      if (!existsSync(file)) continue;
      cpSync(file, join(crmTree, 'usr/share', page));
      // Without `pairbeat-crm`, man finds this copy if the private folder is in the PATH.
      cpSync(file, join(product, page));
      rmSync(file);
    }
  }
}

/** Creates a relative link, as Debian policy requires within one top-level folder. */
function link(target: string, path: string): void {
  mkdirSync(dirname(path), { recursive: true });
  symlinkSync(relative(dirname(path), target), path);
}

function addDebianFolder(version: string): void {
  const debian = join(source, 'debian');
  cpSync(join(import.meta.dirname, 'debian'), debian, { recursive: true });
  const date = run('date', ['-R']);
  const maintainer = setMaintainer(join(debian, 'control'));
  addLibraryLicenses(join(debian, 'copyright'));
  const entry = `pairbeat (${version}) unstable; urgency=medium\n\n  * Version ${version}.\n\n -- ${maintainer}  ${date}\n`;
  writeFileSync(join(debian, 'changelog'), entry);
  copyFileSync(join(product, 'systemd/heartbeat.tmpfiles.conf'), join(debian, 'pairbeat.tmpfiles'));
  for (const [unit, program] of [
    ['heartbeat', '/usr/sbin/heartbeat'],
    ['pairbeat-serve', '/usr/bin/pairbeat'],
    ['pairbeat-web', '/usr/bin/pairbeat'],
  ] as const)
    writeFileSync(join(debian, `pairbeat.${unit}.service`), unitFor(unit, program));
  copyFileSync(join(product, 'systemd/pairbeat-sbd.service'), join(debian, 'pairbeat.pairbeat-sbd.service'));
}

/** Names the builder as the maintainer if Debian's usual variables identify one, and returns the field's value. */
function setMaintainer(controlFile: string): string {
  const control = readFileSync(controlFile, 'utf8');
  const field = /^Maintainer: (.*)$/m;
  const { DEBFULLNAME: name, DEBEMAIL: address } = process.env;
  if (!name || !address) return field.exec(control)![1]!;
  const maintainer = `${name} <${/<(.*)>/.exec(address)?.[1] ?? address}>`;
  writeFileSync(
    controlFile,
    control.replace(field, () => `Maintainer: ${maintainer}`),
  );
  return maintainer;
}

function addLibraryLicenses(file: string): void {
  const bundled = ['dist/bin', 'dist/native', 'dist/web'].map((folder) => ({
    folder,
    text: readFileSync(join(product, folder, 'LICENSES.txt'), 'utf8'),
  }));
  // `pairbeat-crm` contains no library, and gets the file as it is.
  writeFileSync(join(dirname(file), 'pairbeat.copyright'), copyrightFile(readFileSync(file, 'utf8'), bundled));
}

function unitFor(unit: string, program: string): string {
  const name = basename(program);
  return readFileSync(join(product, `systemd/${unit}.service`), 'utf8')
    .replace(/^# The heartbeat daemon[\s\S]*?\n\n/, '')
    .replace(/^Documentation=.*$/m, `Documentation=man:${name}(8)`)
    .replaceAll(`/usr/local/bin/${name}`, program);
}

/** Returns the package version. A later commit gives a higher version, so that it installs as an upgrade. */
function versionOf({ version }: Manifest): string {
  const git = (...args: string[]): string =>
    spawnSync('git', args, { cwd: root, encoding: 'utf8', env: { ...process.env, TZ: 'UTC' } }).stdout?.trim() ?? '';
  if (!existsSync(join(root, '.git')) || git('tag', '--points-at', 'HEAD').split('\n').includes(`v${version}`))
    return version;
  return `${version}+git${git('log', '-1', '--date=format-local:%Y%m%d%H%M%S', '--format=%cd.%h')}`;
}

/** Builds the packages, copies them into the checkout, and returns their file names. */
function build(): string[] {
  run('dpkg-buildpackage', ['-b', '-us', '-uc'], source);
  return ['pairbeat', 'pairbeat-crm'].map((name) => {
    const file = readdirSync(work).find((entry) => entry.startsWith(`${name}_`) && entry.endsWith('.deb'));
    if (file === undefined) throw new Error(`dpkg-buildpackage did not produce the package ${name}`);
    copyFileSync(join(work, file), join(root, file));
    return file;
  });
}
