/** Recognizes a folder that holds nothing but the data of PostgreSQL, MariaDB or MySQL, which sync their commits themselves. */

const markers = ['PG_VERSION', 'ibdata1'];
/** Their content is not examined. */
const folders = ['base', 'global', 'log', 'pg_[a-z_]+', '#innodb_[a-z]+', 'lost\\+found'];
/** MyISAM does not sync, so only the server's own tables of that kind count. */
const files = [
  'postmaster\\.(pid|opts)|(postgresql(\\.auto)?|pg_hba|pg_ident)\\.conf|current_logfiles|backup_(label\\.old|manifest)',
  'ib(data|tmp|_logfile)[0-9]+|ib_buffer_pool|undo_?[0-9]+|aria_log_control|db\\.opt|(tc|ddl_recovery(-backup)?|[^/]+-slow)\\.log',
  '(mysql|mariadb)_upgrade_info|(multi-master|master|relay-log)\\.info|debian-[0-9.]+flag|\\.[a-z]+_history|#sql[^/]+',
  '[^/]+\\.(ibd|frm|par|sdi|dblwr|TR[GN]|MA[DI]|[0-9]{6,8}(\\.idx)?|index|state|pid|err|cnf|sock\\.lock)|mysql/[^/]+\\.(MY[DI]|CS[MV])',
  '(ca|(server|client)-cert|(ca|server|client)-key|(private|public)_key)\\.pem',
];

const named = (patterns: readonly string[]): string[] => ['-regex', `.*/(${patterns.join('|')})`];

/** The arguments of `find`. It ends at the first other file, or empty folder, so a large tree of uploads costs nothing. */
export const databaseSearch = (directory: string): string[] => [
  ...[directory, '-xdev', '-ignore_readdir_race', '-mindepth', '1', '-regextype', 'posix-extended'],
  ...['-type', 'd', ...named(folders), '-prune'],
  ...['-o', '-type', 'f', ...named(markers), '-printf', 'database\\n'],
  ...['-o', '(', '-type', 'f', '!', ...named(files), '-o', '-type', 'd', '-empty', ')', '-printf', 'other\\n', '-quit'],
];

export const isOnlyDatabase = (searchOutput: string): boolean => /^(database\n)+$/.test(searchOutput);
