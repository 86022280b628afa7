/** Installs the daemon's signal handlers, which docs/reference/commands.md documents. */
import type { Logger } from '../io/log/logger.ts';

export interface SignalActions {
  readonly log: Logger;
  readonly stop: () => void;
  readonly reload: () => void;
}

/**
 * SIGTERM and SIGINT hand the resources over and stop the daemon. SIGHUP reopens the log files and reloads the
 * configuration.
 */
export function handleSignals({ log, stop, reload }: SignalActions): void {
  /** SIGUSR1 raises the debug level, and SIGUSR2 lowers it. */
  const debug = (by: 1 | -1): void =>
    log.write('notice', { code: 'debug-level', fields: { level: log.setDebugLevel(log.debugLevel() + by) } });
  process.on('SIGTERM', stop);
  process.on('SIGINT', stop);
  process.on('SIGHUP', () => {
    log.reopen();
    reload();
  });
  process.on('SIGUSR1', () => debug(1));
  process.on('SIGUSR2', () => debug(-1));
  // Ignored. Without a handler it would end the process.
  process.on('SIGALRM', () => {});
}
