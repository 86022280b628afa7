/**
 * The protocol between the daemon and the agent host: one JSON object per line over `<run-dir>/host.sock`.
 *
 * An agent host outlives an upgrade, so a new daemon may find a host of an older release. The names on the socket
 * therefore never change (`host-names.ts` lists those that differ from the ones here), and new capabilities are
 * announced by flags in the host's `hello`. A `beat` is a keepalive, and `services` are respawn programs.
 *
 * The agent host is the separate process that runs resource agents. Its inventory lists the resources that it has
 * started, and its guardian stops them if the daemon dies or hangs.
 */

import type { JsonParser } from '../../core/base/json.ts';
import type { Problem } from '../../core/base/result.ts';
import type { GroupKey } from '../../core/base/types.ts';
import type { RespawnConfiguration } from '../../core/config/configuration.ts';
import type { WatchdogView } from '../../core/config/runtime/watchdog.ts';
import type { HostEnforcement, HostLease } from '../../core/lease/host-lease.ts';
import type { RespawnView } from '../../core/respawn/program.ts';
import type {
  AddressConflict,
  FenceCall,
  FenceProbe,
  FenceProbeResult,
  FenceResult,
  GroupRenamed,
  GuardianCredentials,
  GuardianSettings,
  HookCall,
  HookOutcome,
  HostHello,
  InventoryEntry,
  Operation,
  OperationResult,
  OutdateCall,
} from '../../ports/agents.ts';
import type { LogLevel } from '../../ports/log.ts';
import type { HostSettings } from '../agents/host-settings.ts';
import { hostMessageNames } from './host-names.ts';
import type { TimestampLocation } from './keepalive-timestamp.ts';

export const hostProtocolVersion = 1;
/** A longer line ends the connection. The largest real message is an inventory of some hundred entries. */
export const maximumLineBytes = 4 << 20;
/** The part of a line that the agent calls and the stop order may fill. */
export const resourceSettingsMax = maximumLineBytes - (512 << 10);

/** The daemon's last `setLease`. Without `lease`, it has ordered that none is enforced. */
export interface LeaseOrder {
  readonly lease?: HostLease;
}

export type MessageToHost =
  | {
      readonly type: 'hello';
      readonly version: number;
      /** When the guardian acts. `settings` has what is needed to run agents, such as directories and environment. */
      readonly guardianSettings: GuardianSettings;
      readonly settings: HostSettings;
      /** Sent by a running daemon that has replaced a lost host. */
      readonly credentials?: GuardianCredentials;
      /** Likewise. Without it, the order of an earlier daemon stays in force. */
      readonly leaseOrder?: LeaseOrder;
    }
  /** A host of an older release ignores this message. Others answer the first one with `enforcement`. */
  | ({ readonly type: 'lease' } & LeaseOrder)
  /** Stops feeding the watchdog for good. A host of an older release ignores this message. */
  | { readonly type: 'resetByWatchdog' }
  /** Begins or ends `pairbeat watchdog-test`. Only a host that reports the watchdog's driver is sent this. */
  | { readonly type: 'testWatchdog'; readonly isTesting: boolean }
  /** The keys and links with which the guardian reports to the peer when the daemon is gone. */
  | { readonly type: 'credentials'; readonly credentials: GuardianCredentials }
  | { readonly type: 'run'; readonly operation: Operation }
  /** Adds resources that already run to the inventory, without calling an agent. */
  | { readonly type: 'keep'; readonly operations: readonly Operation[] }
  /** Removes IP addresses at once, ahead of every other operation. */
  | { readonly type: 'release'; readonly operations: readonly Operation[] }
  /** Runs an rc.d script or an alert program. With `number`, the host answers with `hookEnded`. */
  | { readonly type: 'hook'; readonly call: HookCall; readonly number?: number }
  /** The same for a call with `runAs`. An older host ignores this type, whereas it would run a `hook` as root. */
  | { readonly type: 'hookAsUser'; readonly call: HookCall; readonly number?: number }
  /** Runs `drbdadm outdate`. The answer is `outdated`. */
  | { readonly type: 'outdate'; readonly call: OutdateCall }
  | { readonly type: 'fence'; readonly call: FenceCall }
  /** Cancels a fencing attempt. A host of an older release ignores this message and lets the attempt run. */
  | { readonly type: 'endFence'; readonly attempt: number }
  /** Tests a fence device without fencing. The answer is `fenceDeviceProbed`. */
  | { readonly type: 'probeFenceDevice'; readonly probe: FenceProbe }
  | { readonly type: 'services'; readonly services: readonly RespawnConfiguration[] }
  /** Starts again the respawn programs that were given up. */
  | { readonly type: 'retryServices' }
  /** New settings after a reload. */
  | { readonly type: 'settings'; readonly guardianSettings: GuardianSettings; readonly settings: HostSettings }
  /** The new order of a group's resources, each as it is written in haresources. */
  | { readonly type: 'order'; readonly group: GroupKey; readonly resources: readonly string[] }
  /** Moves running resources to a group of another name, without calling an agent. */
  | { readonly type: 'rename'; readonly renamed: GroupRenamed }
  /** The daemon has sent a keepalive to the peer. This postpones the guardian's deadline and feeds the watchdog. */
  | { readonly type: 'beat'; readonly sentUs: number }
  /** Checks that the host does not hang. The answer is `pong`. */
  | { readonly type: 'ping'; readonly number: number }
  /** The daemon acknowledges `guardianActed`. The host accepts starts again. */
  | { readonly type: 'guardianSeen' }
  /** The answer to `saveLog`. */
  | { readonly type: 'logSaved' }
  /** The daemon exits in order. The host exits too if it holds nothing, unless `keep` announces a new daemon. */
  | { readonly type: 'dismiss'; readonly keep: boolean };

