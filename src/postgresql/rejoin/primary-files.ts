/**
 * Ensures before a rewind or copy that the primary can send its files. If some are doubtful, this node asks the primary's
 * manager to set them aside. The request is the name of a session, and the answer is a file (`findings/files.ts`).
 */
import { randomBytes } from 'node:crypto';
import { databaseFolders, relationPattern } from '../server/layout.ts';
import { attempt, ServerError } from '../server/outcome.ts';
import type { RejoinContext } from './context.ts';
import { remedy, type Transfer } from './obstacles.ts';
import { freeBytes, megabyte } from './storage.ts';
import { asidePrefix, longestPath, skippedPrefix } from './survey.ts';

/** It has the request in its first line, and then the first obstacle that remains. */
export const answerFile: string = `${skippedPrefix}.answer`;
export const requestPattern: RegExp = /^pairbeat_rejoin (rewind|copy) \w+$/;
const polls = 20;
const usualBytes = 16 * megabyte;

/** A FIFO would block its reader for ever, and SQL cannot tell it from an empty file. Nor does SQL show a folder's mode. */
function doubtfulFilesSql(transfer: Transfer): string {
  const usual = `^(${databaseFolders.join('|')}|pg_stat_tmp)(/|$)`;
  const [skipped, doubtful] =
    transfer === 'rewind'
      ? ['pg_wal/archive_status', "size = 0 AND NOT isdir AND path !~ '^pg_(logical|replslot|stat_tmp)/|/pgsql_tmp'"]
      : [
          'pg_wal|pg_tblspc|pg_replslot',
          `(isdir OR size = 0) AND path !~ '${usual}' OR octet_length(path) > ${longestPath}`,
        ];
  return `SET jit = off;
    WITH RECURSIVE files (path, size, isdir) AS (
      SELECT '.', 1::bigint, true
      UNION ALL
      SELECT child, status.size, status.isdir FROM files,
        LATERAL (SELECT concat(nullif(path || '/', './'), name) AS child FROM pg_ls_dir(path, true, false) name
          WHERE NOT (name ~ '^${relationPattern}$' AND path ~ '^global$|^(base|pg_tblspc/.*)/[0-9]+$') OFFSET 0) names,
        pg_stat_file(child, true) status
      WHERE files.isdir AND path !~ '^(${skipped})$')
    SELECT count(*) FILTER (WHERE path <> '.' AND (${doubtful} OR strpos(path, '${asidePrefix}') > 0)),
      sum(size) FILTER (WHERE NOT isdir AND path !~ '${usual}'),
      count(CASE WHEN size > 0 AND NOT isdir THEN pg_read_binary_file(path, 0, 1, true) END)
    FROM files`;
}

/** Returns why the transfer is impossible, as a clause. */
export async function preparePrimary(
  { primary, installation }: RejoinContext,
  transfer: Transfer,
): Promise<string | undefined> {
  const doubtful = await attempt(() => primary.ask(doubtfulFilesSql(transfer)));
  // pg_rewind transfers every other file, even a whole archive behind a link, and a full disk would ruin this copy.
  const otherBytes = doubtful.ok && transfer === 'rewind' ? Number(doubtful.value[1]) : 0;
  if (otherBytes > Math.max(usualBytes, freeBytes(installation, installation.pgdata)))
    return `the ${Math.ceil(otherBytes / megabyte)} MB of logs and other files in the primary's data directory do not fit here`;
  if (doubtful.ok && doubtful.value[0] === '0') return undefined;
  const request = `pairbeat_rejoin ${transfer} ${randomBytes(8).toString('hex')}`;
  for (let poll = 0; poll < polls; poll++) {
    const [hex = ''] = await primary.ask(`SET application_name = '${request}'; SELECT pg_sleep(0.5);
      SELECT encode(pg_read_binary_file('${answerFile}', 0, 2000, true), 'hex')`);
    const [answered, obstacle] = Buffer.from(hex, 'hex').toString().split('\n');
    if (answered === request) return obstacle ? `${obstacle} on the primary` : undefined;
  }
  // The manager of an earlier release does not answer.
  if (doubtful.ok) return undefined;
  throw new ServerError(
    'copy-refused',
    `A file on the primary prevents the ${transfer}. ${doubtful.problem.message} ${remedy}`,
  );
}
