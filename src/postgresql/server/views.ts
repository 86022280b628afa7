/** The functions behind PostgreSQL's system views. A client can lock a view, but not a function. */
export const activity = 'pg_stat_get_activity(NULL)';
export const senders = `(pg_stat_get_wal_senders() JOIN (SELECT pid, application_name, pg_get_userbyid(usesysid) AS usename FROM ${activity}) session USING (pid))`;
export const receiver = 'pg_stat_get_wal_receiver()';
export const slots = 'pg_get_replication_slots()';
export const settings = 'pg_show_all_settings()';
export const fileSettings = 'pg_show_all_file_settings()';
