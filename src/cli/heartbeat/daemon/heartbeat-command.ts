/**
 * The actions of the `heartbeat` command, which init scripts, systemd and administrators call: start, stop, reload,
 * restart, status and the printing of settings. The texts and LSB exit codes are those that scripts written for
 * Heartbeat expect. Everything that touches processes or loads the daemon comes from `HeartbeatServices`, which tests
 * replace.
 */
import { hostname } from 'node:os';
import type { Problem, Result } from '../../../core/base/result.ts';
import type { Configuration } from '../../../core/config/configuration.ts';
import { effectiveValuesText } from '../../../core/config/messages/effective-values.ts';
import { findDaemon, isStillRunning, nodeNameIn } from '../../../daemon/pid-files.ts';
import { describe, describeLine } from '../../../messages/catalogue.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { lsb, lsbStatus } from '../../../protocol/exit-codes.ts';
import { reloadText, warningsText } from '../../../protocol/reload-text.ts';
import type { ReloadReport, RestartReport } from '../../../protocol/schemas.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { type HeartbeatOptions, heartbeatUsage, readHeartbeatOptions } from './heartbeat-options.ts';

export interface Loaded {
  readonly exitCode: number;
  readonly configuration?: Configuration;
}

/** The purpose decides whether warnings are printed, and which missing link devices are errors. */
export type LoadPurpose = 'start' | 'reload' | 'print';

export interface DaemonRequests {
  status(runDir: string): Promise<Result<StatusReport>>;
  reload(runDir: string): Promise<Result<ReloadReport>>;
  restart(runDir: string): Promise<Result<RestartReport>>;
}

export interface HeartbeatServices {
  /** Turns this process into the daemon. It resolves once the daemon is up, and the process keeps running. */
  startDaemon(options: HeartbeatOptions, configuration: Configuration): Promise<Result<void>>;
  /** Runs `heartbeat -f` in a new process. It resolves with an exit code when that daemon is up or has exited. */
  startInBackground(options: HeartbeatOptions): Promise<number>;
  /** Prints the findings and the summary of `heartbeat -t`, and returns 0 or 6. */
  check(directories: Directories): Promise<number>;
  /**
   * Loads the configuration, and prints its findings on standard error. After an error, the result has no
   * `configuration`.
   */
  load(directories: Directories, purpose: LoadPurpose): Promise<Loaded>;
  /** Requests to the running daemon, for `-r` and `-R`. */
  readonly daemon: DaemonRequests;
  /** Every directive with its default and meaning, for `-D`. */
  readonly directives: readonly { readonly name: string; readonly default?: string; readonly summary: string }[];
  readonly version: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  out(text: string): void;
  error(text: string): void;
  kill(pid: number, signal: 'SIGTERM'): void;
  pause(milliseconds: number): Promise<void>;
}

export async function runHeartbeatCommand(argv: readonly string[], services: HeartbeatServices): Promise<number> {
  const options = readHeartbeatOptions(argv, services.environment, (warning) =>
    services.error(`heartbeat: warning: ${warning}\n`),
  );
  if (!options.ok) {
    services.error(`heartbeat: ${String(options.problem.fields['reason'])}\n`);
    // The other problem is an option of Heartbeat that Pairbeat does not support, such as `-M`.
    if (options.problem.code !== 'usage') return lsb.unimplemented;
    services.error(`\n${heartbeatUsage}`);
    return lsb.invalidArgument;
  }
  switch (options.value.action) {
    case 'start':
      return start(options.value, services);
    case 'stop':
      return stop(options.value, services);
    case 'reload':
      return reload(options.value, services);
    case 'restart':
      return restart(options.value, services);
    case 'status':
      return status(options.value, services);
    case 'check':
      return services.check(options.value.directories);
    case 'effective':
      return printEffectiveValues(options.value, services);
    case 'defaults':
      return printDefaults(options.value, services);
    case 'version':
      services.out(`${services.version} (pairbeat)\n`);
      return lsb.ok;
    case 'help':
      services.out(heartbeatUsage);
      return lsb.ok;
  }
}

