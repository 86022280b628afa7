/** Returns whether a test belongs to a source file, as `workflow.test.ts` and `workflow-edges.test.ts` do to `workflow.ts`. */
export const isNamedAfter = (test: string, source: string): boolean =>
  test.startsWith(`test/unit/${source.slice('src/'.length, -'.ts'.length)}`);
