import { afterEach, expect, it, vi } from 'vitest';
import { processTerminal } from '../../../../src/cli/common/terminal.ts';

afterEach(() => vi.unstubAllEnvs());

it.each([
  ['', 80],
  ['500', 500],
  ['wide', 80],
  ['10', 40],
])('takes the width of a pipe from COLUMNS="%s"', (said, columns) => {
  vi.stubEnv('COLUMNS', said);
  vi.spyOn(process, 'once').mockReturnValue(process);
  const { columns: before } = process.stdout;
  process.stdout.columns = 0;
  expect(processTerminal().columns).toBe(columns);
  process.stdout.columns = before;
});
