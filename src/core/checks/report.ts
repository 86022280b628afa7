/**
 * Defines how a node publishes its checks (docs/configure/checks.md): as transient node attributes, which already reach
 * the peer, the scheduler and the journal. They carry the weights and priorities too, so a reader needs no
 * configuration, and the nodes may have different checks. An older release stores them and draws no conclusion.
 *
 *  - `#checks` lists the names. A listed check without its own attribute has no result yet.
 *  - `#check-NAME` is a `CheckEntry` as JSON, and `#check:GROUP` a `PriorityEntry`.
 *  - `check-NAME` is the state alone, for the administrator's rules.
 */
import { type JsonParser, jsonParser } from '../base/json.ts';

/** `recovering`: the check passes again, but not yet for as long as `hold` demands. */
export type CheckState = 'unknown' | 'passing' | 'recovering' | 'failing';

export interface CheckEntry {
  readonly state: CheckState;
  readonly weight: number;
  readonly groups?: readonly string[];
  /** Why it fails, or why a result is overdue. It has no secrets. */
  readonly reason?: string;
}

export interface PriorityEntry {
  readonly value: number;
  readonly preempts: boolean;
}

export interface CheckReport {
  readonly checks: ReadonlyMap<string, CheckEntry>;
  readonly priorityOf: (group: string) => PriorityEntry | undefined;
}

export const checkListAttribute = '#checks';
export const checkAttribute = (name: string): string => `#check-${name}`;
export const stateAttribute = (name: string): string => `check-${name}`;
/** The key of a group may contain characters that the name of an attribute cannot, such as `=`. */
export const priorityAttribute = (group: string): string =>
  `#check:${group.replace(/[^!#-&(-;>-~]/g, (character) => `%${character.charCodeAt(0).toString(16)}`)}`.slice(0, 128);

/** Returns whether the attribute is one of those above that are not meant for people. */
export const isInternalCheckAttribute = (name: string): boolean => /^#check(?:s$|[-:])/.test(name);

const parseCheck: JsonParser<CheckEntry> = jsonParser({
  type: 'object',
  properties: {
    state: { enum: ['unknown', 'passing', 'recovering', 'failing'] },
    weight: { type: 'number' },
    groups: { type: 'array', items: { type: 'string' } },
    reason: { type: 'string' },
  },
  required: ['state', 'weight'],
});
const parsePriority: JsonParser<PriorityEntry> = jsonParser({
  type: 'object',
  properties: { value: { type: 'number' }, preempts: { type: 'boolean' } },
  required: ['value', 'preempts'],
});

/** Returns undefined for a node that publishes no checks: it has no such lines, or is of an older release. */
export function readCheckReport(attributes: Pick<ReadonlyMap<string, string>, 'get'>): CheckReport | undefined {
  const list = attributes.get(checkListAttribute);
  if (list === undefined) return undefined;
  const checks = new Map<string, CheckEntry>();
  for (const name of list.match(/[\w.-]+/g) ?? []) {
    const entry = parseCheck(attributes.get(checkAttribute(name)) ?? '');
    checks.set(name, entry.ok ? entry.value : { state: 'unknown', weight: 0 });
  }
  const priorityOf = (group: string): PriorityEntry | undefined => {
    const text = attributes.get(priorityAttribute(group));
    const entry = text === undefined ? undefined : parsePriority(text);
    return entry?.ok === true ? entry.value : undefined;
  };
  return { checks, priorityOf };
}

/** Returns the value of `#checks`. The brackets keep it from being empty. */
export const checkListText = (names: readonly string[]): string => `[${names.join(' ')}]`;
