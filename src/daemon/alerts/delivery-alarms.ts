/**
 * Holds an alarm for each recipient whose last alert was not delivered. Without it, a broken recipient looks like a
 * cluster in which nothing happens.
 */
import type { AlertTarget, Configuration } from '../../core/config/configuration.ts';
import { describeAlertTarget } from '../../core/config/messages/effective-values.ts';
import type { Activity } from '../activity.ts';
import type { DaemonAlarm } from '../daemon-alarms.ts';

export interface DeliveryAlarmParts {
  readonly configuration: () => Configuration;
  readonly nowMs: () => number;
  readonly activity: Pick<Activity, 'noteChange'>;
}

const reasonLengthMax = 300;

/** A recipient with changed settings counts as a new one, which has not failed yet. */
const keyOf = (target: AlertTarget): string => JSON.stringify(target);

export class DeliveryAlarms {
  readonly #parts: DeliveryAlarmParts;
  readonly #alarms = new Map<string, DaemonAlarm>();

  constructor(parts: DeliveryAlarmParts) {
    this.#parts = parts;
  }

  failed(target: AlertTarget, why: string): void {
    const { configuration, nowMs, activity } = this.#parts;
    const known = this.#alarms.get(keyOf(target));
    // The field `reason` is withheld from the peer and from users who are not operators.
    const reason = `${describeAlertTarget(target)} (${why.slice(0, reasonLengthMax)})`;
    const problem = { code: 'alert-undelivered', fields: { node: configuration().localNode, reason } };
    this.#alarms.set(keyOf(target), { problem, sinceUs: known?.sinceUs ?? Math.round(nowMs() * 1000) });
    if (known === undefined) activity.noteChange();
  }

  delivered(target: AlertTarget): void {
    if (this.#alarms.delete(keyOf(target))) this.#parts.activity.noteChange();
  }

  clear(): void {
    this.#alarms.clear();
    this.#parts.activity.noteChange();
  }

  /** The alarm of a recipient that is no longer configured ends here. */
  list(): readonly DaemonAlarm[] {
    if (this.#alarms.size === 0) return [];
    const configured = new Set(this.#parts.configuration().alerting.targets.map(keyOf));
    for (const key of this.#alarms.keys()) if (!configured.has(key)) this.#alarms.delete(key);
    return [...this.#alarms.values()];
  }
}
