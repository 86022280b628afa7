/**
 * The settings on the server's command line. No file and no ALTER SYSTEM overrides them, and they do not apply to a
 * recovery that the administrator starts by hand.
 */

/** A primary ignores the target that a restore has left behind. A standby would stop there, or promote itself. */
export const recoveryTargets: Readonly<Record<string, string>> = {
  recovery_target: '',
  recovery_target_lsn: '',
  recovery_target_name: '',
  recovery_target_time: '',
  recovery_target_xid: '',
  recovery_target_timeline: 'latest',
};

/** Recovery waits for these commands, and would follow any newer timeline that a test restore has put into the archive. */
const archiveCommands = ['restore_command', 'archive_cleanup_command', 'recovery_end_command'];

/** True only on a server that was started by hand, or by an earlier release. */
export const usesArchiveSql = `(${archiveCommands.map((name) => `current_setting('${name}')`).join(' || ')} <> '')`;

/** `own` holds the administrator's values. */
export function startSettings(version: number, own: ReadonlyMap<string, string>): string[] {
  return [
    ...Object.entries(recoveryTargets).map(([name, value]) => `${name}=${value}`),
    ...archiveCommands.map((name) => `${name}=`),
    'recovery_min_apply_delay=0',
    'fsync=on',
    'full_page_writes=on',
    ...(version >= 16 ? reservedConnections(own) : []),
  ];
}

/** The peer may use two of the superusers' reserved connections, so neither they nor other clients lose any. */
function reservedConnections(own: ReadonlyMap<string, string>): string[] {
  const ofSuperusers = Number(own.get('superuser_reserved_connections') ?? 3);
  const shared = Math.min(2, ofSuperusers);
  const reserved = Number(own.get('reserved_connections') ?? 0) + shared;
  if (!Number.isInteger(reserved)) return [];
  return [`superuser_reserved_connections=${ofSuperusers - shared}`, `reserved_connections=${reserved}`];
}
