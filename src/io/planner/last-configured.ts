/**
 * Keeps the planner's latest configuration (resources, agent parameters, fencing and alerts) in a file, for a daemon
 * that restarts while resources are running. That daemon must send a keepalive before the guardian's deadline, so it
 * cannot wait for a new planner. The planner writes the file and the daemon reads it. It is in the run directory, so it
 * does not survive a reboot, and only root can read it, because it contains passwords.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. The guardian is the part of the
 * agent host (the process that runs resource agents) that stops the resources if the daemon dies or hangs. Its deadline
 * is shortly before the deadtime expires.
 */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { JSONSchema } from 'json-schema-to-ts';
import { createTranslation, translatingParser } from '../../core/base/format-names.ts';
import { jsonValidator } from '../../core/base/json.ts';
import type { Configured } from '../../ports/planner.ts';
import { plainTextOf, replacePlainFile } from '../files/plain-file.ts';
import { configuredNames } from './message-names.ts';
import { configuredSchema } from './message-schemas.ts';

const fileName = 'crm-configured.json';
/** Increase this if the meaning of a field changes. A new optional field needs no new format. */
const format = 1;
const bytesMax = 64 << 20;

const validateSaved = jsonValidator<JSONSchema, { readonly configured: Configured }>({
  type: 'object',
  properties: { format: { const: format }, configured: configuredSchema },
  required: ['format', 'configured'],
});

/** Some properties have other names in the file than in the code, so that all releases can read it. */
const savedNames = createTranslation({ fields: { configured: configuredNames } });
const parseSaved = translatingParser(savedNames, validateSaved);

export function saveLastConfigured(runDir: string, configured: Configured): void {
  const file = join(runDir, fileName);
  try {
    replacePlainFile(file, `${JSON.stringify(savedNames.encode({ format, configured }))}\n`, 0o600);
  } catch (error) {
    // With an outdated file, the next daemon would take the resources added since for deleted ones, and stop them.
    // Without a file, it stops nothing.
    rmSync(file, { force: true });
    throw error;
  }
}

/** Returns the saved configuration, or undefined if there is none that this version can read. */
export function lastConfigured(runDir: string): Configured | undefined {
  const saved = parseSaved(plainTextOf(join(runDir, fileName), bytesMax));
  return saved.ok ? saved.value.configured : undefined;
}
