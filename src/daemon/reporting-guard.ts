/**
 * Guards the timers that only report on the cluster, such as the one for systemd's status line. Any other exception ends
 * the daemon, and its resources are stopped. A bug in a report would do that on both nodes at once, because they
 * describe the same cluster.
 */
import type { Log } from '../ports/log.ts';

/** Returns a function that calls `build`, and gives undefined if that throws. A lasting error is logged once. */
export function guardedReport<Value>(name: string, log: Log, build: () => Value): () => Value | undefined {
  let loggedError: string | undefined;
  return () => {
    try {
      return build();
    } catch (thrown) {
      const error = thrown instanceof Error ? (thrown.stack ?? thrown.message) : String(thrown);
      if (error !== loggedError) log.write('error', { code: 'reporting-fault', fields: { report: name, error } });
      loggedError = error;
      return undefined;
    }
  };
}
