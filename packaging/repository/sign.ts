/**
 * Signs the packages of `npm run release`, and writes the indexes. Each folder of the result holds the files of one GitHub
 * release. This program has the key, so it imports no npm package and runs nothing that the build has made.
 */
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BuildError, hasProgram, root } from '../tools.ts';
import { releaseAddress } from './address.ts';
import { writeIndexes } from './indexes.ts';
import { takeSecret, withKey } from './key.ts';
import { checkTag } from './tag.ts';

const tools: readonly string[] = ['git', 'gpg', 'apt-ftparchive', 'rpmsign', 'createrepo_c'];
const packages: string = join(root, 'release/packages');
const output: string = join(root, 'release/upload');

try {
  sign(process.argv[2] ?? '');
} catch (error) {
  if (!(error instanceof BuildError || (error instanceof Error && 'syscall' in error))) throw error;
  console.error(`sign.ts: ${error.message}`);
  process.exitCode = 1;
}

function sign(tag: string): void {
  const secret = takeSecret(process.env);
  const missing = tools.filter((tool) => !hasProgram(tool));
  if (missing.length > 0)
    throw new BuildError(
      `Signing needs ${missing.join(', ')}. On Debian, as root: apt-get install git apt-utils gpg gpg-agent rpm createrepo-c`,
    );
  const address = releaseAddress(root, process.env);
  checkTag(root, tag);
  if (existsSync(output)) throw new BuildError(`${output} exists from an earlier run. Remove it first.`);
  process.umask(0o022);
  const work = mkdtempSync(join(tmpdir(), 'pairbeat-release-'));
  try {
    withKey(secret, (key) => {
      checkPackages();
      const download = join(work, 'download');
      cpSync(packages, join(download, tag), { recursive: true });
      writeIndexes(download, tag, address, key);
      cpSync(download, output, { recursive: true });
      console.log(`Signed with the key ${key.fingerprint}, and written to ${output}.`);
    });
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/** The names become arguments of rpmsign, and a link could publish a file of this machine. */
function checkPackages(): void {
  if (!existsSync(packages)) throw new BuildError(`${packages} does not exist. Run "npm run release" first.`);
  const odd = readdirSync(packages, { withFileTypes: true }).find(
    (one) => !one.isFile() || !/^\w[\w.+~-]*$/.test(one.name),
  );
  if (odd !== undefined) throw new BuildError(`${JSON.stringify(odd.name)} in ${packages} is no package. Build again.`);
}
