/**
 * Runs the programs of one fencing attempt or probe, one after the other, within one shared timeout. Each program gets
 * a fresh environment and its own process group, and no shell is involved. Secrets are passed on standard input or in
 * the environment, never as arguments. A program is terminated when the time is up, or when the run is cancelled.
 *
 * The file also installs `ha_log.sh`, the logging helper that cluster-glue scripts call (`installTools`).
 */
import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Log } from '../../ports/log.ts';
import { type ProcessResult, runAgentProcess } from '../process/agent-process.ts';
import { resetOutOfMemoryScore } from '../process/oom-score.ts';
import { callWithWrappers } from './secret-arguments.ts';

export interface DeviceCommand {
  readonly file: string;
  readonly args: readonly string[];
  /** Variables in addition to the base environment. */
  readonly environment?: Readonly<Record<string, string>>;
  readonly input?: string;
  /** A folder that comes first in PATH. */
  readonly searchFirst?: string;
  /** The IPMI or SNMP programs that it runs, by name, each with its default path if that is known. */
  readonly clients?: Readonly<Record<string, string | undefined>> | undefined;
}

/** The sequence of programs of one attempt or probe. */
export interface FenceRun {
  call(call: DeviceCommand): Promise<ProcessResult>;
  remainingMs(): number;
  isEnded(): boolean;
  /** Cancels the run: kills the running program and refuses further calls. */
  end(): void;
}

export interface FenceEnvironment {
  /** The directory of the helper tools that cluster-glue scripts expect in their PATH. */
  readonly toolsDir: string;
  /** Receives temporary files with secrets. By default, `toolsDir` does. */
  readonly secretsDir?: string;
  /**
   * The value of `PAIRBEAT_FENCING` in each program's environment, by which a successor of this process finds leftover
   * programs.
   */
  readonly marker: string;
  readonly nowMs: () => number;
  readonly log?: Log['write'];
}

export const fenceMarker = 'PAIRBEAT_FENCING';
/** The time between SIGTERM and SIGKILL for a program that has run out of time. */
const killAfterMs = 1000;
const systemPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/usr/share/cluster-glue';

export function createFenceRun(fenceEnvironment: FenceEnvironment, timeoutMs: number): FenceRun {
  const untilMs = fenceEnvironment.nowMs() + timeoutMs;
  const remainingMs = (): number => Math.max(0, untilMs - fenceEnvironment.nowMs());
  let kill = (): void => undefined;
  let ended = false;
  const run: FenceRun = {
    remainingMs,
    isEnded: () => ended,
    async call(command) {
      const { file, args, environment, input, clients } = command;
      if (clients) return callWithWrappers(command, fenceEnvironment, run.call);
      // Nothing is started any more. To the caller, the program looks like one that was killed for its timeout.
      if (ended || remainingMs() === 0) return { kind: 'timeout', output: '', errorOutput: '' };
      const running = runAgentProcess({
        file,
        args,
        environment: { ...environment, ...baseEnvironment(fenceEnvironment, command.searchFirst) },
        timeoutMs: remainingMs(),
        killAfterMs,
        ...(input === undefined ? {} : { input }),
        // The program must not inherit this process's protection from the kernel's out-of-memory killer.
        started: resetOutOfMemoryScore,
      });
      kill = running.kill;
      return running.ended;
    },
    end() {
      ended = true;
      kill();
    },
  };
  return run;
}

function baseEnvironment({ toolsDir, marker }: FenceEnvironment, first?: string): Record<string, string> {
  return {
    PATH: `${first ? `${first}:` : ''}${toolsDir}:${systemPath}`,
    LANG: 'C',
    LC_ALL: 'C',
    HOME: '/root',
    [fenceMarker]: marker,
  };
}

/**
 * Scripts of cluster-glue log by calling `ha_log.sh LEVEL text`. This replacement writes to standard error, which
 * Pairbeat collects.
 */
const logTool = '#!/bin/sh\nlevel=$1\n[ $# -gt 0 ] && shift\nprintf "%s: %s\\n" "$level" "$*" >&2\n';

export function installTools(toolsDir: string): void {
  const file = join(toolsDir, 'ha_log.sh');
  if (statSync(file, { throwIfNoEntry: false })?.isFile() === true) return;
  mkdirSync(toolsDir, { recursive: true, mode: 0o755 });
  writeFileSync(file, logTool, { mode: 0o755 });
}
