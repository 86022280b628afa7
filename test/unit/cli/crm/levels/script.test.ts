/** Each cluster script can be committed with its example values, and `crm doctor` finds no problem in the result. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { clusterScripts } from '../../../../../src/cli/crm/configure/cluster-scripts.ts';
import { ShellFixture } from '../shell-fixture.ts';

let fixture: ShellFixture;
beforeEach(async () => {
  fixture = new ShellFixture();
  await fixture.crm(['configure'], 'node 1: alpha\nnode 2: beta\nrsc_defaults resource-stickiness=100\n');
});
afterEach(() => fixture.remove());

it.each(clusterScripts.map(({ name, example }) => [name, example] as const))(
  '%s creates the configuration that it describes',
  async (name, example) => {
    const before = (await fixture.crm(['configure', 'show'])).out;
    expect((await fixture.crm(['--dry-run', 'script', 'run', ...example.split(' ')])).code).toBe(0);
    expect((await fixture.crm(['configure', 'show'])).out).toBe(before);
    expect(await fixture.crm(['script', 'run', ...example.split(' ')])).toMatchObject({ code: 0, error: '' });
    expect((await fixture.crm(['configure', 'show'])).out).not.toBe(before);
    // Fencing is configured first, as in any real cluster.
    const fencing = clusterScripts.find((each) => each.name === 'fencing')!.example;
    if (name !== 'fencing') await fixture.crm(['script', 'run', ...fencing.split(' ')]);
    expect((await fixture.crm(['doctor'])).out).not.toMatch(/^error/m);
  },
);

it('refuses a missing required parameter and an unknown one', async () => {
  expect((await fixture.crm(['script', 'run', 'virtual-ip'])).error).toContain('ip= is missing');
  expect((await fixture.crm(['script', 'run', 'virtual-ip', 'ipp=1'])).error).toContain('has no parameter "ipp"');
  expect((await fixture.crm(['script', 'run', 'virtual-op'])).error).toContain('did you mean virtual-ip?');
  expect((await fixture.crm(['script', 'show', 'fencing'])).out).toContain('address of the BMC of beta');
});

it.each([
  ['lanplus=1', /fence-alpha .*lanplus=1.*fence-beta .*lanplus=1/s],
  ['agent=fence_pve alpha.plug=101 beta.plug=102', /fence-alpha .*plug=101\W+pve_node_auto=1.*fence-beta .*plug=102/s],
])('passes %s on to the fence devices', async (words, expected) => {
  const example = clusterScripts.find((each) => each.name === 'fencing')!.example;
  expect(await fixture.crm(['script', 'run', ...`${example} ${words}`.split(' ')])).toMatchObject({ code: 0 });
  expect((await fixture.crm(['configure', 'show'])).out).toMatch(expected);
});
