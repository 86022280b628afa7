/**
 * `npm run deb` writes the two Debian packages of `npm run package` into the clone, with the running Node.js.
 * `npm run deb -- pairbeat-1.0.0.tgz` uses an existing packed file.
 */
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { debianTools } from './debian.ts';
import { stageRelease } from './release/contents.ts';
import { buildDeb } from './release/deb.ts';
import { runtimeLicenses } from './runtime/licenses.ts';
import { readRuntime } from './runtime/runtime.ts';
import { hasProgram, pack, root } from './tools.ts';

if (!debianTools.every(hasProgram)) {
  console.error("npm run deb: Debian's packaging tools are missing. As root: apt-get install dpkg-dev debhelper");
  process.exit(1);
}
process.umask(0o022);
const work = mkdtempSync(join(tmpdir(), 'pairbeat-deb-'));

try {
  const runtime = readRuntime(process.execPath, process.versions.node);
  const release = stageRelease(process.argv[2] ?? pack(work), work, runtime, runtimeLicenses(runtime));
  const files = Object.values(buildDeb(release));
  for (const file of files) copyFileSync(file, join(root, basename(file)));
  const [main, crm] = files.map((file) => basename(file));
  console.log(`\nnpm run deb: ${main}\nnpm run deb: ${crm}`);
  console.log(`To install Pairbeat, as root: apt install ./${main}`);
  console.log('pairbeat-crm is optional, and removes Pacemaker and Corosync. Read docs/start/install.md first.');
} finally {
  rmSync(work, { recursive: true, force: true });
}
