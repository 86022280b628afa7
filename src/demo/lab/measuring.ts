/**
 * The messages between the lab and its measuring programs: one JSON object per line over the child's stdin and stdout.
 * Times are microseconds of the boot-time clock.
 */
export interface OutageAnswer {
  /** The longest time without an answer within the window, in milliseconds. */
  readonly ms: number;
  readonly fromUs: number;
  readonly toUs: number;
  /** The hardware address that answered last before the outage, if any. `after` answered first afterwards. */
  readonly before?: string;
  readonly after?: string;
  /** Whether the outage was still going on at the end of the window. */
  readonly open: boolean;
  readonly answers: number;
}

export interface OwnerSpell {
  readonly mac: string;
  readonly fromUs: number;
  readonly toUs: number;
  readonly answers: number;
}

/** A period in which the probe itself did not run, so that its measurement is unreliable. */
export interface Stall {
  readonly atUs: number;
  readonly ms: number;
}

export interface Announcement {
  readonly atUs: number;
  readonly mac: string;
  readonly kind: 'gratuitous' | 'answer' | 'advertisement';
}

export interface DoubleOwnerSpell {
  readonly fromUs: number;
  readonly toUs: number;
  /** The number of requests that two machines answered. */
  readonly questions: number;
  readonly macs: readonly string[];
}

export type MeasuringQuery = {
  readonly query: 'outage' | 'moves' | 'stalls' | 'owners' | 'claims' | 'doubleOwners' | 'late';
  readonly fromUs: number;
  readonly toUs: number;
};

/** An event that a running probe reports: another machine answers, or none does. */
export type ProbeEvent =
  | { readonly event: 'ready'; readonly realTime: boolean }
  | { readonly event: 'silent'; readonly sinceUs: number; readonly mac: string }
  | { readonly event: 'answers'; readonly atUs: number; readonly mac: string; readonly silentMs: number };
