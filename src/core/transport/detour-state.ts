/** What the transport keeps while it talks to the peer's own addresses instead of over the links (detour.ts). */
import type { LinkId } from '../base/types.ts';
import { linkId } from '../base/types.ts';

/** What comes and goes on the detour names this as its link. No line of ha.cf makes a link of that name. */
export const detourLink: LinkId = linkId('detour');

export interface Detour {
  /** No configured link carries: everything goes to the peer's addresses as well. */
  active: boolean;
  /** What the node was told last: the peer is heard on the detour alone. */
  isReported: boolean;
  /** The last question that was answered, so that each one is answered once. */
  answered: { readonly uuid: string; readonly generation: number; readonly sequence: number };
}

export function createDetour(): Detour {
  return { active: false, isReported: false, answered: { uuid: '', generation: 0, sequence: 0 } };
}
