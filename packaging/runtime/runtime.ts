/**
 * Examines the Node.js that a package will include: an official build or a conda environment.
 * It only reads the files, because they may be for another architecture.
 */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { BuildError } from '../tools.ts';
import { type Elf, readElf } from './elf.ts';

/** The names of an architecture in Node.js, in Debian, and in the kernel and RPM. */
export interface Architecture {
  readonly node: string;
  readonly debian: string;
  readonly kernel: string;
}

export interface Binary {
  readonly file: string;
  readonly bytes: Buffer;
  readonly elf: Elf;
}

export interface Runtime {
  readonly version: string;
  readonly architecture: Architecture;
  /** The folder that contains `bin/node`. */
  readonly prefix: string;
  readonly program: Binary;
  /** The libraries to include, by the names under which the loader looks for them. */
  readonly libraries: ReadonlyMap<string, Binary>;
}

/** By ELF's number of the machine. */
const architectures: Readonly<Record<number, Architecture>> = {
  62: { node: 'x64', debian: 'amd64', kernel: 'x86_64' },
  183: { node: 'arm64', debian: 'arm64', kernel: 'aarch64' },
};
const ofGlibc: RegExp = /^(ld-linux-.*|lib(c|m|dl|rt|pthread|resolv|util)\.so\.\d)$/;
/** The libraries that an official build takes from the system, with their Debian packages. */
export const compilerLibraries: Readonly<Record<string, string>> = {
  'libatomic.so.1': 'libatomic1',
  'libgcc_s.so.1': 'libgcc-s1',
  'libstdc++.so.6': 'libstdc++6',
};
const advice: string = 'With --node DIR, name an unpacked Linux build from nodejs.org, or a conda environment.';

export const compareVersions = (one: string, other: string): number =>
  one.localeCompare(other, 'en', { numeric: true });

/** `path` is a folder or the program itself. */
export function readRuntime(path: string, oldestVersion: string): Runtime {
  const file = [join(path, 'bin/node'), join(path, 'node'), path].find(isFile);
  if (file === undefined) throw new BuildError(`${path} has no bin/node. ${advice}`);
  const program = readBinary(file);
  const architecture = architectures[program.elf.machine];
  if (architecture === undefined) throw new BuildError(`${file} is neither for x86-64 nor for arm64. ${advice}`);
  if (!program.elf.needs.has('libc.so.6'))
    throw new BuildError(`${file} does not use glibc, which the packages need. ${advice}`);
  const prefix = dirname(dirname(program.file));
  const libraries = librariesOf(program, prefix, architecture);
  const text = ([...libraries].find(([name]) => name.startsWith('libnode.'))?.[1] ?? program).bytes.toString('latin1');
  const version = /node\.js\/v(\d+\.\d+\.\d+)/.exec(text)?.[1] ?? /\/node-v(\d+\.\d+\.\d+)-headers/.exec(text)?.[1];
  if (version === undefined) throw new BuildError(`${file} is not Node.js. ${advice}`);
  if (compareVersions(version, oldestVersion) < 0)
    throw new BuildError(
      `${file} is Node.js ${version}, which is too old. With --node DIR, name ${oldestVersion} or newer.`,
    );
  if (libraries.size > 0 && !findsOwnLibraries(program) && program.elf.spare === undefined)
    throw new BuildError(`${file} finds its libraries only in the system's folders, so it cannot be moved. ${advice}`);
  return { version, architecture, prefix, program, libraries };
}

export function readBinary(file: string): Binary {
  const bytes = readFileSync(file);
  const elf = readElf(bytes);
  if (elf === undefined) throw new BuildError(`${file} is damaged, or is not a 64-bit Linux binary. ${advice}`);
  return { file: realpathSync(file), bytes, elf };
}

export interface SystemNeeds {
  /** The oldest version of glibc that has every needed symbol. */
  readonly glibc: string;
  readonly libraries: readonly string[];
}

/** Returns what a node must provide for the runtime and its native modules. */
export function systemNeeds({ program, libraries }: Runtime, nativeModules: readonly Binary[]): SystemNeeds {
  const needs = [program, ...libraries.values(), ...nativeModules].flatMap(({ elf }) => [...elf.needs]);
  const versions = needs
    .flatMap(([, names]) => names)
    .flatMap((name) => (name === 'GLIBC_ABI_DT_RELR' ? '2.36' : (/^GLIBC_([\d.]+)$/.exec(name)?.[1] ?? [])));
  const names = needs.map(([name]) => name).filter((name) => !ofGlibc.test(name) && !libraries.has(name));
  return { glibc: versions.sort(compareVersions).at(-1) ?? '2.17', libraries: [...new Set(names)].sort() };
}

function librariesOf(program: Binary, prefix: string, { kernel }: Architecture): Map<string, Binary> {
  const found = new Map<string, Binary>();
  const visit = (user: Binary): void => {
    for (const name of user.elf.needs.keys()) {
      if (ofGlibc.test(name) || found.has(name)) continue;
      // A minimal system has the compiler's other libraries, but "dpkg -i" could not install this one.
      const isAdded = name === 'libatomic.so.1' && program.elf.spare !== undefined;
      const places = isAdded ? [`/usr/lib/${kernel}-linux-gnu`, `/usr/${kernel}-linux-gnu/lib`] : [join(prefix, 'lib')];
      const file = places.map((folder) => join(folder, name)).find(isFile);
      if (name in compilerLibraries && (file === undefined || !(isAdded || findsOwnLibraries(program)))) continue;
      if (file === undefined) throw new BuildError(`Node.js needs ${name}, which is missing in ${prefix}. ${advice}`);
      const library = readBinary(file);
      if (library.elf.machine !== program.elf.machine)
        throw new BuildError(`${file} is for another architecture than ${program.file}. ${advice}`);
      found.set(name, library);
      visit(library);
    }
  };
  visit(program);
  return found;
}

/** LD_LIBRARY_PATH is no alternative, because the agents and their services would inherit it. */
function findsOwnLibraries({ elf }: Binary): boolean {
  return elf.searchPath?.folders.some((folder) => /^\$ORIGIN\/\.\.\/lib\/?$/.test(folder)) ?? false;
}

function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
