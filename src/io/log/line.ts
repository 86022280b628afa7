/**
 * The text formats of a log line: Heartbeat's two log file formats, the format for journald, and the syslog datagram.
 * `destinations.ts` picks one for each destination. Scripts and administrators grep for these formats, so they must
 * stay as they are.
 *
 * The file also has `singleLine`, which makes untrusted text safe to log.
 */

import { escapeControls } from '../../core/base/control-characters.ts';
import type { LogLevel } from '../../ports/log.ts';

export interface LogLine {
  readonly level: LogLevel;
  readonly text: string;
  readonly at: Date;
}

export interface LineOrigin {
  readonly host: string;
  /** The name of the program, such as `heartbeat`. */
  readonly identifier: string;
  readonly pid: number;
}

/** The severities of syslog(3). */
export const severities: Readonly<Record<LogLevel, number>> = {
  critical: 2,
  error: 3,
  warning: 4,
  notice: 5,
  info: 6,
  debug: 7,
};

/** The level labels of Heartbeat's ha-log. */
const levelLabels: Readonly<Record<LogLevel, string>> = {
  critical: 'CRIT',
  error: 'ERROR',
  warning: 'WARN',
  notice: 'notice',
  info: 'info',
  debug: 'debug',
};

const textLimit = 2000;
const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'] as const;

/** Formats `Nov 20 18:06:01 node1 heartbeat: [4711]: WARN: text`, as Heartbeat does with `syslogmsgfmt`. */
export function fileLine(line: LogLine, { host, identifier, pid }: LineOrigin): string {
  return `${timestamp(line.at)} ${host} ${identifier}: [${pid}]: ${levelLabels[line.level]}: ${line.text}\n`;
}

/** Formats `heartbeat[4711]: 2026/11/20_18:06:01 WARN: text`, as Heartbeat does without `syslogmsgfmt`. */
export function oldFileLine(line: LogLine, { identifier, pid }: LineOrigin): string {
  return `${identifier}[${pid}]: ${oldTimestamp(line.at)} ${levelLabels[line.level]}: ${line.text}\n`;
}

/** Formats a line for journald on standard error (sd-daemon(3)). journald adds the time, host and program itself. */
export function journalLine(line: LogLine): string {
  return `<${severities[line.level]}>${levelLabels[line.level]}: ${line.text}\n`;
}

/** Formats an RFC 3164 datagram, as syslog(3) sends it to /dev/log. */
export function syslogDatagram(line: LogLine, { identifier, pid }: LineOrigin, facility: number): string {
  const priority = facility * 8 + severities[line.level];
  return `<${priority}>${timestamp(line.at)} ${identifier}[${pid}]: ${levelLabels[line.level]}: ${line.text}`;
}

/** Reduces a text to one printable line of limited length, so that a packet or an agent cannot forge a log line. */
export function singleLine(text: string): string {
  const printable = escapeControls(text.replace(/\s*\n\s*/g, ' | ').replace(/\p{Cc}/gu, '?'));
  return printable.length > textLimit ? `${printable.slice(0, textLimit)} ...` : printable;
}

/** Uses the local time zone, like the other logs in /var/log. */
function timestamp(at: Date): string {
  const day = String(at.getDate()).padStart(2, ' ');
  return `${months[at.getMonth()]} ${day} ${timeOfDay(at)}`;
}

function oldTimestamp(at: Date): string {
  return `${at.getFullYear()}/${twoDigits(at.getMonth() + 1)}/${twoDigits(at.getDate())}_${timeOfDay(at)}`;
}

function timeOfDay(at: Date): string {
  return `${twoDigits(at.getHours())}:${twoDigits(at.getMinutes())}:${twoDigits(at.getSeconds())}`;
}

const twoDigits = (number: number): string => String(number).padStart(2, '0');
