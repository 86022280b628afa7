/**
 * The entries of the directive table (`../directives.ts`) for the daemon's priority, logging and message compression in
 * ha.cf.
 *
 * `nodeLocal` means that the value may differ between the nodes, and `needsRestart` that a reload cannot change it.
 */
import type { Directive } from '../directives.ts';

const common = { file: 'ha.cf', chapter: 'Daemon and logging', nodeLocal: true } as const;

/** The facility names of syslog(3), and `none`. */
const facilities = [
  'kern',
  'user',
  'mail',
  'daemon',
  'auth',
  'syslog',
  'lpr',
  'news',
  'uucp',
  'cron',
  'authpriv',
  'ftp',
  'local0',
  'local1',
  'local2',
  'local3',
  'local4',
  'local5',
  'local6',
  'local7',
  'none',
];

export const daemonDirectives: readonly Directive[] = [
  {
    ...common,
    name: 'realtime',
    needsRestart: true,
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on',
    status: 'active',
    summary:
      'Whether the daemon, which sends and receives the keepalives, runs at real-time priority (SCHED_RR), so that a busy machine is not mistaken for a dead one.',
  },
  {
    ...common,
    name: 'rtprio',
    needsRestart: true,
    shape: { kind: 'integer', minimum: 1, maximum: 99 },
    usage: 'priority',
    default: '1',
    status: 'active',
    summary: 'The real-time priority that `realtime on` uses.',
  },
  {
    ...common,
    name: 'logfile',
    shape: { kind: 'word' },
    usage: 'path',
    status: 'active',
    summary: 'A file that receives the log, in addition to the systemd journal.',
  },
  {
    ...common,
    name: 'debugfile',
    shape: { kind: 'word' },
    usage: 'path',
    status: 'active',
    summary: 'A file that receives the debug messages and all other messages.',
  },
  {
    ...common,
    name: 'logfacility',
    shape: { kind: 'choice', choices: facilities, ignoreCase: false },
    usage: 'syslog facility|none',
    status: 'active',
    summary: 'The syslog facility to log to.',
  },
  {
    ...common,
    name: 'debug',
    shape: { kind: 'integer', minimum: 0, maximum: 255 },
    usage: 'level',
    default: '0',
    status: 'active',
    summary:
      "The debug level. 0: no debug messages. 1: debug messages. 2: also the daemon's events and decisions. 3 and above: also every packet, within the log's rate limit. While the daemon runs, SIGUSR1 raises the level and SIGUSR2 lowers it.",
  },
  {
    ...common,
    name: 'use_logd',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on when no log is named, else unset',
    status: 'active',
    summary:
      "Whether to log as Heartbeat's logging daemon did: to syslog, with the facility `daemon` unless logfacility names another. Log files are still written. Pairbeat has no separate logging daemon.",
  },
  {
    ...common,
    name: 'conn_logd_time',
    shape: { kind: 'time', minimumMs: 1 },
    usage: 'time',
    default: '60',
    status: 'no-effect',
    summary: 'The interval for reconnecting to the logging daemon.',
    reason: 'Pairbeat has no separate logging daemon.',
  },
  {
    ...common,
    name: 'syslogmsgfmt',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on',
    status: 'active',
    summary:
      'Whether log files use the format of syslog (`Nov 20 18:06:01 node1 heartbeat: [4711]: WARN: ...`) or, with off, that of older releases (`heartbeat[4711]: 2026/11/20_18:06:01 WARN: ...`).',
  },
  {
    ...common,
    name: 'log_badpack',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on',
    status: 'active',
    summary: 'Whether packets that fail authentication are logged, at a limited rate. They are always counted.',
  },
  {
    ...common,
    name: 'coredumps',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on',
    status: 'no-effect',
    summary: 'Whether core dumps are allowed.',
    reason:
      'A core dump would contain the keys, so Pairbeat never enables core dumps and its systemd unit forbids them.',
  },
  {
    ...common,
    name: 'coreroot',
    shape: { kind: 'word' },
    usage: 'directory',
    status: 'no-effect',
    summary: 'The directory for core dumps.',
    reason:
      'A core dump would contain the keys, so Pairbeat never enables core dumps and its systemd unit forbids them.',
  },
  {
    ...common,
    name: 'memreserve',
    shape: { kind: 'integer', minimum: 1, maximum: 2_147_483_647 },
    usage: 'kilobytes',
    default: '6500',
    status: 'no-effect',
    summary: 'The amount of memory to reserve at startup.',
    reason: 'Node.js manages the memory itself.',
  },
  {
    ...common,
    name: 'normalpoll',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    status: 'no-effect',
    unknownToHeartbeat: true,
    summary: 'An option of special builds of Heartbeat.',
    reason: 'Only special builds of Heartbeat used it.',
  },
  {
    ...common,
    name: 'compression',
    needsRestart: true,
    nodeLocal: false,
    shape: { kind: 'choice', choices: ['zlib', 'bz2'], ignoreCase: false },
    usage: 'zlib|bz2',
    status: 'active',
    summary:
      'The algorithm for compressing large messages. Both are accepted on receipt. With bz2, this node sends its own messages uncompressed, which every peer accepts.',
  },
  {
    ...common,
    name: 'compression_threshold',
    needsRestart: true,
    nodeLocal: false,
    shape: { kind: 'integer', minimum: 1, maximum: 2_147_483_647 },
    usage: 'kilobytes',
    default: '2',
    status: 'active',
    summary: 'The size above which messages are compressed. Keepalives are much smaller.',
  },
  {
    ...common,
    name: 'traditional_compression',
    needsRestart: true,
    nodeLocal: false,
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'off',
    status: 'active',
    summary:
      'Whether the whole message is compressed. With off, only structured fields are compressed, and haresources mode sends none.',
  },
];
