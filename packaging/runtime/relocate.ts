/** Copies a runtime into the staged files, and corrects the absolute paths that were compiled into it. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { privateNode } from '../layout.ts';
import { BuildError, write } from '../tools.ts';
import { searchOwnLibraries } from './elf.ts';
import type { Binary, Runtime } from './runtime.ts';

const runtimeFolder: string = join(privateNode, '../..');

export function copyRuntime(runtime: Runtime, tree: string): void {
  const paths = condaPaths(runtime);
  const program = relocated(runtime.program, paths);
  if (runtime.libraries.size > 0) searchOwnLibraries(program, runtime.program.elf);
  write(join(tree, privateNode), program, 0o755);
  for (const [name, library] of runtime.libraries)
    write(join(tree, runtimeFolder, 'lib', name), relocated(library, paths), 0o755);
}

/**
 * conda writes the environment's path into OpenSSL, which loads its configuration and modules from there. On a node, any
 * user might create that path, and so run code as root. The path is read from the library, because the environment may
 * have been moved.
 */
function condaPaths({ prefix, libraries }: Runtime): [string, string][] {
  if (!existsSync(join(prefix, 'conda-meta'))) return [];
  const crypto = [...libraries].find(([name]) => name.startsWith('libcrypto.'))?.[1];
  const original = /OPENSSLDIR: "([^"]+)\/ssl"/.exec(crypto?.bytes.toString('latin1') ?? '')?.[1];
  if (original === undefined) return [];
  return [
    [`${original}/ssl`, '/etc/ssl'],
    [`${original}/lib/`, '/usr/lib/'],
  ];
}

/** Replaces text within the C strings of a file. The rest of a string moves up, and nothing else changes its position. */
function relocated({ file, bytes: original }: Binary, paths: readonly (readonly [string, string])[]): Buffer {
  const bytes = Buffer.from(original);
  for (const [from, to] of paths) {
    const spare = from.length - to.length;
    for (let at = bytes.indexOf(from, 0, 'latin1'); at >= 0; at = bytes.indexOf(from, at + to.length, 'latin1')) {
      if (spare < 0)
        throw new BuildError(
          `The path ${from} in ${file} is too short to be replaced. Name another Node.js with --node DIR.`,
        );
      const end = bytes.indexOf(0, at);
      bytes.copyWithin(at + to.length, at + from.length, end).fill(0, end - spare, end);
      bytes.write(to, at, 'latin1');
    }
  }
  return bytes;
}
