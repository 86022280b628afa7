/** Describes the state of a DRBD device as a replication report. */
import type { ReplicationReport } from '../replication/report.ts';
import { type DrbdState, isConnected, isDiskless, isInSync, isPrimary } from './drbd-state.ts';

/** The commands of `pairbeat volume` do not work on a DRBD resource that has another agent. */
export type DrbdOwner = { readonly volume: string; readonly hasDiverged: boolean } | undefined;

function stateOf(drbd: DrbdState, owner: DrbdOwner): Omit<ReplicationReport, 'role'> {
  const words = `DRBD is ${drbd.connection}, ${drbd.disk}/${drbd.peerDisk}.`;
  const advise = (command: string, condition: string): string =>
    owner === undefined ? '' : ` ${condition}, run "pairbeat volume ${command} ${owner.volume}" there.`;
  if (isInSync(drbd)) return { state: drbd.protocol === 'C' ? 'synchronous' : 'asynchronous' };
  if (isDiskless(drbd.disk)) {
    const detail = `Its disk has failed or is missing; see "journalctl -k". ${words}`;
    return { state: 'failed', detail: detail + advise('replace-disk', 'When it has a new disk') };
  }
  if (isConnected(drbd) && isDiskless(drbd.peerDisk))
    return { state: 'disconnected', detail: `The peer has no working disk. ${words}` };
  if (isConnected(drbd)) {
    const { outOfSyncBytes: lagBytes, syncedPercent: progressPercent = 0 } = drbd;
    return { state: 'catching-up', lagBytes, progressPercent, detail: words };
  }
  if (owner?.hasDiverged && !isPrimary(drbd)) {
    const detail = `Both copies have writes that the other lacks, and neither is overwritten. ${words}`;
    // A copy is outdated once the peer serves.
    const isOpen = drbd.disk === 'UpToDate';
    const advice = advise(isOpen ? 'promote' : 'discard', `To ${isOpen ? 'serve' : 'give up'} the copy on this node`);
    return { state: 'failed', detail: detail + advice };
  }
  if (drbd.disk === 'UpToDate') return { state: 'disconnected', detail: `${words} Check the replication link.` };
  const detail = `Its copy may lack writes, and is not promoted before it has connected to the peer's. ${words}`;
  const force = drbd.disk === 'Inconsistent' ? '' : advise('promote', "If the peer's copy is lost for good");
  return { state: 'waiting', detail: detail + force };
}

export const drbdReport = (drbd: DrbdState, owner: DrbdOwner): ReplicationReport => ({
  ...stateOf(drbd, owner),
  role: isPrimary(drbd) ? 'primary' : 'replica',
});
