/** Gives a stopped copy of a database back to the init system, for `pairbeat remove`. No step deletes data. */
import { dirname, join } from 'node:path';
import { failure, success } from '../../../../core/base/result.ts';
import { setUpNote } from '../../../../postgresql/access/role-rules.ts';
import { managedFileName, parseSetting, readConfiguration } from '../../../../postgresql/server/configuration.ts';
import { findInstallation } from '../../../../postgresql/server/installation.ts';
import { attempt, unwrap } from '../../../../postgresql/server/outcome.ts';
import type { Installation, InstallationHints } from '../../../../postgresql/server/types.ts';
import { exists } from '../../../../postgresql/server/user-files.ts';
import { readUnit, runProgram } from '../../init/systemd.ts';
import type { NodeStep, StepTable } from '../../runner/node-steps.ts';
import { valuesOf } from './clusters.ts';
import { readFile, removeFile, writeFile } from './files.ts';
import { hasSystemd, mustRun, startService, unitOf } from './service.ts';
import { replicationRole } from './steps.ts';
import { dropRole, removeSlots } from './undo.ts';
import { readLog, removeAgentRecord, removeLog } from './undo-log.ts';

type CopyStep<Answer = void> = NodeStep<{ readonly hints: InstallationHints }, Answer>;

interface DatabaseSteps {
  /** Only the copy that was the primary may get this step. */
  readonly startAlone: CopyStep;
  /** Fails until the server has finished its recovery. */
  readonly dropReplication: CopyStep;
  /** Keeps the copy from starting, and returns the advice for deleting it. */
  readonly retire: CopyStep<string>;
}

function editLines({ user }: Installation, path: string, edit: (lines: string[]) => string[]): void {
  const file = readFile(user, path);
  if (file !== undefined) writeFile(user, path, edit(file.text.split('\n')).join('\n'), file.mode);
}

/** The agent's file comes last, because the distribution's unit can start the server once it is gone. */
async function endManagement(stateDir: string, installation: Installation, mode: 'auto' | 'disabled'): Promise<void> {
  const { user, config, pgdata, debianCluster } = installation;
  if (readLog(stateDir)?.location.pgdata === pgdata) removeLog(stateDir);
  removeAgentRecord(stateDir, installation);
  const isForReplica = (line: string): boolean => line.endsWith(setUpNote) && line.includes(` ${replicationRole} `);
  editLines(installation, readConfiguration(installation).hbaFile, (lines) =>
    lines.filter((one) => !isForReplica(one)),
  );
  editLines(installation, config, (lines) => lines.filter((line) => parseSetting(line)?.[1] !== managedFileName));
  if (debianCluster !== undefined)
    writeFile(user, join(dirname(config), 'start.conf'), `# Written by "pairbeat remove".\n${mode}\n`, 0o644);
  removeFile(user, join(dirname(config), managedFileName));
  if (hasSystemd()) await mustRun(['systemctl', 'daemon-reload']);
}

export const databaseSteps: StepTable<DatabaseSteps> = {
  name: 'database',
  on: ({ node, stateDir }) => ({
    async startAlone({ hints }) {
      const installation = unwrap(await findInstallation(hints));
      const { user, pgdata, debianCluster } = installation;
      removeSlots(user, pgdata);
      // The agent's file has overridden this setting, with which every commit would wait for a standby.
      if (readConfiguration(installation).values.get('synchronous_standby_names')) {
        const path = join(pgdata, 'postgresql.auto.conf');
        writeFile(user, path, `${readFile(user, path)?.text ?? ''}\nsynchronous_standby_names = ''\n`, 0o600);
      }
      removeFile(user, join(pgdata, 'standby.signal'));
      await endManagement(stateDir, installation, 'auto');
      const unit = await unitOf(installation);
      // On Debian, postgresql.service starts each cluster whose start.conf has "auto".
      const umbrella = debianCluster === undefined ? undefined : await readUnit(runProgram, 'postgresql.service');
      if (unit !== undefined && !(umbrella?.ok && umbrella.value.isEnabled))
        await mustRun(['systemctl', 'enable', '--', unit]);
      return success(await startService(installation, unit));
    },
    async dropReplication({ hints }) {
      const installation = unwrap(await findInstallation(hints));
      const [isRecovering] = await valuesOf(installation, 'SELECT pg_is_in_recovery()::text AS value');
      if (isRecovering !== 'false')
        return failure('procedure-step-failed', { node, reason: 'PostgreSQL is still in recovery.' });
      // A role with rights in another database stays, but it has lost its access rules.
      await attempt(() => dropRole(installation));
      return success(undefined);
    },
    async retire({ hints }) {
      const installation = unwrap(await findInstallation(hints));
      const { user, pgdata, version, debianCluster } = installation;
      // Even a start with pg_ctl then gives only a read-only server.
      if (exists(user, join(pgdata, 'PG_VERSION'))) writeFile(user, join(pgdata, 'standby.signal'), '', 0o600);
      await endManagement(stateDir, installation, 'disabled');
      const unit = await unitOf(installation);
      if (unit !== undefined) await runProgram(['systemctl', 'disable', '--', unit]);
      return success(
        debianCluster === undefined ? `delete ${pgdata}` : `run "pg_dropcluster ${version} ${debianCluster}"`,
      );
    },
  }),
};
