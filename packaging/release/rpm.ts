/** Builds the RPM of a release from pairbeat.spec. */
import { basename, join } from 'node:path';
import { run, template, write } from '../tools.ts';
import { type Artifacts, copyWithSystemFiles, type Release } from './contents.ts';

export function buildRpm(release: Release): Artifacts {
  const { work, runtime, needs, version, revision } = release;
  const top = join(work, 'rpm');
  const tree = join(work, 'rpm-tree');
  copyWithSystemFiles(release, tree);
  const [weekday, day, month, year] = new Date().toUTCString().split(/,? /);
  const macros: Record<string, string> = {
    _topdir: top,
    _dbpath: join(top, 'database'),
    pairbeat_tree: tree,
    pairbeat_version: version,
    pairbeat_release: revision,
    pairbeat_date: `${weekday} ${month} ${day} ${year}`,
    pairbeat_node: runtime.version,
    pairbeat_requires: [`glibc >= ${needs.glibc}`, ...needs.libraries.map((name) => `${name}()(64bit)`)].join(', '),
  };
  const spec = join(top, 'pairbeat.spec');
  write(spec, template('release/pairbeat.spec'));
  const { kernel } = runtime.architecture;
  const definitions = Object.entries(macros).flatMap(([name, value]) => ['--define', `${name} ${value}`]);
  run('rpmbuild', ['-bb', '--quiet', '--target', `${kernel}-linux`, ...definitions, spec]);
  const file = join(top, 'RPMS', kernel, `pairbeat-${version}-${revision}.${kernel}.rpm`);
  return { [basename(file)]: file };
}
