/**
 * The guardian: the part of the agent host that stops this node's resources when the daemon dies or hangs, before the
 * peer takes them over. Each keepalive that the daemon reports as sent moves the deadline (`guardian-timing.ts`). A
 * mere connection does not, and it does not matter whether the keepalive reached the peer.
 *
 * At the deadline the guardian first reads pending messages from the daemon, because timers fire before sockets are
 * read. If the deadline stands, it releases all addresses, kills running operations, and stops the other resources in
 * order. Unmanaged resources keep running (`left-running.ts`). Its progress is reported to the peer
 * (`guardian-sender.ts`).
 *
 * The simulator runs this code too, so it uses no promises, and no timers other than those of `GuardianSystem`.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. The inventory is the agent
 * host's list of the resources that it has started and not stopped, which are called held. The hello is the host's
 * first message to a daemon that connects. An incarnation is one run of a daemon; once the guardian has reported it as
 * ended, nothing is started for it any more.
 *
 * The deadline is the time of the last keepalive plus the deadtime, less a margin that keeps the guardian ahead of the
 * peer. To "act" is to stop the resources. `timers.afterReading` runs a callback once the daemon's pending messages
 * have been read, and `timers.soon` once the work that needs no waiting has finished.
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
import {
  acceptKeepalive,
  type GuardianTiming,
  guardianDeadlineUs,
  isDue,
  waitUs,
  withNewDeadtime,
} from './guardian-timing.ts';
import { isLeftRunning, markLeftRunning } from './left-running.ts';

export interface GuardianSystem {
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly timers: GuardianTimers;
  readonly inventory: Pick<Inventory, 'entries' | 'isEmpty'>;
  readonly executor: Pick<Executor, 'submit' | 'release' | 'killInFlight' | 'isBusy'>;
  readonly sender: Pick<GuardianSender, 'begin' | 'sendIfChanged' | 'stopFailed' | 'afterFinalReport'>;
  /**
   * Returns the time of the last keepalive from the memory shared with the daemon. Only some keepalives are also
   * reported through `Guardian.keepaliveSent`.
   */
  sharedKeepaliveUs(): number | undefined;
  /** Returns whether the resource is an IP address of a built-in agent, which can be released at once. */
  isAddress(entry: InventoryEntry): boolean;
  stopTimeoutMs(): number;
  /** Crm mode: returns the stop order, the stop timeouts, and which resources are unmanaged. */
  stopOrder?(): StopOrderTable | undefined;
  log(level: LogLevel, message: Problem): void;
  /**
   * Called once the addresses are released. `remaining` lists the resources that are still to be stopped, and the
   * unmanaged ones that keep running.
   */
  acted(remaining: readonly InventoryEntry[]): void;
  /** Called when a resource could not be stopped, although the peer may be starting it by now. */
  releaseFailed(): void;
  /** Called when the deadline has passed, whether or not resources are held. */
  deadlinePassed(): void;
  /**
   * Called when the deadline has passed, no daemon is connected, and at most unmanaged resources are held. The host may
   * exit.
   */
  nothingLeft(): void;
  /**
   * Called when everything else has stopped and unmanaged resources keep running. The watchdog must not reset the
   * machine then.
   */
  onlyUnmanagedLeft?(): void;
  isConnected(): boolean;
}

export interface Guardian {
  /** Sets the deadtime and the margin. A later deadline than before takes effect only with the next keepalive. */
  setDeadtime(deadtimeMs: number, marginMs: number): void;
  /**
   * Called when a daemon has connected. The hello has told that daemon whether the guardian has acted, so its starts
   * are accepted.
   */
  daemonConnected(deadtimeMs: number, marginMs: number): void;
  /** Returns the deadtime that was last announced to the peer, or 0 if no keepalive has been sent. */
  promisedDeadtimeMs(): number;
  /** Records a keepalive that the daemon has reported by a message. */
  keepaliveSent(sentUs: number): void;
  /**
   * Called before each start. It arms the deadline for a daemon that is late with its keepalives or has sent none yet.
   */
  startBegins(): void;
  /** Called when the daemon's connection has closed. Before the deadline this changes nothing. */
  disconnected(): void;
  lastKeepaliveUs(): number;
  deadlineUs(): number;
  /** Returns true from the moment the guardian begins to stop the resources until a daemon knows of that. */
  hasActed(): boolean;
  /**
   * Like `hasActed`, for the hello. It stays true until a daemon sends a keepalive or starts a resource, because the
   * first daemon to be informed may fail to start.
   */
  hasActedSinceKeepalive(): boolean;
  /** Called when the daemon has acknowledged the guardian's action. Its starts are accepted again. */
  actionAcknowledged(): void;
  /**
   * Stops the resources now, without waiting for the deadline. Calls `done` when every stop has succeeded or has used
   * up its retries.
   */
  act(done?: () => void): void;
}

