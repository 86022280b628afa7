import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { maskedUnitOf } from '../../../../src/agent-host/runners/masked-unit.ts';
import { judgeStatus } from '../../../../src/agent-host/runners/script-status.ts';
import { summarizeOutput } from '../../../../src/io/process/output-summary.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

it.each([
  ['INFO: Running OK', 'running'],
  ['running', 'running'],
  ['OK', 'running'],
  ['httpd is NOT Running', 'not-running'],
  ['httpd is not running but OK otherwise', 'not-running'],
  ['Not running', 'not-running'],
  ['stopped', 'not-running'],
  ['', 'not-running'],
  // Heartbeat accepts only certain upper and lower case spellings.
  ['RUNNING', 'not-running'],
  ['ok', 'not-running'],
])('judges an R1 script by what it prints: %j is %s, whatever the exit code', (output, verdict) => {
  for (const exitCode of [0, 1, 3]) expect(judgeStatus('r1', exitCode, output)).toBe(verdict);
});

it.each([
  ['remains running after unit stopped', 3, 'not-running'],
  ['   Active: active (running)\n httpd[12]: the mailer is not running', 0, 'running'],
  ['not running', 0, 'not-running'],
  ['httpd (pid 12) is up', 0, 'running'],
  ['httpd is stopped', 3, 'not-running'],
  ['dead but pid file exists', 1, 'not-running'],
  ['dead but subsys locked', 2, 'not-running'],
  ['no idea', 4, 'unknown'],
  ['not installed', 150, 'unknown'],
] as const)(
  'judges an LSB script by its exit code, and by its text if that code is 0 or undefined in LSB: %j with %i is %s',
  (output, exitCode, verdict) => {
    expect(judgeStatus('lsb', exitCode, output)).toBe(verdict);
  },
);

it.each([
  [0, 'running'],
  [8, 'running'],
  [190, 'running'],
  [191, 'running'],
  [7, 'not-running'],
  [1, 'failed'],
  [5, 'failed'],
] as const)('judges an OCF agent by its exit code: %i is %s', (exitCode, verdict) => {
  expect(judgeStatus('ocf', exitCode, 'not running')).toBe(verdict);
});

it('shows the exit reason, else the last line of standard error, else of output', () => {
  expect(summarizeOutput('out', 'a\nocf-exit-reason:first\nocf-exit-reason: the disk is full \nb\n')).toBe(
    'the disk is full',
  );
  expect(summarizeOutput('out', 'a\nb\n\n')).toBe('b');
  expect(summarizeOutput('one\ntwo\n', '\n')).toBe('two');
  expect(summarizeOutput('', '')).toBeUndefined();
});

it('removes control characters from the output of an agent, and limits its length', () => {
  expect(summarizeOutput('', 'red \u001b[31malert\u0007\n')).toBe('red  [31malert');
  expect(summarizeOutput('', `${'x'.repeat(5000)}\n`)?.length).toBeLessThan(310);
});

it('uses the standard error of an R1 script if its standard output has no status', () => {
  expect(judgeStatus('r1', 0, '', 'ldirectord for a.cf is running with pid: 4711')).toBe('running');
  expect(judgeStatus('r1', 0, 'stopped, not running', 'running as root')).toBe('not-running');
});

it('finds the unit of an init script if that unit is masked', () => {
  const directory = temporaryDirectory();
  symlinkSync('/dev/null', join(directory, 'db.service'));
  for (const name of ['db', 'web']) writeFileSync(join(directory, name), '#!/bin/sh\n. /lib/lsb/init-functions\n');
  expect(maskedUnitOf(join(directory, 'db'), [directory])).toBe('db.service');
  expect(maskedUnitOf(join(directory, 'web'), [directory])).toBeUndefined();
  writeFileSync(join(directory, 'db'), '#!/bin/sh\n# speaks for itself\n');
  expect(maskedUnitOf(join(directory, 'db'), [directory])).toBeUndefined();
});