async function start(options: HeartbeatOptions, services: HeartbeatServices): Promise<number> {
  const daemon = findDaemon(options.directories.runDir);
  if (daemon.state === 'running') {
    services.out(`heartbeat: already running [pid ${daemon.pid}].\n`);
    return lsb.ok;
  }
  const loaded = await services.load(options.directories, 'start');
  if (loaded.configuration === undefined) {
    services.error('heartbeat: not started: configuration error.\n');
    return loaded.exitCode;
  }
  if (!options.foreground) return services.startInBackground(options);
  const { realtime, logging } = loaded.configuration;
  // The command line overrides ha.cf: `-l` turns real-time priority off, and each `-d` raises the debug level.
  const configuration = {
    ...loaded.configuration,
    realtime: { ...realtime, enabled: realtime.enabled && options.realtime },
    logging: { ...logging, debug: logging.debug + options.debug },
  };
  const started = await services.startDaemon(options, configuration);
  if (started.ok) return lsb.ok;
  const code = refuseStart(services, started.problem);
  if (started.problem.code === 'no-link-opens' && code === lsb.error && services.environment['NOTIFY_SOCKET'])
    await services.pause(failedLinksPauseMs);
  return code;
}

/** At boot, a port may be taken for a while. After five failed starts in 25 s, systemd would never try again. */
const failedLinksPauseMs: number = 5500;

/** Reports a failed start. If another daemon was faster, that is a success, as LSB requires. */
function refuseStart(services: HeartbeatServices, problem: Problem): number {
  if (problem.code === 'already-running') {
    services.out(`heartbeat: ${describeLine(problem)}\n`);
    return lsb.ok;
  }
  const { what, advice } = describe(problem);
  services.error(`heartbeat: not started: ${what}${advice === '' ? '' : `\n  -> ${advice}`}\n`);
  return isPermission(problem) ? lsb.insufficientPrivilege : lsb.error;
}

/** Returns true if the start failed for lack of privileges. */
function isPermission({ code, fields }: Problem): boolean {
  return code === 'port-forbidden' || ['EACCES', 'EPERM'].includes(String(fields['error'] ?? fields['reason']));
}

/**
 * Sends SIGTERM and waits until the daemon has exited. There is no timeout, because the handover takes as long as the
 * stop scripts do.
 */
async function stop({ directories }: HeartbeatOptions, services: HeartbeatServices): Promise<number> {
  const daemon = findDaemon(directories.runDir);
  if (daemon.state !== 'running') {
    services.out('heartbeat: already stopped.\n');
    return lsb.ok;
  }
  try {
    services.kill(daemon.pid, 'SIGTERM');
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code ?? String(error);
    // The daemon has exited by itself since its PID file was read.
    if (code === 'ESRCH') return lsb.ok;
    services.error(`heartbeat: ${describeLine({ code: 'stop-refused', fields: { pid: daemon.pid, error: code } })}\n`);
    return code === 'EPERM' ? lsb.insufficientPrivilege : lsb.error;
  }
  services.out(`heartbeat: stopping [pid ${daemon.pid}]: resources are handed over and stopped first.\n`);
  let waitedMs = 0;
  let nextNoticeMs = 5000;
  while (isStillRunning(daemon)) {
    await services.pause(stopPollMs);
    waitedMs += stopPollMs;
    if (waitedMs < nextNoticeMs) continue;
    services.out(
      `heartbeat: still stopping after ${Math.round(waitedMs / 1000)} s ("pairbeat status" shows what it waits for).\n`,
    );
    nextNoticeMs *= 2;
  }
  services.out('heartbeat: stopped.\n');
  return lsb.ok;
}

const stopPollMs = 20;

/** `findDaemon` reads the PID file. Its state `dead` means that the file exists, but its process does not. */
function status({ directories }: HeartbeatOptions, services: HeartbeatServices): number {
  const daemon = findDaemon(directories.runDir);
  if (daemon.state !== 'running') {
    services.out('heartbeat is stopped. No process\n');
    return daemon.state === 'dead' ? lsbStatus.deadWithPidFile : lsbStatus.notRunning;
  }
  // Heartbeat 3.0.6 prints the host name first, and then the node name in brackets.
  const node = nodeNameIn(directories.haDir);
  services.out(`heartbeat OK [pid ${daemon.pid} et al] is running on ${hostname()} [${node}]...\n`);
  return lsbStatus.running;
}

