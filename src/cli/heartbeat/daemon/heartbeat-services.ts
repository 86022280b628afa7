/**
 * The real implementation of `HeartbeatServices` for the `heartbeat` command: it loads the configuration files, starts
 * the daemon in this process or in the background, and sends signals.
 */
// The daemon needs its own session and must outlive this command, so execa is not used.
import { spawn } from 'node:child_process';
import { setTimeout as pause } from 'node:timers/promises';
import { escapeControls } from '../../../core/base/control-characters.ts';
import type { Problem } from '../../../core/base/result.ts';
import type { Configuration } from '../../../core/config/configuration.ts';
import { directives } from '../../../core/config/directives.ts';
import { type Finding, hasErrors } from '../../../core/config/findings.ts';
import { pairbeatFindings } from '../../../core/config/messages/heartbeat-verdict.ts';
import { renderFinding } from '../../../core/config/messages/render-finding.ts';
import type { LoadedConfiguration } from '../../../daemon/configuration/load-configuration.ts';
import { findDaemon } from '../../../daemon/pid-files.ts';
import { productVersion } from '../../../daemon/version.ts';
import { realtimeNodeFlags } from '../../../io/system/replace-process.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { lsb } from '../../../protocol/exit-codes.ts';
import type { DaemonRequests, HeartbeatServices, LoadPurpose } from './heartbeat-command.ts';
import type { HeartbeatOptions } from './heartbeat-options.ts';

/** These modules are imported on demand, so that `heartbeat -s` and other short commands do not wait for them. */
const lazy = {
  daemon: () => import('../../../daemon/startup/start-daemon.ts'),
  check: () => import('../../common/check/check-command.ts'),
  configuration: () => import('../../../daemon/configuration/load-configuration.ts'),
  lateDevices: () => import('../../../daemon/startup/late-devices.ts'),
} as const;

/**
 * Imports the daemon's modules in advance, so that an unreadable program file is reported before anything has started.
 */
export const loadDaemon = (): Promise<unknown> =>
  Promise.all([lazy.daemon(), lazy.configuration(), lazy.lateDevices()]);

/** How long `heartbeat` without `-f` waits for the background daemon to come up. */
const backgroundWaitMs = 15_000;

/**
 * `script` is the program file of `heartbeat`, which a start in the background runs again. `daemon` sends requests to a
 * daemon that is already running.
 */
export function heartbeatServices(script: string, daemon: DaemonRequests): HeartbeatServices {
  // The warnings of the last `load`, which `startDaemon` passes on to the daemon.
  let warnings: readonly Problem[] = [];
  return {
    daemon,
    async startDaemon(options, configuration) {
      const { startDaemon } = await lazy.daemon();
      const { waitForLinkDevice } = await lazy.lateDevices();
      // At boot, the network devices of the links may not exist yet.
      if (isSupervised()) await waitForLinkDevice(configuration.links);
      return startDaemon({ directories: options.directories, configuration, warnings });
    },
    startInBackground: (options) => startInBackground(script, options),
    async check(directories) {
      const { runCheck } = await lazy.check();
      // The files are judged by Pairbeat's rules. `asHeartbeat` would judge them as Heartbeat 3.0.6 does.
      return runCheck({ directory: directories.haDir, asHeartbeat: false, json: false }, write);
    },
    async load(directories, purpose) {
      const loaded = await loadFor(purpose, directories, daemon);
      const findings = pairbeatFindings(loaded.findings);
      const shown = findings.filter(
        (finding) => finding.severity === 'error' || (purpose !== 'print' && finding.severity === 'warning'),
      );
      for (const finding of shown) process.stderr.write(`${escapeControls(renderFinding(finding))}\n`);
      warnings = findings.filter((finding) => finding.severity === 'warning').map(asProblem);
      return loadResult(loaded.configuration, loaded.findings);
    },
    directives,
    version: productVersion,
    environment: process.env,
    out: write,
    error: (text) => void process.stderr.write(escapeControls(text)),
    kill: (pid, signal) => void process.kill(pid, signal),
    pause: async (milliseconds) => void (await pause(milliseconds)),
  };
}

