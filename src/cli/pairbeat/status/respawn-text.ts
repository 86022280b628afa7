/**
 * Formats two parts of `pairbeat status`: the table of programs from the `respawn` and `failfast` lines of ha.cf, and
 * the state of the watchdog.
 */

import { doubtClauses } from '../../../core/config/messages/watchdog-doubts.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import type { RespawnReport, WatchdogReport, WatchdogTestReport } from '../../../protocol/supervision-report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { type Cell, type Tone, table, wrap } from '../../common/text.ts';

export function respawnAndWatchdogText(terminal: Terminal, { services, watchdog }: StatusReport): string {
  return programsText(terminal, services ?? []) + watchdogText(terminal, watchdog);
}

/**
 * The colour of each state. `pausing` is the delay before a respawn, and `given-up` follows too many exits.
 * `reboot-failed` means that a `failfast` program has ended, and the reboot that must follow has failed.
 */
const phaseTone: Readonly<Record<string, Tone>> = {
  running: 'good',
  pausing: 'doubtful',
  stopping: 'doubtful',
  'given-up': 'bad',
  'reboot-failed': 'bad',
};

function programsText(terminal: Terminal, services: readonly RespawnReport[]): string {
  if (services.length === 0) return '';
  const head: Cell[] = ['Program', 'User', 'State'].map((text) => ({ text, tone: 'quiet' as const }));
  const rows = services.map(({ program, user, kind, phase }): Cell[] => {
    const tone = phaseTone[phase];
    // As in Heartbeat, a program that exits with 100 is not respawned.
    const state = phase === 'finished' ? 'finished (exit code 100)' : phase.replaceAll('-', ' ');
    const text = kind === 'failfast' ? `${state}, failfast` : state;
    return [{ text: program }, { text: user }, { text, ...(tone === undefined ? {} : { tone }) }];
  });
  return table(terminal, [head, ...rows]);
}

/** A `condemned` watchdog is no longer fed, because a resource could not be stopped. */
const watchdogStateTexts: Readonly<Record<string, string>> = {
  waiting: 'will be armed with the first keepalive',
  armed: 'armed',
  unavailable: 'is not protecting this machine',
  condemned: 'is about to reset this machine',
};

function watchdogText(terminal: Terminal, watchdog: WatchdogReport | undefined): string {
  if (watchdog === undefined) return '';
  const { device, state, timeoutSeconds, resetSeconds = timeoutSeconds, reason, doubt, lastTest } = watchdog;
  const upTo = resetSeconds === timeoutSeconds ? '' : 'up to ';
  const waits =
    state === 'armed' && resetSeconds !== undefined && doubt === undefined
      ? `: resets this machine ${upTo}${resetSeconds} s after the last keepalive`
      : '';
  const why = reason === undefined ? '' : ` (${reason})`;
  const sentences = [
    `Watchdog ${device} ${watchdogStateTexts[state] ?? state}${waits}${why}.`,
    ...(doubt === undefined ? [] : [`It ${doubtClauses[doubt]}.`]),
    ...(lastTest === undefined ? [] : [testText(lastTest)]),
    ...(watchdog.isTesting ? ['A test is running, so this machine is about to be reset.'] : []),
  ];
  return wrap(sentences.join(' '), terminal.columns, '  ', '');
}

function testText({ atMs, outcome, resetAfterMs, limitMs }: WatchdogTestReport): string {
  const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
  const reset = resetAfterMs === undefined ? 'no reset' : `reset after ${seconds(resetAfterMs)}`;
  return `Test ${outcome} on ${new Date(atMs).toISOString().slice(0, 10)}: ${reset}, limit ${seconds(limitMs)}.`;
}
