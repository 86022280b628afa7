/** Builds the tarball of a release: the installed files below `root`, their list, and the script that copies them. */
import { join } from 'node:path';
import { productFolder } from '../layout.ts';
import { filesBelow, link, run, template, write } from '../tools.ts';
import { type Artifacts, copyWithSystemFiles, type Release } from './contents.ts';

export function buildTarball(release: Release): Artifacts {
  const { work, runtime, needs, version, revision } = release;
  const name = `pairbeat-${version}-${revision}-linux-${runtime.architecture.node}`;
  const folder = join(work, name);
  const tree = join(folder, 'root');
  const requirements = [
    `${runtime.architecture.kernel} Linux`,
    `glibc ${needs.glibc} or newer`,
    ...needs.libraries,
  ].join(', ');
  const filled = (file: string): string => template(`release/${file}`).replace('@REQUIREMENTS@', requirements);
  write(join(folder, 'README'), filled('tarball-readme.txt'));
  write(join(folder, 'install'), filled('install.sh'), 0o755);
  copyWithSystemFiles(release, tree);
  write(join(tree, productFolder, 'uninstall'), filled('install.sh'), 0o755);
  write(join(tree, 'etc/needrestart/conf.d/pairbeat.conf'), template('debian/needrestart.conf'));
  link(join(tree, productFolder, 'LICENSES.txt'), join(folder, 'LICENSES.txt'));
  write(join(folder, 'files'), `${filesBelow(tree).join('\n')}\n`);
  const file = `${name}.tar.gz`;
  run('tar', ['--owner=0', '--group=0', '--sort=name', '--use-compress-program=gzip -4', '-cf', file, name], work);
  return { [file]: join(work, file) };
}
