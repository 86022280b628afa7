/** Tests that an undo, and the rollback of a CIB file, keep what another user has committed since. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { runCrm } from '../../../../../src/cli/crm/crm.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { ShellFixture } from '../shell-fixture.ts';

const initial = `node 1: alpha
primitive a Dummy params state=/a meta priority=1
primitive b Dummy
primitive c Dummy
primitive d Dummy
primitive e Dummy
group g c d
`;

let fixture: ShellFixture;
beforeEach(async () => {
  fixture = new ShellFixture();
  await fixture.crm(['configure'], initial);
});
afterEach(() => fixture.remove());

const crm = (line: string) => fixture.crm(line.split(' '));
const shown = async (): Promise<string> => (await crm('configure show')).out;

async function asOtherUser(line: string): Promise<void> {
  let errors = '';
  const system = fixture.systemAccess(
    () => {},
    (text) => {
      errors += text;
    },
  );
  const environment = { ...system.terminal.environment, CIB_file: fixture.cib, XDG_STATE_HOME: temporaryDirectory() };
  expect(await runCrm(line.split(' '), { ...system, terminal: { ...system.terminal, environment } }), errors).toBe(0);
}

it.each([
  ['configure primitive x Dummy', 'configure location l a -inf: alpha'],
  ['configure delete b', 'configure primitive y Dummy'],
  ['resource stop b', 'resource meta b set priority 5'],
  ['resource stop a', 'resource meta a delete priority'],
  ['resource meta a delete priority', 'resource stop a'],
  ['configure property maintenance-mode=true', 'configure property cluster-name=x'],
  ['configure rsc_defaults priority=1', 'configure rsc_defaults resource-stickiness=1'],
  ['node standby alpha', 'node attribute alpha set site x'],
  ['configure group h a b', 'resource param a set state /b'],
  ['resource param a set state /b', 'configure clone all a'],
  ['configure modgroup g remove c', 'configure modgroup g add e'],
  ['configure rename a z', 'resource stop b'],
])('undoing "%s" leaves exactly the effect of "%s"', async (own, other) => {
  expect((await crm(own)).code).toBe(0);
  await asOtherUser(other);
  expect(await crm('undo')).toMatchObject({ code: 0 });
  const undone = await shown();
  fixture.remove();
  fixture = new ShellFixture();
  await fixture.crm(['configure'], initial);
  await asOtherUser(other);
  expect(undone).toBe(await shown());
});

it.each([
  ['resource param a set state /b', 'resource param a set state /c'],
  ['resource meta a delete priority', 'resource meta a set priority 2'],
  ['configure primitive x Dummy', 'configure location l x -inf: alpha'],
  ['configure primitive x Dummy', 'resource stop x'],
  ['configure primitive x Dummy', 'configure modgroup g add x'],
  ['configure group h a', 'configure modgroup h add b'],
  ['configure modgroup g remove c', 'configure clone all c'],
  ['configure delete b', 'configure group b e'],
  ['resource stop b', 'configure rename b z'],
])('a forced undo of "%s" changes nothing after "%s"', async (own, other) => {
  expect((await crm(own)).code).toBe(0);
  await asOtherUser(other);
  const before = await shown();
  expect(await crm('--force undo')).toMatchObject({ code: 103, error: expect.stringContaining('Nothing was undone') });
  expect(await shown()).toBe(before);
});

it('undoing two changes keeps one that came between them', async () => {
  await crm('resource stop a');
  await asOtherUser('configure primitive y Dummy');
  await crm('resource stop b');
  await crm('undo 2');
  expect(await shown()).toMatch(/^(?!.*Stopped).*primitive y/s);
});

it('does not undo an earlier change in place of one that another user has reverted', async () => {
  await crm('configure primitive x Dummy');
  await asOtherUser('configure delete x');
  expect((await crm('undo')).out).toContain('no longer in the configuration');
  expect(await shown()).toContain('primitive a');
});

async function rollBackAfter(line: string): Promise<void> {
  await fixture.crm(['configure'], 'primitive x Dummy\ncommit --confirm 60s\n');
  await crm(line);
  await crm(`undo --unconfirmed ${fixture.started[0]!.split(' ').at(-2)} 1`);
}

it('the rollback of a file keeps a later commit, which can still be undone', async () => {
  await rollBackAfter('resource stop a');
  expect(await shown()).toMatch(/^(?!.*primitive x).*Stopped/s);
  await crm('undo');
  expect(await shown()).not.toMatch(/primitive x|Stopped/);
});

it('the next command reports that the rollback of a file has failed', async () => {
  await rollBackAfter('resource stop x');
  expect(await crm('configure show x')).toMatchObject({
    code: 0,
    error: expect.stringContaining('could not be rolled back'),
  });
  expect((await crm('configure show x')).error).toBe('');
});
