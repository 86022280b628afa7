/** Tests that `crm configure` either does all that a line asks for, or fails and changes nothing. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { runCrm } from '../../../../../src/cli/crm/crm.ts';
import { ShellFixture } from '../shell-fixture.ts';

let shell: ShellFixture;
let before: string;
beforeEach(async () => {
  shell = new ShellFixture();
  const statements = `node 1: alpha
    node 2: beta
    property fencing-enabled=false
    primitive a Dummy params fake=1 op monitor interval=10s
    primitive b Dummy
    primitive c Dummy
    group g c
    alert mail /bin/true`;
  await shell.crm(['configure'], statements);
  before = readFileSync(shell.cib, 'utf8');
});
afterEach(() => shell.remove());

const show = async (...ids: string[]): Promise<string> => (await shell.crm(['configure', 'show', ...ids])).out;

function load(text: string) {
  const file = join(shell.folder, 'input.crm');
  writeFileSync(file, text);
  return shell.crm(['configure', 'load', 'update', file]);
}

const badStatements: [line: string, message: string][] = [
  ['primitive p Dummy op monitor interval=”20s”', 'Typographic quotation mark'],
  ['primitive p Dummy params fake=‘x’', 'Typographic quotation mark'],
  ['primitive p Dummy description=„two words“', 'Typographic quotation mark'],
  ['primitive p Dummy meta target–role=Stopped', 'Typographic dash'],
  ['rsc_defaults resource-stickiness=−100', 'Typographic dash'],
  ['primitive p Dummy params fake=x\u200b', 'Invisible character U+200B'],
  ['primitive p Dummy params fake="x\u0000y"', 'U+0000'],
  ['primitive p Dummy params fake="\u001b[0m"', 'U+001B'],
  ['primitive p Dummy description="\uffff"', 'U+FFFF'],
  ['primitive p Dummy op monitor interval="”20s”"', 'is not a time'],
  ['primitive p Dummy op monitor interval=10s timeout=ten', 'is not a time'],
  ['primitive p Dummy op monitor intervall=10s', 'did you mean interval?'],
  ['primitive p Dummy op monitor interval=10s interval=20s', 'interval is given twice'],
  ['primitive p Dummy meta is-managed false', 'Unknown arguments: is-managed false'],
  ['clone both a b', 'Unknown arguments: b'],
  ['group both a b # comment', 'Unknown arguments: # comment'],
  ['node alpha beta', 'Unknown arguments: beta'],
  ['fencing_topology alpha: beta: a', 'Expected a fence device after alpha:'],
  ['role r read cib:a', 'Too many names'],
  ['xml <primitive id="p" class="lsb" type="p"/><primitive id="q" class="lsb" type="q"/>', 'Expected one element'],
];

it.each(badStatements)('refuses %j in a file, and with it the whole file', async (line, message) => {
  const { code, error } = await load(`primitive good Dummy\n${line}\n`);
  expect([code, readFileSync(shell.cib, 'utf8')]).toEqual([1, before]);
  expect(error).toContain(message);
});

it.each<[string, string]>([
  ...badStatements,
  ['erase a', 'Unknown arguments: a'],
  ['rename a p q', 'Unknown arguments: q'],
  ['set a.fake two words', 'Unknown arguments: words'],
  ['set a.monitor.10s.x.timeout 5s', 'Attribute not found'],
  ['modgroup g add a b', 'Unknown arguments: b'],
  ['monitor b 10s:20s:30s', 'Expected INTERVAL[:TIMEOUT]'],
  ['delete fencing_topology', 'does not exist'],
  ['get_property --true stonith-enabled', 'is false'],
  ['show type:primitve', 'no such type'],
  ['show tag:nosuch', 'does not exist'],
  ['show xml obscure:fake', 'cannot be used with xml'],
  ['default-timeouts a g', 'g is not a primitive'],
  ['quit now', 'does not take these arguments: now'],
  ['resource param a set fake “2”', 'Typographic quotation mark'],
])('refuses %j in a script, and does not commit the other lines by itself', async (line, message) => {
  const { code, error } = await shell.crm(['configure'], `primitive good Dummy\n${line}\n`);
  expect([code, readFileSync(shell.cib, 'utf8')]).toEqual([1, before]);
  expect(error).toContain(message);
});

it('refuses a comment that XML cannot hold', async () => {
  const { code, error } = await load('# a\u0001b\nprimitive p Dummy\n');
  expect([code, readFileSync(shell.cib, 'utf8')]).toEqual([1, before]);
  expect(error).toContain('U+0001');
});

it('accepts typographic characters in quotes, in comments and as an apostrophe', async () => {
  expect((await load('# “note”\nprimitive p Dummy description="“a” – b" params fake=Bob’s\n')).code).toBe(0);
  expect(await show('p')).toContain('description="“a” – b"');
});

it.each([
  ['lsb::collector', 'lsb:collector'],
  ['LSB:collector', 'lsb:collector'],
  ['stonith::external/ssh', 'stonith:external/ssh'],
  ['ocf::Dummy', 'Dummy'],
  ['ocf::pacemaker:Dummy', 'ocf:pacemaker:Dummy'],
  ['systemd:dev@pci:1', 'systemd:dev@pci:1'],
])('reads the agent %s as %s', async (typed, agent) => {
  expect((await load(`primitive p ${typed}\n`)).code).toBe(0);
  expect(await show('p')).toBe(`primitive p ${agent}\n`);
});

it('renames an alert', async () => {
  await shell.crm(['configure', 'rename', 'mail', 'post']);
  expect(await show('type:alert')).toContain('alert post ');
});

it('replaces a property that is present under its other name', async () => {
  await shell.crm(['configure', 'property', 'stonith-enabled=true']);
  expect((await show('type:property')).match(/\S+-enabled=\w+/g)).toEqual(['stonith-enabled=true']);
});

it('takes properties and defaults from XML in "load update"', async () => {
  const set = '<meta_attributes id="d"><nvpair id="d-p" name="priority" value="7"/></meta_attributes>';
  expect((await load(`<configuration><rsc_defaults>${set}</rsc_defaults></configuration>`)).code).toBe(0);
  expect(await show('d')).toContain('priority=7');
});

it('fails "validate-all" for a resource whose agent is missing', async () => {
  await shell.crm(['-F', 'configure', 'primitive', 'p', 'Nosuch']);
  expect((await shell.crm(['configure', 'validate-all', 'p'])).code).toBe(1);
  expect((await shell.crm(['configure', 'validate-all', 'g'])).code).toBe(0);
});

it('does not run a script if the command before it fails', async () => {
  const script = join(shell.folder, 'script');
  writeFileSync(script, 'configure primitive p Dummy\n');
  expect((await shell.crm(['-f', script, 'nosuchlevel'])).code).not.toBe(0);
  expect(readFileSync(shell.cib, 'utf8')).toBe(before);
});

it('splits EDITOR as a shell would', async () => {
  const ignore = (): void => {};
  const system = shell.systemAccess(ignore, ignore);
  const environment = { ...system.terminal.environment, EDITOR: `"/opt/my editor/vi" -c 'set ft=crm'` };
  const started: (readonly string[])[] = [];
  await runCrm(['configure', 'edit'], {
    ...system,
    terminal: { ...system.terminal, environment },
    runProgram: async (program, words) => {
      started.push([program, ...words.slice(0, -1)]);
      return 0;
    },
  });
  expect(started).toEqual([['/opt/my editor/vi', '-c', 'set ft=crm']]);
});
