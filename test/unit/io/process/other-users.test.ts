/** A program that runs as another user gains no power over the cluster's processes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { spawnAs } from '../../../../src/io/process/spawn-as-user.ts';
import { otherUsers } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { projectRoot } from '../../../support/project-root.ts';

const user = { name: 'service', uid: 54_321, gid: 54_322, groups: [54_322, 54_323] };
const identityIn = (status: string): string[] =>
  (status.match(/^(Uid|Gid|Groups|CapPrm|CapEff):.*/gm) ?? []).map((line) =>
    line.split(/\s+/).slice(1).join(' ').trim(),
  );
const ownIdentity = (): string[] => identityIn(readFileSync('/proc/thread-self/status', 'utf8'));

describe('spawnAs', () => {
  needs(otherUsers);

  it("gives the child only the user's rights, and never has an ID that lets the user signal the parent", async () => {
    const before = ownIdentity();
    const groups = process.getgroups!()
      .sort((left, right) => left - right)
      .join(' ');
    let during: string | undefined;
    const env = {
      get PATH(): string {
        [during] = ownIdentity();
        return '/usr/bin:/bin';
      },
    };
    const { child } = spawnAs(user, 'cat', ['/proc/self/status'], { env, cwd: '/' });
    expect(identityIn(await text(child.stdout!))).toEqual([
      '54321 54321 54321 54321',
      '54322 54322 54322 54322',
      '54322 54323',
      '0000000000000000',
      '0000000000000000',
    ]);
    expect(during).toBe('0 54321 0 54321');
    expect(ownIdentity()).toEqual(before.with(2, groups));
  });
});

it('inherits no right to a higher priority from the unit', () => {
  expect(readFileSync(join(projectRoot, 'systemd/heartbeat.service'), 'utf8')).not.toMatch(/^Limit(RTPRIO|NICE)=/m);
});
