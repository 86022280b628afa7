/**
 * The state, events and effects of the programs that `respawn` and `failfast` lines of ha.cf name. supervisor.ts has
 * the rules, and the agent host starts and signals the processes. These programs are not cluster resources: they run on
 * each node for as long as the daemon does.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon.
 */

import type { LogLevel } from '../base/log-level.ts';
import type { Problem } from '../base/result.ts';
import type { Microseconds } from '../base/types.ts';
import type { RespawnConfiguration } from '../config/configuration.ts';

export type RespawnPhase =
  | 'running'
  /** The program has exited and will be restarted after a pause. */
  | 'pausing'
  /** The program has received SIGTERM, or is queued for it. */
  | 'stopping'
  /**
   * The program exited with code 100, which asks not to be restarted, or is a failfast program whose failure reboots
   * the machine.
   */
  | 'finished'
  /** The program exited too often in a short time. */
  | 'given-up'
  /** A failfast program died, and the machine could not be rebooted. */
  | 'reboot-failed';

export interface RespawnProgram {
  /** Unique even among identical lines. */
  readonly id: string;
  readonly configuration: RespawnConfiguration;
  phase: RespawnPhase;
  /** The start of the current or last run. */
  startedUs: Microseconds;
  /** The number of consecutive runs that were shorter than `shortRunUs`. */
  shortRuns: number;
  /** While pausing, the time of the restart. While stopping, the timeout of the last signal. */
  dueUs: Microseconds;
  /**
   * The progress of a stop. `waits`: programs that were started later are stopped first. `asked`: SIGTERM was sent.
   * `killed`: SIGKILL was.
   */
  stop: 'waits' | 'asked' | 'killed' | undefined;
  /** The program is no longer configured, and leaves the list once it has stopped. */
  removed: boolean;
}

export type RespawnExit =
  | { readonly kind: 'exited'; readonly exitCode: number }
  | { readonly kind: 'signalled'; readonly signal: string }
  /** The process could not be created. */
  | { readonly kind: 'not-started'; readonly reason: string };

export type RespawnEvent =
  /** The programs that should run, in start order. All others are stopped in reverse order. */
  | { readonly type: 'configured'; readonly services: readonly RespawnConfiguration[] }
  | { readonly type: 'ended'; readonly id: string; readonly end: RespawnExit }
  | { readonly type: 'timer' }
  /** An administrator's cleanup: programs that were given up are started again. */
  | { readonly type: 'retry' }
  | { readonly type: 'rebootFailed'; readonly id: string };

export type RespawnEffect =
  | { readonly type: 'spawn'; readonly id: string; readonly configuration: RespawnConfiguration }
  | { readonly type: 'signal'; readonly id: string; readonly signal: 'SIGTERM' | 'SIGKILL' }
  /** Releases the service addresses, then reboots this machine. */
  | { readonly type: 'reboot'; readonly id: string }
  | { readonly type: 'log'; readonly level: LogLevel; readonly message: Problem };

/** A program as the status shows it. */
export interface RespawnView {
  readonly kind: RespawnConfiguration['kind'];
  readonly user: string;
  /** The path and the arguments. */
  readonly program: string;
  readonly phase: RespawnPhase;
}

export function viewOf({ configuration, phase }: RespawnProgram): RespawnView {
  return { kind: configuration.kind, user: configuration.user, program: programText(configuration), phase };
}

export function programText({ file, args }: RespawnConfiguration): string {
  return [file, ...args].join(' ');
}
