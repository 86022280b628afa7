/**
 * What an own agent may touch. Agents are plain modules without side effects of their own: network, timers and log
 * come in through this object, so that the warm host, the stand-alone executable, the simulator and unit tests run
 * the same code. Methods may answer at once (netlink) or later (command fallback); agents `await` either.
 */
import type { Problem, Result } from '../src/core/base/result.ts';

export type Eventually<Value> = Value | Promise<Value>;

export type AddressFamily = 'ipv4' | 'ipv6';

export interface NetworkLink {
  readonly index: number;
  readonly name: string;
  /** Hardware address; empty where the device has none. */
  readonly hardware: Uint8Array;
  readonly up: boolean;
  readonly loopback: boolean;
  /** Speaks Ethernet and resolves addresses: only there an announcement makes sense. */
  readonly ethernet: boolean;
  /** Resolves addresses in a form of its own. */
  readonly infiniband?: boolean;
}

export interface NetworkAddress {
  readonly index: number;
  readonly family: AddressFamily;
  /** Network byte order: 4 or 16 bytes. */
  readonly address: Uint8Array;
  readonly prefixLength: number;
  readonly label?: string;
  readonly broadcast?: Uint8Array;
  /** IPv4: another address of the same subnet on the device came first. */
  readonly secondary: boolean;
  /** The kernel makes no route to the network of the address. */
  readonly noPrefixRoute?: boolean;
  /** IPv6: for so long connections may be opened from it without being told to; absent: for ever. */
  readonly preferredSeconds?: number;
}

export interface NetworkRoute {
  readonly family: AddressFamily;
  readonly destination: Uint8Array;
  readonly prefixLength: number;
  readonly index: number;
  readonly viaGateway: boolean;
  readonly metric: number;
  /** The next hop; `via` is one of the other family, as the kernel writes it. */
  readonly gateway?: Uint8Array;
  readonly via?: Uint8Array;
  /** The next hop is reached although no network of the device contains it. */
  readonly onlink?: boolean;
  /** The address that connections leave from which have none of their own. */
  readonly source?: Uint8Array;
  /** Who made it (rtnetlink(7)): 2 the kernel, 4 an administrator, 16 DHCP ... */
  readonly protocol?: number;
  /** Absent: the main table. */
  readonly table?: number;
  /** A source route to a single machine that is to see the node's own address. */
  readonly spared?: boolean;
}

/** Collects answers to one address probe until closed. */
export interface ConflictWatch {
  /** Hardware address (`02:00:00:00:00:01`) of a stranger who answered so far. */
  answeredBy(): string | undefined;
  close(): void;
}

export interface NetworkTools {
  links(): Eventually<Result<readonly NetworkLink[]>>;
  addresses(): Eventually<Result<readonly NetworkAddress[]>>;
  /** Of the main table unless another is named; without source routes, which say nothing of the network. */
  routes(family: AddressFamily, table?: number): Eventually<Result<readonly NetworkRoute[]>>;
  /** The routes that `setSourceRoute` has made, of every table. No other one is ever changed. */
  sourceRoutes(family: AddressFamily): Eventually<Result<readonly NetworkRoute[]>>;
  /** Makes it, or puts it in the place of the one to the same destination. Metric and protocol are always the same. */
  setSourceRoute(route: NetworkRoute): Eventually<Result<void>>;
  deleteSourceRoute(route: NetworkRoute): Eventually<Result<'deleted' | 'absent'>>;
  /** As an administrator would: index 0 leaves the device to the kernel, metric 0 is its usual one. Never changes one that is there. */
  addRoute(route: NetworkRoute): Eventually<Result<'added' | 'present'>>;
  deleteRoute(route: NetworkRoute): Eventually<Result<'deleted' | 'absent'>>;
  addAddress(address: NetworkAddress): Eventually<Result<'added' | 'present'>>;
  deleteAddress(address: NetworkAddress): Eventually<Result<'deleted' | 'absent'>>;
  setLinkUp(link: NetworkLink): Eventually<Result<void>>;
  /** Gratuitous ARP (request and reply form) or an unsolicited neighbour advertisement. */
  announce(link: NetworkLink, family: AddressFamily, address: Uint8Array): Eventually<Result<void>>;
  /** Asks the network who has the address; a link that cannot be asked answers undefined. */
  probe(link: NetworkLink, family: AddressFamily, address: Uint8Array): ConflictWatch | undefined;
}

/** The kernel's packet filter, and what hangs on it. Rules are text for `nft`; one call is one transaction. */
export interface PacketFilter {
  load(rules: string): Promise<Result<void>>;
  /** What is loaded in these tables (`ip NAME`), in whatever words; nothing of one that is not there. */
  show(tables: readonly string[]): Promise<Result<string>>;
  /** Frames to a hardware address that is not the device's own are to reach this host, or not any more. */
  hearAlso(link: NetworkLink, hardware: string, hears: boolean): Promise<Result<void>>;
  /** TCP connections of this host from or to an address of its own. */
  connections(address: Uint8Array): number;
}

/** How a command ended that an agent ran; `undefined` exit code: it was killed, or did not end in time. */
export interface CommandEnd {
  readonly exitCode: number | undefined;
  readonly output: string;
  /** Its last words, for the administrator. */
  readonly said: string;
}

