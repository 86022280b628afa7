/**
 * Sends log lines to /dev/log with the facility that `logfacility` in ha.cf names. Sending never blocks. If the syslog
 * daemon is absent or too slow, lines are dropped, and the next line that gets through reports how many.
 */
import { openUnixDatagram } from '../system/unix-datagram.ts';
import { type LineOrigin, type LogLine, syslogDatagram } from './line.ts';

/** The facility names that Heartbeat accepts, with their numbers from syslog(3). */
const facilities: Readonly<Record<string, number>> = {
  kern: 0,
  user: 1,
  mail: 2,
  daemon: 3,
  auth: 4,
  syslog: 5,
  lpr: 6,
  news: 7,
  uucp: 8,
  cron: 9,
  authpriv: 10,
  ftp: 11,
  local0: 16,
  local1: 17,
  local2: 18,
  local3: 19,
  local4: 20,
  local5: 21,
  local6: 22,
  local7: 23,
};

/**
 * Returns undefined for the facility `none`, for an unknown facility, or if native calls are unavailable. Those are
 * direct calls into the C library, needed because Node.js has no Unix datagram sockets.
 */
export function createSyslogSink(
  facility: string,
  origin: LineOrigin,
  socket = '/dev/log',
): { put(line: LogLine): void } | undefined {
  const number = facilities[facility];
  const sender = number === undefined ? undefined : openUnixDatagram(socket);
  if (number === undefined || sender === undefined) return undefined;
  let lost = 0;
  return {
    put(line) {
      const more = lost > 0 ? ` (${lost} lines lost before this one)` : '';
      const error = sender.send(syslogDatagram(line, origin, number) + more);
      lost = error === undefined ? 0 : lost + 1;
    },
  };
}
