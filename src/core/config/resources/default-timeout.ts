/**
 * How long a start or a stop may take where pairbeat.conf says nothing: as long as under Heartbeat, which killed none. A
 * database that recovers after a crash takes its time, and killing it makes it begin anew.
 */
export const defaultOperationTimeoutMs = 3_600_000;

/** What is told to agents that plan by their limit: after most of it they kill what does not stop by itself. */
const reportedDefaultMs = 60_000;

export const timeoutForAgents = (timeoutMs: number): number =>
  timeoutMs === defaultOperationTimeoutMs ? reportedDefaultMs : timeoutMs;
