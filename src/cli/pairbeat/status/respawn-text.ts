/**
 * Formats two parts of `pairbeat status`: the table of programs from the `respawn` and `failfast` lines of ha.cf, and
 * the state of the watchdog.
 */

import type { StatusReport } from '../../../protocol/status.ts';
import type { RespawnReport, WatchdogReport } from '../../../protocol/supervision-report.ts';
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
  const { device, state, timeoutSeconds, reason } = watchdog;
  const waits =
    state === 'armed' && timeoutSeconds !== undefined
      ? `: resets this machine ${timeoutSeconds} s after the last keepalive`
      : '';
  const why = reason === undefined ? '' : ` (${reason})`;
  return wrap(`Watchdog ${device} ${watchdogStateTexts[state] ?? state}${waits}${why}.`, terminal.columns, '  ', '');
}
