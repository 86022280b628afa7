/**
 * The port through which the daemon uses the agent host. The host is a separate process that runs agents, keeps an
 * inventory of what it has started, and outlives the daemon. Its guardian stops the resources if the daemon dies or
 * hangs (docs/internals/architecture.md, "Stalls and crashes"). The adapter is `src/io/agent-host/host-client.ts`.
 *
 * The data types here are sent to the host as JSON, and the host may be of an older release, so their property names
 * must not change.
 *
 * A resource in the inventory is called held. A group is a line of haresources, or one resource or promoted role in crm
 * mode. The hello is the host's first message on a connection. A stall means that the daemon did not run for longer
 * than the deadtime.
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
import type { TuningFor } from '../core/config/tuning.ts';
import type { HostEnforcement, HostLease } from '../core/lease/host-lease.ts';
import type {
  AddressConflict,
  GroupRenamed,
  HostHello,
  InventoryEntry,
  Operation,
  OperationResult,
} from '../core/node/agents.ts';
import type { FenceAction, FenceOutcome, FencePower } from '../core/node/fencing/settings.ts';
import type { RespawnView } from '../core/respawn/program.ts';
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

/** The peer may take over when the deadtime expires, so the guardian must act before then. */
export interface GuardianSettings {
  readonly deadtimeMs: number;
  /** The guardian acts this long before the deadtime, counted from the last keepalive, has expired. */
  readonly marginMs: number;
  /** `realtime` and `rtprio` of ha.cf, from which the host derives its own scheduling priority. */
  readonly realtime: boolean;
  readonly realtimePriority: number;
  /** In a container: addresses get a lifetime, so that the kernel has removed them by the guardian's deadline. */
  readonly limitsAddresses?: boolean;
}

/**
 * Everything that the guardian needs to send reports to the peer when the daemon is gone. It contains the cluster's
 * keys, so it goes only to the agent host. The reports tell the peer which groups have been stopped, so that it can
 * start them without fencing.
 */
export interface GuardianCredentials extends GuardianIdentity {
  readonly authentication: Authentication;
  readonly links: readonly LinkConfiguration[];
  /** The addresses of the ping nodes. A daemon of an older release does not send them. */
  readonly pings?: readonly string[];
}

/** The settings of a running agent host that a reload can change. */
export interface HostChanges extends Partial<TuningFor<'agentHost'>> {
  readonly guardianSettings?: GuardianSettings;
  /** The complete set of variables for agents. */
  readonly environment?: Readonly<Record<string, string>>;

  /** The complete list of devices, with their parameters. */
  readonly fenceDevices?: readonly FenceDevice[];
  /** Crm mode: the agent and parameters of each resource, under the name by which its operations refer to them. */
  readonly calls?: Readonly<Record<string, AgentCall>>;
  /** Crm mode: the order and timeouts with which the guardian stops resources when the daemon is gone. */
  readonly stopOrder?: StopOrderTable;
}

/** The queue of the program `contact-probe`. Nothing waits for it to become empty. */
export const contactProbeQueue: string = 'contact probe';
/** The queue of the program `postgresql-setup`. */
export const postgresqlSetupQueue: string = 'postgresql setup';
/** The program `procedure-step` has a queue for each table of steps. */
export const procedureQueuePrefix: string = 'procedure ';
/** The queue of the program `unit-guard`. */
export const unitGuardQueue: string = 'unit guard';
/** The queue of the program that finds the services' ports. */
export const serviceSurveyQueue: string = 'service survey';
/** The queue of the program `readiness-check`. */
export const readinessQueue: string = 'readiness';

/** A request to run a hook: an rc.d script or an alert program. */
export interface HookCall {
  readonly file: string;
  readonly args: readonly string[];
  /** Variables in addition to those that every agent gets. */
  readonly environment: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
  /** A name for the log, if the file name is not descriptive. */
  readonly name?: string;
  /**
   * Hooks of one queue run in sequence. The default queue has no name, and a host of an older release has only that
   * one.
   */
  readonly queue?: string;
  /** A host of an older release does not run such a hook, and never reports its end. */
  readonly runAs?: { readonly user: string; readonly group?: string };
  /** The result is not logged, because the caller evaluates it. */
  readonly isQuiet?: true;
  /** After this time the next hook of the queue starts, while this one continues. A host of an older release waits. */
  readonly holdsQueueMs?: number;
  /** The files that no other user had an influence on when the daemon read its configuration. */
  readonly soundFiles?: readonly string[];
}

/** The queue of the program `unit-error`. */
export const unitErrorQueue: string = 'unit error';

export interface HookOutcome {
  readonly kind: 'succeeded' | 'failed' | 'unstarted';
  /** How it ended, such as `exit code 1`. */
  readonly how: string;
  /** The most relevant line of its output, without secrets. */
  readonly said?: string;
  /** The host examines the program before each run. One of an older release does not. */
  readonly isJudged?: true;
}

/** A request to run `drbdadm outdate RESOURCE` on behalf of the peer (Heartbeat's dopd). */
export interface OutdateCall {
  readonly id: number;
  readonly resource: string;
}

/** A request to fence the target. The device is given by name, because the host already has its parameters. */
export interface FenceCall {
  readonly attempt: number;
  readonly device: string;
  readonly action: FenceAction;
  readonly target: NodeName;
  readonly timeoutMs: number;
}

export interface FenceResult {
  readonly attempt: number;
  /** `confirmed`: the device reported success. `failed`: it refused or was not run. `unknown`: no clear result. */
  readonly outcome: FenceOutcome;
  /** The device's status was OFF after the action. */
  readonly verified: boolean;
  /** The hypervisor reports a lock or saved memory, so the guest may continue with its resources. */
  readonly mayResume?: true;
  /** One line of the device's output, at most 200 bytes long and without secrets. */
  readonly detail: string;
}

