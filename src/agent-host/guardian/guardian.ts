/**
 * The guardian: when the daemon ends or falls silent, this node lets go before the peer takes over. S2, S9.
 *
 * At the deadline it first reads once more what the daemon may have sent (timers fire before sockets are read), then
 * releases every own address, kills operations in flight, and stops the rest, group by group, last resource first.
 * A connection alone does not move the deadline: only the daemon's word does that it has sent a keepalive. Whether the
 * kernel took the packet (a device that is down refuses it) or the network lost it is not looked at here.
 *
 * Unmanaged resources are left running (left-running.ts), and the peer is told so.
 *
 * The simulator runs this code too, so it uses no promises and no timers but those of `GuardianSystem`.
 */

import type { Problem } from '../../core/base/result.ts';
import type { GroupKey } from '../../core/base/types.ts';
import type { StopOrderTable } from '../../core/config/resources/stop-order.ts';
import type { InventoryEntry, Operation, OperationResult } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { LogLevel } from '../../ports/log.ts';
import type { Inventory } from '../inventory/inventory.ts';
import type { Executor } from '../runners/executor.ts';
import type { GuardianSender } from './guardian-sender.ts';
import { stopInOrder } from './guardian-stop-order.ts';
import type { GuardianTimers } from './guardian-timers.ts';
import { acceptKeepalive, type GuardianTiming, isDue, waitUs, withNewDeadtime } from './guardian-timing.ts';
import { isLeftRunning, markLeftRunning } from './left-running.ts';

export interface GuardianSystem {
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly timers: GuardianTimers;
  readonly inventory: Pick<Inventory, 'entries' | 'isEmpty'>;
  readonly executor: Pick<Executor, 'submit' | 'release' | 'killInFlight' | 'isBusy'>;
  readonly sender: Pick<GuardianSender, 'begin' | 'sendIfChanged' | 'stopFailed' | 'afterFinalReport'>;
  /** When the daemon last noted a keepalive, beside those that it tells of (`Guardian.beat`). */
  sharedKeepaliveUs(): number | undefined;
  isAddress(entry: InventoryEntry): boolean;
  stopTimeoutMs(): number;
  /** Crm mode: what stops before what. */
  lettingGo?(): StopOrderTable | undefined;
  log(level: LogLevel, message: Problem): void;
  /** Addresses are released; what is listed is still being stopped, or is marked as left running. */
  acted(remaining: readonly InventoryEntry[]): void;
  /** Something is still held that the peer may be starting by now. */
  releaseFailed(): void;
  /** The deadline has passed, whatever is held. */
  deadlinePassed(): void;
  /** No daemon is connected, the deadline has passed, and only unmanaged resources are held. */
  nothingLeft(): void;
  /** Everything else has stopped, and unmanaged resources keep running: the machine must not be reset. */
  onlyUnmanagedLeft?(): void;
  isConnected(): boolean;
}

export interface Guardian {
  /** Sets the deadtime and the margin. Longer ones than those before count from the next keepalive. */
  setDeadtime(deadtimeMs: number, marginMs: number): void;
  /** A daemon has connected and has been told in the hello whether the guardian has acted. */
  daemonConnected(deadtimeMs: number, marginMs: number): void;
  /** What the peer was told last; 0 when nothing. */
  promisedDeadtimeMs(): number;
  /** A keepalive was sent (`AgentHost.beat`). */
  keepaliveSent(sentUs: number): void;
  /** A start of a daemon that is late with its keepalives, or has sent none yet. */
  startBegins(): void;
  disconnected(): void;
  lastKeepaliveUs(): number;
  hasActed(): boolean;
  /** For the hello. It stays true until a daemon is at work again, because the daemon that was told first may fail to start. */
  hasActedSinceKeepalive(): boolean;
  /** The daemon knows: its starts are welcome again. */
  actionAcknowledged(): void;
  /** At once, without waiting for the deadline. `done`: every stop has been tried as often as it is. */
  act(done?: () => void): void;
}

/** As Heartbeat's HA_STOPRETRYMAX: once a second, ten times. */
const stopAttempts = 10;
const stopRetryUs = 1_000_000;
const longestTimerUs = 60_000_000;

