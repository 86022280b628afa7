/**
 * Holds the alarms that the daemon raises outside its core (the logic for membership and resources), such as those
 * about respawn programs, the watchdog or a full disk. The status shows them together with the core's alarms, for as
 * long as their cause lasts. A subject is the thing that an alarm is about, such as a program, a device or a file.
 */
import type { Problem } from '../core/base/result.ts';
import type { Clock } from '../ports/clock.ts';

export interface DaemonAlarm {
  readonly problem: Problem;
  readonly sinceUs: number;
}

export interface DaemonAlarms {
  /** Sets the subjects that currently have the alarm `code`. The alarm ends for all other subjects. */
  set(code: string, subjects: readonly string[], fields?: Problem['fields']): void;
  list(): readonly DaemonAlarm[];
}

/** `changed` is called when an alarm begins or ends. */
export function createDaemonAlarms(clock: Pick<Clock, 'nowUs'>, changed?: () => void): DaemonAlarms {
  const alarms = new Map<string, DaemonAlarm>();
  return {
    set(code, subjects, fields = {}) {
      for (const [key, { problem }] of alarms) {
        if (problem.code !== code || subjects.includes(String(problem.fields['subject']))) continue;
        alarms.delete(key);
        changed?.();
      }
      for (const subject of subjects) {
        const key = `${code} ${subject}`;
        if (alarms.has(key)) continue;
        alarms.set(key, { problem: { code, fields: { ...fields, subject } }, sinceUs: clock.nowUs() });
        changed?.();
      }
    },
    list: () => [...alarms.values()],
  };
}