/** A failed stop is tried ten times, once a second, as with Heartbeat's HA_STOPRETRYMAX. */
const stopAttempts = 10;
const stopRetryUs = 1_000_000;
/** A more distant deadline is approached in steps of this length. */
const longestTimerUs = 60_000_000;

export function createGuardian(system: GuardianSystem): Guardian {
  const { timers } = system;
  // Until the first keepalive, the time when the latest start began counts.
  let timing: GuardianTiming = { lastKeepaliveUs: system.clock.nowUs(), deadtimeMs: 0, marginMs: 0 };
  /** The time of the last real keepalive, or 0. Unlike `timing`, it is never set by a start. */
  let reportedKeepaliveUs = 0;
  /** The guardian has stopped the resources, and no daemon has been informed yet. Starts are refused meanwhile. */
  let acted = false;
  /** The guardian has acted because of the deadline, and no daemon has sent a keepalive or a start since. */
  let actedPastDeadline = false;
  /** The deadline has passed. The next keepalive arms it again. */
  let isPastDeadline = false;
  let cancelTimer = (): void => undefined;
  let operationIds = 0;
  /** Counts the starts that were accepted. A change during the guardian's stops shows that a daemon is back. */
  let starts = 0;
  /** Whether the guardian left an unmanaged resource running when it last acted. */
  let leftUnmanagedRunning = false;
  /** The callbacks that wait for the stops to end. Undefined while the guardian is not stopping anything. */
  let waitingForEnd: (() => void)[] | undefined;

  const arm = (): void => {
    cancelTimer();
    cancelTimer = timers.after(Math.min(longestTimerUs, waitUs(timing, system.clock.nowUs())), checkDeadline);
  };

  const recordKeepalive = (sentUs: number): void => {
    timing = acceptKeepalive(timing, sentUs, system.clock.nowUs());
    reportedKeepaliveUs = Math.max(reportedKeepaliveUs, timing.lastKeepaliveUs);
  };

  /**
   * Updates the time of the last keepalive from shared memory. It must be called before any decision that depends on
   * that time.
   */
  const readSharedTimestamp = (): void => {
    // Before a deadtime is set, any keepalive would count as overdue at once.
    const sharedUs = timing.deadtimeMs === 0 ? undefined : system.sharedKeepaliveUs();
    if (sharedUs !== undefined) recordKeepalive(sharedUs);
  };

  const checkDeadline = (): void => {
    readSharedTimestamp();
    if (isDue(timing, system.clock.nowUs())) timers.afterReading(actIfOverdue);
    else arm();
  };

  const actIfOverdue = (): void => {
    // This can be called twice for one deadline, because new settings among the pending messages set the timer again.
    if (isPastDeadline) return;
    readSharedTimestamp();
    if (!isDue(timing, system.clock.nowUs())) {
      arm();
      return;
    }
    isPastDeadline = true;
    system.deadlinePassed();
    if (!isIdle() || !system.inventory.isEmpty()) return act();
    // A daemon that only hangs and holds nothing may resume, so its incarnation is not ended.
    if (!system.isConnected()) system.sender.begin();
    endIfIdle();
  };

  const armAgain = (): void => {
    isPastDeadline = false;
    actedPastDeadline = false;
    arm();
  };

  const isUnmanaged = (entry: InventoryEntry): boolean => isLeftRunning(entry, system.stopOrder?.());

  const toStop = (): InventoryEntry[] => system.inventory.entries().filter((entry) => !isUnmanaged(entry));

  const isIdle = (): boolean => toStop().length === 0 && !system.executor.isBusy();

  /** Lets the host exit after the final report, if nothing is left to stop and no daemon is connected. */
  const endIfIdle = (): void => {
    const isOver = (): boolean => isIdle() && !system.isConnected();
    if (!isOver()) return;
    system.sender.afterFinalReport(() => {
      if (isOver()) system.nothingLeft();
    });
  };

  /** Sends a report once the operation that has just ended has left the executor. */
  const reportSoon = (): void => timers.soon(() => system.sender.sendIfChanged());

  const act = (done: () => void = () => undefined): void => {
    // The first report goes out before anything else, because the peer is about to declare this node dead.
    system.sender.begin();
    // The guardian is already stopping resources, and nothing has been started since.
    if (acted && waitingForEnd !== undefined) return void waitingForEnd.push(done);
    acted = true;
    actedPastDeadline = isPastDeadline;
    const waiting = [done];
    waitingForEnd = waiting;
    const entries = toStop();
    leftUnmanagedRunning = system.inventory.entries().some(isUnmanaged);
    const addresses = entries.filter(system.isAddress);
    // `release` overtakes every other operation on these addresses.
    system.executor.release(addresses.map(stopOperation), (result) => {
      logFailure(result, 'address-release-failed');
      if (result.outcome !== 'done') system.releaseFailed();
    });
    system.executor.killInFlight();
    // Address releases wait for nothing, so they have finished when this callback runs.
    timers.soon(() => {
      system.log('warning', { code: 'guardian-acted', fields: { held: entries.length, addresses: addresses.length } });
      system.acted(markLeftRunning(system.inventory.entries(), system.stopOrder?.()));
      reportSoon();
      // Each group (a line of haresources, or one resource in crm mode) stops once those that must stop before it have.
      stopInOrder(toStop(), system.stopOrder?.(), stopGroup, () => {
        // If the guardian has acted again meanwhile, the list belongs to that later run and must stay.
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
    // A start since the guardian began means that a daemon is back, and it has stopped everything itself before that.
    // The entry may now be a resource that it has just started.
    if (starts !== startsBefore || isUnmanaged(entry)) return done();
    const retry = (): void => {
      // A daemon that is active again takes over the stop, since it knows the entry from the inventory. One that has
      // only connected may still fail to start, so the retries go on until it has sent a keepalive or a start.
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
    // The IDs are negative, so that they never collide with the daemon's.
    operationIds -= 1;
    const { group, index, resource } = entry;
    const timeoutMs = system.stopOrder?.()?.[group]?.timeoutMs ?? system.stopTimeoutMs();
    return { id: operationIds, group, index, resource, action: 'stop', timeoutMs };
  };

  const logFailure = (result: OperationResult, code: string, entry?: InventoryEntry): void => {
    if (result.outcome === 'done') return;
    const resource = entry === undefined ? {} : { group: entry.group as GroupKey, resource: entry.resource.written };
    system.log('critical', { code, fields: { ...resource, outcome: result.outcome, reason: result.reason ?? '' } });
  };

  const setDeadtime = (deadtimeMs: number, marginMs: number): void => {
    // Keepalives sent so far announced the previous deadtime, so they are recorded before it changes.
    readSharedTimestamp();
    const next = { deadtimeMs, marginMs };
    // Before the first keepalive, the peer has no earlier deadtime to count by.
    timing = reportedKeepaliveUs === 0 ? { ...timing, ...next } : withNewDeadtime(timing, next);
    if (!isPastDeadline) arm();
  };

  const promisedDeadtimeMs = (): number => (reportedKeepaliveUs === 0 ? 0 : timing.deadtimeMs);

  return {
    setDeadtime,
    daemonConnected(deadtimeMs, marginMs) {
      acted = false;
      // A shorter deadtime is not applied yet. The peer still counts with the announced one, and the new daemon needs
      // that time to send its first keepalive.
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
      // The daemon made an unmanaged resource managed again, and then ended before its first keepalive.
      // The guardian left that resource running before, and must stop it now.
      if (leftUnmanagedRunning && waitingForEnd === undefined && toStop().length > 0) return act();
      // If a daemon was connected when the deadline passed and nothing was held, no report has been sent yet.
      system.sender.begin();
      endIfIdle();
    },
    lastKeepaliveUs() {
      readSharedTimestamp();
      return reportedKeepaliveUs;
    },
    deadlineUs() {
      readSharedTimestamp();
      return guardianDeadlineUs(timing);
    },
    hasActed: () => acted,
    hasActedSinceKeepalive: () => acted || actedPastDeadline,
    actionAcknowledged() {
      acted = false;
    },
    act,
  };
}
