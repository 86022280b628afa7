import { mkdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { withReachableCommands } from '../../../src/cli/common/crm-command-path.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

const root = realpathSync(temporaryDirectory());
afterAll(() => rmSync(root, { recursive: true }));
const at = (path: string): string => join(root, path);
for (const folder of ['pairbeat/dist/bin', 'pairbeat/bin', 'npm/dist/bin', 'linked', 'crmsh'])
  mkdirSync(at(folder), { recursive: true });
for (const file of ['pairbeat/dist/bin/crm.js', 'npm/dist/bin/crm.js', 'crmsh/crm']) writeFileSync(at(file), '');
for (const link of ['pairbeat/bin/crm', 'linked/crm']) symlinkSync(at('pairbeat/dist/bin/crm.js'), at(link));

const advice = 'Run "crm configure show".';
const shown = (text: string, ...folders: string[]): string =>
  withReachableCommands(text, at('pairbeat/bin/crm'), folders.map(at).join(':'));

it("gives the full path if crm is not on the path, or is crmsh's", () => {
  const full = `Run "${at('pairbeat/bin/crm')} configure show".`;
  expect(shown(advice, 'missing')).toBe(full);
  expect(shown(advice, 'crmsh', 'linked')).toBe(full);
});

it('keeps the short name if it leads to this installation, or if there is no private folder', () => {
  expect(shown(advice, 'missing', 'linked', 'crmsh')).toBe(advice);
  expect(withReachableCommands(advice, at('npm/dist/bin/crm.js'), '')).toBe(advice);
});

it.each([
  'Add "crm respawn" to ha.cf to run crm mode.',
  '<cib update-client="crm configure"/>',
  JSON.stringify({ tool: 'crm configure', advice, list: ['crm status', 'crm doctor'] }),
  JSON.stringify({ tool: 'crm configure' }, undefined, 2),
])('leaves directives and data alone: %s', (text) => {
  expect(shown(text, 'missing')).toBe(text);
});
