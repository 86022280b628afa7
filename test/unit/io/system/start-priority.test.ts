/** A starting Pairbeat process has priority over ordinary ones, but its children do not. */
import { execFile } from 'node:child_process';
import { getPriority } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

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

it('until its nice value is restored', async ({ skip }) => {
  if (process.getuid?.() !== 0 || getPriority() !== 0) skip('only root may go before others');
  const source = join(import.meta.dirname, '../../../../src/io/system/start-priority.ts');
  const argv = ['--import', 'tsx', '--input-type=module', '--eval', program(source)];
  const { stdout } = await promisify(execFile)(process.execPath, argv);
  expect(stdout).toBe('-20 0\n0 0\n');
});
