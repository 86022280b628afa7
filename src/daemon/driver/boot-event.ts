/**
 * Builds the `boot` event, which the driver feeds to the node machine as its first event. It carries everything that a
 * starting daemon knows about the past: the agent host's greeting, which lists the resources that already run, and the
 * records of earlier daemons.
 *
 * The node machine is the daemon's pure state machine for membership, fencing and resources. The agent host is the
 * separate process that runs resource agents and outlives the daemon. A generation is the increasing number of one run
 * of a daemon (an incarnation).
 */
import type { LeaseRecord } from '../../core/lease/record.ts';
import type { NetworkReachability } from '../../core/network/reachability.ts';
import type { AttributeChange } from '../../core/node/attributes/attributes-state.ts';
import type { OwnFailure } from '../../core/node/crm/crm-state.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import type { FenceProof } from '../../core/node/evidence.ts';
import type { FencingRule } from '../../core/node/fencing/fencing-report.ts';
import type { Departure, PeerContact, Predecessor } from '../../core/node/fencing/predecessor-state.ts';
import type { UnmanagedGroup } from '../../core/node/groups/command-types.ts';
import type { UnmanagedAtPeer } from '../../core/node/ownership/report-state.ts';
import type { HostHello } from '../../ports/agents.ts';

/** The records that earlier daemons left. A group is a line of haresources, or one resource in crm mode. */
export interface PersistedState {
  /** True if no daemon has run with this state directory before. */
  readonly firstStart?: boolean;
  /** The peers whose packets have ever been accepted, the current one last. */
  readonly persistedPeers?: readonly { readonly generation: number }[];
  /** The groups whose stop has failed on this node since the machine booted. */
  readonly stickyStopFailures: readonly string[];
  /** The groups that this node took over from a silent peer without fencing it, since the machine booted. */
  readonly takenUnfenced: readonly string[];
  /** The groups of a split brain that no operator has acknowledged. */
  readonly splitGroups: readonly string[];
  /** The groups that wait for their failback. */
  readonly awaitingFailback?: readonly string[];
  readonly standby?: true;
  /** The groups whose stop failed on the peer, and which may therefore still run there. */
  readonly stopFailedAtPeer: readonly string[];
  /** The groups that an operator has set unmanaged on this node. `unmanagedAtPeer` has those of the peer. */
  readonly unmanaged: readonly UnmanagedGroup[];
  readonly unmanagedAtPeer?: UnmanagedAtPeer;
  /** Crm mode: the resource failures and fail counts of this node. */
  readonly crmFailures?: readonly OwnFailure[];
  /** The confirmation, by a fence device or an administrator, that the peer is off. It permits starting its groups. */
  readonly fencedPeer: FenceProof | undefined;
  /**
   * Whether a takeover requires fencing, and which fence devices are distrusted because they reported a running peer as
   * off.
   */
  readonly fencingRule: FencingRule | undefined;
  /** Whether the previous daemon knew the peer's state, or had lost the peer and had not fenced it yet. */
  readonly peerContact?: PeerContact | undefined;
  readonly departure?: Departure | undefined;
  /** What the nodes of a pair with a witness have promised each other. */
  readonly leaseRecord?: LeaseRecord | undefined;
  /** How the previous daemon ended: by a crash, a stop or a restart. */
  readonly predecessor?: Predecessor | undefined;
  /** The transient node attributes that an earlier daemon of this boot left. */
  readonly attributes?: readonly AttributeChange[];
}

export interface BootInputs {
  readonly nowUs: number;
  readonly generation: number;
  readonly hello: HostHello;
  readonly persisted: PersistedState;
  /** Which devices of the links and resources are usable. Undefined if the kernel's network state cannot be read. */
  readonly network: NetworkReachability | undefined;
}

export function bootEvent({ nowUs, generation, hello, persisted, network }: BootInputs): NodeEvent {
  const { stickyStopFailures, takenUnfenced, splitGroups, stopFailedAtPeer, unmanaged, fencedPeer } = persisted;
  return {
    type: 'boot',
    nowUs,
    generation,
    hello,
    firstStart: persisted.firstStart === true,
    peerNeverHeard: persisted.persistedPeers?.length === 0,
    storedPeerGeneration: persisted.persistedPeers?.at(-1)?.generation ?? 0,
    stickyStopFailures,
    takenUnfenced,
    splitGroups,
    stopFailedAtPeer,
    unmanaged,
    ...(persisted.unmanagedAtPeer === undefined ? {} : { unmanagedAtPeer: persisted.unmanagedAtPeer }),
    ...(persisted.awaitingFailback === undefined ? {} : { awaitingFailback: persisted.awaitingFailback }),
    ...(persisted.standby && { standby: true }),
    ...(persisted.crmFailures === undefined ? {} : { crmFailures: persisted.crmFailures }),
    ...(fencedPeer === undefined ? {} : { fencedPeer }),
    ...(persisted.fencingRule === undefined ? {} : { fencingRule: persisted.fencingRule }),
    ...(persisted.peerContact === undefined ? {} : { peerContact: persisted.peerContact }),
    ...(persisted.departure && { departure: persisted.departure }),
    ...(persisted.leaseRecord === undefined ? {} : { leaseRecord: persisted.leaseRecord }),
    ...(persisted.predecessor === undefined ? {} : { predecessor: persisted.predecessor }),
    ...(persisted.attributes === undefined || persisted.attributes.length === 0
      ? {}
      : { attributes: persisted.attributes }),
    ...(network === undefined ? {} : { network }),
  };
}
