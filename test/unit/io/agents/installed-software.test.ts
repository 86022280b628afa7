import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { missingProgram } from '../../../../src/io/agents/installed-software.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let root = '';
beforeEach(() => {
  root = temporaryDirectory();
});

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