export function createGuardian(system: GuardianSystem): Guardian {
  const { timers } = system;
  // Until the first keepalive, the time when the latest start began counts.
  let timing: GuardianTiming = { lastKeepaliveUs: system.clock.nowUs(), deadtimeMs: 0, marginMs: 0 };
  let reportedKeepaliveUs = 0;
  let acted = false;
  let actedPastDeadline = false;
  /** The deadline has passed; the next keepalive arms it again. */
  let isPastDeadline = false;
  let cancelTimer = (): void => undefined;
  let operationIds = 0;
  /** Starts that were let through. */
  let starts = 0;
  /** Whether the guardian left an unmanaged resource running when it last acted. */
  let leftUnmanagedRunning = false;
  /** While it is stopping things. */
  let waitingForEnd: (() => void)[] | undefined;

  const arm = (): void => {
    cancelTimer();
    cancelTimer = timers.after(Math.min(longestTimerUs, waitUs(timing, system.clock.nowUs())), checkDeadline);
  };

  const recordKeepalive = (sentUs: number): void => {
    timing = acceptKeepalive(timing, sentUs, system.clock.nowUs());
    reportedKeepaliveUs = Math.max(reportedKeepaliveUs, timing.lastKeepaliveUs);
  };

  /** Before anything is concluded from the last keepalive, or counted from it. */
  const readSharedTimestamp = (): void => {
    // Without terms it would count by none, and be overdue.
    const sharedUs = timing.deadtimeMs === 0 ? undefined : system.sharedKeepaliveUs();
    if (sharedUs !== undefined) recordKeepalive(sharedUs);
  };

  const checkDeadline = (): void => {
    readSharedTimestamp();
    if (isDue(timing, system.clock.nowUs())) timers.afterReading(actIfOverdue);
    else arm();
  };

  const actIfOverdue = (): void => {
    // Terms that came during the last reading have set the timer once more.
    if (isPastDeadline) return;
    readSharedTimestamp();
    if (!isDue(timing, system.clock.nowUs())) {
      arm();
      return;
    }
    isPastDeadline = true;
    system.deadlinePassed();
    if (!isIdle() || !system.inventory.isEmpty()) return act();
    // A daemon that only hangs, and holds nothing, may go on.
    if (!system.isConnected()) system.sender.begin();
    endIfIdle();
  };

  const armAgain = (): void => {
    isPastDeadline = false;
    actedPastDeadline = false;
    arm();
  };

  const isUnmanaged = (entry: InventoryEntry): boolean => isLeftRunning(entry, system.lettingGo?.());

  const toStop = (): InventoryEntry[] => system.inventory.entries().filter((entry) => !isUnmanaged(entry));

  const isIdle = (): boolean => toStop().length === 0 && !system.executor.isBusy();

  const endIfIdle = (): void => {
    const isOver = (): boolean => isIdle() && !system.isConnected();
    if (!isOver()) return;
    system.sender.afterFinalReport(() => {
      if (isOver()) system.nothingLeft();
    });
  };

  /** Once the operation that has just ended is off the books. */
  const reportSoon = (): void => timers.soon(() => system.sender.sendIfChanged());

  const act = (done: () => void = () => undefined): void => {
    // Before anything else: the peer is about to count this node as dead.
    system.sender.begin();
    // Nothing was started since it began, and all that is in flight are its own stops.
    if (acted && waitingForEnd !== undefined) return void waitingForEnd.push(done);
    acted = true;
    actedPastDeadline = isPastDeadline;
    const waiting = [done];
    waitingForEnd = waiting;
    const entries = toStop();
    leftUnmanagedRunning = system.inventory.entries().some(isUnmanaged);
    const addresses = entries.filter(system.isAddress);
    system.executor.release(addresses.map(stopOperation), (result) => {
      logFailure(result, 'address-release-failed');
      if (result.outcome !== 'done') system.releaseFailed();
    });
    system.executor.killInFlight();
    // Releases run to their end before this callback: they do not wait for anything.
    timers.soon(() => {
      system.log('warning', { code: 'guardian-acted', fields: { held: entries.length, addresses: addresses.length } });
      system.acted(markLeftRunning(system.inventory.entries(), system.lettingGo?.()));
      reportSoon();
      stopInOrder(toStop(), system.lettingGo?.(), stopGroup, () => {
        if (waitingForEnd === waiting) waitingForEnd = undefined;
        if (leftUnmanagedRunning) finishWithUnmanaged();
        for (const callback of waiting) callback();
      });
    });
  };

  const finishWithUnmanaged = (): void => {
    if (!isPastDeadline || toStop().length > 0) return;
    system.onlyUnmanagedLeft?.();
    // A probe that was killed a moment ago may still count as an operation in flight.
    if (system.executor.isBusy()) timers.after(stopRetryUs, finishWithUnmanaged);
    else endIfIdle();
  };

  const stopGroup = (entries: readonly InventoryEntry[], done: () => void): void => {
    const startsBefore = starts;
    const stopFrom = (index: number): void => {
      const entry = entries[index];
      if (entry !== undefined) return stopEntry(entry, startsBefore, 1, () => stopFrom(index + 1));
      reportSoon();
      endIfIdle();
      done();
    };
    stopFrom(0);
  };

  const stopEntry = (entry: InventoryEntry, startsBefore: number, attempt: number, done: () => void): void => {
    // A daemon that starts anything again has stopped everything itself before: this may be what it has just started.
    if (starts !== startsBefore || isUnmanaged(entry)) return done();
    const retry = (): void => {
      // A daemon that came back takes over from here: it knows the entry from its inventory. One that has only greeted may give up.
      if (!acted && !isPastDeadline) return done();
      if (attempt < stopAttempts) return stopEntry(entry, startsBefore, attempt + 1, done);
      system.sender.stopFailed(entry.group);
      system.releaseFailed();
      done();
    };
    system.executor.submit(stopOperation(entry), (result) => {
      // The executor counts as busy until this callback has returned.
      if (result.outcome === 'done') return timers.soon(done);
      logFailure(result, 'guardian-stop-failed', entry);
      timers.after(stopRetryUs, retry);
    });
  };

  const stopOperation = (entry: InventoryEntry): Operation => {
    operationIds -= 1;
    const { group, index, resource } = entry;
    const timeoutMs = system.lettingGo?.()?.[group]?.timeoutMs ?? system.stopTimeoutMs();
    return { id: operationIds, group, index, resource, action: 'stop', timeoutMs };
  };

  const logFailure = (result: OperationResult, code: string, entry?: InventoryEntry): void => {
    if (result.outcome === 'done') return;
    const resource = entry === undefined ? {} : { group: entry.group as GroupKey, resource: entry.resource.written };
    system.log('critical', { code, fields: { ...resource, outcome: result.outcome, reason: result.reason ?? '' } });
  };

  const setDeadtime = (deadtimeMs: number, marginMs: number): void => {
    // What was sent before these terms still said the former ones. S2.
    readSharedTimestamp();
    const next = { deadtimeMs, marginMs };
    // Before the first keepalive the peer counts nothing.
    timing = reportedKeepaliveUs === 0 ? { ...timing, ...next } : withNewDeadtime(timing, next);
    if (!isPastDeadline) arm();
  };

  const promisedDeadtimeMs = (): number => (reportedKeepaliveUs === 0 ? 0 : timing.deadtimeMs);

  return {
    setDeadtime,
    daemonConnected(deadtimeMs, marginMs) {
      acted = false;
      // The peer uses the longer deadtime until a keepalive announces another, so the new daemon starts with that one.
      if (deadtimeMs >= promisedDeadtimeMs()) setDeadtime(deadtimeMs, marginMs);
    },
    promisedDeadtimeMs,
    keepaliveSent(sentUs) {
      recordKeepalive(sentUs);
      if (isPastDeadline) armAgain();
    },
    startBegins() {
      if (!acted) starts += 1;
      if (reportedKeepaliveUs === 0) timing = { ...timing, lastKeepaliveUs: system.clock.nowUs() };
      if (isPastDeadline) armAgain();
    },
    disconnected() {
      if (!isPastDeadline) return;
      // This daemon has ended maintenance and has gone before its first keepalive.
      if (leftUnmanagedRunning && waitingForEnd === undefined && toStop().length > 0) return act();
      // If a daemon was connected when the deadline passed and nothing was held, the peer has not been told yet.
      system.sender.begin();
      endIfIdle();
    },
    lastKeepaliveUs() {
      readSharedTimestamp();
      return reportedKeepaliveUs;
    },
    hasActed: () => acted,
    hasActedSinceKeepalive: () => acted || actedPastDeadline,
    actionAcknowledged() {
      acted = false;
    },
    act,
  };
}
