/** The result of a rehearsal of the takeover (docs/reference/rehearsal.md). */

/** The folder in /etc/ha.d with the administrator's client tests. */
export const clientTestsFolder: string = 'rehearsal.d';

export interface RehearsalFinding {
  /** A `refusal` is a client test that a host cannot run. */
  readonly kind: 'start' | 'request' | 'port' | 'test' | 'refusal' | 'files';
  readonly level: 'blocker' | 'warning';
  readonly text: string;
  /** The service's own error. It may quote private files. */
  readonly output?: string;
  /** What an administrator can accept, by name, each with a text that changes when the item does. */
  readonly items: Readonly<Record<string, string>>;
}

/** `accepted` has the state in which each item was accepted. */
export const isAccepted = (
  { items }: RehearsalFinding,
  accepted: Readonly<Record<string, string>>,
  isAlwaysAccepted: ((item: string) => boolean) | undefined,
): boolean => Object.entries(items).every(([item, state]) => accepted[item] === state || isAlwaysAccepted?.(item));

/** It has passed if it has neither a finding nor a reason. */
export interface RehearsedResource {
  /** It is absent for the client tests that concern the whole pair. */
  readonly resource?: string;
  /** The passive host, and the active one. */
  readonly node: string;
  readonly control: string;
  readonly checked: readonly string[];
  readonly findings: readonly RehearsalFinding[];
  /** Why it cannot be judged. */
  readonly reason?: string;
  /** The error behind that reason. */
  readonly output?: string;
}

export interface RehearsalStatus {
  /** Whether the pair rehearses by itself. */
  readonly isOn: boolean;
  /** It is false until a command turns the automatic rehearsal on or off. */
  readonly isChosen: boolean;
  /** The start of the last rehearsal, in milliseconds since 1970. */
  readonly lastMs?: number;
  /** By node, the start of the last rehearsal in which every resource has passed there, and the other checks too. */
  readonly passedMs: Readonly<Record<string, number>>;
}

export type RehearsalOutcome = 'passed' | 'failed' | 'not-judged';

export function outcomeOf(resources: readonly RehearsedResource[]): RehearsalOutcome {
  if (resources.some(({ findings }) => findings.length > 0)) return 'failed';
  return resources.length === 0 || resources.some(({ reason }) => reason !== undefined) ? 'not-judged' : 'passed';
}
