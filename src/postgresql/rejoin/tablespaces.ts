/** Checks the directories outside the data directory, and lets a rewind or copy work in a subdirectory of each tablespace. */
import { renameSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { syncParent } from '../../durable/files.ts';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { entryAt, linkedTablespaces, linkTarget, type Tablespace, tablespaceEntries } from '../server/layout.ts';
import { attempt, ServerError } from '../server/outcome.ts';
import type { Installation } from '../server/types.ts';
import { exists, removeFile } from '../server/user-files.ts';
import { requireVolumes } from '../server/volumes.ts';
import type { RejoinContext } from './context.ts';
import { isWritable, moveEntries, removeTree } from './storage.ts';

export interface NeededTablespace extends Tablespace {
  /** The primary's directory. `location` differs from it if this node's link leads elsewhere. */
  readonly source: string;
  readonly isLinked: boolean;
}

export const stagingOf = ({ oid, location }: Tablespace): string => join(location, `pgsql_tmp.pairbeat-${oid}`);

/** A missing directory is not created, because it may belong on a volume that nothing declares. */
async function requireDirectory({ server, installation }: RejoinContext, path: string, use: string): Promise<void> {
  const { user } = installation;
  if (isWritable(installation, path)) return;
  await requireVolumes(server.options, [{ path, hasData: false }]);
  throw new ServerError(
    'not-mounted',
    `The directory ${path} for ${use} ${exists(user, path) ? 'is not writable' : 'does not exist'} on this node. Mount its volume, or run "install -d -o ${user.name} -m 700 ${path}", and the rejoin continues.`,
  );
}

export async function requireDirectories(context: RejoinContext): Promise<void> {
  const { user, pgdata } = context.installation;
  if (exists(user, pgdata)) await requireDirectory(context, pgdata, 'the database');
  const wal = join(pgdata, 'pg_wal');
  if (entryAt(user, wal) !== undefined) await requireDirectory(context, linkTarget(user, wal) ?? wal, 'the WAL');
}

/** Returns the primary's tablespaces. Throws if this node has no place for one. */
export async function requireTablespaces(context: RejoinContext): Promise<NeededTablespace[]> {
  const { installation, primary, server } = context;
  const linked = linkedTablespaces(installation, installation.pgdata);
  const needed = (await primary.tablespaces()).map(({ oid, location: source }): NeededTablespace => {
    const location = linked.find((own) => own.oid === oid)?.location ?? source;
    return { oid, source, location, isLinked: linked.some((own) => own.location === location) };
  });
  for (const { location, isLinked } of needed) {
    await requireDirectory(context, location, 'a tablespace');
    if (!isLinked) await requireVolumes(server.options, [{ path: location, hasData: false }]);
  }
  return needed;
}

/** A standby exits when it replays the creation of a tablespace without a directory, and any step may fail from that. */
export async function explainFailure(context: RejoinContext, error: unknown): Promise<never> {
  const checked = await attempt(() => requireTablespaces(context));
  throw !checked.ok && checked.problem.code === 'not-mounted'
    ? new ServerError('not-mounted', checked.problem.message)
    : error;
}

/** Returns the directories that hold files of a database which this node's data directory does not refer to. */
export function occupiedLocations(installation: Installation, needed: readonly NeededTablespace[]): string[] {
  return needed
    .filter(({ location, isLinked }) => !isLinked && tablespaceEntries(installation, location).length > 0)
    .map(({ location }) => location);
}

export function linkTablespace({ user }: Installation, directory: string, { oid, location }: Tablespace): void {
  const [temporary, link] = [join(directory, 'pgsql_tmp.link'), join(directory, 'pg_tblspc', oid)];
  removeFile(user, temporary);
  withRightsOf(user, () => {
    symlinkSync(location, temporary);
    renameSync(temporary, link);
    syncParent(link);
  });
}

/** Moves the staged tablespaces of `directory` to their places. It can be repeated after an interruption. */
export async function installTablespaces(context: RejoinContext, directory: string): Promise<void> {
  const { installation } = context;
  for (const { oid, location: staging } of linkedTablespaces(installation, directory)) {
    const location = dirname(staging);
    if (staging !== stagingOf({ oid, location })) continue;
    await moveEntries(context, tablespaceEntries(installation, staging), staging, location);
    linkTablespace(installation, directory, { oid, location });
    await removeTree(context, staging);
  }
}
