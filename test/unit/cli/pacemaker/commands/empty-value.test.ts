/** Pacemaker refuses an empty value, and earlier releases of Pairbeat stored it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runCrmCommand } from '../../../../../src/cli/common/pacemaker/command.ts';
import { crmCommands } from '../../../../../src/cli/pacemaker/all-crm-commands.ts';
import { emptyCibText } from '../../../../../src/core/cib/empty.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { dummy } from '../../../planner/cluster.ts';
import { run } from '../../run-command.ts';

it('lets crm_resource store an empty parameter only with --force', async () => {
  const folder = temporaryDirectory(0o755);
  const file = join(folder, 'cib.xml');
  writeFileSync(file, emptyCibText.replace('<resources/>', `<resources>${dummy('db')}</resources>`));
  const set = (...more: string[]) =>
    run(
      (terminal) =>
        runCrmCommand(
          'crm_resource',
          crmCommands['crm_resource']!,
          ['-r', 'db', '-p', 'fake', '-v', '', ...more],
          terminal,
        ),
      {
        environment: { CIB_file: file },
      },
    );

  expect(await set()).toMatchObject({ code: 64 });
  expect(readFileSync(file, 'utf8')).not.toContain('name="fake"');
  expect(await set('--force')).toMatchObject({ code: 0 });
  expect(readFileSync(file, 'utf8')).toContain('name="fake" value=""');
});
