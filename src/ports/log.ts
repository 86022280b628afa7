/**
 * The port for logging. A caller passes a level and a message, which is a stable code with fields. The adapter
 * (`src/io/log/logger.ts`) looks up the text in the message catalogue and writes it to the configured destinations.
 */
import type { LogLevel } from '../core/base/log-level.ts';
import type { Problem } from '../core/base/result.ts';

export type { LogLevel } from '../core/base/log-level.ts';

export interface Log {
  write(level: LogLevel, message: Problem): void;
}
