/**
 * The entries of the directive table (`../directives.ts`) for failback, fence devices, the watchdog, respawn programs
 * and client access in ha.cf.
 *
 * `nodeLocal` means that the value may differ between the nodes, and `once` that a second line is an error. A
 * `no-effect` directive gets a note, unless its value is listed as `harmless`. The shape `line` has its own parser.
 */
import type { Directive } from '../directives.ts';

const common = { file: 'ha.cf', chapter: 'Failback, fencing and respawn programs', nodeLocal: false } as const;

export const agentDirectives: readonly Directive[] = [
  {
    ...common,
    name: 'auto_failback',
    shape: { kind: 'failback' },
    usage: 'on|off|legacy',
    default: 'legacy',
    status: 'active',
    summary:
      'Whether groups return to their preferred node when it comes back (on), or stay where they are (off). `legacy` selects the protocol of old releases, which is used only with a Heartbeat 3 peer; between two Pairbeat nodes, groups return as with `on`. ipfail has no effect with `legacy`.',
  },
  {
    ...common,
    name: 'nice_failback',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    status: 'active',
    summary:
      'The obsolete, inverted form of auto_failback: on means `auto_failback off`, and off means `auto_failback legacy`.',
  },
  {
    ...common,
    name: 'stonith',
    shape: { kind: 'line' },
    usage: 'type configfile',
    status: 'active',
    summary:
      'A fence device that both nodes can use. A silent peer is fenced, and its resources are taken over only after the device has confirmed it. The file holds the parameters and should be readable only by root: either one line with the values in the order that the type defines (as in Heartbeat), or one `name=value` line for each. The types are those of stonith_host. docs/configure/fencing.md.',
  },
  {
    ...common,
    name: 'stonith_host',
    shape: { kind: 'line' },
    usage: 'host|* type parameters ...',
    status: 'active',
    summary:
      'A fence device that the node `host`, or every node (*), uses to fence its peer. A node ignores the lines for other nodes. The type is `external/NAME` (a script of cluster-glue) or a plugin that `stonith -L` lists; both take their parameters in the order of `stonith -t TYPE -n`, or as `name=value`. Unlike Heartbeat, Pairbeat also accepts a fence agent, `fence_NAME` or `rhcs/NAME`, with `name=value` parameters. Several devices are tried in order, whereas Heartbeat uses only the last. docs/configure/fencing.md.',
  },
  {
    ...common,
    name: 'watchdog',
    needsRestart: true,
    shape: { kind: 'line' },
    usage: 'device',
    status: 'active',
    nodeLocal: true,
    once: true,
    summary:
      'A watchdog device that resets this machine if the daemon sends no keepalive for deadtime, rounded up to a second. The device is fed only after a keepalive has been sent, and no longer once a resource could not be released. A stop that releases all resources disarms it. If the device cannot be opened, the daemon logs an error, raises an alarm, starts anyway and keeps trying. A watchdog makes a pair PROTECTED only together with a witness. Without one, the peer does not rely on it.',
  },
  {
    ...common,
    name: 'failfast',
    needsRestart: true,
    shape: { kind: 'line' },
    usage: 'user /path/program arguments ...',
    status: 'active',
    nodeLocal: true,
    summary:
      'Like respawn, but if the program is killed by a signal or exits with a code other than 0 or 100, the addresses are released and the machine reboots at once, without a shutdown.',
  },
  {
    ...common,
    name: 'respawn',
    needsRestart: true,
    shape: { kind: 'line' },
    usage: 'user /path/program arguments ...',
    status: 'active',
    nodeLocal: true,
    summary:
      "A program that is started as this user once the peer has been seen or declared dead. It is restarted whenever it exits, unless its exit code is 100. If it exits within 30 s of its start more than ten times in a row, it is not restarted until `pairbeat cleanup`. When the daemon stops, the programs get SIGTERM in reverse order; they keep running while the daemon restarts. The arguments are passed literally, without a shell, and input and output are /dev/null. Heartbeat's ipfail, pingd and dopd are built in, so no process is started for them, whatever their path.",
  },
  {
    ...common,
    name: 'apiauth',
    needsRestart: true,
    shape: { kind: 'line' },
    usage: 'client [uid=a,b] [gid=c,d]',
    status: 'active',
    nodeLocal: true,
    summary:
      "The users and groups that may send requests under a client name. The client name is that of the command (`cl_status`, `hb_standby`, `pairbeat`), or `anon` for a client that gives none; `default` covers all names without a line. The kernel identifies the user. A rule can only restrict access, because the file modes of the control sockets are checked first. Without a line, every user may read the status, and Heartbeat's built-in rules apply to changes (`anon`: root and the group haclient). Root is always admitted.",
  },
  {
    ...common,
    name: 'env',
    shape: { kind: 'list' },
    usage: 'NAME=value',
    status: 'active',
    summary: 'An environment variable that resource scripts, hooks and respawn programs receive as HA_NAME.',
  },
  {
    ...common,
    name: 'use_apphbd',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'off',
    status: 'no-effect',
    harmless: ['off'],
    summary: 'Whether the application heartbeat daemon (apphbd) watches this daemon.',
    reason: 'Pairbeat has no apphbd: the agent host watches the daemon, and systemd watches both.',
  },
];
