import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { crmPathOf, foldersOf } from '../../../packaging/layout.ts';

const manifest = readFileSync(join(import.meta.dirname, '../../../package.json'), 'utf8');

it('has a place in the Debian package for each command, and no other', () => {
  const { bin } = JSON.parse(manifest) as { readonly bin: object };
  expect(Object.keys(foldersOf).sort()).toEqual(Object.keys(bin).sort());
});

it("leaves the usual paths of Pacemaker's commands to the second package", () => {
  for (const name of ['crm', 'crm_mon', 'cibadmin']) {
    expect(foldersOf[name]).not.toContain('/usr/sbin');
    expect(crmPathOf(name)).toBe(`/usr/sbin/${name}`);
  }
  // cluster-glue owns /usr/sbin/ha_logger.
  for (const name of ['ha_logger', 'heartbeat', 'pairbeat']) expect(crmPathOf(name)).toBeUndefined();
});