/** Returns true if a service manager such as systemd started this process, and will therefore repeat a failed start. */
const isSupervised = (): boolean => (process.env['NOTIFY_SOCKET'] ?? '') !== '';

/**
 * Loads the configuration files for a start, for a reload, or to print the settings. The purpose decides whether a
 * missing network device of a link is an error. For a start it is one only if no link has its device and no service
 * manager would repeat the start.
 */
async function loadFor(
  purpose: LoadPurpose,
  directories: Directories,
  daemon: DaemonRequests,
): Promise<LoadedConfiguration> {
  if (purpose === 'start') return (await lazy.lateDevices()).loadForStart(directories, isSupervised());
  const { loadConfiguration } = await lazy.configuration();
  // A missing link device that is among `awaitedDevices` is a warning instead of an error.
  if (purpose === 'print') return loadConfiguration(directories, { awaitedDevices: 'any' });
  // The daemon already waits for the devices of its links. A missing device of a new link is probably a typing mistake.
  const status = await daemon.status(directories.runDir);
  const links = status.ok ? (status.value.nodes.find(({ self }) => self)?.links ?? []) : [];
  return loadConfiguration(directories, { awaitedDevices: links.map(({ device }) => device) });
}

function loadResult(
  configuration: Configuration | undefined,
  findings: readonly Finding[],
): { exitCode: number; configuration?: Configuration } {
  if (configuration === undefined || hasErrors(findings)) return { exitCode: lsb.notConfigured };
  return { exitCode: lsb.ok, configuration };
}

function asProblem(finding: Finding): Problem {
  return {
    code: 'configuration-warning',
    fields: { file: finding.file, line: finding.line, text: renderFinding(finding).split('\n')[0] ?? '' },
  };
}

/** Runs `heartbeat -f` in a new session, and returns an exit code when that daemon is running or has exited. */
async function startInBackground(script: string, options: HeartbeatOptions): Promise<number> {
  // `realtimeNodeFlags` are the V8 flags that keep the daemon's pauses for garbage collection short.
  const child = spawn(
    process.execPath,
    [...realtimeNodeFlags, script, '-f', ...flagArguments(options), ...directoryArguments(options.directories)],
    {
      detached: true,
      stdio: ['ignore', 'ignore', 'ignore'],
      cwd: '/',
    },
  );
  let exitCode: number | undefined;
  child.on('exit', (code) => {
    exitCode = code ?? 1;
  });
  child.unref();
  for (let waitedMs = 0; waitedMs < backgroundWaitMs; waitedMs += 20) {
    await pause(20);
    if (exitCode !== undefined) return reportEarlyEnd(exitCode);
    if (findDaemon(options.directories.runDir).state === 'running') return lsb.ok;
  }
  process.stderr.write(
    'heartbeat: the daemon is not up after 15 s.\n  -> Check its log, or run "heartbeat -f" to see what it waits for.\n',
  );
  return lsb.error;
}

function reportEarlyEnd(exitCode: number): number {
  process.stderr.write(
    'heartbeat: the daemon exited right after its start.\n  -> Check its log, or run "heartbeat -f" to see the reason.\n',
  );
  return exitCode === 0 ? lsb.error : exitCode;
}

const flagArguments = (options: HeartbeatOptions): string[] => [
  ...(options.realtime ? [] : ['-l']),
  ...Array.from({ length: options.debug }, () => '-d'),
];

function directoryArguments({ haDir, stateDir, runDir }: Directories): string[] {
  return ['--ha-dir', haDir, '--state-dir', stateDir, '--run-dir', runDir];
}

const write = (text: string): void => void process.stdout.write(escapeControls(text));
