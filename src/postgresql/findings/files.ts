/** Reports the files that would hinder a rejoin. On the primary, it sets them aside while the peer rewinds or copies. */
import { join } from 'node:path';
import type { Finding } from '../../core/findings/report.ts';
import { isAside, putBack, setAside } from '../rejoin/aside.ts';
import {
  adoptLostAndFound,
  type Obstacle,
  remedy,
  sourceObstacles,
  type Transfer,
  targetObstacles,
} from '../rejoin/obstacles.ts';
import { answerFile, requestPattern } from '../rejoin/primary-files.ts';
import { type Entry, survey } from '../rejoin/survey.ts';
import { sqlLiteral } from '../server/connection.ts';
import { attempt, unwrap } from '../server/outcome.ts';
import { removeFile, replaceFile } from '../server/user-files.ts';
import { type Check, type CheckContext, listOf, note, warning } from './check.ts';

const surveyMs = 20_000;
/** The peer has no session while it stops its server, which may take minutes. */
const holdMs = 360_000;

export class FilesCheck implements Check {
  readonly intervalMs = 200;
  #findings: readonly Finding[] = [];
  #answered: string | undefined;
  #heldUntilMs = 0;
  #surveyAtMs = 0;

  async run(context: CheckContext): Promise<readonly Finding[]> {
    const { seen } = context;
    if (seen.kind !== 'primary' && seen.kind !== 'standby') return this.#findings;
    if (seen.kind === 'primary' && seen.replica === undefined) await this.#servePeer(context);
    else this.#heldUntilMs = 0;
    if (performance.now() < Math.max(this.#heldUntilMs, this.#surveyAtMs)) return this.#findings;
    this.#surveyAtMs = performance.now() + surveyMs;
    this.#findings = await findingsOf(context, await restoredEntries(context));
    return this.#findings;
  }

  async #servePeer(context: CheckContext): Promise<void> {
    const { connection, options } = context.server;
    const sql = `SELECT application_name AS name FROM pg_stat_get_activity(NULL)
      WHERE application_name LIKE 'pairbeat_rejoin%' AND pg_get_userbyid(usesysid) = ${sqlLiteral(options.replicationUser)}`;
    const names = unwrap(await connection.query(sql, 30_000)).map((row) => row['name'] ?? '');
    if (names.length > 0) this.#heldUntilMs = performance.now() + holdMs;
    const request = names.find((name) => requestPattern.test(name) && name !== this.#answered);
    if (request === undefined || !context.isManaged) return;
    this.#surveyAtMs = 0;
    const obstacle = await clearWay(context, request.includes(' copy ') ? 'copy' : 'rewind');
    const { user, pgdata } = options.installation;
    replaceFile(user, join(pgdata, answerFile), Buffer.from(`${request}\n${obstacle ?? ''}`), { mode: 0o600 });
    this.#answered = request;
  }
}

async function restoredEntries({ server: { installation }, signal, isManaged }: CheckContext): Promise<Entry[]> {
  const entries = await survey(installation, signal);
  const aside = entries.map(({ path }) => path).filter(isAside);
  putBack(installation, aside);
  removeFile(installation.user, join(installation.pgdata, answerFile));
  const restored = aside.length === 0 ? entries : await survey(installation, signal);
  return isManaged ? adoptLostAndFound(installation, restored) : restored;
}

/** Returns the reason if an obstacle remains. */
async function clearWay(context: CheckContext, transfer: Transfer): Promise<string | undefined> {
  const { installation, options } = context.server;
  const obstacles = await sourceObstacles(installation, await restoredEntries(context), transfer, context.signal);
  const [lasting] = lastingOf(obstacles);
  if (lasting !== undefined || obstacles.length === 0) return lasting;
  const paths = [...new Set(obstacles.flatMap(({ movable }) => movable ?? []))];
  for (const path of paths)
    if (!(await attempt(() => setAside(installation, path))).ok)
      return obstacles.find(({ movable }) => movable === path)?.reason;
  options.log('info', `Renamed ${listOf(paths)} in ${installation.pgdata} until the peer's ${transfer} has ended.`);
  return undefined;
}

const lastingOf = (obstacles: readonly Obstacle[]): string[] =>
  obstacles.filter(({ movable }) => movable === undefined).map(({ reason }) => reason);

async function findingsOf({ server: { installation }, signal }: CheckContext, entries: Entry[]): Promise<Finding[]> {
  const ofCopy = await sourceObstacles(installation, entries, 'copy', signal);
  const ofRewind = await sourceObstacles(installation, entries, 'rewind', signal);
  const [noCopy] = lastingOf(ofCopy);
  if (noCopy !== undefined)
    return [warning(`The peer may be unable to rejoin while this node is the primary, because ${noCopy}. ${remedy}`)];
  const [noRewind] = [...lastingOf(ofRewind), ...targetObstacles(installation, entries)];
  if (noRewind !== undefined)
    return [warning(`A rejoin after a crash would need a full copy, because ${noRewind}. ${remedy}`)];
  return ofCopy
    .slice(0, 1)
    .map(({ reason }) => note(`A backup with pg_basebackup would fail, because ${reason}. ${remedy}`));
}
