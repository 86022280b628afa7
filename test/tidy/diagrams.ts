/** Draws a machine of the core as a mermaid state diagram, from the machine itself, so that the picture cannot lie. */
import type { AnyStateMachine, AnyStateNode } from 'xstate';

export function diagramOf(machine: AnyStateMachine, title: string, legend: Readonly<Record<string, string>>): string {
  const states = Object.values(machine.root.states) as AnyStateNode[];
  const lines = [`  [*] --> ${String(machine.root.initial.target?.[0]?.key)}`];
  for (const state of states) {
    if (state.type === 'final') lines.push(`  ${state.key} --> [*]`);
    for (const [target, words] of arrowsOf(state)) lines.push(`  ${state.key} --> ${target} : ${words.join(', ')}`);
  }
  return [
    ...[`# ${title}`, '', 'Each arrow is labelled with its events, and with its condition in square brackets.', ''],
    ...['```mermaid', 'stateDiagram-v2', ...lines, '```', '', '| State | Meaning |', '|---|---|'],
    ...Object.entries(legend).map(([state, meaning]) => `| \`${state}\` | ${meaning} |`),
    ...['', 'Generated from the state machine by `UPDATE_GOLDEN=1 npx vitest run test/tidy`.', ''],
  ].join('\n');
}

/** What leads from a state to each other one. One arrow for all of it: arrows side by side hide each other's words. */
function arrowsOf(state: AnyStateNode): Map<string, string[]> {
  const arrows = new Map<string, string[]>();
  const add = (target: string, words: string) => arrows.set(target, [...(arrows.get(target) ?? []), words]);
  for (const [event, transitions] of state.transitions) {
    for (const transition of transitions) {
      const guard = guardName(transition.guard);
      const words = [event, guard === undefined ? '' : `[${guard}]`].filter((word) => word !== '').join(' ');
      add(transition.target?.[0]?.key ?? state.key, words || 'at once');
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
