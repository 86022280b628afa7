/**
 * One connection of this daemon to its agent host, with the watch over it. The host answers pings. One that does not is waited
 * for while it is only slow, and given up when it hangs (hang-watch.ts).
 */
import type { Socket } from 'node:net';
import type { Problem } from '../../core/base/result.ts';
import type { Microseconds } from '../../core/base/types.ts';
import type { WatchdogView } from '../../core/config/runtime/watchdog.ts';
import type { ServiceView } from '../../core/node/helpers/helper.ts';
import type {
  AddressConflict,
  FenceProbeResult,
  FenceResult,
  GuardianCredentials,
  GuardianSettings,
  HostHello,
  InventoryEntry,
  OperationResult,
} from '../../ports/agents.ts';
import type { LogLevel } from '../../ports/log.ts';
import type { HostSettings } from '../agents/host-settings.ts';
import { type HangWatch, hangLimits, samplerOf, watchForHang } from '../system/hang-watch.ts';
import { credentialsOf } from '../system/peer-credentials.ts';
import {
  encodeLine,
  hostProtocolVersion,
  lineReader,
  type MessageFromHost,
  type MessageToHost,
} from './host-messages.ts';
import { KeepaliveReporter } from './keepalive-reporter.ts';

export interface HostConnectionHandlers {
  result(result: OperationResult, isFollowed: boolean): void;
  guardianActed(inventory: readonly InventoryEntry[]): void;
  conflict(conflict: AddressConflict): void;
  outdated(id: number, exitCode: number | undefined): void;
  fenced(result: FenceResult): void;
  fenceDeviceProbed(result: FenceProbeResult): void;
  hookEnded(number: number): void;
  services(services: readonly ServiceView[]): void;
  watchdog(watchdog: WatchdogView | undefined): void;
  log(level: LogLevel, message: Problem): void;
  syncLog(): Promise<void>;
  /** An answer is overdue, but the host is alive. */
  slow(): void;
  /** The host hangs, before or after its hello. The connection is closed next. */
  hung(): void;
  /** Once, and not before a hello has been answered. `superseded`: the host lives and serves another daemon. */
  closed(reason: string, superseded: boolean): void;
}

export interface HostConnection {
  /** `closed`: the host has closed the connection instead. `unusable`: it hangs, or it speaks another protocol. */
  readonly hello: Promise<HostHello | 'closed' | 'unusable'>;
  isOpen(): boolean;
  /** The host can run fence devices (one of an older version cannot). */
  canFence(): boolean;
  /** It can ask them whether a machine has power, too. */
  canQueryPower(): boolean;
  send(message: MessageToHost): void;
  /** A keepalive has left. */
  keepaliveSent(sentUs: Microseconds): void;
  /** False for an older agent host, whose guardian stops unmanaged resources too. */
  supportsUnmanaged(): boolean;
  /** Says a last word and closes; `closed` is not called. */
  end(message: MessageToHost): void;
}

const shortestLimitMs = 1000;
const longestLimitMs = 5000;
const closedByHost = 'the agent host ended';
/** What the daemon says of them at once the other node may have to start in one step. */
export const resultBatchMax = 16;

