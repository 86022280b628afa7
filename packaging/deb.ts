/**
 * Builds the Debian packages `pairbeat` and `pairbeat-crm` (`npm run deb`). It arranges the output of `npm pack` in Debian's
 * layout in a temporary folder, and runs Debian's tools on it. `npm run deb -- pairbeat-1.0.0.tgz` uses an existing
 * packed file.
 */
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { addDebianFolder, buildDebianPackages, debianTools } from './debian.ts';
import { hasProgram, pack, root, versionOf } from './tools.ts';
import { libraryLicenses, stage } from './tree.ts';

if (!debianTools.every(hasProgram)) {
  console.error("npm run deb: Debian's packaging tools are missing. As root: apt-get install dpkg-dev debhelper");
  process.exit(1);
}
const work = mkdtempSync(join(tmpdir(), 'pairbeat-deb-'));

try {
  const staging = stage(process.argv[2] ?? pack(work), work, process.arch, '/usr/bin/node');
  addDebianFolder(staging, versionOf(staging.version), libraryLicenses(staging));
  const files = buildDebianPackages(staging);
  for (const file of files) copyFileSync(file, join(root, basename(file)));
  const [main, crm] = files.map((file) => basename(file));
  console.log(`\nnpm run deb: ${main}\nnpm run deb: ${crm}`);
  console.log(`To install Pairbeat, as root: apt install ./${main}`);
  console.log('pairbeat-crm is optional, and removes Pacemaker and Corosync. Read docs/start/install.md first.');
} finally {
  rmSync(work, { recursive: true, force: true });
}
