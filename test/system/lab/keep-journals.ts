/**
 * Saves a lab test's journals and logs if `PAIRBEAT_LAB_KEEP=DIR` is set, for `pairbeat timeline --journal
 * DIR/node1/journal`.
 */
import { cpSync, existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../../src/demo/lab/host.ts';

export function keepJournals(...hosts: readonly Host[]): void {
  const directory = process.env['PAIRBEAT_LAB_KEEP'];
  if (directory === undefined) return;
  for (const host of hosts) {
    const to = join(directory, host.name);
    mkdirSync(to, { recursive: true });
    const journal = join(host.stateDirectory, 'journal');
    if (existsSync(journal)) cpSync(journal, join(to, 'journal'), { recursive: true });
    cpSync(host.logDirectory, join(to, 'log'), { recursive: true });
  }
}
