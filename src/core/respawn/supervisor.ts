/**
 * The rules for the `respawn` and `failfast` programs of ha.cf, as a pure state machine. The agent host calls
 * `stepRespawn` and executes its effects.
 *
 *  - Programs start in the order of their lines, and stop one by one in reverse order.
 *  - A program that exits is restarted: at once if it ran for 30 s or longer, otherwise after a pause.
 *  - A program that exits with code 100 is not restarted, even a failfast one.
 *  - After more than ten consecutive runs shorter than 30 s, the program is given up, with an alarm.
 *  - If a failfast program dies from a signal or exits with an error, the machine reboots. If it cannot be started
 *    at all, it does not, because a reboot would not help.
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
/** The time from SIGTERM to SIGKILL, and from SIGKILL until the next program is stopped regardless. */
export const stopTimeoutUs = 5 * usPerSecond;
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
      for (const service of state.list)
        if (service.phase === 'pausing' && service.dueUs <= nowUs) spawn(service, nowUs, effects);
      break;
    case 'retry':
      retry(state, nowUs, effects);
      break;
    case 'rebootFailed':
      setPhase(state, event.id, 'reboot-failed');
  }
  advanceStops(state, nowUs, effects);
  return effects;
}

/** Returns when the next `timer` event is due, if at all. */
export function respawnDeadline(state: RespawnState): Microseconds | undefined {
  const due = state.list
    .filter((service) => service.phase === 'pausing' || (service.phase === 'stopping' && service.stop !== 'waits'))
    .map((service) => service.dueUs);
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
  const known = new Map(state.list.map((service) => [service.id, service]));
  const leaving = state.list.filter((service) => !wanted.some(({ id }) => id === service.id));
  for (const service of leaving) beginStop(service);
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
    const service: RespawnProgram = {
      id,
      configuration,
      phase: 'pausing',
      startedUs: 0,
      shortRuns: 0,
      dueUs: nowUs,
      stop: undefined,
      removed: false,
    };
    spawn(service, nowUs, effects);
    return service;
  });
  state.list = [...staying, ...leaving.filter((service) => service.phase === 'stopping')];
}

function spawn(service: RespawnProgram, nowUs: Microseconds, effects: RespawnEffect[]): void {
  service.phase = 'running';
  service.startedUs = nowUs;
  effects.push({ type: 'spawn', id: service.id, configuration: service.configuration });
}

/** A program that is not running needs no stop, and is simply dropped from the list. */
function beginStop(service: RespawnProgram): void {
  service.removed = true;
  if (service.phase !== 'running') return;
  service.phase = 'stopping';
  service.stop = 'waits';
}

/** Stops programs one at a time, in reverse start order. */
function advanceStops(state: RespawnState, nowUs: Microseconds, effects: RespawnEffect[]): void {
  for (;;) {
    const service = state.list.findLast((candidate) => candidate.phase === 'stopping');
    if (service === undefined) return;
    if (service.stop === 'waits') {
      service.stop = 'asked';
      service.dueUs = nowUs + stopTimeoutUs;
      effects.push({ type: 'signal', id: service.id, signal: 'SIGTERM' });
    }
    if (service.dueUs > nowUs) return;
    if (service.stop === 'asked') {
      service.stop = 'killed';
      service.dueUs = nowUs + killTimeoutUs;
      effects.push({ type: 'signal', id: service.id, signal: 'SIGKILL' });
      log(service, effects, 'warning', 'service-killed');
      return;
    }
    // Even SIGKILL did not end it (a hung disk, for example). The other programs must not wait for it.
    log(service, effects, 'error', 'service-stays');
    state.list = state.list.filter((other) => other !== service);
  }
}

function ended(state: RespawnState, id: string, end: RespawnExit, nowUs: Microseconds, effects: RespawnEffect[]): void {
  const service = state.list.find((candidate) => candidate.id === id);
  if (service === undefined) return;
  if (service.phase === 'stopping') {
    log(service, effects, 'info', 'service-stopped');
    if (service.removed) state.list = state.list.filter((other) => other !== service);
    else spawn(service, nowUs, effects);
    service.stop = undefined;
    return;
  }
  if (service.phase === 'running') died(service, end, nowUs, effects);
}

function died(service: RespawnProgram, end: RespawnExit, nowUs: Microseconds, effects: RespawnEffect[]): void {
  const ranUs = nowUs - service.startedUs;
  const fields = { how: describeExit(end), seconds: Math.floor(ranUs / usPerSecond) };
  if (end.kind === 'exited' && end.exitCode === noRestartExitCode) {
    service.phase = 'finished';
    return log(service, effects, 'notice', 'service-finished');
  }
  const hasFailed = end.kind === 'signalled' || (end.kind === 'exited' && end.exitCode !== 0);
  if (service.configuration.kind === 'failfast' && hasFailed) {
    service.phase = 'finished';
    log(service, effects, 'critical', 'service-failfast', fields);
    effects.push({ type: 'reboot', id: service.id });
    return;
  }
  service.shortRuns = ranUs < shortRunUs ? service.shortRuns + 1 : 0;
  if (service.shortRuns > shortRunsMax) {
    service.phase = 'given-up';
    return log(service, effects, 'error', 'service-too-fast', { ...fields, count: service.shortRuns });
  }
  if (end.kind === 'not-started') log(service, effects, 'error', 'service-not-started', { reason: end.reason });
  else log(service, effects, 'warning', 'service-ended', fields);
  if (service.shortRuns === 0) return spawn(service, nowUs, effects);
  service.phase = 'pausing';
  service.dueUs = nowUs + pauseUs;
}

function retry(state: RespawnState, nowUs: Microseconds, effects: RespawnEffect[]): void {
  for (const service of state.list) {
    if (service.phase !== 'given-up' && service.phase !== 'reboot-failed') continue;
    service.shortRuns = 0;
    spawn(service, nowUs, effects);
  }
}

function setPhase(state: RespawnState, id: string, phase: RespawnProgram['phase']): void {
  const service = state.list.find((candidate) => candidate.id === id);
  if (service !== undefined) service.phase = phase;
}

function describeExit(end: RespawnExit): string {
  if (end.kind === 'exited') return `exit code ${end.exitCode}`;
  return end.kind === 'signalled' ? `signal ${end.signal}` : end.reason;
}

function log(
  service: RespawnProgram,
  effects: RespawnEffect[],
  level: LogLevel,
  code: string,
  fields: Readonly<Record<string, string | number>> = {},
): void {
  const program = programText(service.configuration);
  effects.push({ type: 'log', level, message: { code, fields: { program, ...fields } } });
}
