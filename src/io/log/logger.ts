/**
 * Implements the `Log` port for the daemon and for `ha_logger`. It looks up the text of each message, limits the rate
 * per problem code, and passes the line to pino (`pino-logger.ts`), which writes it to the configured destinations
 * (`destinations.ts`). Writing never waits for a disk or for another process, and every queue is bounded.
 */

import { hostname } from 'node:os';
import type { Problem } from '../../core/base/result.ts';
import type { LoggingConfiguration } from '../../core/config/configuration.ts';
import type { Log, LogLevel } from '../../ports/log.ts';
import type { Sink } from './descriptor-sink.ts';
import { chooseDestinations, type DestinationOptions } from './destinations.ts';
import { singleLine } from './line.ts';
import { maskMessage } from './masked-message.ts';
import { createPinoLogger, type LevelLogger } from './pino-logger.ts';
import { createRateLimit } from './rate-limit.ts';

export interface LoggerOptions extends DestinationOptions {
  readonly configuration: LoggingConfiguration;
  /** Returns the text of a message, normally from the message catalogue. */
  readonly messageText: (problem: Problem) => string;
  /** Masks the known secrets in the output of a program that a message quotes. */
  readonly maskOutput?: (line: string) => string;
  /** The program name in each line, such as `heartbeat`. */
  readonly identifier: string;
  readonly now?: () => Date;
}

export type LogComponent = 'agent-host' | 'planner' | 'journal' | 'disk';

export interface Logger extends Log {
  /**
   * Returns the log of one component. Its JSON lines have the field `component`; everything else is shared with this
   * logger.
   */
  child(component: LogComponent): Log;
  /** Reopens files that were rotated, on SIGHUP. Without this call a rotation is noticed within a second. */
  reopen(): void;
  /** Writes all queued lines synchronously. It is meant for the exit of the process. */
  flushSync(): void;
  /** Resolves when the lines so far are on disk. It is called before the machine is reset. */
  save(): Promise<void>;
  /** Applies the logging directives after a reload. */
  configure(configuration: LoggingConfiguration): void;
  /** Returns the level of `debug` in ha.cf, as changed at run time. */
  debugLevel(): number;
  /** Sets the debug level, limited to the range from 0 to 255, and returns the result. */
  setDebugLevel(level: number): number;
}

/** Heartbeat has the same limit. */
const debugLevelMax = 255;
/** The message that `log_badpack off` suppresses. */
const badPacketCode = 'packet-refused';

/** The loggers and queues for one logging configuration. */
interface Pipeline {
  readonly configuration: LoggingConfiguration;
  readonly root: LevelLogger;
  /** Created on first use, with the level that `root` has then. */
  readonly children: Map<LogComponent, LevelLogger>;
  readonly sinks: readonly Sink[];
}

export function createLogger(options: LoggerOptions): Logger {
  const rateLimit = createRateLimit();
  let pipeline = openPipeline(options.configuration, options);
  let debugLevel = 0;

  const setDebugLevel = (level: number): number => {
    debugLevel = Math.min(debugLevelMax, Math.max(0, level));
    pipeline.root.level = debugLevel > 0 ? 'debug' : 'info';
    // The children were created with the old level, so they are created again on their next use.
    pipeline.children.clear();
    return debugLevel;
  };
  const childLogger = (component: LogComponent): LevelLogger => {
    const child = pipeline.children.get(component) ?? pipeline.root.child({ component });
    pipeline.children.set(component, child);
    return child;
  };
  const write = (logger: LevelLogger, level: LogLevel, message: Problem): void => {
    if (!logger.isLevelEnabled(level)) return;
    if (message.code === badPacketCode && !pipeline.configuration.badPackets) return;
    // Each code may write a burst and then one line per second. Undefined means that this line is suppressed.
    const admitted = rateLimit.admit(message.code, performance.now());
    if (admitted === undefined) return;
    const suppressed = admitted.heldBack > 0 ? ` (and ${admitted.heldBack} more like this, held back)` : '';
    const masked = maskMessage(message, options.maskOutput);
    const text = singleLine(textOf(options.messageText, masked));
    logger[level]({ code: masked.code, fields: masked.fields }, text + suppressed);
  };
  const flushSync = (): void => {
    for (const sink of pipeline.sinks) sink.flushSync();
  };

  setDebugLevel(options.configuration.debug);
  return {
    write: (level, message) => write(pipeline.root, level, message),
    child: (component) => ({ write: (level, message) => write(childLogger(component), level, message) }),
    reopen() {
      for (const sink of pipeline.sinks) sink.reopen();
    },
    flushSync,
    async save() {
      await Promise.all(pipeline.sinks.map((sink) => sink.save()));
    },
    configure(configuration) {
      if (JSON.stringify(configuration) === JSON.stringify(pipeline.configuration)) return;
      flushSync();
      pipeline = openPipeline(configuration, options);
      setDebugLevel(configuration.debug);
    },
    debugLevel: () => debugLevel,
    setDebugLevel,
  };
}

function openPipeline(configuration: LoggingConfiguration, options: LoggerOptions): Pipeline {
  const origin = { host: hostname().split('.')[0]!, identifier: options.identifier, pid: process.pid };
  const destinations = chooseDestinations(configuration, origin, options);
  return {
    configuration,
    root: createPinoLogger(origin, destinations, options.now ?? (() => new Date())),
    children: new Map(),
    // A sink is the queue of a file or of standard error. Syslog has none.
    sinks: destinations.flatMap(({ sink }) => sink ?? []),
  };
}

/** Falls back to the code and the fields, so that a missing catalogue entry does not lose the line. */
function textOf(messageText: LoggerOptions['messageText'], message: Problem): string {
  try {
    return messageText(message);
  } catch {
    return `${message.code} ${JSON.stringify(message.fields)}`;
  }
}
