/**
 * What the planner told last, for a daemon that starts while resources run here: their guardian waits for a keepalive, and that must
 * not wait for a planner. It lies in the run directory, so it lasts no longer than what runs. With passwords.
 */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { JSONSchema } from 'json-schema-to-ts';
import { jsonParser } from '../../core/base/json.ts';
import type { Configured } from '../../ports/planner.ts';
import { readPlainFile, replacePlainFile } from '../files/plain-file.ts';
import { configuredSchema } from './message-schemas.ts';

const fileName = 'crm-configured.json';
/** Another one for another meaning of what is in it: additions that may be absent need none. */
const format = 1;
const bytesMax = 64 << 20;

const parseSaved = jsonParser<JSONSchema, { readonly configured: Configured }>({
  type: 'object',
  properties: { format: { const: format }, configured: configuredSchema },
  required: ['format', 'configured'],
});

export function saveLastConfigured(runDir: string, configured: Configured): void {
  const file = join(runDir, fileName);
  try {
    replacePlainFile(file, `${JSON.stringify({ format, configured })}\n`, 0o600);
  } catch (error) {
    // By an earlier one the next daemon would stop what has come since; without any it stops nothing.
    rmSync(file, { force: true });
    throw error;
  }
}

/** `undefined`: there is none that this version can read. */
export function lastConfigured(runDir: string): Configured | undefined {
  try {
    const text = readPlainFile(join(runDir, fileName), bytesMax)?.toString() ?? 'null';
    const saved = parseSaved(text);
    return saved.ok ? saved.value.configured : undefined;
  } catch {
    return undefined;
  }
}
