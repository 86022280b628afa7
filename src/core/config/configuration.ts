/**
 * The types of the parsed and checked configuration: ha.cf, haresources, authkeys and pairbeat.conf.
 * `parse-configuration.ts` produces a `Configuration`, and the daemon, the commands and the simulator read it. Only the
 * parsers know the syntax of the files.
 *
 * Many of these types are stored in journals or printed by `pairbeat check --json`, so their property names must stay
 * as they are.
 */

import type { NonEmpty } from '../base/non-empty.ts';
import type { GroupKey, LinkId, NodeName } from '../base/types.ts';
import type { CrmConfiguration } from './crm-configuration.ts';
import type { FencingConfiguration } from './fencing/fence-device.ts';
import type { Tracking } from './runtime/checks.ts';
import type { WatchdogDoubt, WatchdogDriver } from './runtime/watchdog-driver.ts';
import type { WitnessConfiguration } from './runtime/witness.ts';
import type { Tuning } from './tuning.ts';

export interface Configuration {
  /** The directory that contains the files. */
  readonly directory: string;
  readonly nodes: readonly NodeName[];
  readonly localNode: NodeName;
  readonly timing: Timing;
  readonly links: readonly LinkConfiguration[];
  readonly udpport: number;
  /** Added to the number of nodes to give the hop limit of a packet. */
  readonly hopfudge: number;
  /** `max_rexmit_delay`: the longest wait before a lost packet is requested again. */
  readonly maxRexmitDelayMs: number;
  readonly messageFormat: 'classic' | 'netstring';
  /**
   * True with `hbgenmethod time`: the generation, which numbers the runs of the daemon, is at least the current Unix
   * time in seconds.
   */
  readonly generationFromClock: boolean;
  /** Absent without a `compression` line. */
  readonly compression?: CompressionConfiguration;
  /** Whether groups return to their preferred node. `legacy` works like `on`, but turns ipfail off. */
  readonly autoFailback: 'on' | 'off' | 'legacy';
  readonly realtime: { readonly enabled: boolean; readonly priority: number };
  readonly authentication: Authentication;
  /** `crm`: the resources come from the CIB, and haresources is not read. */
  readonly resourceManager: 'haresources' | 'crm';
  readonly groups: readonly GroupConfiguration[];
  /** Present in crm mode once there is a CIB. `groups` then has one entry for each of its resources. */
  readonly crm?: CrmConfiguration;
  /** The addresses outside the cluster that show whether this node can still reach the network. */
  readonly pingNodes: readonly PingNodeConfiguration[];
  /**
   * The programs of Heartbeat (ipfail, pingd, dopd) that `respawn` lines request. The daemon implements them itself.
   */
  readonly builtInPrograms: readonly BuiltInProgramConfiguration[];
  readonly logging: LoggingConfiguration;
  /** The programs of the other `respawn` lines and of `failfast` lines, in start order. */
  readonly respawnPrograms: readonly RespawnConfiguration[];
  /** The `apiauth` rules, which state the users that may use each client name. */
  readonly clients: readonly ClientRule[];
  /** The device of the `watchdog` line. */
  readonly watchdog?: string;
  /** What `pairbeat check` has found out about that device on this machine. */
  readonly installedWatchdog?: { readonly driver: WatchdogDriver; readonly doubt: WatchdogDoubt | undefined };
  /** Absent if pairbeat.conf has no `witness` line. */
  readonly witness?: WitnessConfiguration;
  /** Absent if ha.cf has no `stonith` or `stonith_host` line. */
  readonly fencing?: FencingConfiguration;
  /** The settings of pairbeat.conf, which Heartbeat does not have. */
  readonly tuning: Tuning;
  /**
   * Crm mode: the values from this node's files, before the fencing settings of the CIB were merged into `fencing` and
   * `tuning`.
   */
  readonly files?: { readonly fencing: FencingConfiguration | undefined; readonly tuning: Tuning };
  readonly alerting: AlertingConfiguration;
  /** Absent if pairbeat.conf has no `check`, `priority` or `notify` line. */
  readonly tracking?: Tracking;
  /** How often the files have stars in the place of a secret. Absent if they have none. */
  readonly maskedSecrets?: number;
  /** The variables of `env NAME=value` lines. Agents receive them with the prefix `HA_`. */
  readonly environment: Readonly<Record<string, string>>;
  /**
   * The effective value of every single-valued directive of ha.cf as text, for `cl_status hbparameter` and `heartbeat
   * -v`.
   */
  readonly parameters: Readonly<Record<string, string>>;
  /** The SHA-256, in hex, of the settings that must be equal on both nodes (`digest.ts`). */
  readonly digest: string;
  /**
   * The lines from which the digest is computed, with secrets hashed. Nodes whose digests differ exchange them to show
   * the difference.
   */
  readonly digestLines: readonly string[];
}