/** A request to test a fence device without fencing. */
export interface FenceProbe {
  readonly device: string;
  readonly target: NodeName;
  readonly timeoutMs: number;
  /** Query the target's power state. The result then has `power`, which may be `unknown`. */
  readonly power?: true;
  /** Power the target on. A host of an older release only probes the device. */
  readonly switchOn?: true;
}

export interface FenceProbeResult {
  readonly device: string;
  readonly ok: boolean;
  readonly detail: string;
  /** Absent if it was not requested, or if the host is of an older release. */
  readonly power?: FencePower;
  readonly mayResume?: true;
}

export interface AgentHost {
  /** Connects to a running host or starts one. Resolves to its hello, which includes the inventory. */
  connect(guardianSettings: GuardianSettings, handlers: AgentHostHandlers): Promise<HostHello>;
  /** Runs one agent action, such as a start. The outcome arrives through `result`. */
  run(operation: Operation): void;
  /**
   * Adds resources that already run to the inventory, so that the guardian knows them. No agent is called, and there is
   * no result.
   */
  keep(operations: readonly Operation[]): void;
  /**
   * Releases addresses of built-in agents immediately and together. `result` is called for each. It is the first action
   * after a stall, and works in the daemon's own process even without a host.
   */
  releaseAddresses(operations: readonly Operation[]): void;
  /**
   * Queues a hook. Its result is logged. `ended` is called when the hook has ended in any way, or when the host is
   * lost. It gets no outcome in that case, nor from a host of an older release.
   */
  runHook(call: HookCall, ended?: (outcome?: HookOutcome) => void): void;
  /**
   * Sets the `respawn` and `failfast` programs that must run. Running programs in the list continue, and others are
   * stopped. Until the first call, the programs of an earlier daemon keep running.
   */
  setRespawnPrograms(services: readonly RespawnConfiguration[]): void;
  /** Starts again the respawn programs that were given up. */
  retryRespawnPrograms(): void;
  /** The result arrives through `outdated`, unless the host is lost meanwhile. */
  outdate(call: OutdateCall): void;
  /**
   * The result always arrives through `fenced`. It is `unknown` if the host is lost. Without a host, the daemon runs
   * the device itself.
   */
  fence(call: FenceCall): void;
  /** Cancels an attempt because the target is alive. The attempt still gets a result. */
  endFence(attempt: number): void;
  /**
   * The result arrives through `fenceDeviceProbed`, unless the host is lost or a fencing attempt preempts the probe.
   */
  probeFenceDevice(probe: FenceProbe): void;
  /** Applies changed settings. A shorter deadtime applies at once, and a longer one from the next keepalive. */
  reconfigure(changes: HostChanges): void;
  /** Sets the order of a group's resources. The guardian stops them from the last to the first. */
  reorder(group: GroupKey, resources: readonly ResourceConfiguration[]): void;
  /** Moves the running resources of a group to another group name, without calling an agent. */
  rename(renamed: GroupRenamed): void;
  /** Sets the credentials with which the guardian reports to the peer. A host of an older release sends no reports. */
  setGuardianCredentials(credentials: GuardianCredentials): void;
  /**
   * Orders the host to enforce a lease, or with undefined to enforce none. The order outlives the daemon, and a host that
   * replaces a lost one gets it before anything else. A host of an older release ignores it.
   */
  setLease(lease: HostLease | undefined): void;
  /** Stops feeding the watchdog for good, because the peer has asked this node to reset itself. */
  resetByWatchdog?(): void;
  /** Stops feeding the watchdog for a test, unless a resource is held, or feeds it again. */
  testWatchdog?(isTesting: boolean): void;
  /** Reports that a keepalive was sent, whether or not it arrives. This moves the guardian's deadline. */
  keepaliveSent(sentUs: Microseconds): void;
  /**
   * Called when the daemon shuts down in order. The host exits too if it holds nothing. With `keep`, it stays for the
   * next daemon.
   */
  dismiss(keep: boolean): void;
}

/** The callbacks through which the daemon receives the host's results and events. */
export interface AgentHostHandlers {
  /**
   * `isFollowed` means that another message has arrived together with this result, so that the daemon can put off its
   * decisions until the last.
   */
  result(result: OperationResult, isFollowed?: boolean): void;
  /**
   * The host has died, or was killed because it hung. Pending operations have received the result `unknown`, and a new
   * host is being started.
   */
  lost(reason: string): void;
  /** A new host has replaced a lost one. */
  ready(hello: HostHello): void;
  /** The guardian has released the addresses and is stopping the other resources, because this daemon stalled. */
  guardianActed(inventory: readonly InventoryEntry[]): void;
  /** Called when the machine is about to be reset. It must resolve once the log is on disk. */
  syncLog?(): Promise<void>;
  /** Called with the state of all respawn programs after each change. */
  services?(services: readonly RespawnView[]): void;
  /** Called with the state of the watchdog device, or undefined if none is configured. */
  watchdog?(watchdog: WatchdogView | undefined): void;
  /**
   * Called after the first `setLease` on each connection, and after each change. A host of an older release never
   * reports.
   */
  enforcement?(enforcement: HostEnforcement): void;
  /** Called with the exit code of `outdate`, or undefined if the command did not finish. */
  outdated?(id: number, exitCode: number | undefined): void;
  fenced?(result: FenceResult): void;
  fenceDeviceProbed?(result: FenceProbeResult): void;
  /** Called when another machine uses one of this node's addresses. */
  conflict?(conflict: AddressConflict): void;
}
