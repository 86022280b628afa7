/** `cibadmin`, `crm_diff` and `crm_verify` have the effects that were recorded from Pacemaker 3 (see effects.ts). */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { runCrmCommand } from '../../../../src/cli/common/pacemaker/command.ts';
import { crmCommands } from '../../../../src/cli/pacemaker/all-crm-commands.ts';
import { run } from '../../run-command.ts';
import { effectOf, type Runner, recordedEffects } from './effects.ts';

const scratch = mkdtempSync(join(tmpdir(), 'pairbeat-effects-'));
afterAll(() => rmSync(scratch, { recursive: true }));
const environment = { CIB_file: join(scratch, 'cib.xml'), PAIRBEAT_RUN_DIR: scratch };
const pairbeat: Runner = (name, argv) => run((terminal) => runCrmCommand(name, crmCommands[name]!, argv, terminal), { environment });

it.each(recordedEffects())('%s', async (line, effect) => {
  expect(await effectOf(line, environment.CIB_file, pairbeat)).toBe(effect);
});
