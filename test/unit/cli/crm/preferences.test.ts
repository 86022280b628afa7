/** Tests how the shell reads its preferences file. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { loadPreferences } from '../../../../src/cli/crm/context/preferences.ts';

it.each(['\n', '\r\n'])('does not take the next line as the value of an empty setting (line ending %j)', (end) => {
  const home = mkdtempSync(join(tmpdir(), 'pairbeat-preferences-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  mkdirSync(join(home, 'pairbeat'));
  writeFileSync(join(home, 'pairbeat/crm.conf'), `editor =${end}pager = more${end}`);
  const system = { terminal: { environment: { XDG_CONFIG_HOME: home } } };
  expect(loadPreferences(system as never)).toMatchObject({ editor: '', pager: 'more' });
});
