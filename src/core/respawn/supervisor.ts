/**
 * The rules of `respawn` and `failfast` (heartbeat.md 1.3), as one machine over all programs: an event in, effects out.
 *
 * - They are started in the order of their lines, and stopped in the reverse order, one after the other.
 * - One that ends is started again; at once if it lived for a while, else after a pause.
 * - Exit code 100 is a program's word that it ended on purpose: it is left alone, a failfast one too.
 * - More than ten lives in a row that were over within 30 s: it is given up, with an alarm.
 * - A failfast program that dies by a signal or with another exit code than 0 takes the machine with it. One that could
 *   not even be started does not: a reboot would not bring it back.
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
  /** In the order of starting. */
  list: RespawnProgram[];
}

/** A life of at least this long was no failure to start. */
export const shortRunUs = 30 * usPerSecond;
export const shortRunsMax = 10;
/** Before a program that did not live long is started again. */
export const pauseUs = usPerSecond;
/** After SIGTERM, before SIGKILL; and after that, before the next one has its turn anyway. */
export const stopTimeoutUs = 5 * usPerSecond;
const killTimeoutUs = 500 * usPerMs;

/** The exit code by which a program says: do not start me again. */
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

/** When `timer` is due, if at all. */
export function respawnDeadline(state: RespawnState): Microseconds | undefined {
  const due = state.list
    .filter((service) => service.phase === 'pausing' || (service.phase === 'stopping' && service.stop !== 'waits'))
    .map((service) => service.dueUs);
  return due.length === 0 ? undefined : Math.min(...due);
}

/** Equal lines are told apart by their number. */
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
      // It is being stopped and wanted again: it is started when it has ended, if it was told to end at all.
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

/** What does not run needs no stop: it is left out of the list. */
function beginStop(service: RespawnProgram): void {
  service.removed = true;
  if (service.phase !== 'running') return;
  service.phase = 'stopping';
  service.stop = 'waits';
}

/** One at a time, the one that was started last first. */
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
    // Not even SIGKILL ended it (a hung disk): the others must not wait for that.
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
