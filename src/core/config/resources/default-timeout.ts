/**
 * The default of `start_timeout` and `stop_timeout` in pairbeat.conf. It is an hour because Heartbeat never killed a
 * start or a stop: a database may take long to recover after a crash, and killing it would only make it start over.
 */
export const defaultOperationTimeoutMs = 3_600_000;

/**
 * The timeout that agents are given instead of the default. Some agents wait for most of their timeout before they kill
 * a process that does not stop.
 */
const reportedDefaultMs = 60_000;

export const timeoutForAgents = (timeoutMs: number): number =>
  timeoutMs === defaultOperationTimeoutMs ? reportedDefaultMs : timeoutMs;
