/**
 * The interfaces through which the driver (`driver.ts`) reaches the outside world. `running-node.ts` supplies the real ones, and
 * tests supply fakes.
 */
import type { Result } from '../../core/base/result.ts';
import type { EngineEffect, EngineEvent } from '../../core/engine.ts';
import type { CrmQuestion } from '../../core/node/crm-plan.ts';
import type { AttributeValue, ClusterEvent } from '../../core/node/effects.ts';
import type { FailoverRecord } from '../../core/node/milestones.ts';
import type { Message } from '../../core/transport/codec/message.ts';
import type { GuardianIdentity } from '../../core/transport/liveness/guardian-state.ts';
import type { AgentHost } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { Network } from '../../ports/network.ts';
import type { Ping } from '../../ports/ping.ts';

export interface DriverPorts {
  readonly clock: Clock;
  readonly network: Network;
  readonly host: AgentHost;
  readonly ping: Pick<Ping, 'send'>;
  readonly log: Log;
  readonly records: DurableRecords;
  readonly journal: DriverJournal;
  /** First line of /proc/loadavg, for the `ld` field. */
  readonly loadAverage: () => string;
  /** For hooks and other listeners; nothing comes back from there. */
  readonly clusterEvent: (event: ClusterEvent) => void;
  /** An attribute as tools are to see it. */
  readonly attributeChanged?: ((attribute: AttributeValue) => void) | undefined;
  /** The planner of crm mode is asked. */
  readonly ask?: (question: CrmQuestion) => void;
  /** The peer's configuration store says something to the one here. */
  readonly storeMessage?: (message: Message) => void;
  /** A keepalive has gone out: the sign that the whole of this process is at work. */
  readonly keepaliveSent?: () => void;
  /** The silence after which the peer takes over is another one: the guardian counts by it. */
  readonly ownDeadtime: (deadtimeMs: number) => void;
  /** What the guardian has to know to speak for this daemon, once it is gone. */
  readonly guardianVoice: (voice: GuardianIdentity) => void;
  /** The node has left: end the process. */
  readonly exit: (code: number, keepHost: boolean) => void;
  /** An invariant is broken: end the process now and let the guardian act. */
  readonly fault: (error: unknown) => void;
}

/** Small files that decisions wait for. */
export interface DurableRecords {
  savePeerGeneration(node: string, uuid: string, generation: number, life?: string): Promise<Result<void>>;
  save(name: string, content: string): Promise<Result<void>>;
  /** `atLeast`: not below this number, which the peer has named. */
  nextGeneration(atLeast?: number): Promise<Result<number>>;
}

export interface DriverJournal {
  event(nowUs: number, event: EngineEvent): void;
  effect(nowUs: number, effect: EngineEffect): void;
  milestone(record: FailoverRecord): void;
  /** Everything was carried out and nothing is waiting: time for what may take a moment. */
  settled(nowUs: number): void;
}
