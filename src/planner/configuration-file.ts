/** A document as a configuration that can be run. What cannot be read is reported, and never counts as an empty one. */

import { failure, type Result, success } from '../core/base/result.ts';
import type { Cib } from '../core/cib/model.ts';
import { hasCibErrors, validateCib } from '../core/cib/validate.ts';
import { parseCib, printCib } from '../core/cib/xml.ts';
import { readText } from '../core/config/syntax/decode-text.ts';
import { groupsMax } from '../core/node/ownership/report.ts';
import { describe } from '../messages/catalogue.ts';
import { prepareConfiguration } from './prepare-configuration.ts';

export function readDocument(document: Uint8Array | string): Result<Cib> {
  const parsed = parseCib(typeof document === 'string' ? document : readText(document));
  if (!parsed.ok) return parsed;
  const { cib, positions } = parsed.value;
  const findings = validateCib(cib, positions);
  if (!hasCibErrors(findings)) return checkRunnable(cib);
  const errors = findings.filter(({ severity }) => severity === 'error');
  return failure('crm-configuration-invalid', { errors: errors.length, first: describe(errors[0]!).what });
}

/** Tried here, so that what cannot be carried out is refused as a whole, and never reaches the daemons. */
function checkRunnable(cib: Cib): Result<Cib> {
  try {
    const { resources } = prepareConfiguration(cib, '', '', {
      nowS: 0,
      md5: () => '',
      nameCall: (definition) => definition,
    }).configuration;
    // The nodes could not tell each other of more.
    if (resources.length <= groupsMax) return success(cib);
    return failure('crm-configuration-too-many', { resources: resources.length, limit: groupsMax });
  } catch (error) {
    return failure('crm-configuration-invalid', { errors: 1, first: `It cannot be carried out: ${String(error)}.` });
  }
}

/** What the nodes say of themselves and who wrote it last: made anew for each reader. */
const generatedAttributes: ReadonlySet<string> = new Set([
  'have-quorum',
  'dc-uuid',
  'execution-date',
  'cib-last-written',
  'update-origin',
  'update-client',
  'update-user',
]);

/** As it is committed: what somebody decided, one element a line, and nothing of what the nodes report. */
export function committedText(cib: Cib): string {
  const attributes = Object.fromEntries(
    Object.entries(cib.attributes).filter(([name]) => !generatedAttributes.has(name)),
  );
  return printCib({ ...cib, attributes, status: { nodes: [], tickets: cib.status.tickets } });
}
