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

it('sets a parameter that would not be hidden as earlier releases did, and warns who can read it', async () => {
  expect(await crm('resource secret st set login public')).toMatchObject({
    code: 0,
    error: expect.stringContaining('haclient'),
  });
  expect((await crm('resource secret st check login')).out).toContain('haclient can read it');
  expect((await crm('configure show obscure:log*')).out).toMatch(/^node 1: alpha[\s\S]*login="\*{6}"/);
});

const pairs = '<nvpair id="a" name="login" value="hidden-name"/><nvpair id="b" name="note" value="x&#155;"/>';
it.each([
  `<primitive id="p" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="s">${pairs}</meta_attributes></primitive>`,
  `<rsc_defaults><meta_attributes id="s">${pairs}</meta_attributes></rsc_defaults>`,
])('obscures a value in an object that is printed as XML: %s', async (xml) => {
  await fixture.crm(['-F', 'configure'], `xml ${xml}\n`);
  expect((await crm('configure show')).out).toContain('name="login" value="hidden-name"');
  for (const line of ['configure show obscure:log*', 'configure show --reveal obscure:log*']) {
    const { out } = await crm(line);
    expect(out).toContain('name="login" value="******"');
    expect(out).toContain('name="note" value="x&#155;"');
  }
});

// A refusal would break the migration, because `secret unstash` needs the committed resource.
it('commits a fence device whose password is in a secret file of Pacemaker, with a warning', async () => {
  const { code, out, error } = await crm('configure primitive bmc stonith:fence_ipmilan params password=lrm://');
  expect(code).toBe(0);
  expect(`${out}${error}`.replace(/\s+/g, ' ')).toContain('password of bmc refers to a secret file of Pacemaker');
});

it.each([
  'primitive db Dummy params password=a-long-geheim op nonsense=',
  'alert chat /bin/true to "https://chat.invalid/geheim" nonsense',
])('quotes a wrong line without its secret: %s', async (line) => {
  const { error } = await fixture.crm(['configure'], `${line}\n`);
  expect(error).toContain('******');
  expect(error).not.toContain('geheim');
});
