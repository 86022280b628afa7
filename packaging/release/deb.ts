/** Builds the Debian packages `pairbeat` and `pairbeat-crm`. */
import { basename, join } from 'node:path';
import { addDebianFolder, buildDebianPackages } from '../debian.ts';
import { compilerLibraries } from '../runtime/runtime.ts';
import { edit } from '../tools.ts';
import type { Artifacts, Release } from './contents.ts';

export function buildDeb({ staging, runtime, needs, licenses, version, revision }: Release): Artifacts {
  const debian = addDebianFolder(staging, `${version}-${revision}`, licenses);
  const depends = [`libc6 (>= ${needs.glibc})`, ...needs.libraries.map((name) => compilerLibraries[name])].join(', ');
  edit(join(debian, 'control'), (text) => text.replace(/\$\{runtime:Depends\}/, depends));
  const [main, crm] = buildDebianPackages(staging, runtime.architecture.debian);
  // pairbeat-crm removes Corosync, so "apt install ./*.deb" must not include it.
  return { [basename(main)]: main, [`optional/${basename(crm)}`]: crm };
}
