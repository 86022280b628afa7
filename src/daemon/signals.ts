/** The signals of the daemon, as docs/reference/commands.md lists them. */
import type { Logger } from '../io/log/logger.ts';

export interface SignalActions {
  readonly log: Logger;
  readonly stop: () => void;
  readonly reload: () => void;
}

/** SIGTERM hands over and stops; so does SIGINT, from somebody at a terminal. SIGHUP opens log files anew and reloads. */
export function handleSignals({ log, stop, reload }: SignalActions): void {
  /** How much is logged: SIGUSR1 raises it, SIGUSR2 lowers it. */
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
  process.on('SIGALRM', () => {});
}
