/** Lists the unusual entries of the database's directories. It runs find as the system user, so a slow disk blocks nothing. */
import { join } from 'node:path';
import { linkedTablespaces, relationPattern } from '../server/layout.ts';
import { ServerError } from '../server/outcome.ts';
import { lastLines, type ProgramResult, runProgram } from '../server/programs.ts';
import type { Installation } from '../server/types.ts';

export interface Entry {
  /** Relative to the data directory. */
  readonly path: string;
  readonly type: 'file' | 'folder' | 'link' | 'special';
  readonly access: 'none' | 'read' | 'write';
  readonly uid: number;
  readonly mode: number;
}

/** Both pg_rewind and pg_basebackup skip a file whose name begins like that of the relation cache. */
export const skippedPrefix = 'pg_internal.init';
export const asidePrefix: string = `${skippedPrefix}.aside.`;
/** The limit of the tar format, in which pg_basebackup receives the files. */
export const longestPath = 98;

const timeoutMs = 120_000;
const linksMax = 1000;
const types: Readonly<Record<string, Entry['type']>> = { f: 'file', d: 'folder', l: 'link' };
const unreadable = '( ! -readable -o -type d ! -executable )';

async function find(
  installation: Installation,
  start: readonly string[],
  expression: string,
  signal: AbortSignal,
): Promise<ProgramResult> {
  const args = [...start, '-regextype', 'posix-extended', ...expression.trim().split(/\s+/)];
  const result = await runProgram({ ...installation, bindir: '/usr/bin' }, 'find', args, { signal, timeoutMs });
  signal.throwIfAborted();
  // Files disappear under a running server, and a link may lead anywhere.
  const faults = result.stderr.replace(/^.*(No such file|Permission denied|Not a directory|loop|many levels).*$/gm, '');
  if (faults.trim() === '') return result;
  throw new ServerError('system-error', `${installation.pgdata} cannot be searched: ${lastLines(faults)}`);
}

export async function survey(installation: Installation, signal: AbortSignal): Promise<Entry[]> {
  const { pgdata } = installation;
  const tablespaces = linkedTablespaces(installation, pgdata).map(({ oid }) => `pg_tblspc/${oid}/`);
  const roots = ['/', 'pg_wal/', ...tablespaces].map((area) => join(pgdata, area));
  const root = `.{${Buffer.byteLength(pgdata)}}/`;
  const print = (access: Entry['access']): string => `-printf ${access}:%y:%U:%m:%p\\0`;
  const expression = `-mindepth 1
    -type f -regex ${root}(base|global|pg_tblspc)/(.*/)?${relationPattern}
    -o ( -regex ${root}pg_(wal|replslot/.*[.]spill) -o -name pgsql_tmp* -type d -readable ) -prune
    -o -type l ${print('read')}
    -o ${unreadable} ${print('none')} -prune
    -o ( -type p,s -o -name ${asidePrefix}* -o -type d ! -perm -u+w -o -regex ${root}.{${longestPath + 1},}
         -o -regex ${root}(base|global|pg_).* ! -writable )
       ( -writable ${print('write')} -o ${print('read')} )`;
  const { stdout } = await find(installation, roots, expression, signal);
  return stdout.split('\0').flatMap((line): Entry[] => {
    const [, access, type = '', uid, mode = '', path] = /^(none|read|write):(.):(\d+):(\d+):(.*)/s.exec(line) ?? [];
    if (path === undefined) return [];
    const status = { type: types[type] ?? 'special', uid: Number(uid), mode: Number.parseInt(mode, 8) };
    return [{ ...status, path: path.slice(pgdata.length + 1), access: access as Entry['access'] }];
  });
}

/** Follows links as pg_rewind does on the primary. Returns what they lead to, as far as the system user cannot read it. */
export async function unreadableBehind(
  installation: Installation,
  links: readonly string[],
  signal: AbortSignal,
): Promise<{ readonly path: string; readonly isLinkToFile: boolean }[]> {
  if (links.length === 0) return [];
  const { pgdata } = installation;
  const start = links.slice(0, linksMax).map((link) => join(pgdata, link));
  const expression = `! -type l ( ${unreadable} -o -type p,s ) -printf %y%p\\0 -prune`;
  const { stdout, stderr } = await find(installation, ['-L', ...start], expression, signal);
  const found = stdout.split('\0').filter((line) => line.startsWith(pgdata, 1));
  const faults = stderr.replace(/^.*No such file.*$/gm, '');
  const closed = links.filter((link) => ["'", '/'].some((end) => faults.includes(`'${join(pgdata, link)}${end}`)));
  return [
    ...found.map((line) => ({
      path: line.slice(pgdata.length + 2),
      isLinkToFile: line[0] !== 'd' && start.includes(line.slice(1)),
    })),
    ...closed.map((path) => ({ path, isLinkToFile: false })),
  ];
}