/** Checks the files here first, so that every error is shown with its line. The daemon then checks them again. */
async function reload(options: HeartbeatOptions, services: HeartbeatServices): Promise<number> {
  const { directories } = options;
  if (findDaemon(directories.runDir).state !== 'running') return start(options, services);
  const loaded = await services.load(directories, 'reload');
  if (loaded.configuration === undefined) {
    services.error('heartbeat: not reloaded: the daemon keeps its current configuration.\n');
    return loaded.exitCode;
  }
  const done = await services.daemon.reload(directories.runDir);
  if (!done.ok) return refuseRequest(services, done.problem);
  services.out(reloadText(done.value));
  return lsb.ok;
}

/**
 * Has the daemon restart itself, or starts it if it is stopped. Every run of the daemon has a new generation number, so
 * the restart is complete when the status shows another one.
 */
async function restart(options: HeartbeatOptions, services: HeartbeatServices): Promise<number> {
  const { directories } = options;
  if (findDaemon(directories.runDir).state !== 'running') return start(options, services);
  const loaded = await services.load(directories, 'reload');
  if (loaded.configuration === undefined) {
    services.error('heartbeat: not restarted: the daemon keeps its current configuration.\n');
    return loaded.exitCode;
  }
  const { runDir } = directories;
  const before = await services.daemon.status(runDir);
  if (!before.ok) return refuseRequest(services, before.problem);
  const accepted = await services.daemon.restart(runDir);
  if (!accepted.ok) return refuseRequest(services, accepted.problem);
  if (accepted.value.warnings !== undefined) services.error(warningsText(accepted.value));
  for (let waitedMs = 0; waitedMs < restartTimeoutMs; waitedMs += restartPollMs) {
    await services.pause(restartPollMs);
    const now = await services.daemon.status(runDir);
    if (!now.ok || now.value.generation === before.value.generation) continue;
    // A daemon answers only after it has adopted its resources.
    const ran = runningHere(before.value);
    const lost = ran.filter((key) => !runningHere(now.value).includes(key)).join(', ');
    const kept = ran.length > 0 ? 'the resources kept running here' : 'no resource ran here';
    const result = lost ? `not running here any more: ${lost}. Check "pairbeat status"` : kept;
    services.out(`heartbeat: restarted (version ${now.value.product.version}); ${result}.\n`);
    return lsb.ok;
  }
  services.error('heartbeat: the daemon was restarted, but does not answer yet.\n  -> Check its log.\n');
  return lsb.error;
}

const runningHere = ({ groups, node }: StatusReport): string[] =>
  groups.flatMap(({ key, holdings }) => (holdings[node] === 'running' ? key : []));

const restartTimeoutMs = 30_000;
const restartPollMs = 50;

function refuseRequest(services: HeartbeatServices, problem: Problem): number {
  const { what, meaning, advice } = describe(problem);
  // An empty meaning or advice gets no line.
  for (const text of [`heartbeat: ${what}`, `  ${meaning}`, `  -> ${advice}`])
    if (!/^\s*(-> )?$/.test(text)) services.error(`${text}\n`);
  if (problem.code === 'root-rights-needed') return lsb.insufficientPrivilege;
  return ['reload-refused', 'reload-cannot-start', 'reload-masked-secret'].includes(problem.code)
    ? lsb.notConfigured
    : lsb.error;
}

async function printEffectiveValues({ directories }: HeartbeatOptions, services: HeartbeatServices): Promise<number> {
  const loaded = await services.load(directories, 'print');
  if (loaded.configuration === undefined) return loaded.exitCode;
  services.out(effectiveValuesText(loaded.configuration));
  return lsb.ok;
}

function printDefaults({ wiki }: HeartbeatOptions, services: HeartbeatServices): number {
  const known = services.directives.filter((directive) => directive.default !== undefined);
  // `-W` asks for the table in wiki markup.
  if (wiki) {
    for (const { name, default: value = '', summary } of known)
      services.out(`|| ${name} || ${value} || ${summary} ||\n`);
    return lsb.ok;
  }
  // These are column widths. 9 and 7 are the lengths of the headings.
  const names = Math.max(...known.map(({ name }) => name.length), 9);
  const values = Math.max(...known.map(({ default: value = '' }) => value.length), 7);
  services.out(`${'Directive'.padEnd(names)}  ${'Default'.padEnd(values)}  Description\n${'-'.repeat(80)}\n`);
  for (const { name, default: value = '', summary } of known) {
    services.out(`${name.padEnd(names)}  ${value.padEnd(values)}  ${summary}\n`);
  }
  return lsb.ok;
}
