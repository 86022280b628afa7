/** The form in which metrics are built, before they are written for Prometheus or Ganglia. */

export type Labels = Readonly<Record<string, string>>;

export type Row = readonly [labels: Labels, value: number];

/** One metric with all its series. Each row is one series. */
export interface Family {
  readonly name: string;
  readonly help: string;
  readonly rows: readonly Row[];
}

/** Returns one series for each status, with the value 0 or 1. */
export function statusRows(labels: Labels, states: Readonly<Record<string, boolean>>): Row[] {
  return Object.entries(states).map(([status, isSet]) => [{ ...labels, status }, Number(isSet)]);
}
