/**
 * Converts between CIB documents and configurations that the planner can run. Every commit and every file from disk
 * passes `checkDocument`, which validates it. An unreadable document is reported as a problem, and is never
 * treated as an empty configuration, which would stop all resources.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler.
 */

import { failure, type Result, success } from '../core/base/result.ts';
import type { Cib } from '../core/cib/model.ts';
import { hasCibErrors, validateCib } from '../core/cib/validate.ts';
import { type CibPositions, parseCib, printCib } from '../core/cib/xml.ts';
import { readText } from '../core/config/syntax/decode-text.ts';
import { groupsMax } from '../core/node/ownership/report.ts';
import { resourceSettingsMax } from '../io/agent-host/host-messages.ts';
import { describe } from '../messages/catalogue.ts';
import { prepareConfiguration } from './prepare-configuration.ts';

export function readDocument(document: Uint8Array | string): Result<Cib> {
  // `readText` decodes a file, removes its byte-order mark and converts the line endings of classic Mac OS.
  const parsed = parseCib(typeof document === 'string' ? document : readText(document));
  return parsed.ok ? checkDocument(parsed.value) : parsed;
}

export interface ParsedDocument {
  readonly cib: Cib;
  readonly positions: CibPositions;
}

/** @param isStrict - adds the checks that a document of an earlier release may fail. */
export function checkDocument({ cib, positions }: ParsedDocument, isStrict = false): Result<Cib> {
  const findings = validateCib(cib, positions, !isStrict);
  if (!hasCibErrors(findings)) return checkRunnable(cib, isStrict);
  const errors = findings.filter(({ severity }) => severity === 'error');
  return failure('crm-configuration-invalid', { errors: errors.length, first: describe(errors[0]!).what });
}

/**
 * Prepares the configuration once, so that one that cannot be run is rejected as a whole and never reaches the daemons.
 */
function checkRunnable(cib: Cib, isStrict: boolean): Result<Cib> {
  try {
    // This is a dry run, so the digest, the node name and the hash functions are placeholders.
    const { configuration, calls } = prepareConfiguration(cib, '', '', {
      nowS: 0,
      md5: () => '',
      nameCall: (definition) => definition,
    });
    const { resources, stopOrder } = configuration;
    if (isStrict && JSON.stringify([Object.values(calls), stopOrder]).length > resourceSettingsMax)
      return failure('cib-over-limit', { measure: 'settings', limit: resourceSettingsMax });
    // A node lists all its resources in every keepalive, which has no room for more.
    if (resources.length <= groupsMax) return success(cib);
    return failure('crm-configuration-too-many', { resources: resources.length, limit: groupsMax });
  } catch (error) {
    return failure('crm-configuration-invalid', {
      errors: 1,
      first: `The configuration cannot be applied: ${String(error)}.`,
    });
  }
}

/** Attributes of `<cib>` that are generated for each reader, and never stored. */
const generatedAttributes: ReadonlySet<string> = new Set([
  'have-quorum',
  'dc-uuid',
  'execution-date',
  'cib-last-written',
  'update-origin',
  'update-client',
  'update-user',
]);

/** Returns the text to store: the configuration and the tickets, one element a line, without the nodes' status. */
export function committedText(cib: Cib): string {
  const attributes = Object.fromEntries(
    Object.entries(cib.attributes).filter(([name]) => !generatedAttributes.has(name)),
  );
  return printCib({ ...cib, attributes, status: { nodes: [], tickets: cib.status.tickets } });
}
