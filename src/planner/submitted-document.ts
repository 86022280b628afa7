/**
 * Decides whether a submitted CIB may replace the stored one. The cheap checks come first: its size, then the user's
 * rights, then the limits on its expansion. Only a document that has passed them is validated and evaluated.
 */
import { failure, type Result, success } from '../core/base/result.ts';
import { checkLimits, clusterLimits, parseLimitedCib } from '../core/cib/limits/limits.ts';
import type { Cib } from '../core/cib/model.ts';
import { documentBytesMax } from '../core/cib/store/parts.ts';
import { countElements } from '../core/cib/xml/read.ts';
import { parseCib, printCib } from '../core/cib/xml.ts';
import { readText } from '../core/config/syntax/decode-text.ts';
import { withNodes } from './cib-nodes.ts';
import { checkDocument, type ParsedDocument } from './configuration-file.ts';
import { checkOperatorChange } from './operator-change.ts';
import { operatorView } from './operator-view.ts';

/** By how many elements a document, with its status section, may exceed the stored one. */
export const addedElementsMax = { root: 300_000, operator: 50_000 } as const;

export function readFromRoot(text: string, storedText: string): Result<Cib> {
  const parsed = parseWithin(text, storedText, addedElementsMax.root);
  return parsed.ok ? checkAgainst(parsed.value, () => storedText) : parsed;
}

/** Returns the submitted CIB with its masked passwords restored. */
export function readFromOperator(text: string, storedText: string, nodes: readonly string[]): Result<Cib> {
  const parsed = parseWithin(text, storedText, addedElementsMax.operator);
  if (!parsed.ok) return parsed;
  const stored = parseCib(storedText);
  if (!stored.ok) return failure('cib-root-needed');
  const current = withNodes(stored.value.cib, nodes);
  const restored = checkOperatorChange(current, parsed.value.cib);
  if (restored === undefined) return failure('cib-root-needed');
  // The masked documents are judged, because a refusal must not reveal the length of a secret.
  const checked = checkAgainst(parsed.value, () => printCib(operatorView(current)), 0);
  return checked.ok ? success(restored) : checked;
}

/** Reads a cib.xml that root has put into the store. The first one may be a backup of an earlier release. */
export function readPlacedFile(bytes: Uint8Array, active: Uint8Array | undefined): Result<Cib> {
  if (active !== undefined) return readFromRoot(readText(bytes), readText(active));
  const parsed = parseLimitedCib(readText(bytes));
  return parsed.ok ? checkDocument(parsed.value) : parsed;
}

function parseWithin(text: string, storedText: string, addedMax: number): ReturnType<typeof parseCib> {
  // The store checks the exact size, but only after all the work.
  const bytes = Buffer.byteLength(text.slice(0, text.lastIndexOf('</configuration>')));
  if (bytes > documentBytesMax) return failure('configuration-too-large', { bytes, limit: documentBytesMax });
  const limit = countElements(storedText) + addedMax;
  if (countElements(text, limit) > limit) return failure('cib-over-limit', { measure: 'added', limit: addedMax });
  return parseCib(text);
}

/** A fault that the stored document has too does not stand in the way of a repair. */
function checkAgainst(submitted: ParsedDocument, storedText: () => string, leeway?: number): Result<Cib> {
  const readStored = (): ParsedDocument | undefined => {
    const parsed = parseCib(storedText());
    return parsed.ok ? parsed.value : undefined;
  };
  const limited = checkLimits(submitted.positions.root, clusterLimits, () => readStored()?.positions.root, leeway);
  if (!limited.ok) return limited;
  const checked = checkDocument(submitted, true);
  const stored = checked.ok ? undefined : readStored();
  if (checked.ok || stored === undefined) return checked;
  const before = checkDocument(stored, true);
  return !before.ok && before.problem.code === checked.problem.code ? checkDocument(submitted) : checked;
}
