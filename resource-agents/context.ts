/**
 * Defines the interface between a built-in resource agent (such as IPaddr) and the program that runs it. That is
 * normally the agent host, the separate process that runs resource agents and outlives the daemon.
 *
 * Agents have no side effects of their own: they reach the network, processes, timers and the log only through
 * `AgentContext`. The agent host, the stand-alone OCF executable, the simulator and the unit tests therefore run the
 * same agent code. A method may return at once (netlink) or later (a fallback command), so agents always `await` it.
 *
 * In links, addresses and routes, `index` is the kernel's number of the network device. A `Problem` is a message code
 * with its fields. IPsrcaddr is the agent that makes outgoing connections use a service address as their source, which
 * it does by adding "source routes".
 */

import type { Problem, Result } from '../src/core/base/result.ts';
import type { HostHealth } from '../src/core/health/report.ts';

export type Eventually<Value> = Value | Promise<Value>;

export type AddressFamily = 'ipv4' | 'ipv6';

export interface NetworkLink {
  readonly index: number;
  readonly name: string;
  /** The hardware address. It is empty if the device has none. */
  readonly hardware: Uint8Array;
  readonly up: boolean;
  readonly loopback: boolean;
  /** Whether the device is Ethernet with address resolution. Announcements are sent only on such devices. */
  readonly ethernet: boolean;
  /** Whether the device is InfiniBand, which has its own ARP format. */
  readonly infiniband?: boolean;
}

export interface NetworkAddress {
  readonly index: number;
  readonly family: AddressFamily;
  /** The address in network byte order: 4 or 16 bytes. */
  readonly address: Uint8Array;
  readonly prefixLength: number;
  readonly label?: string;
  readonly broadcast?: Uint8Array;
  /** Whether this is an IPv4 secondary address, that is, the device already had an address in the same subnet. */
  readonly secondary: boolean;
  /** If this is set, the kernel adds no route to the address's network. */
  readonly noPrefixRoute?: boolean;
  /** The IPv6 preferred lifetime: how long the kernel may choose this address as a source. The default is forever. */
  readonly preferredSeconds?: number;
  /** The time after which the kernel removes an address that is being added. The default is never. */
  readonly validSeconds?: number;
}

export interface NetworkRoute {
  readonly family: AddressFamily;
  readonly destination: Uint8Array;
  readonly prefixLength: number;
  readonly index: number;
  readonly viaGateway: boolean;
  readonly metric: number;
  /** The next hop. `via` is a next hop of the other address family, in the kernel's encoding. */
  readonly gateway?: Uint8Array;
  readonly via?: Uint8Array;
  /** Whether the next hop counts as reachable although it is in no network of the device. */
  readonly onlink?: boolean;
  /** The preferred source address for connections on this route. */
  readonly source?: Uint8Array;
  /** The origin of the route (rtnetlink(7)): 2 for the kernel, 4 for an administrator, 16 for DHCP, and so on. */
  readonly protocol?: number;
  /** The routing table. The default is the main table. */
  readonly table?: number;
  /** Marks a host route that exempts one machine from IPsrcaddr, so that it still sees the node's own address. */
  readonly spared?: boolean;
}

/** Collects the replies to one address probe until it is closed. */
export interface ConflictWatch {
  /** Returns the hardware address (`02:00:00:00:00:01`) of another machine that has replied, if any. */
  answeredBy(): string | undefined;
  close(): void;
}

export interface NetworkTools {
  links(): Eventually<Result<readonly NetworkLink[]>>;
  addresses(): Eventually<Result<readonly NetworkAddress[]>>;
  /** Returns the routes of `table` (default: the main table), except the source routes of IPsrcaddr. */
  routes(family: AddressFamily, table?: number): Eventually<Result<readonly NetworkRoute[]>>;
  /** Returns the routes that `setSourceRoute` added, in all tables. The source route methods change no other route. */
  sourceRoutes(family: AddressFamily): Eventually<Result<readonly NetworkRoute[]>>;
  /**
   * Adds a source route, or replaces the one with the same destination. All source routes have the same metric and
   * protocol.
   */
  setSourceRoute(route: NetworkRoute): Eventually<Result<void>>;
  deleteSourceRoute(route: NetworkRoute): Eventually<Result<'deleted' | 'absent'>>;
  /**
   * Adds an ordinary route and never changes an existing one. Index 0 lets the kernel choose the device, and metric 0
   * is the default metric. With `isInFront`, an IPv4 route is added before others with its destination and metric.
   */
  addRoute(route: NetworkRoute, isInFront?: boolean): Eventually<Result<'added' | 'present'>>;
  deleteRoute(route: NetworkRoute): Eventually<Result<'deleted' | 'absent'>>;
  addAddress(address: NetworkAddress): Eventually<Result<'added' | 'present'>>;
  deleteAddress(address: NetworkAddress): Eventually<Result<'deleted' | 'absent'>>;
  setLinkUp(link: NetworkLink): Eventually<Result<void>>;
  /** Sends a gratuitous ARP (as request and as reply) or an unsolicited neighbour advertisement. */
  announce(link: NetworkLink, family: AddressFamily, address: Uint8Array): Eventually<Result<void>>;
  /**
   * Sends a probe that asks which machine has the address. Returns `undefined` if the device does not support probes.
   */
  probe(link: NetworkLink, family: AddressFamily, address: Uint8Array): ConflictWatch | undefined;
}

