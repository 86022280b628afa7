/**
 * The rules for file names in /etc/ha.d/rc.d, the directory of hook scripts. The daemon uses them to find the hooks to
 * run, and the checks use them to report the files that are not run.
 */

/**
 * The scripts that Heartbeat 3.0.6 installs as part of its resource manager. They are never run, because they would
 * start resources without Pairbeat's check that the peer does not run them.
 */
export const builtInHooks: readonly string[] = [
  'ask_resources',
  'hb_takeover',
  'ip-request',
  'ip-request-resp',
  'status',
];

/** A hook name has no dot except in `TYPE.d`. This excludes files such as `status.bak` and `status.dpkg-old`. */
export const hookNamePattern = /^[A-Za-z0-9_-]{1,64}(?:\.d)?$/;
