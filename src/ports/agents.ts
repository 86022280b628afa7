/**
 * The agent host seen from the daemon. The host is a process of its own that runs agents, keeps what it started
 * (the inventory) and outlives the daemon as its guardian (docs/internals/architecture.md, "Stalls and crashes").
 */

import type { GroupKey, Microseconds, NodeName } from '../core/base/types.ts';
import type {
  Authentication,
  LinkConfiguration,
  ResourceConfiguration,
  RespawnConfiguration,
} from '../core/config/configuration.ts';
import type { FenceDevice } from '../core/config/fencing/fence-device.ts';
import type { StopOrderTable } from '../core/config/resources/stop-order.ts';
import type { WatchdogView } from '../core/config/runtime/watchdog.ts';
import type {
  AddressConflict,
  GroupRenamed,
  HostHello,
  InventoryEntry,
  Operation,
  OperationResult,
} from '../core/node/agents.ts';
import type { FenceAction, FenceOutcome, FencePower } from '../core/node/fencing/settings.ts';
import type { ServiceView } from '../core/node/helpers/helper.ts';
import type { GuardianIdentity } from '../core/transport/liveness/guardian-state.ts';
import type { AgentCall } from './planner.ts';

export type {
  AddressConflict,
  AgentAction,
  GroupRenamed,
  HostHello,
  InventoryEntry,
  Operation,
  OperationOutcome,
  OperationResult,
} from '../core/node/agents.ts';

export interface GuardianSettings {
  readonly deadtimeMs: number;
  /** Acts when `lastBeat + deadtime - margin` passes. */
  readonly marginMs: number;
  readonly realtime: boolean;
  readonly realtimePriority: number;
}

/** With which the guardian speaks for the daemon when that is gone. The keys are in it: it goes to the host and nowhere else. */
export interface GuardianCredentials extends GuardianIdentity {
  readonly authentication: Authentication;
  readonly links: readonly LinkConfiguration[];
  /** Addresses of the ping nodes; a daemon of an older version does not say them. */
  readonly pings?: readonly string[];
}

/** What a reload may change of an agent host that runs. */
export interface HostChanges {
  readonly guardianSettings?: GuardianSettings;
  /** Variables for agents, all of them. */
  readonly environment?: Readonly<Record<string, string>>;
  readonly conflictCheck?: boolean;
  readonly stopTimeoutMs?: number;
  /** All of them, with their parameters. */
  readonly fenceDevices?: readonly FenceDevice[];
  /** What resources of a CIB are called with, by name. */
  readonly calls?: Readonly<Record<string, AgentCall>>;
  /** Crm mode: how things are let go of when the daemon is gone. */
  readonly lettingGo?: StopOrderTable;
}

export interface HookCall {
  readonly file: string;
  readonly args: readonly string[];
  /** Beside what every agent gets. */
  readonly environment: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
  /** For the log, where the file says too little. */
  readonly name?: string;
  /** Hooks of one queue run one after another; the usual one has no name. A host of an older version has only that one. */
  readonly queue?: string;
}

/** `drbdadm outdate RESOURCE`, for the other node's dopd. */
export interface OutdateCall {
  readonly id: number;
  readonly resource: string;
}

/** Put an end to the target with a device of the configuration, by name: its parameters are with the host already. */
export interface FenceCall {
  readonly attempt: number;
  readonly device: string;
  readonly action: FenceAction;
  readonly target: NodeName;
  readonly timeoutMs: number;
}

export interface FenceResult {
  readonly attempt: number;
  readonly outcome: FenceOutcome;
  /** The device's own status said OFF afterwards. */
  readonly verified: boolean;
  /** Its last words: one line, at most 200 bytes, no secrets. */
  readonly detail: string;
}

export interface FenceProbe {
  readonly device: string;
  readonly target: NodeName;
  readonly timeoutMs: number;
  /** Only whether the target has power; the answer says it, or `unknown`. */
  readonly power?: true;
  /** Not a question: the target is to get power. A host of an older version only asks. */
  readonly switchOn?: true;
}