/** The kernel's packet filter and related calls. Rules are text for `nft`, and each `load` is one transaction. */
export interface PacketFilter {
  load(rules: string): Promise<Result<void>>;
  /** Returns the listing of these tables (`ip NAME`). A table that does not exist contributes nothing. */
  show(tables: readonly string[]): Promise<Result<string>>;
  /** Makes the device receive, or stop receiving, frames for an additional hardware address. */
  setReceiveAddress(link: NetworkLink, hardware: string, isReceiving: boolean): Promise<Result<void>>;
  /** Returns the number of this host's TCP connections that use the given local address. */
  connections(address: Uint8Array): number;
}

/** The result of a command that an agent ran. `exitCode` is `undefined` if the command was killed or timed out. */
export interface CommandResult {
  readonly exitCode: number | undefined;
  readonly output: string;
  /** The last line of its output, for the administrator. */
  readonly lastLine: string;
}

export interface Program {
  readonly file: string;
  readonly args: readonly string[];
  /** The user to run as. The default is the agent's user. */
  readonly user?: string;
  readonly directory?: string;
  /** The file that the output is appended to. Without it, the output is discarded. */
  readonly logFile?: string;
}

export interface TextFile {
  /** Returns undefined if the file cannot be read. */
  read(): string | undefined;
  write(text: string): void;
  erase(): void;
}

export interface ServiceProcess {
  readonly pid: number;
  readonly parent: number;
  /** The working directory. */
  readonly directory: string;
}

/** The tools for a resident program: a process of Pairbeat that an agent keeps running beside its service. */
export interface ResidentTools {
  /** The path of the program's files for this resource, without an extension. A reboot removes them. */
  readonly path: string;
  readonly runDir: string;
  /** Creates the directory of those files, and returns the argument for `launch`. The default is `NAME-manager`. */
  program(file?: string): Program;
  /** Sends a line to the program's socket, and returns the reply, which is empty if there is none. */
  ask(line: string, timeoutMs: number): Promise<string>;
  /**
   * Returns the live processes that have one of these command names, and belong to one of these local users or user IDs.
   * If none of the users is known, every owner counts.
   */
  processes(commands: readonly string[], users: readonly string[]): readonly ServiceProcess[];
  /** Returns the processes whose own mount namespace has this block device mounted. It returns none while the host has it. */
  foreignMounters(device: string): readonly number[];
  /** Returns when the top level of a mounted file system last changed. The kernel keeps that in memory. */
  modifiedMs(mountPoint: string): number | undefined;
  signal(pid: number, name: 'SIGINT' | 'SIGQUIT' | 'SIGKILL' | 'SIGCONT'): void;
}

/**
 * The non-network services for agents: a state note, commands, long-running programs and HTTP. No call uses a shell.
 */
export interface MachineTools {
  /** The node name, as `uname -n` prints it. */
  readonly node: string;
  /** A short text stored for this resource. It survives a restart of this process but not a reboot. */
  readonly note: TextFile;
  /** The name of the resource, which an installed agent finds in `OCF_RESOURCE_INSTANCE`. */
  readonly resource: string;
  /** A small file at a path of the agent's choice. */
  file(path: string): TextFile;
  /** Runs a command and waits for it. It fails with `command-missing` if the command cannot be run. */
  run(file: string, args: readonly string[], input?: string): Promise<Result<CommandResult>>;
  /**
   * Starts a long-running program, stores its process handle in the note, and returns the handle for `isAlive` and
   * `terminate`. `ended` is called when the program exits, if this process is still running. It fails with
   * `program-not-started`.
   */
  launch(program: Program, ended: (process: string) => void): Promise<Result<string>>;
  isAlive(process: string): boolean;
  /**
   * Sends SIGTERM to the program's process group, and SIGKILL after the timeout. Returns false if a process survives.
   */
  terminate(process: string, timeoutMs: number): Promise<boolean>;
  resident(name: string): ResidentTools;
  /** The setting of `pairbeat health-failover`, and the sickness of both hosts. */
  hostHealth(): HostHealth;
  /** Sends one HTTP GET, follows no redirects, and reads the first 64 KiB of the body. It fails with `no-answer`. */
  httpGet(url: string, timeoutMs: number): Promise<Result<{ readonly status: number; readonly body: string }>>;
}

