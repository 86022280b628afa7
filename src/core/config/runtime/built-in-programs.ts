/**
 * Recognises Heartbeat's own programs in `respawn` lines of ha.cf. The daemon has ipfail, pingd and dopd built in: a
 * line that names one of them, under any path, enables the built-in version, and no process is started. Heartbeat's
 * other programs are not started at all. This file also parses the options of pingd.
 *
 * ipfail moves the resources to the node that reaches more ping nodes. pingd publishes the number of reachable ping
 * nodes as a node attribute. dopd marks the peer's DRBD data as outdated when replication is interrupted.
 */

import { parseMilliseconds } from '../../base/duration.ts';
import type { BuiltInProgramConfiguration, PingdConfiguration } from '../configuration.ts';

const builtIn: ReadonlySet<string> = new Set(['ipfail', 'pingd', 'dopd']);

/** Returns true for a path such as `/usr/lib/heartbeat/ipfail`. */
export function isBuiltInProgram(path: string): boolean {
  return builtIn.has(baseNameOf(path));
}

/**
 * The daemons that Heartbeat started for crm mode. They need the protocol of Heartbeat's client library, which Pairbeat
 * does not offer.
 */
const managerPrograms: ReadonlySet<string> = new Set(
  'ccm cib attrd crmd lrmd stonithd stonith-ng pengine mgmtd'.split(' '),
);

/** The other programs that Heartbeat installed in its own directory and started from ha.cf. */
const otherPrograms: ReadonlySet<string> = new Set(
  'apphbd cibmon haclient hbagent lha-snmpagent logd ha_logd quorumd recoverymgrd tengine'.split(' '),
);

/**
 * Returns true for a path such as `/usr/lib/heartbeat/hbagent`, whose program works only with the original Heartbeat
 * daemon.
 */
export const isHeartbeatProgram = (path: string): boolean =>
  isManagerProgram(path) || (otherPrograms.has(baseNameOf(path)) && path.includes('/heartbeat/'));

/** Returns true for a path such as `/usr/lib/heartbeat/ccm`, or for the bare name as it appears in `apiauth`. */
export function isManagerProgram(path: string): boolean {
  return managerPrograms.has(baseNameOf(path)) && (!path.includes('/') || /\/(heartbeat|pacemaker)\//.test(path));
}

export interface BuiltInProgramReading {
  /** The program that the line enables, with its options. */
  readonly helper: BuiltInProgramConfiguration;
  /** The arguments that the built-in program does not understand. */
  readonly ignored: readonly string[];
}

/** Returns the configuration of a built-in program, or undefined if `path` does not name one. */
export function readBuiltInProgram(path: string, args: readonly string[]): BuiltInProgramReading | undefined {
  const name = baseNameOf(path);
  if (name === 'ipfail') return { helper: { kind: 'ipfail' }, ignored: [] };
  if (name === 'dopd') return { helper: { kind: 'dopd' }, ignored: [] };
  return name === 'pingd' ? readPingd(args) : undefined;
}

const baseNameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/**
 * The defaults of pingd: a score of 1 per ping node, no dampening, the attribute `pingd`, and two attempts one second
 * apart.
 */
const pingdDefaults: PingdConfiguration = {
  kind: 'pingd',
  multiplier: 1,
  dampenMs: 0,
  attribute: 'pingd',
  hosts: [],
  intervalMs: 1000,
  attempts: 2,
};

const longNames: Readonly<Record<string, string>> = {
  '--multiplier': '-m',
  '--attr-dampen': '-d',
  '--attr-name': '-a',
  '--ping-host': '-h',
  '--ping-interval': '-i',
  '--ping-attempts': '-n',
};

/**
 * The options of pingd that take a value and have no effect here: pid file, attribute set and section, user, UUID and
 * timeout.
 */
const ignoredOptions: ReadonlySet<string> = new Set(['-p', '-s', '-S', '-u', '-U', '-t', '-r']);
/** `-D` (run as a daemon) and `-V` (verbose) are common in old files, and have no effect here. */
const ignoredFlags: ReadonlySet<string> = new Set(['-D', '-V']);

function readPingd(args: readonly string[]): BuiltInProgramReading {
  let program = pingdDefaults;
  const ignored: string[] = [];
  // A value may be attached to its option, as in `-m100`.
  const words = args.flatMap((word) => (/^-[a-zA-Z]./.test(word) ? [word.slice(0, 2), word.slice(2)] : [word]));
  for (let index = 0; index < words.length; index++) {
    const option = longNames[words[index]!] ?? words[index]!;
    if (ignoredFlags.has(option)) continue;
    const value = words[index + 1];
    if (value !== undefined && ignoredOptions.has(option)) {
      index++;
      continue;
    }
    const next = value === undefined ? undefined : withOption(program, option, value);
    if (next === undefined) ignored.push(words[index]!);
    else {
      program = next;
      index++;
    }
  }
  return { helper: program, ignored };
}

function withOption(program: PingdConfiguration, option: string, value: string): PingdConfiguration | undefined {
  const number = /^\d{1,9}$/.test(value) ? Number(value) : undefined;
  const timeMs = readInterval(value);
  switch (option) {
    case '-a':
      return /^[A-Za-z0-9_.-]{1,64}$/.test(value) ? { ...program, attribute: value } : undefined;
    case '-h':
      return { ...program, hosts: [...program.hosts, ...value.split(/[\s,]+/).filter((host) => host !== '')] };
    case '-m':
      return number === undefined ? undefined : { ...program, multiplier: number };
    case '-n':
      return number === undefined || number === 0 ? undefined : { ...program, attempts: Math.min(number, 100) };
    case '-d':
      return timeMs === undefined ? undefined : { ...program, dampenMs: timeMs };
    case '-i':
      return timeMs === undefined || timeMs === 0 ? undefined : { ...program, intervalMs: timeMs };
    default:
      return undefined;
  }
}

/** Parses a time in Pacemaker's syntax (`5`, `5s`, `500ms`, `2min`), which differs from that of ha.cf. */
function readInterval(text: string): number | undefined {
  const ms = parseMilliseconds(text);
  // The limit is the longest delay that a Node.js timer accepts.
  return ms === undefined ? undefined : Math.min(ms, 2_147_483_647);
}
