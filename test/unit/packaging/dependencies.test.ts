/** Tests that the packages require nftables, and that the test hosts have it. */
import { expect, it } from 'vitest';
import { template, write } from '../../../packaging/tools.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { missingPackages } from '../../system/hosts/image.ts';

it.each([
  ['debian/control', /^Pre-Depends: .*\bnftables\b/m],
  ['release/pairbeat.spec', /^Requires: .*\bnftables\b/m],
])('%s requires nftables', (file, field) => expect(template(file)).toMatch(field));

it.each(['debian12', 'debian13'] as const)('finds the package that an older image of %s lacks', (system) => {
  const image = temporaryDirectory();
  const names = ['systemd', 'systemd-sysv', 'dbus', 'iproute2', 'procps', 'nodejs', 'libnftables1'];
  write(`${image}/var/lib/dpkg/status`, names.map((name) => `Package: ${name}\nSuggests: nftables\n`).join('\n'));
  expect(missingPackages(image, system)).toEqual(['nftables']);
});
