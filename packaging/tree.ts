/** Arranges the output of `npm pack` as it is installed on a node. Every package format begins with these files. */
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { BundledLicenses } from './copyright.ts';
import {
  crmPathOf,
  firewallFiles,
  foldersOf,
  privateBinFolder,
  privateNode,
  productFolder,
  queryCommands,
  queryScript,
} from './layout.ts';
import { link, run } from './tools.ts';

interface Manifest {
  readonly version: string;
  readonly bin: Readonly<Record<string, string>>;
}

export interface Staging extends Manifest {
  /** The folder that contains both trees. */
  readonly source: string;
  readonly tree: string;
  /** The files of `pairbeat-crm`: those whose names Pacemaker's packages or crmsh also use. */
  readonly crmTree: string;
  readonly product: string;
  readonly documentation: string;
}

/** `arch` is a value of `process.arch`. */
export function stage(archive: string, work: string, arch: string): Staging {
  const source = join(work, 'source');
  const tree = join(source, 'tree');
  const product = join(tree, productFolder);
  mkdirSync(product, { recursive: true });
  run('tar', ['-xzf', archive, '-C', product, '--strip-components=1', '--no-same-owner']);
  const { version, bin } = JSON.parse(readFileSync(join(product, 'package.json'), 'utf8')) as Manifest;
  const documentation = join(tree, 'usr/share/doc/pairbeat');
  const staging: Staging = {
    version,
    bin,
    source,
    tree,
    crmTree: join(source, 'crm-tree'),
    product,
    documentation,
  };
  arrangeProduct(staging, arch);
  addPrograms(staging);
  addCompletion(staging);
  addCrmCommands(staging);
  return staging;
}

/** Moves the manual and the examples to Debian's usual places, and links them from the paths that messages name. */
function arrangeProduct({ tree, product, documentation }: Staging, arch: string): void {
  mkdirSync(documentation, { recursive: true });
  // The layout is that of the repository, so that the links between the pages work.
  for (const name of ['ansible', 'docs', 'README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md'])
    renameSync(join(product, name), join(documentation, name));
  renameSync(join(product, 'ha.d'), join(documentation, 'examples'));
  rmSync(join(product, 'LICENSE'));
  link(join(documentation, 'docs'), join(product, 'docs'));
  link(join(documentation, 'examples'), join(documentation, 'ha.d'));
  link(join(documentation, 'examples'), join(product, 'ha.d'));
  renameSync(join(product, 'dist/man'), join(tree, 'usr/share/man'));
  const natives = join(product, 'dist/native/@koromix');
  for (const name of readdirSync(natives))
    if (name !== `koffi-linux-${arch}`) rmSync(join(natives, name), { recursive: true });
  rmSync(join(natives, `koffi-linux-${arch}`, `musl_${arch}`), { recursive: true, force: true });
  mkdirSync(join(tree, 'etc/ha.d/resource.d'), { recursive: true });
  for (const [file, path] of Object.entries(firewallFiles)) cpSync(join(product, file), join(tree, path));
  cpSync(join(product, 'systemd/sleep.conf'), join(tree, 'usr/lib/systemd/system/sleep.target.d/pairbeat.conf'));
}

export const anyNode: string = '#!/usr/bin/env node';

/** Every file of dist/bin with a `#!` line stays executable, because scripts and links use the paths of earlier releases. */
export function addPrograms({ bin, tree, product }: Pick<Staging, 'bin' | 'tree' | 'product'>): void {
  for (const program of readdirSync(join(product, 'dist/bin')).map((name) => join(product, 'dist/bin', name))) {
    const text = readFileSync(program, 'utf8');
    if (!text.startsWith(anyNode)) continue;
    // Use the Node.js of the package, whatever is first in the user's PATH. The version check goes, because during an
    // upgrade from the system's Node.js, running processes still start these programs with that one.
    const code = /\b(import|require)\('\.\/[\w-]+\.main\.c?js'\);/.exec(text)?.[0];
    writeFileSync(program, `#!${privateNode}${code === undefined ? text.slice(anyNode.length) : `\n${code}\n`}`);
    chmodSync(program, 0o755);
  }
  for (const [name, path] of Object.entries(bin)) {
    const folders = foldersOf[name];
    if (folders === undefined) throw new Error(`packaging/layout.ts does not say where ${name} goes`);
    const program = join(product, path);
    for (const folder of folders) {
      const file = join(tree, folder, name);
      mkdirSync(dirname(file), { recursive: true });
      if (queryCommands.includes(name)) writeFileSync(file, queryScript(name), { mode: 0o755 });
      else link(program, file);
    }
  }
}

/** Installs the completion scripts. A shell finds a script by the name of its command. */
function addCompletion({ bin, tree, crmTree, product }: Staging): void {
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
function addCrmCommands({ bin, tree, crmTree, product }: Staging): void {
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

export function libraryLicenses({ product }: Staging): BundledLicenses[] {
  return ['dist/bin', 'dist/native', 'dist/web'].map((folder) => ({
    folder,
    text: readFileSync(join(product, folder, 'LICENSES.txt'), 'utf8'),
  }));
}

/** Returns the text of each systemd service by its name. */
export function unitsOf({ product }: Staging): Record<string, string> {
  return {
    heartbeat: unitFor(product, 'heartbeat', '/usr/sbin/heartbeat'),
    'pairbeat-serve': unitFor(product, 'pairbeat-serve', '/usr/bin/pairbeat'),
    'pairbeat-web': unitFor(product, 'pairbeat-web', '/usr/bin/pairbeat'),
    'pairbeat-sbd': readFileSync(join(product, 'systemd/pairbeat-sbd.service'), 'utf8'),
  };
}

function unitFor(product: string, unit: string, program: string): string {
  const name = basename(program);
  return readFileSync(join(product, `systemd/${unit}.service`), 'utf8')
    .replace(/^# The heartbeat daemon[\s\S]*?\n\n/, '')
    .replace(/^Documentation=.*$/m, `Documentation=man:${name}(8)`)
    .replaceAll(`/usr/local/bin/${name}`, program);
}
