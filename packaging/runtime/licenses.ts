/** Collects the licences of a runtime and of every library that is copied with it. A library without one stops the build. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { BuildError, filesBelow } from '../tools.ts';
import { compilerLibraries, type Runtime } from './runtime.ts';

/** The texts by the name of their component. */
export type Licenses = Map<string, string>;

interface CondaPackage {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly files: readonly string[];
  readonly link?: { readonly source: string };
}

export function runtimeLicenses(runtime: Runtime): Licenses {
  const licenses = existsSync(join(runtime.prefix, 'conda-meta')) ? ofConda(runtime) : ofFolders(runtime);
  // Debian's files and conda's GCC only refer to the widely used licences.
  for (const [, name = ''] of [...licenses.values()]
    .join('\n')
    .matchAll(/(?:common-licenses\/|^Licence: )([\w.-]*?\w)(?:\.0-only|(?![\w-]|\.\w))/gm)) {
    const file = [runtime.prefix, '/usr'].map((prefix) => join(prefix, 'share/common-licenses', name)).find(existsSync);
    if (file !== undefined) licenses.set(name, textOf(file));
  }
  return licenses;
}

function ofConda({ prefix, program, libraries }: Runtime): Licenses {
  const records = join(prefix, 'conda-meta');
  const packages = readdirSync(records)
    .filter((name) => name.endsWith('.json'))
    .map((name) => JSON.parse(textOf(join(records, name))) as CondaPackage);
  const licenses: Licenses = new Map();
  for (const { file } of [program, ...libraries.values()]) {
    const owner = packages.find(({ files }) => files.includes(relative(prefix, file)));
    // The texts are in conda's package cache, not in the environment.
    if (owner?.link === undefined || !existsSync(owner.link.source))
      throw new BuildError(
        `The licence of ${file} is not in conda's package cache. Create the environment again on this machine.`,
      );
    const cached = join(owner.link.source, 'info/licenses');
    const files = [
      ...(existsSync(cached) ? filesBelow(cached).map((name) => join(cached, name)) : []),
      ...owner.files.filter((name) => name.startsWith('share/licenses/')).map((name) => join(prefix, name)),
    ];
    licenses.set(
      `${owner.name} ${owner.version}`,
      [`Licence: ${owner.license ?? 'see below'}`, ...files.map(textOf)].join('\n\n'),
    );
  }
  return licenses;
}

function ofFolders({ prefix, version, libraries, modules }: Runtime): Licenses {
  const documents = join(prefix, 'share/doc');
  const packages = existsSync(documents) ? readdirSync(documents) : [];
  const licenses: Licenses = new Map();
  const add = (name: string, candidates: readonly string[]): void => {
    const file = candidates.find(existsSync);
    if (file === undefined)
      throw new BuildError(
        `The licence of ${name} is missing in ${prefix}. With --node DIR, name a complete copy of Node.js.`,
      );
    licenses.set(name, textOf(file));
  };
  const copyrightOf = (name: string): string => join(documents, name, 'copyright');
  const own = [join(prefix, 'LICENSE'), copyrightOf('nodejs'), join(documents, 'node/LICENSE')].find(existsSync);
  // An official build that was installed into /usr/local has often lost that file.
  const address = `https://github.com/nodejs/node/blob/v${version}/LICENSE`;
  if (own === undefined)
    console.error(
      `${prefix} lacks the licence of Node.js, so the packages only refer to it. Do not pass them on to others.`,
    );
  licenses.set(`Node.js ${version}`, own === undefined ? `The licence is at ${address}` : textOf(own));
  for (const name of libraries.keys()) {
    const ofMachine = name in compilerLibraries ? [`/usr/share/doc/${compilerLibraries[name]}/copyright`] : [];
    add(name, [...packages.filter((owner) => isPackageOf(name, owner)).map(copyrightOf), ...ofMachine]);
  }
  for (const path of modules.keys()) {
    const name = `node-${path.split('/')[4]?.replace(/^acorn-.*/, 'acorn')}`;
    add(name, [copyrightOf(name)]);
  }
  return licenses;
}

/** An unpacked root has no package database, but Debian names a library's package after it and its version. */
function isPackageOf(library: string, debianPackage: string): boolean {
  const expected = (compilerLibraries[library] ?? library)
    .replace(/^libz\.so\.1$/, 'zlib1g')
    .replace(/^libcrypto\./, 'libssl.')
    .replace(/^(libicu|libbrotli)\w+/, '$1');
  const plain = (name: string): string => name.replace(/\.so\.|-|t64$/g, '');
  return plain(expected) === plain(debianPackage);
}

function textOf(file: string): string {
  return readFileSync(file, 'utf8').trim();
}
