/** Passwords of resources: hidden where things are shown, and told to who asks for them. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type CrmResult, ShellFixture } from '../shell-fixture.ts';

let room: ShellFixture;
beforeEach(async () => {
  room = new ShellFixture();
  await room.crm(
    ['configure'],
    'node 1: alpha\nnode 2: beta\nprimitive st stonith:fence_ipmilan params password="lrm://"\n',
  );
});
afterEach(() => room.remove());

const crm = (line: string): Promise<CrmResult> => room.crm(line.split(' '));

it('sets, shows and deletes one', async () => {
  expect((await crm('resource secret st show password')).error).toContain('unstash password');
  expect((await crm('resource secret st set password geheim')).out).toBe('st has a new password, on both nodes.\n');
  expect((await crm('configure show st')).out).not.toContain('geheim');
  expect((await crm('resource secret st show password')).out).toBe('geheim\n');
  expect((await crm('resource secret st delete password')).code).toBe(0);
  expect((await crm('resource secret st delete password')).code).toBe(105);
});

it('says when a name does not hide its value', async () => {
  expect((await crm('resource secret st set community public')).out).toContain('"show obscure:community" does');
  expect((await crm('configure show obscure:comm*')).out).toMatch(/^node 1: alpha[\s\S]*community="\*{6}"/);
});
