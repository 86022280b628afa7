/** A value that an operator has stored cannot control the terminal of the user who reads it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { runCrmCommand } from '../../../../src/cli/common/pacemaker/command.ts';
import { processTerminal, type Terminal } from '../../../../src/cli/common/terminal.ts';
import { paint } from '../../../../src/cli/common/text.ts';
import { crmCommands } from '../../../../src/cli/pacemaker/all-crm-commands.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const value = 'a\r\u009b\u202e\nforged';
const file = join(temporaryDirectory(), 'cib.xml');
const set = (id: string): string =>
  `<instance_attributes id="${id}"><nvpair id="${id}-p" name="note" value="a&#13;&#155;&#8238;&#10;forged"/></instance_attributes>`;
const cib = `<cib epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
  <nodes><node id="1" uname="a">${set('n')}</node></nodes>
  <resources><primitive id="r" class="lsb" type="r">${set('i')}</primitive></resources><constraints/></configuration>
  <status><node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>`;

afterEach(() => vi.unstubAllEnvs());

async function written(isTTY: boolean, use: (terminal: Terminal) => unknown): Promise<string> {
  const parts: string[] = [];
  const stream = { isTTY, write: (text: string) => parts.push(text) } as never;
  for (const [name, text] of Object.entries({ CIB_file: file, NO_COLOR: '', TERM: 'xterm' })) vi.stubEnv(name, text);
  vi.spyOn(process, 'once').mockReturnValue(process);
  for (const name of ['stdout', 'stderr'] as const) vi.spyOn(process, name, 'get').mockReturnValue(stream);
  try {
    await use(processTerminal());
  } finally {
    vi.restoreAllMocks();
  }
  return parts.join('');
}

function outputOf(line: string, isTTY = false): Promise<string> {
  writeFileSync(file, cib);
  const [name = '', ...argv] = line.split(' ');
  return written(isTTY, (terminal) => runCrmCommand(name, crmCommands[name]!, argv, terminal));
}

it.each(['crm_mon -1 -A', 'crm_attribute -N a -n note'])('%s escapes a value', async (line) => {
  expect(await outputOf(line)).toContain(String.raw`a\u000d\u009b\u202e\u000aforged`);
});

it.each(['cibadmin -Q', 'crm_mon --output-as xml', 'crm_resource -r r -q'])('%s uses references', async (line) => {
  expect(await outputOf(line)).toContain('a&#13;&#155;&#8238;&#10;forged');
});

it.each(['crm_attribute -N a -n note -q', 'crm_resource -r r -g note'])('%s is exact only in a pipe', async (line) => {
  expect(await outputOf(line)).toBe(`${value}\n`);
  expect(await outputOf(line, true)).toBe('a\\u000d\\u009b\\u202e\nforged\n');
});

it('keeps the meaning of JSON', async () => {
  const text = await written(false, ({ out }) => out(JSON.stringify({ value })));
  expect(text).toMatch(/^[ -~]+$/);
  expect(JSON.parse(text)).toEqual({ value });
});

it("passes only the program's own colours and redrawing", async () => {
  const clear = '\u001b[H\u001b[2J';
  const text = await written(true, (terminal) => terminal.out(clear + paint(terminal, 'bad', '\u001b[8m'), 'redraw'));
  expect(text).toBe(`${clear}\u001b[31m\\u001b[8m\u001b[39m`);
  expect(await written(true, ({ error }) => error(clear))).toBe('\\u001b[H\\u001b[2J');
});
