/**
 * Reads the stored versions of the CIB for `pairbeat report`. It reads the files directly and takes no lock, so it works
 * whether the daemon runs or not, and also if the CIB does not parse.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { maskXmlText, secretsInXmlText } from '../../core/cib/secret.ts';
import { createLoader } from '../../core/cib/store/load.ts';
import { compareVersions, versionText } from '../../core/cib/store/version.ts';
import { decodeVersionFile, type VersionEntry } from '../../core/cib/store/version-file.ts';
import { readText } from '../../core/config/syntax/decode-text.ts';
import { nodeSha256 } from '../../io/files/configuration-store.ts';

export interface StoredCibReport {
  /** The texts for the archive, by file name. The values of secret settings are masked. */
  readonly files: Readonly<Record<string, string>>;
  /** The secrets of all versions, which may also occur in logs. */
  readonly secrets: readonly string[];
}

export function readStoredCib(stateDir: string): StoredCibReport {
  const stored = readFiles(join(stateDir, 'crm'));
  const loader = createLoader(nodeSha256);
  for (const [name, bytes] of stored) loader.add(name, bytes);
  // `rejected` is a cib.xml that somebody has written or edited, and that has not become a version.
  const { current, rejected } = loader.finish();
  const versions = [...stored.values()].flatMap((bytes) => decodeVersionFile(bytes, nodeSha256)?.entry ?? []);
  const commits = [...new Map(versions.map((entry) => [entry.digest, entry])).values()];
  const documents = { 'cib.xml': current?.document ?? rejected, 'cib-edited.xml': current && rejected };
  const files = Object.entries(documents).flatMap(([name, bytes]) =>
    bytes === undefined ? [] : [[name, maskXmlText(withoutDigests(withoutEntry(readText(bytes))))]],
  );
  if (commits.length > 0) files.push(['cib-commits.txt', commitsText(commits)]);
  // The oldest differences are all that is left of the versions before them.
  const texts = [...[...stored.values()].map((bytes) => readText(bytes)), ...commits.flatMap((one) => one.difference)];
  return { files: Object.fromEntries(files), secrets: texts.flatMap(secretsInXmlText) };
}

/** An edited file still ends in the store's comment about the commit, in which secrets are spelled differently. */
const withoutEntry = (text: string): string => text.replace(/\n<!-- pairbeat \{.*-->\n/, '\n');

/** A file that was copied from a running cluster has a status section, with digests of the parameters. */
const withoutDigests = (text: string): string => text.replace(/\sop-[\w-]*digest\s*=\s*(?:"[^"]*"|'[^']*')/g, '');

/** An older release masked fewer secrets in the differences that it stored, so they are masked again. */
const commitsText = (commits: readonly VersionEntry[]): string =>
  commits
    .toSorted((left, right) => compareVersions(right.version, left.version))
    .flatMap(({ version, when, who, tool, node, difference }) => [
      `${versionText(version)}  ${when}  ${who} with ${tool} on ${node}\n`,
      ...difference.map((line) => `    ${maskXmlText(line)}\n`),
    ])
    .join('');

/** Returns nothing in haresources mode, or to a user who may not read the directory. */
function readFiles(directory: string): ReadonlyMap<string, Buffer> {
  const files = new Map<string, Buffer>();
  for (const name of attempt(() => readdirSync(directory)) ?? []) {
    const bytes = name.includes('.xml') ? attempt(() => readFileSync(join(directory, name))) : undefined;
    if (bytes !== undefined) files.set(name, bytes);
  }
  return files;
}

function attempt<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
