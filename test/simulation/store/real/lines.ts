/** The JSON lines that the parent and the node processes of the store's real rounds exchange. */

/** A message as a list of name, value, and `bytes` if the value is base64. */
export type PackedMessage = readonly (readonly string[])[];

export type ParentLine =
  | { readonly what: 'peer'; readonly isMember: boolean; readonly leads: boolean }
  | { readonly what: 'message'; readonly message: PackedMessage }
  /** `bytes` is the amount of padding in the document. */
  | { readonly what: 'commit'; readonly id: number; readonly token: string; readonly bytes: number };

export type ChildLine =
  | { readonly what: 'started'; readonly condition: string; readonly digest: string }
  | { readonly what: 'send'; readonly message: PackedMessage }
  | { readonly what: 'changed'; readonly digest: string }
  | { readonly what: 'problem'; readonly code: string }
  | {
      readonly what: 'answer';
      readonly id: number;
      readonly token: string;
      readonly where: 'both' | 'here' | 'peer';
      readonly digest: string;
    }
  | { readonly what: 'refused'; readonly id: number; readonly token: string; readonly code: string };
