/** Commands that share one CIB: changes at the same time, a file that is held open, and shadows. */
import { closeSync, copyFileSync, openSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { runCrmCommand } from '../../../../../src/cli/common/pacemaker/command.ts';
import { crmCommands } from '../../../../../src/cli/pacemaker/all-crm-commands.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { run } from '../../run-command.ts';

const scratch = temporaryDirectory();
const file = join(scratch, 'cib.xml');
beforeEach(() => copyFileSync(join(import.meta.dirname, 'answers/small.xml'), file));
const text = (): string => readFileSync(file, 'utf8');

function call(line: string, xml?: string, shadow?: string) {
  const [name = '', ...words] = line.split(' ');
  const argv = xml === undefined ? words : [...words, '-X', xml];
  const environment = { CIB_file: file, CIB_shadow: shadow, CIB_shadow_dir: scratch, PAIRBEAT_RUN_DIR: scratch };
  return run((terminal) => runCrmCommand(name, crmCommands[name]!, argv, terminal), { environment });
}
const location = (id: string): string => `<rsc_location id="${id}" rsc="c" node="alpha" score="1"/>`;
const patch = (id: string, version = ''): string =>
  `<diff format="2">${version}<change operation="create" path="/cib/configuration/constraints" position="0">${location(id)}</change></diff>`;
const codesOf = async (calls: Promise<{ code: number }>[]) => (await Promise.all(calls)).map(({ code }) => code).sort();

it('makes all independent changes that start at the same time, each once', async () => {
  const calls = [1, 2, 3].flatMap((number) => [
    call('cibadmin -C -o constraints', location(`new-c${number}`)),
    call('cibadmin -P', patch(`new-p${number}`)),
    call(`crm_attribute -t nodes -N beta -n new-a${number} -v 1`),
    call(`crm_resource -r c --meta -p new-r${number} -v 1`),
    call('cibadmin -M', '<nvpair id="bm-p" value="value++"/>'),
  ]);
  expect(new Set(await codesOf(calls))).toEqual(new Set([0]));
  expect(text().match(/^.*"new-.*$/gm)).toHaveLength(12);
  expect(text()).toContain('name="priority" value="6"');
});

it('fails one of two changes that conflict, or that name the same version', async () => {
  const version = '<version><source admin_epoch="0" epoch="5" num_updates="2"/></version>';
  expect(await codesOf(['x', 'y'].map((id) => call('cibadmin -P', patch(id, version))))).toEqual([0, 103]);
  expect(await codesOf([1, 2].map(() => call('cibadmin -C -o constraints', location('z'))))).toEqual([0, 108]);
});

it.each(['crm_resource --move -r c -N alpha', 'cibadmin -E -f'])('%s changes the file in place', async (line) => {
  const [held, before, { mode }] = [openSync(file, 'r'), text(), statSync(file)];
  expect((await call(line)).code).toBe(0);
  expect(text()).not.toBe(before);
  expect(text()).toMatch(/<\/cib>\n$/);
  expect(readFileSync(held, 'utf8')).toBe(text());
  expect(statSync(file).mode).toBe(mode);
  closeSync(held);
});

it('keeps a change in the shadow until that is committed', async () => {
  expect((await call('crm_shadow -b -c try')).out).toContain('export CIB_shadow=try');
  expect((await call('crm_shadow -b -c try')).code).toBe(73);
  expect((await call('crm_shadow -d', undefined, 'try')).code).toBe(0);
  await call('cibadmin -C -o constraints', location('tried'), 'try');
  expect(await call('crm_shadow -d', undefined, 'try')).toMatchObject({
    code: 1,
    out: expect.stringContaining(location('tried')),
  });
  expect((await call('crm_shadow -C try')).code).toBe(64);
  expect(text()).not.toContain('tried');
  expect((await call('crm_shadow -C try -f', undefined, 'try')).code).toBe(0);
  expect(text()).toContain('tried');
  expect((await call('crm_shadow -D try -f')).code).toBe(0);
  expect((await call('cibadmin -Q', undefined, 'try')).code).toBe(105);
  expect((await call('crm_shadow -b -c ../outside')).code).toBe(64);
});
