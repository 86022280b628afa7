/** Describes the state of a DRBD device as a replication report, and its held writes as a finding. */
import type { Finding } from '../findings/report.ts';
import type { Sickness } from '../health/report.ts';
import type { ReplicationReport } from '../replication/report.ts';
import { type DrbdState, isConnected, isDiskless, isInSync, isPrimary } from './drbd-state.ts';
import { hasStalledDisk, type PeerWait } from './rules.ts';

/** The commands of `pairbeat volume` do not work on a DRBD resource that has another agent. */
export type DrbdOwner =
  | {
      readonly volume: string;
      readonly hasDiverged: boolean;
      /** The marker `unattached`. */
      readonly attachFailure?: string | undefined;
    }
  | undefined;

export interface DrbdPeer {
  readonly name: string;
  readonly isUp: boolean;
  /** It is online, and its agent offers its copy for promotion. */
  readonly hasCurrentCopy?: boolean;
  /** It is online, and in standby. */
  readonly isInStandby?: boolean;
  readonly sickness?: Sickness | undefined;
}

/** A failover of the peer holds the writes for about this long, and is no outage of its own. */
const outageMs = 8000;

/** Only the kernel's log shows whether a disk is broken, so each advice to replace it has a condition. */
function withoutDisk(owner: DrbdOwner): string {
  const replace = `run "pairbeat volume replace-disk ${owner?.volume}" there.`;
  const failure = owner?.attachFailure;
  if (failure === '')
    return `Its disk was not found. It is attached when it appears. If it is lost for good, ${replace}`;
  if (failure !== undefined) return `Its disk is there, but DRBD cannot attach it: ${failure}`;
  const cause = 'DRBD has detached its disk, and "journalctl -k" shows why.';
  const again = 'If the disk works, run "pairbeat standby" and "pairbeat online" there.';
  return owner === undefined ? cause : `${cause} ${again} If it is broken, ${replace}`;
}

function stateOf(drbd: DrbdState, owner: DrbdOwner, peer: DrbdPeer): Omit<ReplicationReport, 'role'> {
  const words = `DRBD is ${drbd.connection}, ${drbd.disk}/${drbd.peerDisk}.`;
  const advise = (command: string, condition: string): string =>
    owner === undefined ? '' : ` ${condition}, run "pairbeat volume ${command} ${owner.volume}" there.`;
  if (isInSync(drbd)) return { state: drbd.protocol === 'C' ? 'synchronous' : 'asynchronous' };
  if (isDiskless(drbd.disk)) return { state: 'failed', detail: withoutDisk(owner) };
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
  if (drbd.disk === 'UpToDate') {
    const cause = peer.sickness ? `On ${peer.name}, ${peer.sickness.cause}.` : 'Check the replication link.';
    return { state: 'disconnected', detail: `${words} ${cause}` };
  }
  const detail = `Its copy may lack writes, and is not promoted before it has connected to the peer's. ${words}`;
  const online = ` The other copy is stopped, because ${peer.name} is in standby. Run "pairbeat online ${peer.name}".`;
  if (peer.isInStandby) return { state: 'waiting', detail: detail + online };
  const force =
    drbd.disk === 'Inconsistent' || peer.hasCurrentCopy ? '' : advise('promote', "If the peer's copy is lost for good");
  return { state: 'waiting', detail: detail + force };
}

export const drbdReport = (drbd: DrbdState, owner: DrbdOwner, peer: DrbdPeer): ReplicationReport => ({
  ...stateOf(drbd, owner, peer),
  role: isPrimary(drbd) ? 'primary' : 'replica',
});

function causeOfWait(drbd: DrbdState, { name, isUp, sickness }: DrbdPeer): string {
  if (!isUp)
    return `${name} is lost, and is not known to be off. If you have made sure that it is off, run "pairbeat confirm-off ${name}"`;
  if (sickness !== undefined && (hasStalledDisk(sickness) || !isConnected(drbd)))
    return `on ${name}, ${sickness.cause}`;
  if (!isConnected(drbd))
    return `DRBD has lost ${name}, and its fence handler has not let it continue alone. "journalctl -k" shows why`;
  return drbd.isSuspended
    ? 'DRBD is suspended. "journalctl -k" shows why, and "drbdadm resume-io" ends a suspension by hand'
    : `${name} does not acknowledge them. Check its disk and the replication link`;
}

export const damage: Finding = {
  level: 'outage',
  text: 'The file system accepts no writes, because ext4 has met errors again. Both copies have the damage, so the volume stays on this node. Stop its services and run e2fsck here, as "Check its file system" in docs/configure/volume.md describes.',
};

/** A private attribute that is set beside the finding of `heldWrites`, whose text may change. */
export const heldAttribute = (instance: string): string => `pairbeat-held-${instance}`;

export const heldWrites = (wait: PeerWait | undefined, peer: DrbdPeer, nowMs: number): Finding[] =>
  wait === undefined || nowMs - wait.sinceMs < outageMs
    ? []
    : [{ level: 'outage', text: `All writes are held, because ${causeOfWait(wait.state, peer)}.` }];
