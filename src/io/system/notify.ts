/**
 * Reports the daemon's state to systemd with the sd_notify(3) protocol: READY=1, STATUS=, RELOADING=1, STOPPING=1 and
 * WATCHDOG=1. Nothing is sent if NOTIFY_SOCKET is not set. A message takes about 10 microseconds. The file also extends
 * systemd's timeout during a slow start, and computes how often WATCHDOG=1 is due.
 */
import { openUnixDatagram } from './unix-datagram.ts';

export interface NotifyEnvironment {
  readonly NOTIFY_SOCKET?: string | undefined;
  readonly WATCHDOG_USEC?: string | undefined;
  readonly WATCHDOG_PID?: string | undefined;
}

const retryDelayMs = 100;
const retriesMax = 20;
const extendEveryMs = 5000;
const extensionUs = 90_000_000;

/** Sends `state`, for example `READY=1\nSTATUS=text`. If systemd's socket is full, it retries for two seconds. */
export function notifyServiceManager(state: string, environment: NotifyEnvironment = process.env): void {
  const { NOTIFY_SOCKET: path } = environment;
  if (path !== undefined && path !== '') send(path, state, retriesMax);
}

/**
 * Keeps systemd's start timeout from expiring until `work` has settled. The work must detect by itself that it is
 * stuck.
 */
export async function withoutStartTimeout<Value>(
  work: Promise<Value>,
  notify: (state: string) => void = notifyServiceManager,
): Promise<Value> {
  const timer = setInterval(() => notify(`EXTEND_TIMEOUT_USEC=${extensionUs}`), extendEveryMs).unref();
  try {
    return await work;
  } finally {
    clearInterval(timer);
  }
}

/**
 * Returns the interval for WATCHDOG=1, which is half of systemd's limit (sd_watchdog_enabled(3)). Returns undefined if
 * systemd does not watch this process.
 */
export function watchdogIntervalMs(
  environment: NotifyEnvironment = process.env,
  pid = process.pid,
): number | undefined {
  const { WATCHDOG_USEC: limit, WATCHDOG_PID: watched } = environment;
  const limitUs = Number(limit);
  if (!Number.isSafeInteger(limitUs) || limitUs <= 0) return undefined;
  if (watched !== undefined && watched !== '' && Number(watched) !== pid) return undefined;
  return limitUs / 2000;
}

function send(path: string, state: string, retries: number): void {
  // `sender` is undefined if no socket can be opened, and the message is then lost. `send` returns the name of an
  // error, or undefined.
  const sender = openUnixDatagram(path);
  const error = sender?.send(state);
  sender?.close();
  const busy = error === 'EAGAIN' || error === 'ENOBUFS';
  if (busy && retries > 0) setTimeout(() => send(path, state, retries - 1), retryDelayMs).unref();
}
