/**
 * The rules for the `respawn` and `failfast` programs of ha.cf, as a pure state machine. The agent host calls
 * `stepRespawn` and executes its effects.
 *
 *  - Programs start in the order of their lines, and stop one by one in reverse order.
 *  - A program that exits is restarted: at once if it ran for 30 s or longer, otherwise after a pause.
 *  - A program that exits with code 100 is not restarted, even a failfast one.
 *  - After more than ten consecutive runs shorter than 30 s, the program is given up until a cleanup.
 *  - If a failfast program dies from a signal or exits with an error, the machine reboots. If it cannot be started
 *    at all, it does not, because a reboot would not help.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. The event field `services`
 * and the log codes call a program a service.
 */

import type { LogLevel } from '../base/log-level.ts';
import { type Microseconds, usPerMs, usPerSecond } from '../base/types.ts';
import type { RespawnConfiguration } from '../config/configuration.ts';
import {
  programText,
  type RespawnEffect,
  type RespawnEvent,
  type RespawnExit,
  type RespawnProgram,
} from './program.ts';

export interface RespawnState {
  /** The programs in start order. */
  list: RespawnProgram[];
}

/** A shorter run counts as a failed start. */
export const shortRunUs = 30 * usPerSecond;
export const shortRunsMax = 10;
/** The pause before the restart that follows a short run. */
export const pauseUs = usPerSecond;
/** The time from SIGTERM to SIGKILL. */
export const stopTimeoutUs = 5 * usPerSecond;
/** The time from SIGKILL until the next program is stopped regardless. */
const killTimeoutUs = 500 * usPerMs;

/** The exit code by which a program asks not to be restarted. */
const noRestartExitCode = 100;

export const createRespawnState = (): RespawnState => ({ list: [] });

export function stepRespawn(state: RespawnState, event: RespawnEvent, nowUs: Microseconds): RespawnEffect[] {
  const effects: RespawnEffect[] = [];
  switch (event.type) {
    case 'configured':
      configure(state, event.services, nowUs, effects);
      break;
    case 'ended':
      ended(state, event.id, event.end, nowUs, effects);
      break;
    case 'timer':
      for (const program of state.list)
        if (program.phase === 'pausing' && program.dueUs <= nowUs) spawn(program, nowUs, effects);
      break;
    // An administrator's cleanup restarts the programs that were given up, or whose reboot failed.
    case 'retry':
      retry(state, nowUs, effects);
      break;
    // A failfast program has died, but the machine could not be rebooted. The program stays down until a cleanup.
    case 'rebootFailed':
      setPhase(state, event.id, 'reboot-failed');
  }
  advanceStops(state, nowUs, effects);
  return effects;
}

/** Returns when the next `timer` event is due, if at all. */
export function respawnDeadline(state: RespawnState): Microseconds | undefined {
  const due = state.list
    .filter((program) => program.phase === 'pausing' || (program.phase === 'stopping' && program.stop !== 'waits'))
    .map((program) => program.dueUs);
  return due.length === 0 ? undefined : Math.min(...due);
}

/** Gives each program an ID. Identical lines are distinguished by a counter. */
export function identify(
  services: readonly RespawnConfiguration[],
): { id: string; configuration: RespawnConfiguration }[] {
  const seen = new Map<string, number>();
  return services.map((configuration) => {
    const text = `${configuration.kind} ${configuration.user} ${JSON.stringify([configuration.file, ...configuration.args])}`;
    const number = (seen.get(text) ?? 0) + 1;
    seen.set(text, number);
    return { id: `${text} ${number}`, configuration };
  });
}

function configure(
  state: RespawnState,
  services: readonly RespawnConfiguration[],
  nowUs: Microseconds,
  effects: RespawnEffect[],
): void {
  const wanted = identify(services);
  const known = new Map(state.list.map((program) => [program.id, program]));
  const leaving = state.list.filter((program) => !wanted.some(({ id }) => id === program.id));
  for (const program of leaving) beginStop(program);
  const staying = wanted.map(({ id, configuration }) => {
    const present = known.get(id);
    if (present !== undefined && present.phase !== 'stopping') return present;
    if (present !== undefined) {
      // The program is configured again while it stops. If it has been signalled, it restarts after it exits; otherwise
      // it keeps running.
      present.removed = false;
      if (present.stop === 'waits') present.phase = 'running';
      return present;
    }
    const program: RespawnProgram = {
      id,
      configuration,
      phase: 'pausing',
      startedUs: 0,
      shortRuns: 0,
      dueUs: nowUs,
      stop: undefined,
      removed: false,
    };
    spawn(program, nowUs, effects);
    return program;
  });
  state.list = [...staying, ...leaving.filter((program) => program.phase === 'stopping')];
}