export interface Program {
  readonly file: string;
  readonly args: readonly string[];
  /** Without it: as the agent itself. */
  readonly user?: string;
  readonly directory?: string;
  /** What it prints is added to this file; without it that is lost. */
  readonly logFile?: string;
}

/** What agents may do beside the network. No shell is ever given a string. */
export interface MachineTools {
  /** `uname -n` */
  readonly node: string;
  /** Written down about this resource: survives this process, and not the boot. */
  readonly note: { read(): string | undefined; write(text: string): void; erase(): void };
  /** Problem code: command-missing. */
  run(file: string, args: readonly string[], input?: string): Promise<Result<CommandEnd>>;
  /**
   * Starts what runs on by itself, writes its name into the note, and answers it for the two below. `ended` is called if this process is still there then.
   * Problem code: program-not-started, with `reason`.
   */
  launch(program: Program, ended: (process: string) => void): Promise<Result<string>>;
  isAlive(process: string): boolean;
  /** With everything that it has started in its group: TERM first, KILL after the patience. False: something is left. */
  end(process: string, patienceMs: number): Promise<boolean>;
  /** One GET; redirections are not followed, and of the body the first 64 KiB are read. Problem code: no-answer, with `reason`. */
  ask(url: string, timeoutMs: number): Promise<Result<{ readonly status: number; readonly body: string }>>;
}

export interface AgentContext {
  /** The parameters of the resource by their OCF names. */
  readonly parameters: Readonly<Record<string, string>>;
  readonly machine: MachineTools;
  /** Work that the answer does not depend on: nobody waits for it while this process lives on. What it answers goes to the log. */
  aside(task: () => Promise<Problem | undefined>): Promise<void>;
  /** Nobody is waiting: ask the network first and refuse the start when somebody answers. */
  readonly careful: boolean;
  readonly conflictCheck: boolean;
  /** It was started here and not stopped since, and `refresh` is called whenever the network changes. */
  readonly kept: boolean;
  /** The other node may have the resource already: let go at once, whatever it costs here. */
  readonly urgent: boolean;
  /**
   * Parameters of every resource of this type that is held here, started or about to be, without those whose stop has
   * begun. For agents whose resources share something.
   */
  held(): readonly Readonly<Record<string, string>>[];
  /** The other node's own addresses, as far as they are known. */
  peerAddresses(): readonly string[];
  /** Those that this node asks in order to know whether it is connected. */
  pingAddresses(): readonly string[];
  /** The same object for the same name as long as this process lives. */
  memory<Value extends object>(name: string, create: () => Value): Value;
  /** Outlives the last of them, and is done before this process ends on purpose; a second task of the name replaces the first. */
  beforeEnd(name: string, task: (() => Promise<void>) | undefined): void;
  readonly net: NetworkTools;
  readonly filter: PacketFilter;
  /**
   * Runs the work alone among all agents of this process. Addresses depend on each other (the kernel drops some with
   * others), so whoever changes one must see the true state from its first look to its last change.
   */
  exclusive<Value>(work: () => Promise<Value>): Promise<Value>;
  /** The same among those who use the name: for work that waits for commands, which releases must not wait for. */
  inTurn<Value>(name: string, work: () => Promise<Value>): Promise<Value>;
  nowUs(): number;
  sleep(milliseconds: number): Promise<void>;
  /** Runs after the answer has been given; dropped as soon as another start or stop of the resource begins. */
  background(delayMs: number, task: () => Eventually<void>): void;
  log(level: 'error' | 'warning' | 'info' | 'debug', problem: Problem): void;
  /** Somebody else on the network answers for an address that has just been configured here. */
  conflict(hardwareAddress: string): void;
}

/** OCF Resource Agent API 1.1, exit codes. */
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

export interface AgentAnswer {
  readonly exitCode: OcfExitCode;
  /** For the administrator; also printed behind `ocf-exit-reason:`. */
  readonly reason?: string;
  readonly announcedUs?: number;
  readonly conflictWith?: string;
}

export interface AgentParameter {
  readonly name: string;
  readonly type: 'string' | 'integer' | 'boolean';
  readonly required: boolean;
  /** Two resources of the type may not share the value. */
  readonly unique: boolean;
  readonly summary: string;
  readonly description: string;
  readonly default?: string;
  /** Why it is accepted and changes nothing: as the second half of "The parameter x has no effect: ...". */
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

export interface OwnAgent {
  readonly description: AgentDescription;
  /** haresources words (`IPaddr::a::b`) to OCF parameters. */
  parametersFromArguments(args: readonly string[]): Result<Readonly<Record<string, string>>>;
  /** Says what is wrong with the parameters without looking at the system. */
  validate(parameters: Readonly<Record<string, string>>): Result<void>;
  /** A problem of this agent in words for the administrator. */
  explain(problem: Problem): string;
  start(context: AgentContext): Promise<AgentAnswer>;
  stop(context: AgentContext): Promise<AgentAnswer>;
  monitor(context: AgentContext): Promise<AgentAnswer>;
  announce(context: AgentContext): Promise<AgentAnswer>;
  /** The machine's network has changed while the resource runs here: puts right what follows from that. */
  refresh?(context: AgentContext): Promise<void>;
  /** Actions beyond those: promote, demote. */
  readonly more?: Readonly<Record<string, (context: AgentContext) => Promise<AgentAnswer>>>;
}
