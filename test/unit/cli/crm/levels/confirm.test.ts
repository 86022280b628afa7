/** `commit --confirm` on a running cluster, which keeps the deadline itself, so that either node can confirm. */
import { readFileSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { cibFile } from '../../../../../src/admin/cib-file.ts';
import { runCrm } from '../../../../../src/cli/crm/crm.ts';
import { failure, success } from '../../../../../src/core/base/result.ts';
import { type CrmResult, ShellFixture } from '../shell-fixture.ts';

let fixture: ShellFixture;
let within: number | undefined;
beforeEach(() => {
  fixture = new ShellFixture();
  within = undefined;
});
afterEach(() => fixture.remove());

/** Runs a command against a fake live CIB that supports unconfirmed commits. */
async function crm(argv: readonly string[], input = ''): Promise<CrmResult> {
  const result = { out: '', error: '' };
  const file = cibFile(fixture.cib);
  const system = fixture.systemAccess(
    (text) => {
      result.out += text;
    },
    (text) => {
      result.error += text;
    },
    [input],
  );
  const openCib = async () =>
    success({
      ...file,
      commit: (text: string, base: string, tool: string, wish?: { readonly confirmWithinMs?: number }) => {
        within = wish?.confirmWithinMs ?? within;
        return file.commit(text, base, tool);
      },
      read: async () => {
        const reading = await file.read();
        const pending = { leftMs: 1000, version: '0.2.0', before: '0.1.0', who: 'root', tool: 'crm configure' };
        return reading.ok && within !== undefined ? success({ ...reading.value, pending }) : reading;
      },
      confirm: async () => {
        if (within === undefined) return failure('crm-nothing-to-confirm');
        within = undefined;
        return success({ version: '0.2.0' });
      },
    });
  return { code: await runCrm(argv, { ...system, openCib }), ...result };
}

it('leaves the deadline to the cluster, and sends the confirmation to it', async () => {
  const committed = await crm(['configure'], 'primitive a Dummy\ncommit --confirm 60s\n');
  expect(committed).toMatchObject({ code: 0, out: expect.stringContaining('"crm confirm", on either node') });
  expect([within, fixture.started]).toEqual([60_000, []]);
  expect(await crm(['configure', 'confirm'])).toMatchObject({ code: 0, out: 'Confirmed: the change stays.\n' });
  expect((await crm(['confirm'])).code).toBe(1);
});

it('refuses a deadline that the cluster would not accept', async () => {
  const refused = await crm(['configure'], 'primitive a Dummy\ncommit --confirm 30h\n');
  expect(refused).toMatchObject({ code: 1, error: expect.stringContaining('from 1s to 24h') });
  expect(within).toBeUndefined();
});

it('ends the deadline when the commit is undone, so that later commits are not rolled back', async () => {
  await crm(['configure'], 'primitive a Dummy\ncommit\n');
  await crm(['configure'], 'primitive b Dummy\ncommit --confirm 60s\n');
  await crm(['configure'], 'primitive c Dummy\ncommit\n');
  expect((await crm(['undo'])).code).toBe(0);
  expect(within).toBe(60_000);
  expect((await crm(['undo'])).code).toBe(0);
  expect(within).toBeUndefined();
});

it('lists commits that the cluster has rolled back as such, and undoes only those that are in effect', async () => {
  await crm(['configure'], 'primitive a Dummy\ncommit\n');
  const confirmed = readFileSync(fixture.cib);
  await crm(['configure'], 'primitive b Dummy\ncommit --confirm 60s\n');
  await crm(['configure'], 'primitive c Dummy\ncommit\n');
  writeFileSync(fixture.cib, confirmed);
  within = undefined;
  await crm(['configure'], 'primitive d Dummy\ncommit\n');
  const listed = (await crm(['history', 'changes'])).out;
  expect(listed.match(/^(\d\.|Rolled back:)/gm)).toEqual(['2.', 'Rolled back:', 'Rolled back:', '1.']);
  expect((await crm(['undo'])).code).toBe(0);
  expect(await crm(['undo'])).toMatchObject({ code: 0, error: '' });
  expect(readFileSync(fixture.cib, 'utf8')).not.toContain('<primitive');
});