export type MessageFromHost =
  /**
   * The optional properties are capabilities that hosts of older releases lack. `fences`: it runs fence devices.
   * `power`: it can query the target's power state.
   */
  | {
      readonly type: 'hello';
      readonly version: number;
      /** The host's process ID and its inventory, from which a new daemon learns what already runs. */
      readonly hello: HostHello;
      readonly fences?: true;
      readonly power?: true;
      /** It supports crm mode: agent calls by name, renames, and reloads of parameters. */
      readonly crm?: true;
      /** Its guardian leaves unmanaged resources running. */
      readonly maintenance?: true;
      /** Where the daemon writes the time of each keepalive (`keepalive-timestamp.ts`). */
      readonly beats?: TimestampLocation;
    }
  | { readonly type: 'result'; readonly result: OperationResult }
  /** The guardian has released the addresses and is stopping the rest. The host refuses starts until `guardianSeen`. */
  | { readonly type: 'guardianActed'; readonly inventory: readonly InventoryEntry[] }
  | { readonly type: 'outdated'; readonly id: number; readonly exitCode?: number }
  | { readonly type: 'fenced'; readonly result: FenceResult }
  | { readonly type: 'fenceDeviceProbed'; readonly result: FenceProbeResult }
  /** Another machine answers for one of this node's addresses. */
  | { readonly type: 'conflict'; readonly conflict: AddressConflict }
  | { readonly type: 'services'; readonly services: readonly RespawnView[] }
  /** The state of the watchdog device, which the host feeds. */
  | { readonly type: 'watchdog'; readonly watchdog?: WatchdogView }
  | { readonly type: 'enforcement'; readonly enforcement: HostEnforcement }
  | { readonly type: 'log'; readonly level: LogLevel; readonly message: Problem }
  /**
   * The machine is about to be reset, and the daemon should write its log to disk. A daemon of an older release does
   * not answer.
   */
  | { readonly type: 'saveLog' }
  /** Another daemon has connected. This is the last message of the session. */
  | { readonly type: 'superseded' }
  /** The hook with this number has ended. */
  | { readonly type: 'hookEnded'; readonly number: number; readonly outcome?: HookOutcome }
  | { readonly type: 'pong'; readonly number: number };

/** Serializes a message, after translating the names of the code to those used on the socket. */
export function encodeLine(message: MessageToHost | MessageFromHost): string {
  return `${JSON.stringify(hostMessageNames.encode(message))}\n`;
}

/**
 * Returns a function that takes chunks of the stream and calls `handle` for each complete message. `isFollowed` means
 * that more data has already arrived. The function returns false for an invalid or overlong line, and the caller then
 * closes the connection.
 */
export function lineReader<Message>(
  parse: JsonParser<Message>,
  handle: (message: Message, isFollowed: boolean) => void,
): (chunk: string) => boolean {
  let buffered = '';
  return (chunk) => {
    buffered += chunk;
    for (let end = buffered.indexOf('\n'); end >= 0; end = buffered.indexOf('\n')) {
      const line = buffered.slice(0, end);
      buffered = buffered.slice(end + 1);
      const message = parse(line);
      if (!message.ok) return false;
      handle(message.value, buffered !== '');
    }
    return buffered.length <= maximumLineBytes;
  };
}
