/** Tests that the help and the reports of the crm shell fit into a terminal of 80 columns. */
import { expect, it } from 'vitest';
import { sessionCommands } from '../../../../src/cli/crm/configure/session.ts';
import { runCrm } from '../../../../src/cli/crm/crm.ts';
import { helpText } from '../../../../src/cli/crm/help.ts';
import { levels, root } from '../../../../src/cli/crm/levels.ts';
import { ShellFixture } from './shell-fixture.ts';

const longLines = (text: string): string[] => text.split('\n').filter((line) => line.length > 80);

it('wraps the help of every level and command', () => {
  const topics = [
    [],
    ...root.commands.map(({ keyword }) => [keyword]),
    ...levels.flatMap(({ name, commands }) => [[name], ...commands.map(({ keyword }) => [name, keyword])]),
    ...sessionCommands.map(({ keyword }) => ['configure', keyword]),
  ];
  expect(topics.flatMap((topic) => longLines(helpText(root, topic, 80)!))).toEqual([]);
});

it('has no help for a command in a level that does not exist', () => {
  expect(helpText(root, ['nosuch', 'status'])).toBeUndefined();
});

it.each(['explain web', 'doctor'])('wraps "%s" at a terminal, but not for a script', async (line) => {
  const shell = new ShellFixture();
  await shell.crm(['configure'], 'node 1: alpha\nnode 2: beta\nprimitive web Dummy\n');
  let output = '';
  const print = (text: string): void => {
    output += text;
  };
  const system = shell.systemAccess(print, print);
  await runCrm(line.split(' '), { ...system, terminal: { ...system.terminal, interactive: true } });
  const piped = (await shell.crm(line.split(' '))).out;
  shell.remove();
  expect(longLines(piped)).not.toEqual([]);
  expect(longLines(output)).toEqual([]);
  expect(output.split(/\s+/)).toEqual(piped.split(/\s+/));
});
