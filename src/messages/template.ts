/**
 * Defines the shape of an entry in the message catalogue (`catalogue.ts`). Each text is a template: `{field}` is
 * replaced by a field of the problem, and a part in square brackets is omitted if one of its fields is missing.
 */
export interface MessageTemplate {
  /** What happened, as a full sentence. */
  readonly what: string;
  /** The consequence for the user. It is omitted if it is obvious. */
  readonly meaning?: string;
  /** The action that the administrator should take. It is omitted if no action is needed. */
  readonly advice?: string;
  /** The commands to which the advice refers. They are printed one to a line, so that they can be copied. */
  readonly commands?: readonly string[];
  /** Replaces `what` if the field `group` names the Promoted role of an instance. `{group}` is then the instance. */
  readonly whatOfRole?: string;
  /** Display texts for fields with enumerated values, by field name and then by value. */
  readonly values?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export type MessageTable = Readonly<Record<string, MessageTemplate>>;
