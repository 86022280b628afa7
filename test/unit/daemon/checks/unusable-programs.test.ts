/** Tests that a program that exists but cannot be run is reported with the real cause, by the check and at run time. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createHookRunner } from '../../../../src/agent-host/runners/hook-runner.ts';
import { renderFinding } from '../../../../src/core/config/messages/render-finding.ts';
import { parseConfiguration } from '../../../../src/core/config/parse-configuration.ts';
import { callOf } from '../../../../src/daemon/checks/program-call.ts';
import { machineFacts } from '../../../../src/daemon/configuration/machine-facts.ts';
import { initialHostSettings } from '../../../../src/io/agents/host-settings.ts';
import type { HookOutcome } from '../../../../src/ports/agents.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let directory = '';
beforeEach(() => {
  directory = temporaryDirectory();
});

function program(text: string, mode = 0o755): string {
  const file = join(directory, 'program');
  writeFileSync(file, text, { mode });
  return file;
}

function findingsOn(line: string): string {
  const host = { nodeName: 'node1', directory, sha256: () => '', ...machineFacts(directory) };
  const texts = { haCf: 'node node1 node2\n', haresources: 'node1 10.0.0.50\n', pairbeatConf: line };
  const findings = parseConfiguration(texts, host).findings.filter(({ file }) => file === 'pairbeat.conf');
  return findings.map((finding) => renderFinding(finding)).join('\n');
}

const faults = [
  ['#!/bin/sh\r\nexit 0\r\n', 'has Windows line endings'],
  ['#!/bin/no-such-shell\n', 'needs /bin/no-such-shell, which is not installed'],
];

it.each(faults)('warns about the script %j', (text, cause) => {
  expect(findingsOn(`check web ${program(text)}`)).toContain(cause);
  expect(findingsOn(`notify all ${program(text)}`)).toContain(cause);
});

it.each(faults)('names the cause when the script %j does not start', async (text, cause) => {
  const runner = createHookRunner(
    () => initialHostSettings,
    () => {},
  );
  const call = callOf({ file: program(text), args: [] }, 'check web', 60_000);
  const outcome = await new Promise<HookOutcome | undefined>((ended) => runner.submit(call, ended));
  expect(outcome).toMatchObject({ kind: 'unstarted', said: expect.stringContaining(cause) });
});

it('distinguishes a missing program from one that is not executable', () => {
  expect(findingsOn(`check web ${directory}/absent`)).toContain('there is no such executable');
  expect(findingsOn(`check web ${program('#!/bin/sh\n', 0o644)}`)).toContain('it is not an executable file');
});

it('accepts a script that can run', () => {
  expect(findingsOn(`check web ${program('#!/bin/sh\n')}`)).toBe('');
});
