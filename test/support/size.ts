/** Lets the CI tier run a part of a long batch. Every other run, also that of a mutant, has the full size. */

/** vitest.config.ts sets this variable for the option `--mode=short`. */
export const shortVariable: string = 'PAIRBEAT_TEST_SHORT';

export function sized<Size>({ ci, full }: { readonly ci: Size; readonly full: Size }): Size {
  return process.env[shortVariable] ? ci : full;
}

/** Returns cases that the CI tier leaves to the rotation. */
export function beyondCi<const Case>(...cases: Case[]): Case[] {
  return sized({ ci: [], full: cases });
}

/** Returns all cases, of which the CI tier runs only the first and then every `n`th. */
export function everyNthInCi<Case>(n: number, cases: readonly Case[]): readonly Case[] {
  return sized({ ci: cases.filter((_case, at) => at % n === 0), full: cases });
}
