/**
 * One connection from the daemon to the agent host: it sends the hello, dispatches incoming messages to handlers, and
 * pings the host. A host that does not answer is waited for while it is only slow. If it hangs (`hang-watch.ts`), the
 * connection is closed, and `host-client.ts` replaces the host.
 *
 * The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian stops the
 * resources if the daemon dies or hangs. In messages, `beat` reports a keepalive, `credentials` carries
 * the guardian's keys and links, and `services` are the programs of the `respawn` and `failfast` lines of ha.cf.
 */

import type { Socket } from 'node:net';
import type { Problem } from '../../core/base/result.ts';
import type { Microseconds } from '../../core/base/types.ts';
import type { WatchdogView } from '../../core/config/runtime/watchdog.ts';
import type { HostEnforcement } from '../../core/lease/host-lease.ts';
import type { RespawnView } from '../../core/respawn/program.ts';
import type {
  AddressConflict,
  FenceProbeResult,
  FenceResult,
  GuardianCredentials,
  GuardianSettings,
  HookOutcome,
  HostHello,
  InventoryEntry,
  OperationResult,
} from '../../ports/agents.ts';
import type { LogLevel } from '../../ports/log.ts';
import type { HostSettings } from '../agents/host-settings.ts';
import { type HangWatch, hangLimits, samplerOf, watchForHang } from '../system/hang-watch.ts';
import { credentialsOf } from '../system/peer-credentials.ts';
import { encodeLine, hostProtocolVersion, type LeaseOrder, lineReader, type MessageToHost } from './host-messages.ts';
import { parseMessageFromHost } from './host-schemas.ts';
import { KeepaliveReporter } from './keepalive-reporter.ts';
import { loggedOutcomeOf } from './logged-outcome.ts';

export interface HostConnectionHandlers {
  /** `isFollowed`: another message has already arrived, so the daemon may put off its decisions until the last. */
  result(result: OperationResult, isFollowed: boolean): void;
  /** The guardian has begun to stop the resources. `inventory` lists those that have not stopped yet. */
  guardianActed(inventory: readonly InventoryEntry[]): void;
  conflict(conflict: AddressConflict): void;
  /** The result of `drbdadm outdate`. */
  outdated(id: number, exitCode: number | undefined): void;
  fenced(result: FenceResult): void;
  fenceDeviceProbed(result: FenceProbeResult): void;
  /** `logged` is the outcome that the host has logged directly before. */
  hookEnded(number: number, outcome?: HookOutcome, logged?: HookOutcome): void;
  services(services: readonly RespawnView[]): void;
  watchdog(watchdog: WatchdogView | undefined): void;
  enforcement(enforcement: HostEnforcement): void;
  log(level: LogLevel, message: Problem): void;
  /** Writes the daemon's log to disk, because the machine is about to be reset. */
  syncLog(): Promise<void>;
  /** Called when an answer is overdue but the host is alive. */
  slow(): void;
  /** Called when the host hangs, before or after its hello. The connection is closed next. */
  hung(): void;
  /** Called once, and only after a completed hello. `superseded`: the host is alive and now serves another daemon. */
  closed(reason: string, superseded: boolean): void;
}

export interface HostConnection {
  /**
   * Resolves to the host's hello. `closed`: the host closed the connection instead. `unusable`: it hangs, or uses
   * another protocol.
   */
  readonly hello: Promise<HostHello | 'closed' | 'unusable'>;
  isOpen(): boolean;
  /** Returns whether the host can run fence devices. Hosts of older releases cannot. */
  canFence(): boolean;
  /** Returns whether the host can query a fence device for the target's power state. */
  canQueryPower(): boolean;
  send(message: MessageToHost): void;
  /** Reports a keepalive to the guardian. */
  keepaliveSent(sentUs: Microseconds): void;
  /** Returns false for a host of an older release, whose guardian also stops unmanaged resources. */
  supportsUnmanaged(): boolean;
  /** Sends a final message and closes the connection. The `closed` handler is not called. */
  end(message: MessageToHost): void;
}

/** The time after which a silent host can count as hung follows the deadtime, but stays within these bounds. */
const shortestLimitMs = 1000;
const longestLimitMs = 5000;
const closedByHost = 'the agent host ended';
/**
 * The maximum number of results that the daemon handles together. It reports them to the peer at once, which may then
 * have to start that many resources in one step.
 */
export const resultBatchMax = 16;

