/** Tests which line of an agent's output is reported as the reason. */
import { expect, test } from 'vitest';
import { summarizeOutput } from '../../../../src/io/process/output-summary.ts';

const postgres = `Error: /usr/bin/pg_ctl start exited with status 1:
2026-12-21 16:57:44 GMT [7138] LOG:  unrecognized configuration parameter "nonsense"
2026-12-21 16:57:44 GMT [7138] FATAL:  configuration file "postgresql.conf" contains errors
pg_ctl: could not start server
Examine the log output. ... failed!
 failed!
`;

test.each([
  ['the reason of an OCF agent', 'ERROR: later\nocf-exit-reason:no such device\nfailed!\n', '', 'no such device'],
  ['what calls itself fatal', postgres, 'Starting', 'contains errors'],
  ['the first of several errors', '[ERROR] Plugin x is missing\n[ERROR] Aborting\n', '', 'Plugin x is missing'],
  ['an error on standard output', '', 'ERROR: no route\nbye\n', 'no route'],
  ['the last line that says something', 'cannot bind port 80\n ... failed!\n', '', 'cannot bind port 80'],
  ['nothing but that it failed', 'failed!\n', '', 'failed!'],
])('%s', (_what, errorOutput, output, summary) => {
  expect(summarizeOutput(output, errorOutput)).toContain(summary);
});

test('does not take a program name that contains "error" for a severity label', () => {
  expect(summarizeOutput('', 'errord started\nlistening\n')).toBe('listening');
});
