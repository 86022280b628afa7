/** Puts built files into the output folder, and writes its SHA256SUMS. */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Artifacts } from './contents.ts';

const version: RegExp = /\d[\w.+]*-1\.node\d+\.\d+\.\d+/;

/** An earlier build of the same format and architecture is deleted, so that a wildcard names only one file. */
export function publish(artifacts: Artifacts, folder: string): void {
  const kindOf = (name: string): string => name.replace(version, '');
  for (const [name, file] of Object.entries(artifacts)) {
    cpSync(file, join(folder, name));
    if (name.startsWith('optional/')) continue;
    for (const old of artifactsIn(folder)) if (old !== name && kindOf(old) === kindOf(name)) rmSync(join(folder, old));
  }
  // pairbeat-crm fits every architecture, so it stays while a package of its version does.
  const names = artifactsIn(folder);
  for (const name of names.filter((one) => one.startsWith('optional/')))
    if (!names.some((main) => main.startsWith(`pairbeat_${version.exec(name)?.[0]}_`))) rmSync(join(folder, name));
  const lineOf = (name: string): string =>
    `${createHash('sha256')
      .update(readFileSync(join(folder, name)))
      .digest('hex')}  ${name}\n`;
  writeFileSync(join(folder, 'SHA256SUMS'), artifactsIn(folder).map(lineOf).join(''));
}

function artifactsIn(folder: string): string[] {
  const isArtifact = (name: string): boolean =>
    /^LICENSES-\w+\.txt$/.test(name) || (/^pairbeat.*\.(deb|rpm|tar\.gz)$/.test(name) && version.test(name));
  return ['', 'optional']
    .filter((part) => existsSync(join(folder, part)))
    .flatMap((part) =>
      readdirSync(join(folder, part))
        .filter(isArtifact)
        .map((name) => join(part, name)),
    )
    .sort();
}
