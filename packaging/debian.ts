/** Runs Debian's tools on the staged files, with the folder `debian` as their input. */
import { copyFileSync, cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type BundledLicenses, copyrightFile } from './copyright.ts';
import { run, template } from './tools.ts';
import { type Staging, unitsOf } from './tree.ts';

export const debianTools: readonly string[] = ['dpkg-buildpackage', 'dh'];

/** Returns the path of the new folder. */
export function addDebianFolder(staging: Staging, version: string, licenses: readonly BundledLicenses[]): string {
  const debian = join(staging.source, 'debian');
  cpSync(join(import.meta.dirname, 'debian'), debian, { recursive: true });
  const date = run('date', ['-R']);
  const maintainer = setMaintainer(join(debian, 'control'));
  // `pairbeat-crm` contains no library, and gets the file as it is.
  writeFileSync(join(debian, 'pairbeat.copyright'), copyrightFile(template('debian/copyright'), licenses));
  const entry = `pairbeat (${version}) unstable; urgency=medium\n\n  * Version ${version}.\n\n -- ${maintainer}  ${date}\n`;
  writeFileSync(join(debian, 'changelog'), entry);
  copyFileSync(join(staging.product, 'systemd/heartbeat.tmpfiles.conf'), join(debian, 'pairbeat.tmpfiles'));
  for (const [unit, text] of Object.entries(unitsOf(staging)))
    writeFileSync(join(debian, `pairbeat.${unit}.service`), text);
  return debian;
}

/** Names the builder as the maintainer if Debian's usual variables identify one, and returns the field's value. */
function setMaintainer(controlFile: string): string {
  const control = readFileSync(controlFile, 'utf8');
  const field = /^Maintainer: (.*)$/m;
  const { DEBFULLNAME: name, DEBEMAIL: address } = process.env;
  if (!name || !address) return field.exec(control)![1]!;
  const maintainer = `${name} <${/<(.*)>/.exec(address)?.[1] ?? address}>`;
  writeFileSync(
    controlFile,
    control.replace(field, () => `Maintainer: ${maintainer}`),
  );
  return maintainer;
}

/** Returns the paths of the packages. dpkg-buildpackage writes them next to the source folder. */
export function buildDebianPackages({ source }: Staging, architecture: string): [main: string, crm: string] {
  const options = ['--no-check-builddeps', '--no-pre-clean', '--host-arch', architecture];
  run('dpkg-buildpackage', ['-b', '-us', '-uc', ...options], source, 'pipe');
  const fileOf = (name: string): string => {
    const file = readdirSync(dirname(source)).find((entry) => entry.startsWith(`${name}_`) && entry.endsWith('.deb'));
    if (file === undefined) throw new Error(`dpkg-buildpackage did not produce the package ${name}`);
    return join(dirname(source), file);
  };
  return [fileOf('pairbeat'), fileOf('pairbeat-crm')];
}
