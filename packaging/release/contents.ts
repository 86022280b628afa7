/** Stages the files of a release: Pairbeat with a private Node.js, on which all of its programs run. */
import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { BundledLicenses } from '../copyright.ts';
import { privateNode } from '../layout.ts';
import type { Licenses } from '../runtime/licenses.ts';
import { copyRuntime } from '../runtime/relocate.ts';
import { type Runtime, readBinary, type SystemNeeds, systemNeeds } from '../runtime/runtime.ts';
import { BuildError, edit, filesBelow, root, run, template, versionOf, write } from '../tools.ts';
import { anyNode, libraryLicenses, type Staging, stage, unitsOf } from '../tree.ts';

export interface Release {
  readonly work: string;
  readonly staging: Staging;
  readonly runtime: Runtime;
  readonly needs: SystemNeeds;
  readonly licenses: readonly BundledLicenses[];
  readonly version: string;
  /** It contains the version of Node.js, so that the same Pairbeat with a newer runtime installs as an upgrade. */
  readonly revision: string;
}

/** The built files, by their paths in the output folder. */
export type Artifacts = Readonly<Record<string, string>>;

const separator: string = `\n${'-'.repeat(80)}\n\n`;

export function stageRelease(archive: string, work: string, runtime: Runtime, ofRuntime: Licenses): Release {
  const arch = runtime.architecture.node;
  const staging = stage(archive, work, arch);
  const { product } = staging;
  const koffi = join(product, `dist/native/@koromix/koffi-linux-${arch}/linux_${arch}/koffi.node`);
  if (!existsSync(koffi))
    throw new BuildError(
      `The native module koffi is missing for ${arch}. Build again with access to the npm registry.`,
    );
  copyRuntime(runtime, staging.tree);
  usePrivateNode(product);
  renewCodeCaches(join(product, 'dist/bin'), runtime);
  write(join(product, 'crm-links'), template('release/crm-links.sh'), 0o755);
  const text = [...ofRuntime]
    .map(([name, terms]) => `${name}\n\n${terms.replaceAll(separator, '\n\n')}\n`)
    .join(separator);
  const licenses: BundledLicenses[] = [
    ...libraryLicenses(staging),
    {
      folder: 'dist/native/koffi',
      text: `koffi\n\n${readFileSync(join(product, 'dist/native/koffi/LICENSE.txt'), 'utf8')}`,
    },
    { folder: 'runtime', text },
  ];
  const own = `Pairbeat\n\n${readFileSync(join(root, 'LICENSE'), 'utf8')}`;
  write(join(product, 'LICENSES.txt'), [own, ...licenses.map((part) => part.text)].join(separator));
  const needs = systemNeeds(runtime, [readBinary(koffi)]);
  return {
    work,
    staging,
    runtime,
    needs,
    licenses,
    version: versionOf(staging.version),
    revision: `1.node${runtime.version}`,
  };
}

export function usePrivateNode(product: string): void {
  // During an upgrade, agents still get the previous daemon's value of this variable.
  for (const name of readdirSync(join(product, 'dist/commands')).filter((file) => !file.endsWith('.pl')))
    edit(join(product, 'dist/commands', name), (text) => text.replace(/^(#.*\n)*/, `$&PAIRBEAT_NODE=${privateNode}\n`));
  // No program outside dist/bin is run by its path, and the nodes may have no other Node.js.
  for (const file of filesBelow(join(product, 'dist')).map((name) => join(product, 'dist', name))) {
    if (!readFileSync(file, 'latin1').startsWith(anyNode)) continue;
    edit(file, (text) => text.slice(anyNode.length));
    chmodSync(file, 0o644);
  }
}

/** A code cache fits only the build that made it, but V8 checks neither the architecture nor the patches of Node.js. */
function renewCodeCaches(folder: string, { program, architecture }: Runtime): void {
  for (const name of readdirSync(folder)) if (name.endsWith('.cache')) rmSync(join(folder, name));
  if (architecture.node === process.arch && spawnSync(program.file, ['--eval', '0']).status === 0)
    run(program.file, [join(root, 'scripts/warm-up.mjs'), folder]);
  else
    console.error(
      'This Node.js does not run here, so the packages get no code caches. The crm commands will start more slowly.',
    );
}

/** Copies the staged files to `tree`, and adds what debhelper and the maintainer scripts provide in the Debian package. */
export function copyWithSystemFiles({ staging }: Release, tree: string): void {
  run('cp', ['-a', staging.tree, tree]);
  for (const [unit, text] of Object.entries(unitsOf(staging)))
    write(join(tree, `usr/lib/systemd/system/${unit}.service`), text);
  write(
    join(tree, 'usr/lib/tmpfiles.d/pairbeat.conf'),
    readFileSync(join(staging.product, 'systemd/heartbeat.tmpfiles.conf')),
  );
  write(join(tree, 'usr/lib/sysusers.d/pairbeat.conf'), template('debian/pairbeat.sysusers'));
  // Versions of logrotate before 3.21 do not know this directive.
  write(
    join(tree, 'etc/logrotate.d/pairbeat'),
    template('debian/pairbeat.ha-log.logrotate').replace(/^(\tignoreduplicates|# The package).*\n/gm, ''),
  );
  write(join(tree, 'usr/lib/pairbeat/setup'), setupScript(), 0o755);
  const manual = join(tree, 'usr/share/man');
  run('gzip', ['-n', ...filesBelow(manual).map((page) => join(manual, page))]);
  run('chmod', ['-R', 'u+rwX,go=rX', tree]);
}

/** All formats upgrade a running daemon in the same way, so the script takes those functions from the Debian package. */
export function setupScript(): string {
  return template('release/setup.sh').replace(/^#POSTINST (\w+)#$/gm, (_line, name: string) => {
    const found = new RegExp(`^${name}\\(\\) \\{$.*?^\\}$`, 'ms').exec(template('debian/pairbeat.postinst'));
    if (found === null) throw new Error(`pairbeat.postinst has no function ${name}`);
    return found[0];
  });
}