/** `patience`: the factor by which the limits for a hang are extended. */
export function openHostConnection(
  socket: Socket,
  guardianSettings: GuardianSettings,
  settings: HostSettings,
  hangFactor: number,
  handlers: HostConnectionHandlers,
  credentials?: GuardianCredentials,
): HostConnection {
  let greeted = false;
  let canFence = false;
  let supportsUnmanaged = false;
  let canQueryPower = false;
  let answerHello: (hello: Awaited<HostConnection['hello']>) => void = () => undefined;
  const hello: HostConnection['hello'] = new Promise((resolve) => {
    answerHello = resolve;
  });
  const sample = samplerOf(credentialsOf(socket)?.pid || undefined);
  const watchWithin = (limitMs: number, asking: { ask?: () => void } = {}): HangWatch =>
    watchForHang({
      ...asking,
      sample,
      limits: hangLimits(hangFactor * Math.min(longestLimitMs, Math.max(shortestLimitMs, limitMs))),
      slow: handlers.slow,
      hangs() {
        handlers.hung();
        close('the agent host hangs');
      },
    });
  // A restarted daemon sends no keepalive until it has a host, so most of the deadtime must be left for starting another.
  let watch = watchWithin(guardianSettings.deadtimeMs / 4);
  let pings = 0;
  const send = (message: MessageToHost): void => {
    if (message.type === 'terms') keepalives.configure(message.terms);
    if (!socket.destroyed) socket.write(encodeLine(message));
  };
  const keepalives = new KeepaliveReporter(guardianSettings, (sentUs) => send({ type: 'beat', sentUs }));
  const close = (reason: string, superseded = false): void => {
    watch.stop();
    keepalives.close();
    socket.destroy();
    answerHello(reason === closedByHost ? 'closed' : 'unusable');
    if (greeted) handlers.closed(reason, superseded);
    greeted = false;
  };

  let batchPosition = 0;
  const read = lineReader<MessageFromHost>((message, isFollowed) => {
    switch (message.type) {
      case 'hello':
        if (message.version !== hostProtocolVersion) return close('the agent host speaks another version');
        // It would find no agent, and after a change of names say that something has stopped which has not.
        if (settings.calls !== undefined && message.crm !== true) return close('the agent host knows no crm mode');
        watch.stop();
        greeted = true;
        canFence = message.fences === true;
        supportsUnmanaged = message.maintenance === true;
        canQueryPower = message.power === true;
        if (message.beats !== undefined) keepalives.useSharedTimestamp(message.beats);
        watch = watchWithin(guardianSettings.deadtimeMs, { ask: () => send({ type: 'ping', number: ++pings }) });
        return answerHello(message.hello);
      case 'superseded':
        return close('another daemon has taken over the agent host', true);
      case 'pong':
        return watch.answered();
      case 'hookEnded':
        return handlers.hookEnded(message.number);
      case 'result':
        batchPosition = isFollowed ? (batchPosition + 1) % resultBatchMax : 0;
        return handlers.result(message.result, batchPosition > 0);
      case 'guardianActed':
        handlers.guardianActed(message.inventory);
        // Here, since it may have come with the hello: until this is said the host refuses every start.
        return send({ type: 'guardianSeen' });
      case 'saveLog':
        return void handlers.syncLog().then(() => send({ type: 'logSaved' }));
      case 'outdated':
        return handlers.outdated(message.id, message.exitCode);
      case 'fenced':
        return handlers.fenced(message.result);
      case 'fenceDeviceProbed':
        return handlers.fenceDeviceProbed(message.result);
      case 'conflict':
        return handlers.conflict(message.conflict);
      case 'services':
        return handlers.services(message.services);
      case 'watchdog':
        return handlers.watchdog(message.watchdog);
      case 'log':
        return handlers.log(message.level, message.message);
    }
  });
  socket.setEncoding('utf8');
  socket.on('data', (chunk: string) => {
    if (!read(chunk)) close('the agent host sent something that is not a message');
  });
  socket.on('error', () => undefined);
  socket.once('close', () => close(closedByHost));
  send({
    type: 'hello',
    version: hostProtocolVersion,
    terms: guardianSettings,
    settings,
    ...(credentials === undefined ? {} : { voice: credentials }),
  });

  return {
    hello,
    isOpen: () => !socket.destroyed,
    supportsUnmanaged: () => supportsUnmanaged,
    canFence: () => canFence,
    canQueryPower: () => canQueryPower,
    send,
    keepaliveSent: (sentUs) => keepalives.sent(sentUs),
    end(message) {
      greeted = false;
      watch.stop();
      keepalives.close();
      socket.end(encodeLine(message));
    },
  };
}
