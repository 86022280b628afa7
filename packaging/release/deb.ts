/** Builds the Debian packages of a release. They are those of `npm run deb`, changed to use the private Node.js. */
import { lstatSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { addDebianFolder, buildDebianPackages } from '../debian.ts';
import { privateNode } from '../layout.ts';
import { compilerLibraries } from '../runtime/runtime.ts';
import { edit, filesBelow, template, write } from '../tools.ts';
import type { Artifacts, Release } from './contents.ts';

const moreRules: string = `
# The libraries are private, and the control file already names what they need.
override_dh_makeshlibs override_dh_shlibdeps override_dh_strip_nondeterminism:

override_dh_builddeb:
\tdh_builddeb -- -Zgzip -z4
`;

const addTemporaryLink: string = `# dpkg installs the commands before their Node.js, and agents call them meanwhile. If the previous
# package used the system's Node.js, a link to it serves until dpkg replaces the link.
if [ "$1" = upgrade ] && [ -z "\${DPKG_ROOT:-}" ] && [ ! -e ${privateNode} ]; then
\tmkdir -p ${dirname(privateNode)}
\tln -sf /usr/bin/node ${privateNode}
fi

`;
const removeTemporaryLink: string = `[ "$1" != abort-upgrade ] || [ ! -L ${privateNode} ] || rm ${privateNode}\n\n`;

export function buildDeb({ staging, runtime, needs, licenses, version, revision }: Release): Artifacts {
  const debian = addDebianFolder(staging, `${version}-${revision}`, licenses);
  const change = (name: string, pattern: RegExp, replacement: string): void =>
    edit(join(debian, name), (text) => {
      if (!pattern.test(text)) throw new Error(`packaging/debian/${name} does not contain ${pattern}`);
      return text.replace(pattern, () => replacement);
    });
  const depends = [`libc6 (>= ${needs.glibc})`, ...needs.libraries.map((name) => compilerLibraries[name])].join(', ');
  // With Depends, "dpkg -i" would replace the files of a running daemon before it noticed that glibc is too old.
  change('control', /^Depends: nodejs .*$/m, `Pre-Depends: ${depends}\nDepends: \${misc:Depends}`);
  change('pairbeat.preinst', /^# "dpkg -i" unpacks.*?^fi\n\n/ms, addTemporaryLink);
  change('pairbeat.postrm', /^(?=#DEBHELPER#)/m, removeTemporaryLink);
  const links = (when: string, action: string): string =>
    `[ "$1" ${when} ] || [ -n "\${DPKG_ROOT:-}" ] || /usr/lib/pairbeat/crm-links ${action}\n`;
  // The trigger removes the links when Pacemaker or crmsh is installed later.
  edit(
    join(debian, 'pairbeat.triggers'),
    (text) => `${text}interest-noawait /usr/sbin/crm\ninterest-noawait /usr/sbin/crm_mon\n`,
  );
  change('pairbeat.postinst', /^(?=case "\$1" in\ntriggered)/m, `${links('= abort-upgrade', 'update')}\n`);
  change('pairbeat.prerm', /^(?=#DEBHELPER#)/m, `${links('!= remove', 'remove')}\n`);
  write(join(debian, 'rules'), template('debian/rules') + moreRules);
  const crmFiles = filesBelow(staging.crmTree).map((file) => join(staging.crmTree, file));
  for (const file of [join(debian, 'pairbeat-crm.postinst'), ...crmFiles])
    if (lstatSync(file).isFile()) edit(file, (text) => text.replaceAll('/usr/bin/node', privateNode));
  const [main, crm] = buildDebianPackages(
    staging,
    ['--no-check-builddeps', '--no-pre-clean', '--host-arch', runtime.architecture.debian],
    'pipe',
  );
  // pairbeat-crm removes Corosync, so "apt install ./*.deb" must not include it.
  return { [basename(main)]: main, [`optional/${basename(crm)}`]: crm };
}
