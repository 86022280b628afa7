/** Removes the quotation marks, invisible characters and outer spaces of a pasted word. */
export const unquoted = (typed: string): string =>
  typed.replace(/\p{Cf}/gu, '').replace(/^[\s"'‘’“”„«»]+|(?<![\s"'‘’“”„«»])[\s"'‘’“”„«»]+$/g, '');
