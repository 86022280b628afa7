/**
 * Compares a text with its golden file. `UPDATE_GOLDEN=1` rewrites the file, whose difference must then be reviewed.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect } from 'vitest';

export function expectGolden(path: string, text: string): void {
  const { UPDATE_GOLDEN } = process.env;
  if (UPDATE_GOLDEN === '1') {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  if (!existsSync(path)) throw new Error(`${path} is missing; UPDATE_GOLDEN=1 writes it`);
  expect(text, `${path} differs; UPDATE_GOLDEN=1 rewrites it, then look at the difference`).toBe(
    readFileSync(path, 'utf8'),
  );
}