function spawn(program: RespawnProgram, nowUs: Microseconds, effects: RespawnEffect[]): void {
  program.phase = 'running';
  program.startedUs = nowUs;
  effects.push({ type: 'spawn', id: program.id, configuration: program.configuration });
}

/** A program that is not running needs no stop, and is simply dropped from the list. */
function beginStop(program: RespawnProgram): void {
  program.removed = true;
  if (program.phase !== 'running') return;
  program.phase = 'stopping';
  program.stop = 'waits';
}

/**
 * Stops programs one at a time, in reverse start order. A program's `stop` is `waits` until its turn comes, `asked`
 * after SIGTERM, and `killed` after SIGKILL.
 */
function advanceStops(state: RespawnState, nowUs: Microseconds, effects: RespawnEffect[]): void {
  for (;;) {
    const program = state.list.findLast((candidate) => candidate.phase === 'stopping');
    if (program === undefined) return;
    if (program.stop === 'waits') {
      program.stop = 'asked';
      program.dueUs = nowUs + stopTimeoutUs;
      effects.push({ type: 'signal', id: program.id, signal: 'SIGTERM' });
    }
    if (program.dueUs > nowUs) return;
    if (program.stop === 'asked') {
      program.stop = 'killed';
      program.dueUs = nowUs + killTimeoutUs;
      effects.push({ type: 'signal', id: program.id, signal: 'SIGKILL' });
      log(program, effects, 'warning', 'service-killed');
      return;
    }
    // Even SIGKILL did not end it (a hung disk, for example). The other programs must not wait for it.
    log(program, effects, 'error', 'service-stays');
    state.list = state.list.filter((other) => other !== program);
  }
}

function ended(state: RespawnState, id: string, end: RespawnExit, nowUs: Microseconds, effects: RespawnEffect[]): void {
  const program = state.list.find((candidate) => candidate.id === id);
  if (program === undefined) return;
  if (program.phase === 'stopping') {
    log(program, effects, 'info', 'service-stopped');
    // `removed` is false if the program was configured again while it stopped, so it is restarted.
    if (program.removed) state.list = state.list.filter((other) => other !== program);
    else spawn(program, nowUs, effects);
    program.stop = undefined;
    return;
  }
  if (program.phase === 'running') died(program, end, nowUs, effects);
}

function died(program: RespawnProgram, end: RespawnExit, nowUs: Microseconds, effects: RespawnEffect[]): void {
  const ranUs = nowUs - program.startedUs;
  const fields = { how: describeExit(end), seconds: Math.floor(ranUs / usPerSecond) };
  if (end.kind === 'exited' && end.exitCode === noRestartExitCode) {
    program.phase = 'finished';
    return log(program, effects, 'notice', 'service-finished');
  }
  const hasFailed = end.kind === 'signalled' || (end.kind === 'exited' && end.exitCode !== 0);
  if (program.configuration.kind === 'failfast' && hasFailed) {
    program.phase = 'finished';
    log(program, effects, 'critical', 'service-failfast', fields);
    effects.push({ type: 'reboot', id: program.id });
    return;
  }
  program.shortRuns = ranUs < shortRunUs ? program.shortRuns + 1 : 0;
  if (program.shortRuns > shortRunsMax) {
    program.phase = 'given-up';
    return log(program, effects, 'error', 'service-too-fast', { ...fields, count: program.shortRuns });
  }
  if (end.kind === 'not-started') log(program, effects, 'error', 'service-not-started', { reason: end.reason });
  else log(program, effects, 'warning', 'service-ended', fields);
  if (program.shortRuns === 0) return spawn(program, nowUs, effects);
  program.phase = 'pausing';
  program.dueUs = nowUs + pauseUs;
}

function retry(state: RespawnState, nowUs: Microseconds, effects: RespawnEffect[]): void {
  for (const program of state.list) {
    if (program.phase !== 'given-up' && program.phase !== 'reboot-failed') continue;
    program.shortRuns = 0;
    spawn(program, nowUs, effects);
  }
}

function setPhase(state: RespawnState, id: string, phase: RespawnProgram['phase']): void {
  const program = state.list.find((candidate) => candidate.id === id);
  if (program !== undefined) program.phase = phase;
}

function describeExit(end: RespawnExit): string {
  if (end.kind === 'exited') return `exit code ${end.exitCode}`;
  return end.kind === 'signalled' ? `signal ${end.signal}` : end.reason;
}

function log(
  program: RespawnProgram,
  effects: RespawnEffect[],
  level: LogLevel,
  code: string,
  fields: Readonly<Record<string, string | number>> = {},
): void {
  effects.push({
    type: 'log',
    level,
    message: { code, fields: { program: programText(program.configuration), ...fields } },
  });
}
