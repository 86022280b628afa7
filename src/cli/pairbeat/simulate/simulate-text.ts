/**
 * Formats the text output of `pairbeat simulate`: the nodes, where each resource runs now, the planned actions with
 * their reasons, and where each would run afterwards.
 *
 * It also formats the explanation of `--why`. A transition is the ordered list of steps that carry out the actions.
 */

import type { OrderCycle } from '../../../admin/preview/cycles.ts';
import { printScore } from '../../../core/cib/values.ts';
import type { Explanation } from '../../../core/scheduler/explain/explain.ts';
import type { Warning } from '../../../core/scheduler/model.ts';
import type { ActionEntry, SimulationReport, TransitionEntry } from '../../../core/scheduler/report/report.ts';
import { describe } from '../../../messages/catalogue.ts';
import { heading } from '../../common/report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { paint, type Tone, table, wrap } from '../../common/text.ts';
import { contributionsOf } from './contributions.ts';

export interface SimulationView {
  readonly answer: SimulationReport;
  readonly cycles: readonly OrderCycle[];
  readonly warnings: readonly Warning[];
  /** Also prints every action of the transition (`--steps`). */
  readonly steps: boolean;
}

export function simulationText(terminal: Terminal, { answer, cycles, warnings, steps }: SimulationView): string {
  const { actions, transition } = answer;
  const parts = [
    nodesText(terminal, answer),
    heading(terminal, 'Now'),
    placesText(terminal, answer.current),
    '\n',
    heading(terminal, actions.length === 0 ? 'No actions' : 'Actions'),
    actionsText(terminal, actions),
    ...limited(cycles.map((cycle) => cycleText(terminal, cycle))),
    ...(steps && transition.length > 0 ? ['\n', heading(terminal, 'Step by step'), stepsText(transition)] : []),
    '\n',
    heading(terminal, 'Afterwards'),
    placesText(terminal, answer.revised),
    ...(warnings.length > 0 ? ['\n', heading(terminal, 'Remarks')] : []),
    ...limited(warnings.map((warning) => wrap(describe(warning).what, terminal.columns, '    ', '  '))),
  ];
  return parts.join('');
}

/** At most this many cycles or remarks are printed, because more would hide the first cause. */
const maxShown = 20;

function limited(texts: readonly string[]): string[] {
  const more = texts.length - maxShown;
  return more <= 0 ? [...texts] : [...texts.slice(0, maxShown), `  and ${String(more)} more; --json has all of them\n`];
}

/**
 * `nodesBefore` and `nodes` are the states before and after the actions. Several states of a node are joined by `+`.
 */
function nodesText(terminal: Terminal, { nodesBefore, nodes }: SimulationReport): string {
  const rows = Object.entries(nodesBefore).map(([name, state]) => {
    const after = nodes[name] ?? state;
    const text = after === state ? state : `${state}, then ${after}`;
    // A node is `unclean` if it has failed and has not been fenced, so it may still run resources.
    const tone: Tone = state === 'online' ? 'good' : state.includes('unclean') ? 'bad' : 'doubtful';
    return [{ text: `  ${name}` }, { text: text.replaceAll('+', ', '), tone }];
  });
  return `${heading(terminal, 'Nodes')}${table(terminal, rows)}\n`;
}

function placesText(terminal: Terminal, { resources, flags }: SimulationReport['current']): string {
  const rows = Object.entries(resources).map(([id, places]) => {
    const where = Object.entries(places).map(([node, role]) => `${role} on ${node}`);
    // The possible flags are failed, blocked, unmanaged and orphan.
    const labels = flags[id] ?? [];
    const tone: Tone =
      labels.includes('failed') || labels.includes('blocked') ? 'bad' : where.length === 0 ? 'quiet' : 'good';
    return [
      { text: `  ${id}` },
      { text: where.length === 0 ? 'stopped' : where.join(', '), tone },
      { text: labels.join(', ') },
    ];
  });
  return rows.length === 0 ? '  no resources\n' : table(terminal, rows);
}

