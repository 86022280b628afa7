/**
 * The log levels, and the effect by which the core requests a log line. The core writes no text itself: the message is
 * a problem code with fields, which the daemon formats from the catalogue in src/messages.
 */
import type { Problem } from './result.ts';

/** The syslog levels in use, most urgent first. */
export type LogLevel = 'critical' | 'error' | 'warning' | 'notice' | 'info' | 'debug';

export interface LogEffect {
  readonly type: 'log';
  readonly level: LogLevel;
  readonly message: Problem;
}
