/**
 * Permanent attributes of nodes and options of the cluster as small files beside the passing ones (src/io/files/attribute-files.ts):
 * the monitors of stock agents ask for them every few seconds (src/commands/quick.sh).
 */
import { mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cib, NvSet } from '../core/cib/model.ts';
import { fileNameOf } from '../io/files/attribute-files.ts';

export function writePermanentFiles(runDir: string, { configuration }: Cib): void {
  const known = join(runDir, 'known');
  const { nodes, properties } = configuration;
  syncFolder(join(known, 'crm_config'), pairsOf(properties));
  for (const { uname, attributes } of nodes) syncFolder(join(known, 'forever', uname), pairsOf(attributes));
  syncFolder(join(known, 'ids'), new Map(nodes.map(({ id, uname }) => [uname, id])));
}

/** What holds only now and then is for the policy. */
function pairsOf(sets: readonly NvSet[]): ReadonlyMap<string, string> {
  const pairs = sets.filter(({ rule }) => rule === undefined).flatMap((set) => set.pairs);
  return new Map(pairs.toReversed().flatMap(({ name, value }) => (name === undefined ? [] : [[name, value ?? '']])));
}

/** Each file is old or new, never half. */
function syncFolder(folder: string, values: ReadonlyMap<string, string>): void {
  mkdirSync(folder, { recursive: true, mode: 0o755 });
  const files = new Map([...values].map(([name, value]) => [fileNameOf(name), value]));
  for (const [file, value] of files) {
    if (Buffer.byteLength(file) > fileNameMax) continue;
    const temporary = join(folder, '.new');
    writeFileSync(temporary, `${value}\n`);
    renameSync(temporary, join(folder, file));
  }
  for (const file of readdirSync(folder)) if (!files.has(file)) rmSync(join(folder, file), { force: true });
}

const fileNameMax = 255;
