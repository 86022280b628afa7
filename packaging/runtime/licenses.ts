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

/** Only packages that are not published may lack the text of Node.js's own licence. */
export function runtimeLicenses(runtime: Runtime, isPublished: boolean = false): Licenses {
  const licenses = existsSync(join(runtime.prefix, 'conda-meta')) ? ofConda(runtime) : ofFolders(runtime, isPublished);
  // Debian's files and conda's GCC only refer to the widely used licences.
  for (const [, name = ''] of [...licenses.values()]
    .join('\n')
    .matchAll(/(?:common-licenses\/|^Licence: )([\w.-]*?\w)(?:\.0-only|(?![\w-]|\.\w))/gm)) {
    const file = join('/usr/share/common-licenses', name);
    if (existsSync(file)) licenses.set(name, textOf(file));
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

function ofFolders({ prefix, version, libraries }: Runtime, isPublished: boolean): Licenses {
  const missing = (name: string): BuildError =>
    new BuildError(`The licence of ${name} is missing in ${prefix}. Name a complete copy of Node.js.`);
  const places = ['LICENSE', 'share/doc/nodejs/copyright', 'share/doc/node/LICENSE'];
  const own = places.map((place) => join(prefix, place)).find(existsSync);
  if (own === undefined && isPublished) throw missing(`Node.js ${version}`);
  // An official build that was installed into /usr/local has often lost that file.
  const address = `https://github.com/nodejs/node/blob/v${version}/LICENSE`;
  if (own === undefined)
    console.error(
      `${prefix} lacks the licence of Node.js, so the packages only refer to it. Do not pass them on to others.`,
    );
  const licenses = new Map([[`Node.js ${version}`, own === undefined ? `The licence is at ${address}` : textOf(own)]]);
  for (const name of libraries.keys()) {
    const file = `/usr/share/doc/${compilerLibraries[name]}/copyright`;
    if (!(name in compilerLibraries && existsSync(file))) throw missing(name);
    licenses.set(name, textOf(file));
  }
  return licenses;
}

function textOf(file: string): string {
  return readFileSync(file, 'utf8').trim();
}
