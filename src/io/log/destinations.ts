/**
 * Chooses where the log goes and in which format, from the logging directives of ha.cf and pairbeat.conf (for
 * `logger.ts`). `logfile` takes level info and above. `debugfile`, syslog (`logfacility`) and standard error take every
 * line that is logged. Standard error is left out if it leads to journald and syslog is in use, because each line would
 * appear there twice.
 */

import { escapeControls } from '../../core/base/control-characters.ts';
import type { LoggingConfiguration } from '../../core/config/configuration.ts';
import type { LogLevel } from '../../ports/log.ts';
import { createDescriptorSink, isJournalStream, type Sink } from './descriptor-sink.ts';
import { fileLine, journalLine, type LineOrigin, type LogLine, oldFileLine } from './line.ts';
import type { Destination } from './pino-logger.ts';
import { createSyslogSink } from './syslog-sink.ts';

/** Overrides of the process's defaults, for tests and for `ha_logger`. */
export interface DestinationOptions {
  readonly environment?: { readonly JOURNAL_STREAM?: string | undefined };
  /** The descriptor of standard error. The default is 2. */
  readonly standardError?: number;
  readonly syslogSocket?: string;
}

export interface LogDestination extends Destination {
  /** The queue of a file or of standard error. Syslog has none. */
  readonly sink?: Sink;
}

type Format = (line: LogLine, json: string) => string;

/** `origin` is the host name, program name and pid with which the lines are labelled. */
export function chooseDestinations(
  configuration: LoggingConfiguration,
  origin: LineOrigin,
  options: DestinationOptions,
): LogDestination[] {
  const { logfile, debugfile, facility } = configuration;
  const destinations: LogDestination[] = [];

  // `syslogmsgfmt` in ha.cf chooses between Heartbeat's two formats for log files.
  const fileFormat = formatOf(configuration, origin, configuration.syslogFormat ? fileLine : oldFileLine);
  if (logfile !== undefined) destinations.push(queuedDestination(logfile, 'info', fileFormat));
  // If both directives name one file, it is written only as `logfile`, so that no line appears twice.
  if (debugfile !== undefined && debugfile !== logfile)
    destinations.push(queuedDestination(debugfile, 'debug', fileFormat));

  // `createSyslogSink` also returns undefined for the facility `none`, or if this platform cannot send to syslog.
  const syslog = facility === undefined ? undefined : createSyslogSink(facility, origin, options.syslogSocket);
  if (syslog !== undefined) destinations.push({ level: 'debug', write: syslog.put });

  const { standardError = 2, environment = process.env } = options;
  if (!isJournalStream(standardError, environment.JOURNAL_STREAM))
    destinations.push(queuedDestination(standardError, 'debug', formatOf(configuration, origin, fileLine)));
  else if (syslog === undefined) destinations.push(queuedDestination(standardError, 'debug', journalLine));
  return destinations;
}

/** With `log_format json`, pino's JSON is written. Otherwise `textFormat` applies. */
function formatOf(configuration: LoggingConfiguration, origin: LineOrigin, textFormat: typeof fileLine): Format {
  return configuration.json ? (_line, json) => escapeControls(json) : (line) => textFormat(line, origin);
}

function queuedDestination(target: string | number, level: LogLevel, format: Format): LogDestination {
  const sink = createDescriptorSink(target);
  return { level, sink, write: (line, json) => sink.write(format(line, json)) };
}
