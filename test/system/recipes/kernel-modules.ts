/**
 * The recipes for DRBD and LVS, as far as they go without their kernel modules: the files are installed and checked, and
 * nothing is started. The suite `kernel` runs the same files under clients.
 */
import assert from 'node:assert/strict';
import type { Site } from '../hosts/site.ts';
import { assertNoWarning, haresourcesPage, Page } from './page.ts';
import { append, checkHaresources, type Mode } from './pair.ts';
import type { Recipe } from './recipe.ts';

const packages: readonly string[] = ['drbd-utils', 'resource-agents', 'nginx', 'ldirectord'];

export const lvs: Recipe = {
  folder: 'lvs',
  page: haresourcesPage,
  mode: 'haresources',
  packages,
  steps: (site, page) => ({ 'the files pass the check without a warning': () => checkHaresources(site, page) }),
};

export const drbd = (mode: Mode): Recipe => ({
  folder: 'drbd',
  ...(mode === 'haresources' && { page: '../migrate/drbd.md' }),
  mode,
  packages,
  steps: (site, page) => ({
    'drbdadm accepts the resource file, and its handlers are installed': () =>
      site.both(async (host) => {
        const bothModes = new Page(site, 'drbd/README.md');
        host.write(bothModes.code('/etc/drbd.d/'), page.file(`r0-${mode}.res`));
        await bothModes.type(host, 'mkdir');
        const handlers = (await host.must(['/usr/lib/drbd/drbdadm-84', 'dump', 'r0'])).match(/\/usr\/lib\/[\w/.-]+/g);
        assert.ok(handlers !== null);
        for (const handler of handlers) await host.must(['test', '-x', handler]);
      }),
    'the configuration passes the checks without a warning': async () => {
      if (mode === 'crm') return loadIntoFile(site, page);
      await site.both((host) => append(host, '/etc/ha.d/ha.cf', page.code('respawn ')));
      await checkHaresources(site, page);
    },
  }),
});

/** Uses a copy of the pair's CIB, because even the agent's probe needs the module. */
async function loadIntoFile({ hosts: [node1] }: Site, page: Page): Promise<void> {
  node1.write('/root/cib.xml', await node1.must(['cibadmin', '--query']));
  const crm = ['env', 'CIB_file=/root/cib.xml', 'crm'];
  const input = page.file('cluster.crm');
  const { code, stdout, stderr } = await node1.run([...crm, 'configure', 'load', 'update', '-'], { input });
  assert.equal(code, 0, stderr);
  assertNoWarning('The load', stdout + stderr);
  assert.equal(await node1.must([...crm, 'doctor']), 'No problems found.\n');
}
