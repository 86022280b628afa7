/** The form in which metrics are built, before they are written for Prometheus or Ganglia. */

export type Labels = Readonly<Record<string, string>>;

export type Row = readonly [labels: Labels, value: number];

/** One metric with all its series. Each row is one series. */
export interface Family {
  readonly name: string;
  readonly help: string;
  readonly rows: readonly Row[];
}
