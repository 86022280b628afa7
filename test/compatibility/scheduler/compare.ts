/**
 * Compares two simulation reports. They agree if they have the same multiset of actions (ignoring reasons and the
 * numbers of anonymous instances), the same resulting roles and nodes, and the same node states. The strict measure
 * also requires the same multiset of operations in the transition.
 */
import type { ActionEntry, SimulationReport, TransitionEntry } from './report-types.ts';

export interface Comparison {
  agrees: boolean;
  agreesStrictly: boolean;
  /** One line for each difference: `-` for an expected line that is missing, `+` for an unexpected one. */
  differences: string[];
  transitionDifferences: string[];
}

export function compare(expected: SimulationReport, actual: SimulationReport): Comparison {
  const differences = [
    ...multisetDifferences('action', expected.actions.map(actionKey), actual.actions.map(actionKey)),
    ...multisetDifferences('after', placements(expected), placements(actual)),
    ...multisetDifferences('node', nodeStates(expected), nodeStates(actual)),
  ];
  const transitionDifferences = multisetDifferences(
    'transition',
    expected.transition.map(operationKey),
    actual.transition.map(operationKey),
  );
  const agrees = differences.length === 0;
  return { agrees, agreesStrictly: agrees && transitionDifferences.length === 0, differences, transitionDifferences };
}

/** Returns an action as text, without the fields that are ignored. */
export function actionKey(entry: ActionEntry): string {
  if (entry.action === 'fence') return `fence (${entry.op ?? '?'}) ${entry.node ?? '?'}`;
  const roles = [entry.fromRole, entry.toRole].filter((role) => role !== undefined).join('->');
  const parts = [entry.action, entry.resource, `${entry.from ?? '(none)'}->${entry.to ?? '(none)'}`, roles];
  return [...parts.filter((part) => part !== ''), ...(entry.blocked ? ['blocked'] : [])].join(' ');
}

export function operationKey(entry: TransitionEntry): string {
  if ('pseudo' in entry) return `pseudo ${entry.pseudo}`;
  const interval = entry.interval === undefined ? '' : `=${entry.interval}`;
  const subject = [entry.how, entry.resource].filter((part) => part !== undefined).join(' ');
  return `${entry.op}${interval} ${subject}${subject === '' ? '' : ' '}on ${entry.node ?? '?'}`;
}

function placements(answer: SimulationReport): string[] {
  return Object.entries(answer.revised.resources).map(([id, places]) => {
    const phrases = Object.entries(places).map(([node, role]) => `${role} on ${node}`);
    return `${id}: ${phrases.length === 0 ? 'stopped' : phrases.sort().join(', ')}`;
  });
}

function nodeStates(answer: SimulationReport): string[] {
  return Object.entries(answer.nodes).map(([node, state]) => `${node}: ${state.split('+').sort().join('+')}`);
}

function multisetDifferences(what: string, expected: readonly string[], actual: readonly string[]): string[] {
  const balance = new Map<string, number>();
  for (const key of expected) balance.set(key, (balance.get(key) ?? 0) + 1);
  for (const key of actual) balance.set(key, (balance.get(key) ?? 0) - 1);
  const lines: string[] = [];
  for (const [key, count] of [...balance].sort(([one], [other]) => (one < other ? -1 : 1))) {
    const times = Math.abs(count) > 1 ? ` (${Math.abs(count)} times)` : '';
    if (count !== 0) lines.push(`${count > 0 ? '-' : '+'} ${what} ${key}${times}`);
  }
  return lines;
}