/** The recipients of alerts, in the order of the file, and the settings for sending to them. */
export interface AlertingConfiguration {
  readonly targets: readonly AlertTarget[];
  /** Absent without an `alert_agent_user` line. The CIB cannot set these, so only root can. */
  readonly agentUsers?: readonly AlertAgentUser[];
  /** The mail server, as `host` or `host:port`. */
  readonly smtp: string;
  /** With `verify`, mail is sent only over TLS, and only to a server with a valid certificate. `implicit` is the same without STARTTLS. */
  readonly smtpTls: 'opportunistic' | 'verify' | 'implicit';
  /** Mail goes to a remote server without verified TLS, although no line has chosen that. */
  readonly isUnverifiedByDefault?: true;
  readonly smtpLogin?: { readonly user: string; readonly passwordFile: string };
  /** A file with further certificate authorities, for mail and webhooks. */
  readonly caFile?: string;
  readonly sender: string;
  readonly timeoutMs: number;
}

export interface AlertAgentUser {
  readonly user: string;
  /** Absent if the user runs all agents that no other entry names. */
  readonly file?: string;
}

export type AlertTarget =
  | { readonly kind: 'mail'; readonly to: string }
  /** The URL may contain a secret, so it is never shown in full. */
  | { readonly kind: 'webhook'; readonly url: string }
  | AlertAgent;

/** A program that follows the interface of Pacemaker's alert agents. */
export interface AlertAgent {
  readonly kind: 'agent';
  readonly file: string;
  readonly recipient?: string;
  /** Additional environment variables for the agent. */
  readonly parameters: Readonly<Record<string, string>>;
  /** Default: `alert_timeout`. */
  readonly timeoutMs?: number;
  /** A format as for strftime(3). */
  readonly timestampFormat?: string;
  /** The kinds of alert that the agent receives. Default: node, fencing and resource. */
  readonly eventKinds?: readonly ('node' | 'fencing' | 'resource' | 'attribute')[];
  /** The attributes whose changes the agent receives. Default: all. */
  readonly attributes?: readonly string[];
  /** Present if the agent is configured in the CIB instead of pairbeat.conf. */
  readonly isOfCluster?: true;
}

export interface CompressionConfiguration {
  readonly algorithm: 'zlib' | 'bz2';
  readonly thresholdBytes: number;
  /** True with `traditional_compression on`: the whole message is compressed, not only its structured fields. */
  readonly wholeMessage: boolean;
}

export interface Timing {
  readonly keepaliveMs: number;
  readonly deadtimeMs: number;
  readonly warntimeMs: number;
  readonly initdeadMs: number;
  readonly deadpingMs: number;
}

/** One `ping` or `ping6` address, or one `ping_group`. Commands such as `cl_status` list it with the real nodes. */
export interface PingNodeConfiguration {
  /** The address as written in ha.cf, or the name of the group. */
  readonly name: string;
  readonly kind: 'ping' | 'ping_group';
  /** The ping node is up while any target answers. Empty if no member of a group could be resolved. */
  readonly targets: readonly PingTarget[];
}

export interface PingTarget {
  readonly address: string;
  readonly family: 4 | 6;
}

export type BuiltInProgramConfiguration =
  /** Moves resources to the node that reaches more ping nodes. */
  | { readonly kind: 'ipfail' }
  /** Lets DRBD mark the copy on the peer as outdated. */
  | { readonly kind: 'dopd' }
  | PingdConfiguration;

/** pingd keeps a node attribute at `multiplier` times the number of ping nodes that answer. */
export interface PingdConfiguration {
  readonly kind: 'pingd';
  readonly multiplier: number;
  /** The delay before a changed value takes effect, so that a brief outage moves no resources. */
  readonly dampenMs: number;
  readonly attribute: string;
  /** The hosts to ping. If empty, all ping nodes of ha.cf are used. */
  readonly hosts: readonly string[];
  readonly intervalMs: number;
  /** The number of unanswered pings after which one of `hosts` counts as dead. */
  readonly attempts: number;
}

export interface RespawnConfiguration {
  /** With `failfast`, the machine reboots when the program fails. */
  readonly kind: 'respawn' | 'failfast';
  readonly user: string;
  /** The absolute path of the program. */
  readonly file: string;
  readonly args: readonly string[];
}

/** An `apiauth` rule. A client of this name is admitted if its user or one of its groups is listed. */
export interface ClientRule {
  readonly client: string;
  /** Names or numeric IDs, as written in ha.cf. */
  readonly users: readonly string[];
  readonly groups: readonly string[];
}

