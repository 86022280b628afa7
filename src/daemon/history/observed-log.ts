/** Wraps the daemon's log, so that the event history sees each message, also those that the log's rate limit drops. */
import type { Logger } from '../../io/log/logger.ts';
import type { Log } from '../../ports/log.ts';
import type { EventHistory } from './event-history.ts';

export function observedLog(logger: Logger, history: Pick<EventHistory, 'logged' | 'flushSync'>): Logger {
  const observed = (log: Log): Log => ({
    write(level, message) {
      log.write(level, message);
      history.logged(level, message);
    },
  });
  return {
    ...logger,
    ...observed(logger),
    child: (component) => observed(logger.child(component)),
    // Every way in which the daemon ends flushes the log last.
    flushSync() {
      logger.flushSync();
      history.flushSync();
    },
  };
}
