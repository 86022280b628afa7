/**
 * The types for expected failures, which Pairbeat returns as values instead of throwing. A `Problem` has a stable code
 * and fields. Its text is in the catalogue (src/messages), so that it reads the same in the log, on the terminal and in
 * JSON.
 */
export interface Problem {
  /** A stable kebab-case code, documented in docs/reference/problems.md. */
  readonly code: string;
  readonly fields: Readonly<Record<string, string | number | boolean>>;
}

export type Result<Value, Failure = Problem> =
  { readonly ok: true; readonly value: Value } | { readonly ok: false; readonly problem: Failure };

export function success<Value>(value: Value): { readonly ok: true; readonly value: Value } {
  return { ok: true, value };
}

export function failure(
  code: string,
  fields: Problem['fields'] = {},
): { readonly ok: false; readonly problem: Problem } {
  return { ok: false, problem: { code, fields } };
}
