/**
 * Validates a CIB before it is committed or used. This is the entry point for the checks in the folder `validation`.
 *
 * It checks the structure against Pacemaker's schema, then IDs and references, and then option names and values. One
 * run returns all independent findings in document order, each with its line, column and element ID. The status section
 * is not validated.
 */
import type { Cib } from './model.ts';
import { type CibFinding, Findings } from './validation/findings.ts';
import { checkReferences } from './validation/references.ts';
import { checkSemantics } from './validation/semantics.ts';
import { checkStructure } from './validation/structure.ts';
import { LineIndex } from './xml/positions.ts';
import { type CibPositions, cibToTree } from './xml.ts';

export type { CibFinding };

/**
 * @param positions - the positions that `parseCib` returned with this CIB. Without them, findings have no line numbers.
 * @param keepsWarnings - warnings count towards the limit on findings, so many of them can hide an error.
 */
export function validateCib(cib: Cib, positions?: CibPositions, keepsWarnings = true): readonly CibFinding[] {
  const root = positions?.root ?? cibToTree(cib);
  const findings = new Findings(
    positions === undefined ? undefined : once(() => new LineIndex(positions.text)),
    keepsWarnings,
  );
  // A bare or new configuration has no version attributes yet. The store adds them.
  const versioned = Object.keys(root.attributes).length > 0;
  const idUsage = checkStructure(root, findings, versioned);
  checkReferences(root, idUsage, findings);
  checkSemantics(root, findings);
  return sortByPosition(findings.list);
}

export function hasCibErrors(findings: readonly CibFinding[]): boolean {
  return findings.some(({ severity }) => severity === 'error');
}

function sortByPosition(findings: readonly CibFinding[]): readonly CibFinding[] {
  return findings.toSorted((left, right) => lineOf(left) - lineOf(right) || (left.column ?? 0) - (right.column ?? 0));
}

/** Returns the line by which a finding is sorted. A finding without a position comes last. */
function lineOf({ line }: CibFinding): number {
  return line ?? Number.MAX_SAFE_INTEGER;
}

function once<Value>(make: () => Value): () => Value {
  let value: Value | undefined;
  return () => {
    value ??= make();
    return value;
  };
}
