/** A starting Pairbeat process has priority over ordinary ones, but its children do not. */
import { execFile } from 'node:child_process';
import { getPriority } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { ability, succeeds } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';

/** A program that prints its own nice value and that of a child at each stage. */
const program = (source: string): string => `
import { execFileSync } from 'node:child_process';
import { getPriority } from 'node:os';
import { raiseStartPriority, resetPriorityOfChildren, restoreNice } from '${source}';
const child = () => Number(execFileSync('nice', { encoding: 'utf8' }));
raiseStartPriority();
resetPriorityOfChildren();
console.log(getPriority(), child());
restoreNice();
console.log(getPriority(), child());
`;

const highPriority = ability(
  'the nice value 0, and the right to lower it (CAP_SYS_NICE)',
  () => getPriority() === 0 && succeeds(process.execPath, ['--eval', 'os.setPriority(-20)']),
);

it('until its nice value is restored', async () => {
  needs(highPriority);
  const source = join(import.meta.dirname, '../../../../src/io/system/start-priority.ts');
  const argv = ['--input-type=module', '--eval', program(source)];
  const { stdout } = await promisify(execFile)(process.execPath, argv);
  expect(stdout).toBe('-20 0\n0 0\n');
});
