/** Passwords of resources are hidden in `configure show`, and printed by `secret show`. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type CrmResult, ShellFixture } from '../shell-fixture.ts';

let fixture: ShellFixture;
beforeEach(async () => {
  fixture = new ShellFixture();
  await fixture.crm(
    ['configure'],
    'node 1: alpha\nnode 2: beta\nprimitive st stonith:fence_ipmilan params password="lrm://"\n',
  );
});
afterEach(() => fixture.remove());

const crm = (line: string): Promise<CrmResult> => fixture.crm(line.split(' '));

it('sets, shows and deletes a password', async () => {
  expect((await crm('resource secret st show password')).error).toContain('unstash password');
  expect((await crm('resource secret st set password geheim')).out).toBe('st has a new password, on both nodes.\n');
  expect((await crm('configure show st')).out).not.toContain('geheim');
  expect((await crm('resource secret st show password')).out).toBe('geheim\n');
  expect((await crm('resource secret st delete password')).code).toBe(0);
  expect((await crm('resource secret st delete password')).code).toBe(105);
});

it('warns if `configure show` would not hide a parameter of that name', async () => {
  expect((await crm('resource secret st set login public')).out).toContain('"show obscure:login" does');
  expect((await crm('configure show obscure:log*')).out).toMatch(/^node 1: alpha[\s\S]*login="\*{6}"/);
});

// A refusal would break the migration, because `secret unstash` needs the committed resource.
it('commits a fence device whose password is in a secret file of Pacemaker, with a warning', async () => {
  const { code, out, error } = await crm('configure primitive bmc stonith:fence_ipmilan params password=lrm://');
  expect(code).toBe(0);
  expect(`${out}${error}`.replace(/\s+/g, ' ')).toContain('password of bmc refers to a secret file of Pacemaker');
});