export interface FenceProbeResult {
  readonly device: string;
  readonly ok: boolean;
  readonly detail: string;
  /** Missing where it was not asked, and from a host of an older version. */
  readonly power?: FencePower;
}

export interface AgentHost {
  /** Connects to a living host or starts one; returns what it holds. */
  connect(guardianSettings: GuardianSettings, handlers: AgentHostHandlers): Promise<HostHello>;
  run(operation: Operation): void;
  /** These run already, and are left alone for now: only the guardian has to know of them. Not answered. */
  keep(operations: readonly Operation[]): void;
  /**
   * Releases every own-agent address this node holds, at once and in one go; then `result` for each.
   * Works without a living host too (in this process): it is the first act after an own pause.
   */
  releaseAddresses(operations: readonly Operation[]): void;
  /**
   * A hook of the administrator, after those before it. What becomes of it is in the log; `ended` is called when it is
   * over, however, or when it can no longer be known.
   */
  runHook(call: HookCall, ended?: () => void): void;
  /**
   * The programs of respawn and failfast lines that are to run from now on: what runs already goes on, what is not
   * listed is stopped. Not said: whatever an earlier daemon wanted goes on.
   */
  setRespawnPrograms(services: readonly RespawnConfiguration[]): void;
  /** Programs that were given up are tried again. */
  retryRespawnPrograms(): void;
  /** Answered by `outdated`; not at all when the host is lost. */
  outdate(call: OutdateCall): void;
  /** Answered by `fenced`, always: also when the host is lost (`unknown`), and without a living host (by this process). */
  fence(call: FenceCall): void;
  /** The target is there: an attempt that has not ended is called back. It is answered all the same. */
  endFence(attempt: number): void;
  /** Answered by `fenceDeviceProbed`; not at all when the host is lost or an attempt with the device goes first. */
  probeFenceDevice(probe: FenceProbe): void;
  /** From now on by these. Another deadtime counts at once, whether it is shorter or longer. */
  reconfigure(changes: HostChanges): void;
  /** A group consists of these, in this order: the guardian stops what runs of it from the last to the first. */
  reorder(group: GroupKey, resources: readonly ResourceConfiguration[]): void;
  /** What runs of one group is another one's from now on. Nothing is called for it. */
  rename(renamed: GroupRenamed): void;
  /** From now on the guardian speaks like this. A host of an older version stays silent. */
  setGuardianCredentials(credentials: GuardianCredentials): void;
  /** A keepalive was sent, whatever became of it: moves the guardian's deadline. */
  keepaliveSent(sentUs: Microseconds): void;
  /** The daemon ends on purpose with nothing held: the host exits too. With `keep` it stays for the next daemon. */
  dismiss(keep: boolean): void;
}

export interface AgentHostHandlers {
  /** `isFollowed`: another one has come with it. */
  result(result: OperationResult, isFollowed?: boolean): void;
  /** The host died or was killed for hanging; operations in flight have been answered `unknown`. A new one is being started. */
  lost(reason: string): void;
  ready(hello: HostHello): void;
  /** The guardian has released and stopped what this daemon held (the daemon was stalled). */
  guardianActed(inventory: readonly InventoryEntry[]): void;
  /** The machine is about to be reset: resolves when what has been logged is on the disk. */
  syncLog?(): Promise<void>;
  /** How the programs are, after each change. Empty: none runs. */
  services?(services: readonly ServiceView[]): void;
  /** How the watchdog device is; undefined without one. */
  watchdog?(watchdog: WatchdogView | undefined): void;
  /** What `outdate` ended with; undefined: it did not run to its end. */
  outdated?(id: number, exitCode: number | undefined): void;
  fenced?(result: FenceResult): void;
  fenceDeviceProbed?(result: FenceProbeResult): void;
  /** An alarm for the administrator: two machines use one address. */
  conflict?(conflict: AddressConflict): void;
}
