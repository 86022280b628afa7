/** Lists the parts of the databases that are not replicated. That takes a session in each, so it is repeated sparingly. */
import { queryOnce } from '../../server/connection.ts';
import type { Row } from '../../server/types.ts';
import { type CheckContext, rowsOf } from '../check.ts';

export interface Need {
  /** `outdated` is a collation whose recorded version this host lacks, and `closed` the error of a login. */
  readonly kind: 'library' | 'locale' | 'outdated' | 'closed' | 'extension' | 'dictionary' | 'unlogged';
  /** The file of an unlogged table, relative to the data directory. It is empty for the other kinds. */
  readonly path: string;
  readonly name: string;
  readonly database: string;
}

interface Visit {
  readonly version: string;
  readonly transactions: string;
  readonly atMs: number;
  readonly needs: readonly Need[];
}

const visitsPerRun = 8;
/** Each session in a faulty database adds a line to the server's log. */
const faultyMs = 45_000;

/** The transaction counter stands still while nothing is written. An interrupted DROP DATABASE leaves the limit -2. */
const listSql = `
  SELECT datname, xmin, datcollate, datctype, pg_current_snapshot() AS transactions FROM pg_database
  WHERE datallowconn AND datconnlimit <> -2 AND datname <> 'template1' ORDER BY datname LIMIT 1000`;

/** Before version 15, a database records no version, but initdb has recorded one for the collation of the same locale. */
const outdatedDefaultSql = (version: number): string =>
  version >= 15
    ? "'default' FROM pg_database WHERE datcollversion <> pg_database_collation_actual_version(oid)"
    : `collname FROM pg_database, pg_collation c WHERE CASE WHEN collname ILIKE replace(datcollate, '-', '')
        THEN collversion <> pg_collation_actual_version(c.oid) END`;

/** Objects of users have IDs from 16384 on. pg_tle installs extensions without files. An extension's own unlogged tables are intended. */
const needsSql = (version: number): string => `
  WITH used AS MATERIALIZED (SELECT * FROM pg_collation WHERE oid = ANY (ARRAY(
    SELECT DISTINCT refobjid FROM pg_depend WHERE refclassid = 'pg_collation'::regclass)))
  SELECT *, '' AS path FROM (
  SELECT 'library' AS kind, probin AS name FROM pg_proc WHERE oid >= 16384 AND probin IS NOT NULL
  UNION SELECT 'locale', unnest(ARRAY[collcollate, collctype]) FROM used WHERE collprovider = 'c'
  UNION SELECT 'outdated', collname FROM used WHERE collversion <> pg_collation_actual_version(oid)
  UNION SELECT 'outdated', ${outdatedDefaultSql(version)} AND datname = current_database()
  UNION SELECT 'extension', extname FROM pg_extension WHERE NOT EXISTS (SELECT FROM pg_extension WHERE extname = 'pg_tle')
  UNION SELECT 'dictionary', found[2] || '.' || suffix
    FROM pg_ts_dict d JOIN pg_ts_template t ON t.oid = dicttemplate,
      regexp_matches(dictinitoption, '([a-z]+) = ''?([a-z0-9_]+)', 'g') AS found,
      (VALUES ('simple|snowball|ispell', 'stopwords', 'stop'), ('synonym', 'synonyms', 'syn'), ('ispell', 'dictfile', 'dict'),
        ('ispell', 'afffile', 'affix'), ('thesaurus', 'dictfile', 'ths'), ('unaccent|xsyn_template', 'rules', 'rules')
      ) AS files (templates, parameter, suffix)
    WHERE d.oid >= 16384 AND parameter = found[1] AND tmplname = ANY (string_to_array(templates, '|'))
  ) AS software
  UNION ALL SELECT 'unlogged', oid::regclass::text, pg_relation_filepath(oid) FROM pg_class c
    WHERE relpersistence = 'u' AND relkind = 'r' AND NOT EXISTS (
      SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')
  ORDER BY 1, 2 LIMIT 200`;

export class Databases {
  #visits = new Map<string, Visit>();

  get latest(): Need[] {
    return [...this.#visits.values()].flatMap(({ needs }) => needs);
  }

  /** A change of `host` makes all databases due. */
  async needs(context: CheckContext, host: string): Promise<Need[]> {
    const rows = new Map((await rowsOf(context, listSql)).map((row) => [row['datname'] ?? '', row]));
    this.#visits = new Map([...this.#visits].filter(([name]) => rows.has(name)));
    const versionOf = (row: Row): string => `${row['xmin']} ${host}`;
    const isDue = ([name, row]: [string, Row]): boolean => {
      const last = this.#visits.get(name);
      if (last?.version !== versionOf(row)) return true;
      const [ageMs, kinds] = [performance.now() - last.atMs, last.needs.map(({ kind }) => kind)];
      if (kinds.includes('closed') || kinds.includes('outdated')) return ageMs >= faultyMs;
      return last.transactions !== row['transactions'];
    };
    const timeOf = ([name]: [string, Row]): number => this.#visits.get(name)?.atMs ?? 0;
    const due = [...rows].filter(isDue).sort((left, right) => timeOf(left) - timeOf(right));
    for (const [name, row] of due.slice(0, visitsPerRun)) {
      const needs = await needsOf(context, name, row);
      this.#visits.set(name, {
        version: versionOf(row),
        transactions: (needs && row['transactions']) ?? '',
        atMs: performance.now(),
        needs: needs ?? this.#visits.get(name)?.needs ?? [],
      });
    }
    return [...rows.keys()].flatMap((name) => this.#visits.get(name)?.needs ?? []);
  }
}

/** Returns undefined if a lock, an access rule or load prevents the query. */
async function needsOf({ server, signal }: CheckContext, database: string, row: Row): Promise<Need[] | undefined> {
  const sql = needsSql(server.installation.version);
  const answer = await queryOnce(server.installation, sql, { database, timeoutMs: 5000, signal, isForeign: true });
  signal.throwIfAborted();
  const locales = [...new Set([row['datcollate'] ?? 'C', row['datctype'] ?? 'C'])];
  if (answer.ok)
    return [
      ...locales.map((name): Need => ({ kind: 'locale', name, path: '', database })),
      ...answer.value.map(({ kind, name, path }) => ({
        kind: kind as Need['kind'],
        name: name ?? '',
        path: path ?? '',
        database,
      })),
    ];
  const { code, message } = answer.problem;
  if (code !== 'server-fault' && !/locale/i.test(message)) return undefined;
  const advice = /locale/i.test(message)
    ? ` Generate the locale ${locales.join(' and ')}, put this node into standby, and bring it online.`
    : " See the server's log.";
  return [{ kind: 'closed', name: message + advice, path: '', database }];
}