export interface AgentContext {
  /** The parameters of the resource, by their OCF names. */
  readonly parameters: Readonly<Record<string, string>>;
  readonly machine: MachineTools;
  /**
   * Runs a task that the result does not depend on, and logs the problem that it returns. The call waits for the task
   * only in a process that is about to exit.
   */
  detach(task: () => Promise<Problem | undefined>): Promise<void>;
  /**
   * Whether this is a cold start: no client is waiting for a takeover, so there is time to check for an address
   * conflict first. A start then fails if it finds one, and a monitor reports it.
   */
  readonly careful: boolean;
  /** The setting `conflict_check`. If false, the agent never probes whether another machine has the address. */
  readonly conflictCheck: boolean;
  /**
   * Whether this process started the resource and has not stopped it. `refresh` is then called at every network change.
   */
  readonly isStartedHere: boolean;
  /**
   * Whether the peer may already be running the resource. The agent must then stop it at once, without a graceful
   * shutdown.
   */
  readonly urgent: boolean;
  /** The timeout of the operation, if it is known. */
  readonly timeoutMs?: number;
  /**
   * Returns the parameters of all resources of this type that are started or starting on this node, except those that
   * are stopping. It is for agents whose resources share state.
   */
  held(): readonly Readonly<Record<string, string>>[];
  /** Returns the peer's own addresses, as far as they are known. */
  peerAddresses(): readonly string[];
  /** Returns the addresses of the ping nodes. */
  pingAddresses(): readonly string[];
  /** Returns the object stored under `name`, and creates it at the first call. It lives as long as this process. */
  memory<Value extends object>(name: string, create: () => Value): Value;
  /**
   * Registers a task that runs before this process exits cleanly. A second task with the same name replaces the first,
   * and `undefined` removes it.
   */
  beforeExit(name: string, task: (() => Promise<void>) | undefined): void;
  readonly net: NetworkTools;
  readonly filter: PacketFilter;
  /**
   * Runs `work` under a lock that all agents of this process share. The kernel can remove one address together with
   * another, so an agent must hold the lock from reading the addresses until its last change.
   */
  exclusive<Value>(work: () => Promise<Value>): Promise<Value>;
  /**
   * Runs `work` under a named lock. Use it for work that waits for commands, which must not delay an urgent stop as
   * `exclusive` would.
   */
  withLock<Value>(name: string, work: () => Promise<Value>): Promise<Value>;
  nowUs(): number;
  sleep(milliseconds: number): Promise<void>;
  /**
   * Runs a task after the action has returned. The task is cancelled when another start or stop of the resource begins.
   */
  background(delayMs: number, task: () => Eventually<void>): void;
  log(level: 'error' | 'warning' | 'info' | 'debug', problem: Problem): void;
  /** Reports that another machine answers for an address that has just been added here. */
  conflict(hardwareAddress: string): void;
}

/** The exit codes of the OCF Resource Agent API 1.1. */
export const ocf = {
  success: 0,
  generic: 1,
  arguments: 2,
  unimplemented: 3,
  permission: 4,
  installed: 5,
  configured: 6,
  notRunning: 7,
  promoted: 8,
} as const;

export type OcfExitCode = (typeof ocf)[keyof typeof ocf];

export interface AgentResult {
  readonly exitCode: OcfExitCode;
  /** The reason for the administrator. The executable prints it after `ocf-exit-reason:`. */
  readonly reason?: string;
  /** When the address was announced, for the failover timeline. */
  readonly announcedUs?: number;
  /** Why the announcement could not be sent. */
  readonly announceError?: string;
  /** The hardware address of another machine that answers for the address. */
  readonly conflictWith?: string;
}

export interface AgentParameter {
  readonly name: string;
  readonly type: 'string' | 'integer' | 'boolean';
  readonly required: boolean;
  /** Whether the value must differ between all resources of this type. */
  readonly unique: boolean;
  /** The action `reload-agent` can apply a new value while the resource runs. */
  readonly reloadable?: true;
  readonly summary: string;
  readonly description: string;
  readonly default?: string;
  /**
   * Set for a parameter that is accepted but ignored. The text completes the sentence "The parameter x has no effect:
   * ...".
   */
  readonly noEffect?: string;
}

export interface AgentDescription {
  readonly name: string;
  readonly version: string;
  readonly summary: string;
  readonly description: string;
  readonly parameters: readonly AgentParameter[];
  readonly actions: readonly {
    readonly name: string;
    readonly timeoutSeconds: number;
    readonly intervalSeconds?: number;
  }[];
}

export interface BuiltInAgent {
  readonly description: AgentDescription;
  /** Converts haresources arguments (`IPaddr::a::b`) into OCF parameters. */
  parametersFromArguments(args: readonly string[]): Result<Readonly<Record<string, string>>>;
  /** Checks the parameters without reading the state of the system. */
  validate(parameters: Readonly<Record<string, string>>): Result<void>;
  /** Formats a problem of this agent as a sentence for the administrator. */
  explain(problem: Problem): string;
  start(context: AgentContext): Promise<AgentResult>;
  stop(context: AgentContext): Promise<AgentResult>;
  monitor(context: AgentContext): Promise<AgentResult>;
  /** Announces the resource's address to the network again. An agent without an address just succeeds. */
  announce(context: AgentContext): Promise<AgentResult>;
  /** Repairs the resource after a change of this node's network, such as a new gateway. */
  refresh?(context: AgentContext): Promise<void>;
  /** Further actions by name, such as promote and demote. */
  readonly extraActions?: Readonly<Record<string, (context: AgentContext) => Promise<AgentResult>>>;
}
