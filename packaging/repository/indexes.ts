/**
 * Signs the packages of a release, and writes the indexes of apt and dnf. GitHub serves a file as
 * `releases/download/TAG/NAME`, and allows no folder in a name.
 *
 * - apt reads a flat index from the latest release. The index names each package with its tag, so a host can still
 *   install from an index that a newer release has replaced.
 * - dnf requires a folder `repodata`, so its index is a second release, whose tag has that name.
 */
import { readdirSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { run, write } from '../tools.ts';
import { latestFiles } from './address.ts';
import type { Key } from './key.ts';

/** The folder of the index. apt warns unless the index names it as its suite. */
const aptSuite: string = 'latest/download';

/** `download` is a folder with that name, whose subfolder `tag` has the packages. */
export function writeIndexes(download: string, tag: string, address: string, key: Key): void {
  const folder = join(download, tag);
  const publicKey = key.gpg('--armor', '--export-options', 'export-minimal', '--export');
  write(join(folder, 'pairbeat.asc'), `${publicKey}\n`);
  write(join(folder, 'pairbeat.sources'), aptSource(address, publicKey));
  write(join(folder, 'pairbeat.repo'), dnfSource(address));
  writeAptIndex(folder, key);
  writeDnfIndex(folder, key);
  // The checksums come last, because a signature changes an RPM.
  const sums = join(folder, 'SHA256SUMS');
  rmSync(sums, { force: true });
  write(sums, `${run('sha256sum', readdirSync(folder).sort(), folder)}\n`);
  sign(key, '--detach-sign', sums, `${sums}.asc`);
}

function writeAptIndex(folder: string, key: Key): void {
  const packages = run(
    'apt-ftparchive',
    ['packages', `download/${basename(folder)}`],
    dirname(dirname(folder)),
    'pipe',
  );
  write(join(folder, 'Packages'), `${packages}\n`);
  // With its own origin, the repository is not among those that unattended-upgrades uses by default.
  const fields = ['Origin=Pairbeat', 'Label=Pairbeat', `Suite=${aptSuite}`].map(
    (field) => `-oAPT::FTPArchive::Release::${field}`,
  );
  const release = join(folder, 'Release');
  write(release, `${run('apt-ftparchive', [...fields, 'release', '.'], folder)}\n`);
  sign(key, '--clearsign', release, join(folder, 'InRelease'));
  rmSync(release);
}

function writeDnfIndex(folder: string, key: Key): void {
  const macros = ['__gpg /usr/bin/gpg', `_gpg_path ${key.home}`, `_gpg_name ${key.fingerprint}!`];
  const rpms = readdirSync(folder).filter((name) => name.endsWith('.rpm'));
  run('rpmsign', [...macros.flatMap((macro) => ['--define', macro]), '--addsign', ...rpms], folder, 'pipe');
  // Older versions of dnf cannot read zstd, which is the default of newer versions of createrepo_c.
  run('createrepo_c', ['--no-database', '--general-compress-type=gz', dirname(folder)]);
  const index = join(dirname(folder), 'repodata/repomd.xml');
  sign(key, '--detach-sign', index, `${index}.asc`);
}

/** The exclamation mark selects the primary key. gpg prefers a subkey, whose signature dnf 5 does not accept. */
function sign({ gpg, fingerprint }: Key, kind: '--clearsign' | '--detach-sign', file: string, result: string): void {
  gpg('--local-user', `${fingerprint}!`, '--armor', '--output', result, kind, file);
}

/** The key is part of the file, so apt trusts it only for this repository. */
function aptSource(address: string, publicKey: string): string {
  const keyLines = publicKey.split('\n').map((line) => ` ${line || '.'}\n`);
  return `Types: deb\nURIs: ${address}/releases\nSuites: ${aptSuite}/\nSigned-By:\n${keyLines.join('')}`;
}

function dnfSource(address: string): string {
  return `[pairbeat]
name=Pairbeat
baseurl=${address}/releases/download
gpgcheck=1
repo_gpgcheck=1
gpgkey=${latestFiles(address)}/pairbeat.asc
`;
}
