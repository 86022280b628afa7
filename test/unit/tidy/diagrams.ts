/** Generates a Mermaid state diagram from a state machine of the core, so that the diagram cannot become outdated. */
import type { AnyStateMachine, AnyStateNode } from 'xstate';

export function diagramOf(machine: AnyStateMachine, title: string, legend: Readonly<Record<string, string>>): string {
  const states = Object.values(machine.root.states) as AnyStateNode[];
  const lines = [`  [*] --> ${String(machine.root.initial.target?.[0]?.key)}`];
  for (const state of states) {
    if (state.type === 'final') lines.push(`  ${state.key} --> [*]`);
    for (const [target, labels] of arrowsOf(state)) lines.push(`  ${state.key} --> ${target} : ${labels.join(', ')}`);
  }
  return [
    ...[`# ${title}`, '', 'Each arrow is labelled with its events, and with its condition in square brackets.', ''],
    ...['```mermaid', 'stateDiagram-v2', ...lines, '```', '', '| State | Meaning |', '|---|---|'],
    ...Object.entries(legend).map(([state, meaning]) => `| \`${state}\` | ${meaning} |`),
    ...['', 'Generated from the state machine by `UPDATE_GOLDEN=1 npx vitest run test/unit/tidy`.', ''],
  ].join('\n');
}

/**
 * Returns the transition labels of a state by target state. Each target gets one arrow, because the labels of parallel
 * arrows overlap.
 */
function arrowsOf(state: AnyStateNode): Map<string, string[]> {
  const arrows = new Map<string, string[]>();
  const add = (target: string, label: string) => arrows.set(target, [...(arrows.get(target) ?? []), label]);
  for (const [event, transitions] of state.transitions) {
    for (const transition of transitions) {
      const guard = guardName(transition.guard);
      const label = [event, guard === undefined ? '' : `[${guard}]`].filter((part) => part !== '').join(' ');
      add(transition.target?.[0]?.key ?? state.key, label || 'at once');
    }
  }
  for (const transition of state.always ?? []) {
    const guard = guardName(transition.guard);
    add(String(transition.target?.[0]?.key), guard === undefined ? 'else' : `[${guard}]`);
  }
  return arrows;
}

function guardName(guard: unknown): string | undefined {
  if (guard === undefined) return undefined;
  return typeof guard === 'string' ? guard : String((guard as { type?: unknown }).type);
}