/**
 * `hangFactor` multiplies the time for which the host may fail to answer. The caller raises it after repeated hangs.
 */
export function openHostConnection(
  socket: Socket,
  guardianSettings: GuardianSettings,
  settings: HostSettings,
  hangFactor: number,
  handlers: HostConnectionHandlers,
  credentials?: GuardianCredentials,
  leaseOrder?: LeaseOrder,
): HostConnection {
  let greeted = false;
  let canFence = false;
  let supportsUnmanaged = false;
  let canQueryPower = false;
  let answerHello: (hello: Awaited<HostConnection['hello']>) => void = () => undefined;
  const hello: HostConnection['hello'] = new Promise((resolve) => {
    answerHello = resolve;
  });
  // Reads the state and CPU time of the host. Here `credentialsOf` is SO_PEERCRED, which gives its process ID.
  const sample = samplerOf(credentialsOf(socket)?.pid || undefined);
  // Watches the host's process. With `ask`, the host is pinged again and again; without, one answer is awaited.
  const watchWithin = (limitMs: number, asking: { ask?: () => void } = {}): HangWatch =>
    watchForHang({
      ...asking,
      sample,
      // The same limit applies to being stopped by a signal, to sleeping, and to using the CPU without answering.
      limits: hangLimits(hangFactor * Math.min(longestLimitMs, Math.max(shortestLimitMs, limitMs))),
      slow: handlers.slow,
      hangs() {
        handlers.hung();
        close('the agent host hangs');
      },
    });
  // A restarted daemon sends no keepalive until it has a host, so most of the deadtime must be left for starting
  // another.
  let watch = watchWithin(guardianSettings.deadtimeMs / 4);
  let pings = 0;
  const send = (message: MessageToHost): void => {
    if (message.type === 'settings') keepalives.configure(message.guardianSettings);
    if (!socket.destroyed) socket.write(encodeLine(message));
  };
  // Passes each keepalive to the guardian, as a `beat` message or through shared memory if the host offers that.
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
  let logged: HookOutcome | undefined;
  const read = lineReader(parseMessageFromHost, (message, isFollowed) => {
    const loggedBefore = logged;
    logged = message.type === 'log' ? loggedOutcomeOf(message.message) : undefined;
    switch (message.type) {
      case 'hello':
        if (message.version !== hostProtocolVersion) return close('the agent host uses another protocol version');
        // `calls` is set only in crm mode. A host of a release without that mode would find no agents, and would report
        // a renamed resource as stopped while it runs.
        if (settings.calls !== undefined && message.crm !== true)
          return close('the agent host does not support crm mode');
        watch.stop();
        greeted = true;
        canFence = message.fences === true;
        supportsUnmanaged = message.maintenance === true;
        canQueryPower = message.power === true;
        // `beats` locates shared memory in which the daemon can report keepalives without a message.
        if (message.beats !== undefined) keepalives.useSharedTimestamp(message.beats);
        watch = watchWithin(guardianSettings.deadtimeMs, { ask: () => send({ type: 'ping', number: ++pings }) });
        return answerHello(message.hello);
      case 'superseded':
        return close('another daemon has taken over the agent host', true);
      case 'pong':
        return watch.answered();
      case 'hookEnded':
        return handlers.hookEnded(message.number, message.outcome, loggedBefore);
      case 'result':
        // Every `resultBatchMax`th result is passed on as the last of its batch, even if more follow.
        batchPosition = isFollowed ? (batchPosition + 1) % resultBatchMax : 0;
        return handlers.result(message.result, batchPosition > 0);
      case 'guardianActed':
        handlers.guardianActed(message.inventory);
        // The acknowledgement is sent here because this message may arrive together with the hello. The host refuses
        // every start until it has the acknowledgement.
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
      case 'enforcement':
        return handlers.enforcement(message.enforcement);
      case 'log':
        return handlers.log(message.level, message.message);
    }
  });
  socket.setEncoding('utf8');
  socket.on('data', (chunk: string) => {
    if (!read(chunk)) close('the agent host sent an invalid message');
  });
  // An error is followed by `close`, which handles the loss.
  socket.on('error', () => undefined);
  socket.once('close', () => close(closedByHost));
  send({
    type: 'hello',
    version: hostProtocolVersion,
    guardianSettings,
    settings,
    ...(credentials === undefined ? {} : { credentials }),
    ...(leaseOrder === undefined ? {} : { leaseOrder }),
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
