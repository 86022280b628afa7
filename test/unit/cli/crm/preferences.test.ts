/** Tests how the shell reads its preferences file. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadPreferences } from '../../../../src/cli/crm/context/preferences.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

it.each(['\n', '\r\n'])('does not take the next line as the value of an empty setting (line ending %j)', (end) => {
  const home = temporaryDirectory();
  mkdirSync(join(home, 'pairbeat'));
  writeFileSync(join(home, 'pairbeat/crm.conf'), `editor =${end}pager = more${end}`);
  const system = { terminal: { environment: { XDG_CONFIG_HOME: home } } };
  expect(loadPreferences(system as never)).toMatchObject({ editor: '', pager: 'more' });
});
