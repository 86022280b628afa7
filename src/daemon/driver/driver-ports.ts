/**
 * The interfaces through which the driver (`driver.ts`) reaches the outside world. `node-components.ts` supplies the real
 * ones, and tests supply fakes.
 *
 * The driver is the daemon's main loop: it feeds events to the pure core, and executes the effects that the core
 * returns. The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian
 * stops the resources if the daemon dies or hangs. The planner is the process in crm mode that stores the CIB and runs
 * the scheduler. A generation is the increasing number of one run of a daemon.
 */

import type { Result } from '../../core/base/result.ts';
import type { EngineEffect, EngineEvent } from '../../core/engine.ts';
import type { CrmQuestion } from '../../core/node/crm-plan.ts';
import type { AttributeValue, ClusterEvent, NodeEffect } from '../../core/node/effects.ts';
import type { FailoverRecord } from '../../core/node/milestones.ts';
import type { Message } from '../../core/transport/codec/message.ts';
import type { GuardianIdentity } from '../../core/transport/liveness/guardian-state.ts';
import type { AgentHost } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { Network } from '../../ports/network.ts';
import type { Ping } from '../../ports/ping.ts';
import type { Witness } from '../../ports/witness.ts';

export interface DriverPorts {
  readonly clock: Clock;
  readonly network: Network;
  readonly host: AgentHost;
  /** Sends ICMP echo requests to the ping nodes of ha.cf. */
  readonly ping: Pick<Ping, 'send'>;
  /** Needed only in a pair with a witness. */
  readonly witness?: Pick<Witness, 'ask'>;
  readonly log: Log;
  readonly records: DurableRecords;
  readonly journal: DriverJournal;
  /** Returns the first line of /proc/loadavg, for the `ld` field of keepalives. */
  readonly loadAverage: () => string;
  /** Passes a cluster event, such as a change of a node's status, to the hooks in rc.d and other listeners. */
  readonly clusterEvent: (event: ClusterEvent) => void;
  /** Gets the same events without deferral, so that the answer to `hb_setweight` can wait for its write. */
  readonly clusterEventAtOnce?: (event: ClusterEvent) => void;
  /** Reports a changed node attribute, for scripts and alerts. */
  readonly attributeChanged?: ((attribute: AttributeValue) => void) | undefined;
  /** Runs a fence agent on behalf of this node itself, for storage fencing. */
  readonly unfence?: (effect: Extract<NodeEffect, { type: 'unfence' }>) => void;
  /** Crm mode: requests a plan from the planner. */
  readonly ask?: (question: CrmQuestion) => void;
  /** Delivers a message that bypasses the node machine. */
  readonly peerMessage?: (message: Message) => void;
  /** Called after each keepalive, which shows that the daemon is working. */
  readonly keepaliveSent?: () => void;
  /**
   * Reports a change of the deadtime that the peer applies to this node. The guardian must stop the resources before
   * that time has passed, because the peer may then start them.
   */
  readonly ownDeadtime: (deadtimeMs: number) => void;
  /** Passes on the data that the guardian needs to send reports to the peer after this daemon has died. */
  readonly guardianIdentity: (identity: GuardianIdentity) => void;
  /**
   * Ends the process after the node has left the cluster. With `keepHost`, the agent host stays for the next daemon.
   */
  readonly exit: (code: number, keepHost: boolean) => void;
  /** Ends the process at once after a broken invariant. The guardian then releases the resources. */
  readonly fault: (error: unknown) => void;
}

/** Writes the small files in the state directory that the core waits for. */
export interface DurableRecords {
  /**
   * Stores the peer's newest generation, so that replayed packets of its earlier runs are rejected after a restart too.
   */
  savePeerGeneration(node: string, uuid: string, generation: number, incarnationId?: string): Promise<Result<void>>;
  /** Keeps those generations for the later daemons of this boot, without the disk. Returns whether that has worked. */
  notePeers?(): boolean;
  /** Replaces the named record, such as the list of failed stops, and resolves when it is on disk. */
  save(name: string, content: string): Promise<Result<void>>;
  /**
   * Stores and returns a new generation for this node. It is not below `atLeast`, which is based on what the peer has
   * seen.
   */
  nextGeneration(atLeast?: number): Promise<Result<number>>;
}

/** Sees the events that enter the core and the effects that leave it, for the journal file and for alerts. */
export interface DriverJournal {
  event(nowUs: number, event: EngineEvent): void;
  effect(nowUs: number, effect: EngineEffect): void;
  /** Records a point of a failover, for its timeline. */
  milestone(record: FailoverRecord): void;
  /** Called when all effects have been executed and no event is waiting, so that slower work can be done. */
  settled(nowUs: number): void;
}
