/**
 * Finds the secrets that `pairbeat report` must mask, apart from those of the CIB (`report-cib.ts`). Logs and journals of
 * an older release can contain any of them.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { secretsInValue } from '../../core/base/secret.ts';
import { attributesInEvent } from '../../core/node/attributes/attributes-in-event.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import { nameOfFile } from '../../io/files/attribute-files.ts';
import { openJournal } from '../../io/journal/read.ts';

/** Returns the secrets in the attributes that the daemon has published, or has not committed yet. */
export function secretsInAttributeFiles(runDir: string): readonly string[] {
  const folders = ['known', 'owed'].map((name) => join(runDir, name)).filter((folder) => existsSync(folder));
  const files = folders.flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }));
  return files.flatMap(({ parentPath, name }) => {
    try {
      return secretsInValue(nameOfFile(name), readFileSync(join(parentPath, name), 'utf8').trim());
    } catch {
      // It is a folder, has just been removed, or belongs to root.
      return [];
    }
  });
}

/** Returns the secrets in the transient attributes that an older release has recorded unmasked. */
export async function secretsInJournal(directory: string): Promise<readonly string[]> {
  const opened = await openJournal(directory);
  if (!opened.ok) return [];
  const secrets = new Set<string>();
  for await (const entry of opened.value) {
    if (entry.type !== 'record' || entry.record.kind !== 'event' || entry.record.to !== 'node') continue;
    for (const { name, value } of attributesInEvent(entry.record.event as NodeEvent))
      for (const secret of secretsInValue(name, value)) secrets.add(secret);
  }
  return [...secrets];
}
