/**
 * The transport's state for the detour. While no configured heartbeat link works, packets are also sent by unicast to
 * the peer's other addresses, so that a cut cable is not mistaken for a dead peer. liveness/detour.ts has the rules.
 *
 * A generation is the increasing number of one run of a daemon.
 */
import type { LinkId } from '../base/types.ts';
import { linkId } from '../base/types.ts';

/** The link name of packets on the detour. No line of ha.cf can produce this name. */
export const detourLink: LinkId = linkId('detour');

export interface Detour {
  /** No configured link works, so everything is also sent to the peer's addresses. */
  active: boolean;
  /** The rest of the daemon was last told that the peer is heard only on the detour. */
  isReported: boolean;
  /**
   * A keepalive on the detour requests one in reply. This identifies the last request that was answered, so that none
   * is answered twice.
   */
  answered: { readonly uuid: string; readonly generation: number; readonly sequence: number };
}

export function createDetour(): Detour {
  return { active: false, isReported: false, answered: { uuid: '', generation: 0, sequence: 0 } };
}
