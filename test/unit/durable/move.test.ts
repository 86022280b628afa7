import { existsSync, lstatSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { moveAside } from '../../../src/durable/move.ts';

vi.mock('../../../src/durable/files.ts', async (original) => {
  const real = await original<typeof import('../../../src/durable/files.ts')>();
  const renameDurably = (from: string, to: string) => {
    if (lstatSync(from).isDirectory()) throw Object.assign(new Error('cross-device link'), { code: 'EXDEV' });
    real.renameDurably(from, to);
  };
  return { ...real, renameDurably };
});

it.each([false, true])('moves a folder that cannot be renamed (after an interruption: %s)', (wasInterrupted) => {
  const root = mkdtempSync(join(tmpdir(), 'aside-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, 'old/conf'), { recursive: true });
  writeFileSync(join(root, 'old/conf/key'), 'secret', { mode: 0o600 });
  if (wasInterrupted) mkdirSync(join(root, 'kept/conf'), { recursive: true });
  moveAside(join(root, 'old'), join(root, 'kept'));
  const key = join(root, 'kept/conf/key');
  expect([existsSync(join(root, 'old')), readFileSync(key, 'utf8'), lstatSync(key).mode & 0o777]).toEqual([
    false,
    'secret',
    0o600,
  ]);
});