export type LinkConfiguration = DatagramLink | SerialLink;

/** A link that uses UDP over IPv4 or IPv6. */
export type DatagramLink =
  | { readonly id: LinkId; readonly kind: 'bcast'; readonly device: string; readonly port: number }
  | {
      readonly id: LinkId;
      readonly kind: 'mcast';
      readonly device: string;
      readonly port: number;
      readonly group: string;
      readonly ttl: number;
      readonly loop: boolean;
    }
  | {
      readonly id: LinkId;
      readonly kind: 'ucast' | 'ucast6';
      readonly device: string;
      readonly port: number;
      /** An IPv6 address is in the canonical form of `printIPv6`, and has no zone, because `device` is the zone. */
      readonly peerAddress: string;
    }
  | {
      readonly id: LinkId;
      readonly kind: 'mcast6';
      readonly device: string;
      readonly port: number;
      readonly group: string;
      readonly hops: number;
      readonly loop: boolean;
    };

export interface SerialLink {
  readonly id: LinkId;
  readonly kind: 'serial';
  /** The path of the tty. */
  readonly device: string;
  /** The speed in bits per second, one of `baudRates`. */
  readonly baud: number;
}

/** A method that signs packets: anyone can read them, but only a holder of the key can create them. */
export type HmacMethod = 'md5' | 'sha1' | 'sha256' | 'sha512';

/** A method that encrypts and authenticates the whole packet. Only Pairbeat nodes support these. */
export type EncryptionMethod = 'aes256gcm' | 'chacha20poly1305';

export type AuthenticationMethod = 'crc' | HmacMethod | EncryptionMethod;

export interface AuthenticationKey {
  readonly index: number;
  readonly method: AuthenticationMethod;
  /** Empty for crc. The secret is never logged or written to the journal. */
  readonly secret: string;
}

export interface Authentication {
  /** The number in the `auth` line, which selects the key for outgoing packets. */
  readonly sendIndex: number;
  /** Incoming packets are accepted under any of these keys, which makes key rotation possible. */
  readonly keys: readonly AuthenticationKey[];
  /** The reasons for which `check` and `status` show WEAK AUTH. Empty if there are none. */
  readonly weaknesses: readonly string[];
}

/** The resources of a group, in start order. */
export type ResourceList = NonEmpty<ResourceConfiguration>;

export interface GroupConfiguration {
  /** The name by which commands and the peer identify the group. In haresources it is the first resource. */
  readonly key: GroupKey;
  /** The position of the group in haresources. The digest ensures that both nodes agree on it. */
  readonly index: number;
  /**
   * The preferred node, which the haresources line names. Heartbeat calls the group "local" on that node and "foreign"
   * on its peer.
   */
  readonly owner: NodeName;
  readonly resources: ResourceList;
  /** Crm mode: present for a clone instance that may run on both nodes at once. */
  readonly isShared?: true;
  /**
   * Crm mode: present if this group stands for the Promoted role of the named instance. Starting it promotes, and
   * stopping it demotes.
   */
  readonly roleOf?: GroupKey;
  /** The mutually exclusive groups: none of them may run on either node while this one does. */
  readonly exclusiveWith?: readonly GroupKey[];
}

export interface ResourceConfiguration {
  /** The resource as written in haresources, such as `192.168.1.100/24/eth0` or `OCF::IPaddr2::vip`. */
  readonly written: string;
  /**
   * `script`: a Heartbeat or LSB script, looked up in resource.d and then in init.d. `ocf`: `OCF::type::instance`.
   * `call`: a resource of the CIB. Its first argument is a digest under which the process that runs the agents knows
   * the agent and its parameters, and a second argument `promoted` marks a Promoted role.
   *
   * `IPaddr`, `IPaddr2`, `IPv6addr` and a bare address always use the built-in agent, even if resource.d has such a
   * script, because Heartbeat's wrapper scripts would add half a second to every takeover.
   */
  readonly kind: 'script' | 'ocf' | 'call';
  readonly type: string;
  readonly args: readonly string[];
}

export interface LoggingConfiguration {
  readonly logfile?: string;
  readonly debugfile?: string;
  /** The syslog facility. If absent, nothing is sent to syslog. */
  readonly facility?: string;
  readonly debug: number;
  /** True if log files use the line format of syslog, false for Heartbeat's older format. */
  readonly syslogFormat: boolean;
  /** Present if log files and standard error get JSON objects instead of text. */
  readonly json?: true;
  /** True if packets that fail authentication are logged. They are always counted. */
  readonly badPackets: boolean;
}
