/** The steps that change this node. None of them deletes data. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { failure, success } from '../../../../core/base/result.ts';
import { managedFileName, readConfiguration } from '../../../../postgresql/server/configuration.ts';
import { findInstallation } from '../../../../postgresql/server/installation.ts';
import { ServerError, unwrap } from '../../../../postgresql/server/outcome.ts';
import { findPostmaster } from '../../../../postgresql/server/processes.ts';
import { ensureReplicationRole } from '../../../../postgresql/server/replication-role.ts';
import { ensureWorkDirectory, giveDirectory } from '../../../../postgresql/server/root-directories.ts';
import type { Installation } from '../../../../postgresql/server/types.ts';
import { exists } from '../../../../postgresql/server/user-files.ts';
import { readUnit, runProgram } from '../../init/systemd.ts';
import { examine, valuesOf } from './clusters.ts';
import { requireTls } from './encryption.ts';
import { LoggedFiles, removeFile, userOf } from './files.ts';
import { mustRun, runClusterTool, startService, stopService, syncDataVolume, unitOf } from './service.ts';
import { listeningEverywhere, withAccessRules, withoutListenAddresses, withoutStockIncludes } from './settings-text.ts';
import {
  keptDataPath,
  keptSettingsPath,
  type Location,
  labelOf,
  type NodeContext,
  type NodeSteps,
  replicationRole,
} from './steps.ts';
import { noteChange, removeAgentRecord, writeLog } from './undo-log.ts';

type Changes = Pick<NodeSteps, 'begin' | 'create' | 'createRole' | 'setAside' | 'writeSettings' | 'takeOver'>;

const done = success(undefined);

/** Takes the server away from the init system. The stop comes last, because the outage begins with it. */
async function release(stateDir: string, location: Location, installation: Installation): Promise<void> {
  const unit = await unitOf(installation);
  if (installation.debianCluster !== undefined) {
    const text = '# Pairbeat starts this cluster. With "auto", both nodes could accept writes after a boot.\nmanual\n';
    new LoggedFiles(stateDir, installation.user).write(join(dirname(installation.config), 'start.conf'), text, 0o644);
  }
  if (unit !== undefined) {
    const facts = await readUnit(runProgram, unit);
    if (facts.ok && facts.value.isEnabled) {
      noteChange(stateDir, { kind: 'disabled', unit });
      await mustRun(['systemctl', 'disable', '--', unit]);
    }
    await mustRun(['systemctl', 'daemon-reload']);
  }
  if (findPostmaster(installation) !== undefined) noteChange(stateDir, { kind: 'stopped', location, unit });
  await stopService(installation, unit);
}

export const changingSteps = ({ node, stateDir }: NodeContext): Changes => ({
  async begin({ location, resource }) {
    writeLog(stateDir, { resource, location, changes: [] });
    removeAgentRecord(stateDir, location);
    return done;
  },

  async create({ location, port }) {
    const user = await userOf(location);
    // The parents of both directories may belong to root.
    for (const path of [location.pgdata, dirname(location.config)]) {
      giveDirectory(user, dirname(path), 0o755);
      giveDirectory(user, path, 0o755);
    }
    noteChange(stateDir, { kind: 'cluster', location });
    const options = [`--port=${port}`, `--datadir=${location.pgdata}`, '--locale=C.UTF-8', '--start-conf=manual'];
    await runClusterTool(user, 'pg_createcluster', [
      ...options,
      String(location.version),
      'main',
      '--',
      '--data-checksums',
    ]);
    await syncDataVolume(location.pgdata);
    return done;
  },

  async createRole({ location, password }) {
    const installation = unwrap(await findInstallation(location));
    if (findPostmaster(installation) === undefined) {
      const unit = await unitOf(installation);
      noteChange(stateDir, { kind: 'started', location, unit });
      await startService(installation, unit);
    }
    const roles = await valuesOf(installation, `SELECT 1 AS value FROM pg_roles WHERE rolname = '${replicationRole}'`);
    if (roles.length === 0) noteChange(stateDir, { kind: 'role', location });
    return success(unwrap(await ensureReplicationRole(installation, replicationRole, password)));
  },

  async setAside({ location, stamp, copyOf }) {
    const installation = unwrap(await findInstallation(location));
    // Someone may have used the cluster while the plan waited for its confirmation.
    const { userData, data } = await examine(installation);
    if (userData !== undefined && data?.systemId !== copyOf)
      return failure('postgresql-peer-has-data', { node, cluster: labelOf(location), userData });
    await release(stateDir, location, installation);
    const files = new LoggedFiles(stateDir, installation.user);
    if (data !== undefined) files.move(location.pgdata, keptDataPath(location, stamp));
    if (copyOf !== undefined) files.makeDirectory(location.pgdata, 0o700);
    else if (location.debianCluster !== undefined)
      files.move(dirname(location.config), keptSettingsPath(location, stamp));
    return done;
  },

  async writeSettings({ location, files: settings, stamp }) {
    const files = new LoggedFiles(stateDir, await userOf(location));
    const folder = dirname(location.config);
    files.makeDirectory(location.pgdata, 0o700);
    if (location.debianCluster !== undefined && existsSync(folder))
      files.move(folder, keptSettingsPath(location, stamp));
    files.makeDirectory(folder, 0o755);
    for (const { path, text, mode } of settings) {
      const target = join(folder, path);
      if (!target.startsWith(`${folder}/`)) throw new ServerError('bad-configuration', `${path} is not in ${folder}.`);
      if (text === undefined) files.makeDirectory(target, mode & 0o777);
      else files.write(target, text, mode & 0o777);
    }
    return done;
  },

  async takeOver({ location, access, formerLock }) {
    const installation = unwrap(await findInstallation(location));
    const { user, config, pgdata } = installation;
    const files = new LoggedFiles(stateDir, user);
    // The primary needs this directory only when it rejoins, which would be too late to find that it cannot be created.
    ensureWorkDirectory({ installation, pgdataParameter: location.pgdata });
    await release(stateDir, location, installation);
    const unchanged = (text: string): string => text;
    const [editMain, editAuto] = access.setsListenAddresses
      ? [listeningEverywhere, withoutListenAddresses]
      : [unchanged, unchanged];
    files.edit(config, (text) => editMain(withoutStockIncludes(text)));
    files.edit(join(pgdata, 'postgresql.auto.conf'), editAuto);
    const { hbaFile } = readConfiguration(installation);
    files.edit(hbaFile, (text) => withAccessRules(text, access, installation.version, user.name));
    requireTls(installation, replicationRole, files);
    // The agent creates its slots and these two files.
    noteChange(stateDir, { kind: 'slots', location });
    files.remember(join(dirname(config), managedFileName));
    if (exists(user, join(pgdata, 'PG_VERSION'))) files.remember(join(pgdata, 'standby.signal'));
    // This copy is the current one, so the stock agent may start it again after an undo.
    if (formerLock !== undefined) removeFile(user, formerLock);
    return done;
  },
});
