import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, it } from 'vitest';
import { databaseSearch, isOnlyDatabase } from '../../../../src/core/volume/database-folder.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const mariadb = `ibdata1 ib_logfile0 ibtmp1 ib_buffer_pool undo001 aria_log.00000001 aria_log_control ddl_recovery.log
  debian-11.8.flag mariadb_upgrade_info multi-master.info mysql/user.frm mysql/db.MAD mysql/general_log.CSV shop/db.opt
  shop/orders.ibd mysql-bin.000001 mysql-bin.index lost+found/`;
const mysql = `ibdata1 mysql.ibd undo_001 #ib_16384_0.dblwr #innodb_redo/#ib_redo5 #innodb_temp/ auto.cnf binlog.000002
  ca-key.pem private_key.pem performance_schema/users_145.sdi shop/orders.ibd`;
const postgresql = `PG_VERSION base/1/1259 global/pg_control pg_wal/000000010000000000000001 pg_tblspc/ pg_hba.conf
  postgresql.auto.conf postmaster.pid postmaster.opts`;
const below = (folder: string, paths: string): string => paths.replace(/\S+/g, `${folder}/$&`);

/** A path that ends with a slash is an empty folder. */
function judge(paths: string): boolean {
  const root = temporaryDirectory();
  for (const path of paths.match(/\S+/g) ?? []) {
    mkdirSync(dirname(`${root}/${path}x`), { recursive: true });
    if (!path.endsWith('/')) writeFileSync(`${root}/${path}`, '');
  }
  return isOnlyDatabase(execFileSync('find', databaseSearch(root), { encoding: 'utf8' }));
}

it.each([
  ['MariaDB', mariadb],
  ['MySQL', mysql],
  ['PostgreSQL', postgresql],
  ['two clusters of PostgreSQL in subfolders', `${below('17/main', postgresql)} ${below('17/test', postgresql)}`],
])('recognizes the folder of %s', (_, paths) => expect(judge(paths)).toBe(true));

it.each([
  ['nothing', ''],
  ['only lost+found', 'lost+found/'],
  ['uploads', 'images/a.png'],
  ["Redis's files", 'dump.rdb appendonlydir/appendonly.aof.1.incr.aof'],
  ['SQLite beside uploads', 'app.db files/a'],
  ['a database and an empty folder for uploads', `${mariadb} uploads/`],
  ['a database and hidden uploads', `${mariadb} .web/files/1`],
  ['a database and a file to which a program appends', `${postgresql} orders.log`],
  ['a database in a subfolder, beside a site', `${below('db', mariadb)} www/index.php`],
  ["an upload in a database's own subfolder", `${mariadb} shop/photo.jpg`],
  ['a MyISAM table, which its server does not sync', `${mariadb} shop/old.MYD`],
  ["a database's names without the database", 'base/a.png log/b.png'],
])('sees more than a database in a folder with %s', (_, paths) => expect(judge(paths)).toBe(false));
