/** What the administrator has to know of an import; the words are in the catalogue under the same code. */
export interface ImportNote {
  readonly code: string;
  readonly fields: Readonly<Record<string, string | number>>;
}
