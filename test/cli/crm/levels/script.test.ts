/** Ready configurations: each of them can be committed as it is, and the doctor has nothing against it. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { clusterScripts } from '../../../../src/cli/crm/configure/cluster-scripts.ts';
import { ShellFixture } from '../shell-fixture.ts';

let room: ShellFixture;
beforeEach(async () => {
  room = new ShellFixture();
  await room.crm(['configure'], 'node 1: alpha\nnode 2: beta\nrsc_defaults resource-stickiness=100\n');
});
afterEach(() => room.remove());

it.each(clusterScripts.map(({ name, example }) => [name, example] as const))(
  '%s makes what it says',
  async (name, example) => {
    const before = (await room.crm(['configure', 'show'])).out;
    expect((await room.crm(['--dry-run', 'script', 'run', ...example.split(' ')])).code).toBe(0);
    expect((await room.crm(['configure', 'show'])).out).toBe(before);
    expect(await room.crm(['script', 'run', ...example.split(' ')])).toMatchObject({ code: 0, error: '' });
    expect((await room.crm(['configure', 'show'])).out).not.toBe(before);
    // With fencing, as everybody should have it.
    const fencing = clusterScripts.find((each) => each.name === 'fencing')!.example;
    if (name !== 'fencing') await room.crm(['script', 'run', ...fencing.split(' ')]);
    expect((await room.crm(['doctor'])).out).not.toMatch(/^error/m);
  },
);

it('wants what it needs, and takes nothing that it does not know', async () => {
  expect((await room.crm(['script', 'run', 'virtual-ip'])).error).toContain('ip= is missing');
  expect((await room.crm(['script', 'run', 'virtual-ip', 'ipp=1'])).error).toContain('does not know "ipp"');
  expect((await room.crm(['script', 'run', 'virtual-op'])).error).toContain('did you mean virtual-ip?');
  expect((await room.crm(['script', 'show', 'fencing'])).out).toContain('address of the BMC of beta');
});
