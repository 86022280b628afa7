/**
 * The type of the notes that `pairbeat import` prints after it has converted a haresources configuration to a CIB.
 *
 * A note describes something that could not be converted, or that behaves differently in crm mode. `code` selects its
 * text in src/messages, and `fields` fills in the text's placeholders.
 */
export interface ImportNote {
  readonly code: string;
  readonly fields: Readonly<Record<string, string | number>>;
}
