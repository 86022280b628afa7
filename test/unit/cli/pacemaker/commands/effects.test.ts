/** `cibadmin`, `crm_diff` and `crm_verify` have the effects that were recorded from Pacemaker 3 (see effects.ts). */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runCrmCommand } from '../../../../../src/cli/common/pacemaker/command.ts';
import { crmCommands } from '../../../../../src/cli/pacemaker/all-crm-commands.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { run } from '../../run-command.ts';
import { effectOf, type Runner, recordedEffects } from './effects.ts';

const scratch = temporaryDirectory();
const environment = { CIB_file: join(scratch, 'cib.xml'), PAIRBEAT_RUN_DIR: scratch };
const pairbeat: Runner = (name, argv) =>
  run((terminal) => runCrmCommand(name, crmCommands[name]!, argv, terminal), { environment });

/** The command lines in which Pairbeat differs on purpose, with its own exit code. */
const differences: readonly (readonly [line: RegExp, code: number])[] = [
  // A mistake in the command line is reported as one. Pacemaker finds nothing, or blames the configuration.
  [/\/\/primitive\["|\/\/group(\[|\/")$|"count\(|nope\(\)|-o bad /, 64],
  [/^cibadmin -P$/, 70],
  // Pairbeat does what is meant: it finds the section of an element, creates a missing section, heeds --xpath in every
  // command, and lets a relative path match anywhere. Pacemaker fails.
  [
    /--xpath "(cib\/status|primitive)"|^cibadmin (-C|-M -c) -X|-[CR] -o rsc_defaults|-C -A \/\/g|-M( -c)? -A \/\/[pc]|-R -A \/cib/,
    0,
  ],
  [/(-C -o configuration|-D) -X '<constraints><|-M -o resources -X '<resources>/, 0],
  // Both fail, for reasons that overlap. The code of crm_verify is that of Pacemaker 2.1.5.
  [/-C -A \/\/nope|-R -o tags/, 105],
  [/-C -o constraints -X '<rsc_location rsc=/, 78],
  [/^crm_verify -x \/nonexistent/, 1],
  // Pairbeat prints an element once, ignores -e without --xpath, has its own feature set, and numbers every change.
  [/\/\/node\/@\*|-Q -e -o|--empty=|validate-with="pacemaker-3.7"|<cib num_updates=/, 0],
];

it.each(recordedEffects())('%s', async (line, recorded) => {
  const effect = await effectOf(line, environment.CIB_file, pairbeat);
  const code = differences.find(([pattern]) => pattern.test(line))?.[1];
  if (code === undefined) return expect(effect).toBe(recorded);
  expect(effect).not.toBe(recorded);
  expect(effect).toContain(`exit ${code}\n`);
});
