import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { missingProgram } from '../../../../src/io/agents/installed-software.ts';

let root = '';
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'pairbeat-installed-'));
});
afterEach(() => rmSync(root, { recursive: true }));

it('names the program that an installed agent lacks', () => {
  const agents = join(root, 'resource.d', 'heartbeat');
  mkdirSync(agents, { recursive: true });
  const missing = (type: string) => missingProgram(root, type, [root]);
  expect(missing('LVM'), 'no agent').toBeUndefined();
  for (const type of ['LVM', 'Dummy']) writeFileSync(join(agents, type), '', { mode: 0o755 });
  expect(missing('LVM')).toBe('vgs');
  expect(missing('Dummy'), 'needs none').toBeUndefined();
  writeFileSync(join(root, 'vgs'), '');
  expect(missing('LVM')).toBeUndefined();
});
