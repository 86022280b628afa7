/**
 * The Pacemaker-compatible commands give the output that was recorded from Pacemaker in `answers/` (see answers.ts).
 */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { crmCommands } from '../../../../../src/cli/pacemaker/all-crm-commands.ts';
import { crmCommandsReference } from '../../../../../src/cli/pacemaker/crm-commands-reference.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { answerOf, recordedIn } from './answers.ts';

const scratch = temporaryDirectory();

describe.each(['attributes', 'resources', 'cibadmin', 'status', 'others'])('%s', (name) => {
  const recorded = recordedIn(`${name}.txt`);
  const file = join(scratch, `${name}.xml`);
  it('has something to compare with', () => expect(recorded.length).toBeGreaterThan(15));
  it.each(recorded.map((each) => [each.line, each] as const))('%s', async (_line, each) => {
    expect(await answerOf(each, file)).toEqual(each.output);
  });
});

it.each(Object.entries(crmCommands))('%s has its options in the reference page', (name, { optionTable }) => {
  const section = crmCommandsReference()
    .split(/^## /m)
    .find((text) => text.startsWith(`${name}\n`));
  expect(section).toBeDefined();
  for (const { long } of optionTable) expect(section).toContain(`--${long}`);
});
