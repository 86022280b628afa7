/**
 * Parses and prints the `fencing_topology` statement of `crm configure`.
 *
 * The topology lists, for each target node, the fencing levels that are tried in order. One word is one level, and
 * devices joined by commas must all succeed. For example, `fencing_topology alpha: ipmi-a pdu1,pdu2` tries ipmi-a first
 * and then both PDUs. The statement replaces the whole `<fencing-topology>` section.
 *
 * A `Cursor` reads the words of one statement. `take` consumes the next word, and `match` and `takeKeyword` do so only
 * if it fits. `end` throws a syntax error if a word is left. `expect`, and the trailing arguments of `take`, `match`
 * and `failAtPrevious`, only record acceptable words for error hints and tab completion.
 */

import { hasControls } from '../../../core/base/control-characters.ts';
import type { Attributes, RawElement } from '../../../core/cib/model.ts';
import { lineBreak, type PrintOptions } from './attribute-sets.ts';
import { type Cursor, type Remark, StatementError } from './cursor.ts';
import type { Draft } from './draft.ts';
import { element } from './elements.ts';
import { xmlText } from './xml-statement.ts';

/**
 * Applies the statement to the draft, the uncommitted configuration. An unknown device, or one that is no stonith
 * resource, is accepted with a warning in `remarks`.
 */
export function changeFencingTopology(draft: Draft, cursor: Cursor, remarks: Remark[]): void {
  const nodes = draft.childrenOf('nodes').map(({ attributes }) => attributes['uname'] ?? '');
  const levels = readFencingTopology(cursor, nodes);
  draft.setChildren('fencing-topology', levels);
  for (const device of new Set(levels.flatMap(({ attributes }) => (attributes['devices'] ?? '').split(',')))) {
    const found = draft.find(device);
    if (found === undefined) remarks.push({ level: 'WARNING', text: `fencing_topology: ${device} does not exist` });
    else if (found.attributes['class'] !== 'stonith')
      remarks.push({ level: 'WARNING', text: `fencing_topology: ${device} not a stonith resource` });
  }
}

/** Parses the levels. Devices that come before the first target apply to every node. */
function readFencingTopology(cursor: Cursor, nodes: readonly string[]): RawElement[] {
  cursor.requireArguments(1);
  const levels: RawElement[] = [];
  let target: Record<string, string> | undefined;
  /**
   * The number of levels so far for each target. Targets that name the same attribute share one count, whatever the
   * value.
   */
  const counts = new Map<string, number>();
  const shared: string[] = [];
  for (;;) {
    cursor.expect('<fence device>', '<node>:', 'attr:', 'pattern:');
    if (cursor.isAtEnd) break;
    const word = cursor.take('fence device');
    const named = targetOf(word);
    if (named !== undefined) {
      const hasDevice = !cursor.isAtEnd && targetOf(cursor.nextWord) === undefined;
      // During tab completion the line is unfinished, so the device may still follow.
      if (!hasDevice && !cursor.isCompleting) cursor.fail(`Expected a fence device after ${word}`);
      target = named;
    } else if (target === undefined) shared.push(word);
    else {
      const [[key, value]] = Object.entries(target) as [[string, string]];
      const index = (counts.get(`${key} ${value}`) ?? 0) + 1;
      counts.set(`${key} ${value}`, index);
      levels.push(element('fencing-level', { ...target, index: String(index), devices: word }));
    }
  }
  if (shared.length > 0 && nodes.length === 0)
    throw new StatementError(
      'fencing_topology: the configuration has no nodes yet; name the targets, as in "NODE: DEVICE"',
    );
  const everywhere = nodes.flatMap((node) =>
    shared.map((devices, at) => element('fencing-level', { target: node, index: String(at + 1), devices })),
  );
  return [...everywhere, ...levels];
}

function targetOf(word: string): Record<string, string> | undefined {
  const attribute = /^attr:([^=]+)=(.+)$/.exec(word);
  if (attribute !== null) return { 'target-attribute': attribute[1]!, 'target-value': attribute[2]! };
  if (word.startsWith('pattern:')) return { 'target-pattern': word.slice('pattern:'.length) };
  return word.endsWith(':') ? { target: word.slice(0, -1) } : undefined;
}

/**
 * Prints the statement for `show`, without targets if every node has the same levels. It returns nothing if there are
 * no levels, or if `selected` includes none of them.
 */
export function fencingTopologyText(
  draft: Draft,
  { nodes }: PrintOptions,
  { selected }: { readonly selected?: readonly RawElement[] | undefined },
): readonly string[] {
  const levels = draft.childrenOf('fencing-topology').filter(({ name }) => name === 'fencing-level');
  if (levels.length === 0 || (selected !== undefined && !levels.some((level) => selected.includes(level)))) return [];
  if (levels.some(({ attributes }) => Object.values(attributes).some(hasControls)))
    return [xmlText(element('fencing-topology', {}, levels))];
  const byTarget = new Map<string, string[]>();
  for (const { attributes } of levels) {
    const target = targetText(attributes);
    byTarget.set(target, [...(byTarget.get(target) ?? []), attributes['devices'] ?? '']);
  }
  const lines = [...byTarget.values()].map((devices) => devices.join(' '));
  const isForAll =
    nodes.length > 0 &&
    byTarget.size === nodes.length &&
    nodes.every((node) => byTarget.has(`${node}:`)) &&
    new Set(lines).size === 1;
  if (isForAll) return [`fencing_topology ${lines[0]}`];
  return [`fencing_topology${[...byTarget.keys()].map((target, at) => `${lineBreak}${target} ${lines[at]}`).join('')}`];
}

function targetText(attributes: Attributes): string {
  if (attributes['target-attribute'] !== undefined)
    return `attr:${attributes['target-attribute']}=${attributes['target-value']}`;
  const pattern = attributes['target-pattern'];
  return pattern === undefined ? `${attributes['target']}:` : `pattern:${pattern}`;
}