function actionsText(terminal: Terminal, actions: readonly ActionEntry[]): string {
  const rows = actions.map((action) => [
    { text: `  ${action.action}`, ...(action.blocked ? { tone: 'bad' as const } : {}) },
    { text: action.instance ?? action.resource ?? action.node ?? '' },
    { text: pathOf(action) },
    { text: [action.blocked ? 'BLOCKED' : '', action.reason ?? ''].filter((part) => part !== '').join(': ') },
  ]);
  return rows.length === 0 ? '' : table(terminal, rows);
}

/**
 * Describes the nodes and roles between which an action moves a resource. `from` is null for a resource that is stopped
 * before, and `to` for one that is stopped afterwards. For fencing, it returns the kind, such as `reboot`.
 */
function pathOf({ action, op, from, to, fromRole, toRole }: ActionEntry): string {
  if (action === 'fence') return op ?? '';
  const roles = [fromRole, toRole].filter((part) => part !== undefined).join(' -> ');
  const nodes = from === to || to === null ? (from ?? '') : from === null ? (to ?? '') : `${from} -> ${to}`;
  return [nodes, roles].filter((part) => part !== '').join('  ');
}

/** Numbers the steps. `pseudo` steps are omitted, because they call no agent and only order other steps. */
function stepsText(transition: readonly TransitionEntry[]): string {
  return transition
    .filter((entry) => !('pseudo' in entry))
    .map((entry, index) => ('pseudo' in entry ? '' : `${String(index + 1).padStart(5)}. ${stepText(entry)}\n`))
    .join('');
}

function stepText(entry: Exclude<TransitionEntry, { pseudo: string }>): string {
  const interval = entry.interval === undefined ? '' : ` every ${entry.interval / 1000} s`;
  const what =
    entry.op === 'fence' ? `fence (${entry.how ?? ''})` : `${entry.op} ${entry.instance ?? entry.resource ?? ''}`;
  return `${what.trim()} on ${entry.node ?? '?'}${interval}`;
}

function cycleText(terminal: Terminal, { actions, dropConstraint }: OrderCycle): string {
  const text = `These actions form an ordering cycle: ${actions.join(', ')}.`;
  const advice =
    dropConstraint === undefined
      ? ' None of them will run.'
      : ` None of them will run until the constraint ${dropConstraint} is removed or made kind=Optional.`;
  return wrap(paint(terminal, 'bad', text) + advice, terminal.columns, '     ', '  ');
}

/**
 * Formats `--why`: the conclusion, each node's score, and every contribution. The tables are not truncated, because
 * users look up the IDs in them.
 */
export function whyText(
  terminal: Terminal,
  { sentence, advice, nodes, scoreEntries: entries, primitiveId: only }: Explanation,
): string {
  const wide = { ...terminal, columns: Number.POSITIVE_INFINITY };
  // `closed` is the reason why a node cannot run the resource at all.
  const standings = nodes.map(({ node, score, closed }) => [
    { text: `  ${node}` },
    { text: score === undefined ? '' : printScore(score) },
    { text: closed ?? '', tone: 'doubtful' as const },
  ]);
  // If a single primitive was asked about (`only`), the scores of its group or clone are shown under its name.
  const contributions = contributionsOf(entries, only).map(({ resource, node, phase, amount, sum, reason }) => [
    { text: `  ${resource}` },
    { text: node },
    // These scores choose the instance to promote, and not the node to run on.
    { text: phase === 'promotion' ? 'promotion' : '' },
    { text: `${amount >= 0 ? '+' : ''}${printScore(amount)}` },
    { text: `= ${printScore(sum)}` },
    { text: reason.kind.replaceAll('-', ' ') },
    { text: [reason.constraint, reason.resource, reason.detail].filter((part) => part !== undefined).join(', ') },
  ]);
  return [
    heading(terminal, 'Why'),
    wrap(sentence, terminal.columns, '    ', '  '),
    ...(advice === undefined ? [] : [wrap(`-> ${advice}`, terminal.columns, '     ', '  ')]),
    table(wide, standings),
    table(wide, contributions),
    '\n',
  ].join('');
}
