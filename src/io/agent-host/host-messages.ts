/**
 * What daemon and agent host say to each other: one JSON object a line over `<run-dir>/host.sock`. Both ends come from
 * one installation, yet after an upgrade a new daemon may find an old host: the version in `hello` decides.
 */

import type { Problem } from '../../core/base/result.ts';
import type { GroupKey } from '../../core/base/types.ts';
import type { RespawnConfiguration } from '../../core/config/configuration.ts';
import type { WatchdogView } from '../../core/config/runtime/watchdog.ts';
import type { ServiceView } from '../../core/node/helpers/helper.ts';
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
  HostHello,
  InventoryEntry,
  Operation,
  OperationResult,
  OutdateCall,
} from '../../ports/agents.ts';
import type { LogLevel } from '../../ports/log.ts';
import type { HostSettings } from '../agents/host-settings.ts';
import type { TimestampLocation } from './keepalive-timestamp.ts';

export const hostProtocolVersion = 1;
/** Longer lines end the connection. The largest real message is an inventory of some hundred entries. */
export const maximumLineBytes = 4 << 20;

export type MessageToHost =
  | {
      readonly type: 'hello';
      readonly version: number;
      readonly terms: GuardianSettings;
      readonly settings: HostSettings;
      /** Of a daemon that has lost the host before this one. */
      readonly voice?: GuardianCredentials;
    }
  | { readonly type: 'voice'; readonly voice: GuardianCredentials }
  | { readonly type: 'run'; readonly operation: Operation }
  | { readonly type: 'keep'; readonly operations: readonly Operation[] }
  | { readonly type: 'release'; readonly operations: readonly Operation[] }
  | { readonly type: 'hook'; readonly call: HookCall; readonly number?: number }
  | { readonly type: 'outdate'; readonly call: OutdateCall }
  | { readonly type: 'fence'; readonly call: FenceCall }
  /** A host of an older version does not know it, and lets the attempt run. */
  | { readonly type: 'endFence'; readonly attempt: number }
  | { readonly type: 'probeFenceDevice'; readonly probe: FenceProbe }
  | { readonly type: 'services'; readonly services: readonly RespawnConfiguration[] }
  | { readonly type: 'retryServices' }
  /** A reload: these from now on. */
  | { readonly type: 'terms'; readonly terms: GuardianSettings; readonly settings: HostSettings }
  /** The order of a group, as resources are written. */
  | { readonly type: 'order'; readonly group: GroupKey; readonly resources: readonly string[] }
  | { readonly type: 'rename'; readonly renamed: GroupRenamed }
  | { readonly type: 'beat'; readonly sentUs: number }
  | { readonly type: 'ping'; readonly number: number }
  /** The daemon knows that the guardian acted: starts are welcome again. */
  | { readonly type: 'guardianSeen' }
  | { readonly type: 'logSaved' }
  | { readonly type: 'dismiss'; readonly keep: boolean };

export type MessageFromHost =
  /** `fences`, `power`, `crm` and `beats` are missing in a host of an older version. */
  | {
      readonly type: 'hello';
      readonly version: number;
      readonly hello: HostHello;
      readonly fences?: true;
      readonly power?: true;
      /** It can do what crm mode asks of it: calls by name, new names, new parameters. */
      readonly crm?: true;
      /** Its guardian leaves unmanaged resources running. */
      readonly maintenance?: true;
      /** Where keepalives are to be noted (keepalive-timestamp.ts). */
      readonly beats?: TimestampLocation;
    }
  | { readonly type: 'result'; readonly result: OperationResult }
  | { readonly type: 'guardianActed'; readonly inventory: readonly InventoryEntry[] }
  | { readonly type: 'outdated'; readonly id: number; readonly exitCode?: number }
  | { readonly type: 'fenced'; readonly result: FenceResult }
  | { readonly type: 'fenceDeviceProbed'; readonly result: FenceProbeResult }
  | { readonly type: 'conflict'; readonly conflict: AddressConflict }
  | { readonly type: 'services'; readonly services: readonly ServiceView[] }
  | { readonly type: 'watchdog'; readonly watchdog?: WatchdogView }
  | { readonly type: 'log'; readonly level: LogLevel; readonly message: Problem }
  /** The machine is about to be reset. A daemon of an older version does not answer. */
  | { readonly type: 'saveLog' }
  /** Another daemon has introduced itself: the last message of this session. */
  | { readonly type: 'superseded' }
  /** The hook of that number is over. */
  | { readonly type: 'hookEnded'; readonly number: number }
  | { readonly type: 'pong'; readonly number: number };

export function encodeLine(message: MessageToHost | MessageFromHost): string {
  return `${JSON.stringify(message)}\n`;
}

/**
 * Cuts a byte stream into messages. `false` when the other side broke the rules (no JSON, line too long): the caller
 * closes the connection. `isFollowed`: more has come with it.
 */
export function lineReader<Message>(
  handle: (message: Message, isFollowed: boolean) => void,
): (chunk: string) => boolean {
  let buffered = '';
  return (chunk) => {
    buffered += chunk;
    for (let end = buffered.indexOf('\n'); end >= 0; end = buffered.indexOf('\n')) {
      const line = buffered.slice(0, end);
      buffered = buffered.slice(end + 1);
      const message = parse(line);
      if (message === undefined) return false;
      handle(message as Message, buffered !== '');
    }
    return buffered.length <= maximumLineBytes;
  };
}

function parse(line: string): object | undefined {
  try {
    const value: unknown = JSON.parse(line);
    return typeof value === 'object' && value !== null && 'type' in value ? value : undefined;
  } catch {
    return undefined;
  }
}
