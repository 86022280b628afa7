/**
 * The lasting standby of haresources mode: each node stores its own, and shows it in its report. haresources/standby.ts
 * has the rules. Crm mode keeps the standby in the CIB instead.
 */
import type { NodeState } from './state.ts';

export const standbyFile = 'standby.json';

export const isInStandby = (state: NodeState): boolean => state.standby === true;

/** For an absent peer, this is what it last reported. */
export const isPeerInStandby = ({ peer }: NodeState): boolean => peer.report?.standby === true;

/** Writes the file if it is out of date. This runs at the end of a step, and nothing waits for the disk. */
export function recordStandby(state: NodeState): void {
  const standby = isInStandby(state);
  if (standby === (state.persisted.standby ?? false)) return;
  state.persisted.standby = standby;
  const content = JSON.stringify({ standby });
  state.effects.push({ type: 'persist', recordId: state.nextRecordId++, name: standbyFile, content });
}
