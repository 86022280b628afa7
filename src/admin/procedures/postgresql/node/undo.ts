/** Reverses the changes in this node's undo log, newest first. A change that was noted may not have been made. */

import { existsSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { removeDurably, removeEmptyDirectoryDurably, renameDurably } from '../../../../durable/files.ts';
import { moveAside, unfinished } from '../../../../durable/move.ts';
import { withRightsOf } from '../../../../io/process/spawn-as-user.ts';
import type { User } from '../../../../io/system/users.ts';
import { findInstallation } from '../../../../postgresql/server/installation.ts';
import { unwrap } from '../../../../postgresql/server/outcome.ts';
import { findPostmaster } from '../../../../postgresql/server/processes.ts';
import { pathOfRoot } from '../../../../postgresql/server/root-directories.ts';
import { replicaSlot, rewindSlot } from '../../../../postgresql/server/slots.ts';
import type { Installation } from '../../../../postgresql/server/types.ts';
import { listDirectory } from '../../../../postgresql/server/user-files.ts';
import { examine, valuesOf } from './clusters.ts';
import { readFile, removeFile, userOf, writeFile } from './files.ts';
import { hasSystemd, mustRun, runClusterTool, startService, stopService, syncDataVolume, unitOf } from './service.ts';
import { replicationRole } from './steps.ts';
import {
  type Change,
  logPath,
  readLog,
  removeAgentRecord,
  removeLog,
  unfinishedResource,
  writeLog,
} from './undo-log.ts';

export async function undo(stateDir: string): Promise<void> {
  const log = readLog(stateDir);
  if (log === undefined) return;
  const user = await userOf(log.location);
  if (unfinishedResource(stateDir) !== undefined)
    keepLaterEdits(user, log.changes, statSync(logPath(stateDir)).mtimeMs);
  removeAgentRecord(stateDir, log.location);
  for (const [at, change] of [...log.changes.entries()].reverse()) {
    await reverse(user, change);
    writeLog(stateDir, { ...log, changes: log.changes.slice(0, at) });
  }
  removeLog(stateDir);
}

/** The administrator may have edited a file between a killed command and this undo. */
function keepLaterEdits(user: User, changes: readonly Change[], lastChangeMs: number): void {
  for (const { path } of changes.filter((change) => change.kind === 'file')) {
    const file = readFile(user, path);
    if (file !== undefined && statSync(path).mtimeMs > lastChangeMs + 2000)
      writeFile(user, `${path}.undone`, file.text, file.mode);
  }
}

function removeDirectory(user: User, path: string): void {
  if (!existsSync(path)) return;
  if (listDirectory(user, path).length > 0)
    withRightsOf(user, () => renameDurably(path, `${path}.undone-${Date.now()}`));
  // Only root can remove an entry of a directory such as /srv.
  else if (pathOfRoot(path) !== undefined) removeEmptyDirectoryDurably(path);
  else withRightsOf(user, () => removeEmptyDirectoryDurably(path));
}

/** Slots that nobody advances would keep WAL until the disk is full. */
export function removeSlots(user: User, pgdata: string): void {
  if (findPostmaster({ user, pgdata }) !== undefined) return;
  for (const slot of [replicaSlot, rewindSlot])
    withRightsOf(user, () => removeDurably(join(pgdata, 'pg_replslot', slot), { recursive: true }));
}

export async function dropRole(installation: Installation): Promise<void> {
  // Under another agent the server may be stopped or a standby. The role then stays, with a password that nobody has.
  if (findPostmaster(installation) === undefined) return;
  await valuesOf(
    installation,
    `DO $$ BEGIN IF NOT pg_is_in_recovery() AND to_regrole('${replicationRole}') IS NOT NULL THEN
       SET LOCAL synchronous_commit = local; DROP OWNED BY ${replicationRole}; DROP ROLE ${replicationRole};
     END IF; END $$`,
  );
}

async function reverse(user: User, change: Change): Promise<void> {
  switch (change.kind) {
    case 'file':
      if (change.former === undefined) removeFile(user, change.path);
      else writeFile(user, change.path, change.former.text, change.former.mode);
      if (basename(change.path) === 'start.conf' && hasSystemd()) await mustRun(['systemctl', 'daemon-reload']);
      return;
    case 'directory':
      return removeDirectory(user, change.path);
    case 'moved':
      if (existsSync(unfinished(change.to))) withRightsOf(user, () => moveAside(unfinished(change.to), change.path));
      if (existsSync(change.to)) withRightsOf(user, () => renameDurably(change.to, change.path));
      return;
    case 'disabled':
      await mustRun(['systemctl', 'enable', '--', change.unit]);
      return;
    case 'started':
      return stopService(unwrap(await findInstallation(change.location)), change.unit);
    case 'stopped':
      return startService(unwrap(await findInstallation(change.location)), change.unit);
    case 'slots':
      return removeSlots(user, change.location.pgdata);
    case 'role':
      return dropRole(unwrap(await findInstallation(change.location)));
    case 'cluster': {
      if (!existsSync(change.location.config)) return;
      const installation = unwrap(await findInstallation(change.location));
      await startService(installation, undefined);
      if ((await examine(installation)).userData !== undefined) return;
      await stopService(installation, await unitOf(installation));
      await runClusterTool(user, 'pg_dropcluster', [String(installation.version), 'main']);
      await syncDataVolume(change.location.pgdata);
    }
  }
}
