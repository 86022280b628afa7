/** Starts a server, always as a standby. It runs `postgres` directly, because pg_ctl polls only every 100 ms and uses a shell. */
import { closeSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { processRecord } from '../../io/process/process-identity.ts';
import { spawnAs } from '../../io/process/spawn-as-user.ts';
import { type Configuration, parseSetting, readConfiguration } from './configuration.ts';
import { requireUsableData } from './data-state.ts';
import { attempt, ServerError, unwrap, waitUntil } from './outcome.ts';
import { findPostmaster, isServerProcess, startupProcess } from './processes.ts';
import { baseEnvironment, lastLines, resetPriorities } from './programs.ts';
import { removeRecycledWal } from './recycled-wal.ts';
import { ensureSocketDirectory, ensureWorkDirectory } from './root-directories.ts';
import { openLog, watchLog } from './server-log.ts';
import { raisedLimits, writeSettings } from './settings.ts';
import { startSettings } from './start-settings.ts';
import { stopServer } from './stop.ts';
import type { ControlData, Installation, ServerOptions } from './types.ts';
import { createEmptyFile, exists, readText, removeFile } from './user-files.ts';

export interface StartRequest {
  readonly conninfo: string;
  readonly syncsSlots?: boolean;
  readonly primaryLimits: ControlData['limits'];
}

const idleRecoveryMs = 2000;
/** As in Debian's unit, the OOM killer ends a backend, from which the server recovers, and not the postmaster. */
const postmasterScore = -900;
const backendScore = { PG_OOM_ADJUST_FILE: '/proc/self/oom_score_adj', PG_OOM_ADJUST_VALUE: '0' } as const;

export const hasStandbySignal = ({ user, pgdata }: Installation): boolean =>
  exists(user, join(pgdata, 'standby.signal'));

/** Without restore_command, the recovery of a restored backup would end early, or not at all. */
export function refuseUnfinishedRestore({ user, pgdata }: Installation): void {
  if (!['recovery.signal', 'backup_label'].every((name) => exists(user, join(pgdata, name)))) return;
  throw new ServerError(
    'unfinished-data',
    `${pgdata} holds a restored backup that has not been recovered, and Pairbeat reads no archive. Stop the resource, and finish the recovery by hand (docs/recipes/postgresql/pgbackrest.md).`,
  );
}

/** Whether the log of a failed start blames the data, and not the configuration or the machine. */
export function showsDamage(log: string): boolean {
  if (/No space left|Permission denied|Read-only file system/.test(log)) return false;
  return /(FATAL|PANIC).*(could not (locate|find) .*checkpoint record|requested timeline|invalid page|wal_level=minimal|incorrect checksum)/.test(
    log,
  );
}

export async function startStandby(options: ServerOptions, request: StartRequest, signal: AbortSignal): Promise<void> {
  const { installation } = options;
  await waitUntil(() => findPostmaster(installation)?.status !== 'stopping', Number.POSITIVE_INFINITY, signal);
  const running = findPostmaster(installation);
  if (running !== undefined && !hasStandbySignal(installation))
    throw new ServerError('wrong-role', `A primary is running on ${installation.pgdata}. It must be demoted first.`);
  const overrides: string[] = [];
  // Recovery can meet higher limits in the WAL. The server then records them in the control file, and exits.
  for (let pid = running?.pid; ; pid = undefined) {
    const control = await requireUsableData(options);
    const readLog = watchLog(installation);
    if (await awaitRecovery(installation, pid ?? (await launch(options, request, control, overrides, signal)), signal))
      return;
    const { limits } = await requireUsableData(options);
    if (Object.entries(limits).some(([name, value]) => value > (control.limits[name] ?? 0))) continue;
    const log = readLog();
    // Damage is recognised by the English messages.
    if (overrides.length === 0 && !log.includes('starting PostgreSQL')) {
      overrides.push('lc_messages=C');
      continue;
    }
    const code = showsDamage(log) ? 'damaged-data' : 'start-failed';
    throw new ServerError(code, `PostgreSQL did not start: ${lastLines(log)} See ${installation.logFile}.`);
  }
}

async function launch(
  options: ServerOptions,
  { primaryLimits, ...source }: StartRequest,
  control: ControlData,
  overrides: readonly string[],
  signal: AbortSignal,
): Promise<number> {
  const { installation } = options;
  const { user, pgdata, config } = installation;
  unwrap(await stopServer(installation));
  const configuration = readConfiguration(installation);
  // The server can run without this directory.
  await attempt(() => ensureWorkDirectory(options));
  await prepareSockets(installation, configuration);
  if (!configuration.values.has('wal_recycle')) await attempt(() => removeRecycledWal(installation, control, signal));
  signal.throwIfAborted();
  for (const name of ['postmaster.pid', 'promote', 'recovery.signal']) removeFile(user, join(pgdata, name));
  writeSettings(options, { role: 'standby', ...source });
  if (!hasStandbySignal(installation)) createEmptyFile(user, join(pgdata, 'standby.signal'));
  const raised = Object.entries(raisedLimits(configuration.values, control.limits, primaryLimits)).map(
    ([name, value]) => `${name}=${value}`,
  );
  if (raised.length > 0)
    options.log(
      'warning',
      `PostgreSQL starts with ${raised.join(', ')}, because the values in ${config} are too low for a standby of this database.`,
    );
  const settings = [
    `config_file=${config}`,
    `data_directory=${pgdata}`,
    ...startSettings(installation.version, configuration.values),
    ...raised,
    ...overrides,
  ];
  return spawnPostmaster(options, ['-D', pgdata, ...settings.flatMap((setting) => ['-c', setting])]);
}

function spawnPostmaster(options: ServerOptions, args: readonly string[]): Promise<number> {
  const { installation } = options;
  const env = { ...baseEnvironment(installation), ...backendScore, ...debianEnvironment(installation) };
  const log = openLog(options);
  try {
    const { child } = spawnAs(installation.user, join(installation.bindir, 'postgres'), args, {
      cwd: installation.pgdata,
      env,
      detached: true,
      stdio: ['ignore', log ?? 'ignore', log ?? 'ignore'],
    });
    const { pid } = child;
    if (pid === undefined) return new Promise((_, reject) => child.on('error', reject));
    resetPriorities(pid, postmasterScore);
    child.unref();
    // The kernel renames the process shortly after `spawn` has returned.
    const isSettled = (): boolean => isServerProcess(installation, pid) || processRecord(pid) === undefined;
    return waitUntil(isSettled, 10_000).then(() => pid);
  } finally {
    if (log !== undefined) closeSync(log);
  }
}

/** Reads the variables that Debian passes to a cluster, for example for its archive_command. */
export function debianEnvironment({ user, config, debianCluster }: Installation): Record<string, string> {
  const text = debianCluster === undefined ? '' : (readText(user, join(dirname(config), 'environment')) ?? '');
  const lines = [...text.matchAll(/^ *(\w+).*/gm)];
  return Object.fromEntries(lines.map(([line, name]) => [name, parseSetting(line)?.[1] ?? '']));
}

/** /run is empty after a boot. In other directories a lock file survives it, and may name a reused process ID. */
async function prepareSockets({ user, pgdata }: Installation, { values, port }: Configuration): Promise<void> {
  const list = values.get('unix_socket_directories') ?? '/run/postgresql, /tmp';
  const directories = list.split(',').map((entry) => entry.trim().replace(/^"(.*)"$/, '$1'));
  for (const directory of directories.filter((entry) => entry.startsWith('/'))) {
    // If this fails and matters, the server reports it.
    await attempt(() => {
      ensureSocketDirectory(user, directory);
      const lock = join(directory, `.s.PGSQL.${port}.lock`);
      const text = readText(user, lock);
      if (text === '' || text?.split('\n')[1] === pgdata) removeFile(user, lock);
    });
  }
}

/**
 * Returns false if the server exits. A standby may have replayed all its WAL and still refuse connections, for example
 * after a crash during a transaction with many subtransactions. It can be promoted, so an idle recovery counts as started.
 */
async function awaitRecovery(installation: Installation, pid: number, signal: AbortSignal): Promise<boolean> {
  let activeMs = performance.now();
  let startup: number | undefined;
  const hasEnded = (): boolean => {
    if (!isServerProcess(installation, pid) || findPostmaster(installation)?.status === 'ready') return true;
    if (startup === undefined && performance.now() - activeMs < 200) return false;
    startup ??= startupProcess(installation);
    if (startup === undefined || processRecord(startup)?.state !== 'S') activeMs = performance.now();
    return performance.now() - activeMs > idleRecoveryMs;
  };
  await waitUntil(hasEnded, Number.POSITIVE_INFINITY, signal);
  return isServerProcess(installation, pid);
}
