import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createMachineTools } from '../../../../src/io/agents/built-in/machine-tools.ts';

let directory = '';
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'pairbeat-notes-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const noteOf = (instance: string) => createMachineTools({ directory, instance, environment: {} }).note;

const long = `process::/usr/bin/java::-cp::${'/opt/shop/lib/part.jar:'.repeat(12)}`;

it.each([
  ['that differ at the end of a long line', `${long}::Orders`, `${long}::Invoices`],
  ['that differ in a sign only', 'process::/srv/shop/run', 'process::/srv/shop_run'],
])('uses separate state files for two resources %s', (_, one, other) => {
  noteOf(one).write('100.1');
  expect(noteOf(other).read()).toBeUndefined();
  noteOf(other).erase();
  expect(noteOf(one).read()).toBe('100.1');
});
