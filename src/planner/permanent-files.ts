/**
 * Writes the permanent node attributes and the cluster options into the run directory, one small file for each, next to
 * the transient attributes (`src/io/files/attribute-files.ts`). The monitors of stock agents query them every few
 * seconds, and `src/commands/quick.sh` answers from these files without starting Node.js. The planner, the process that
 * stores the CIB, rewrites them for each new configuration.
 *
 * The files are `known/crm_config/OPTION`, `known/forever/NODE/ATTRIBUTE` (`forever` is the lifetime in
 * `crm_attribute`) and `known/ids/NODE`, which holds the node's ID.
 */
import { mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cib, NvSet } from '../core/cib/model.ts';
import { fileNameOf, modeOfValue, nameOfFile } from '../io/files/attribute-files.ts';

export function writePermanentFiles(runDir: string, { configuration }: Cib): void {
  const known = join(runDir, 'known');
  const { nodes, properties } = configuration;
  syncFolder(join(known, 'crm_config'), pairsOf(properties));
  for (const { uname, attributes } of nodes) syncFolder(join(known, 'forever', uname), pairsOf(attributes));
  syncFolder(join(known, 'ids'), new Map(nodes.map(({ id, uname }) => [uname, id])));
}

/** Returns the first value for each name. Sets with a rule are left out, because only the scheduler evaluates rules. */
function pairsOf(sets: readonly NvSet[]): ReadonlyMap<string, string> {
  const pairs = sets.filter(({ rule }) => rule === undefined).flatMap((set) => set.pairs);
  // A Map keeps the last entry for a key, so the list is reversed to let the first one win.
  return new Map(pairs.toReversed().flatMap(({ name, value }) => (name === undefined ? [] : [[name, value ?? '']])));
}

/**
 * Makes `folder` contain these values and no others. Each file is replaced atomically. A value whose name is too long
 * for a file name is left out.
 */
function syncFolder(folder: string, values: ReadonlyMap<string, string>): void {
  mkdirSync(folder, { recursive: true, mode: 0o755 });
  // `fileNameOf` percent-encodes `%`, `/` and a leading dot, so no name can collide with `.new`.
  const files = new Map([...values].map(([name, value]) => [fileNameOf(name), value]));
  for (const [file, value] of files) {
    if (Buffer.byteLength(file) > fileNameMax) continue;
    const temporary = join(folder, '.new');
    // A file that an interrupted run has left would keep its mode.
    rmSync(temporary, { force: true });
    writeFileSync(temporary, `${value}\n`, { mode: modeOfValue(nameOfFile(file), value) });
    renameSync(temporary, join(folder, file));
  }
  for (const file of readdirSync(folder)) if (!files.has(file)) rmSync(join(folder, file), { force: true });
}

const fileNameMax = 255;
