/**
 * The subset of XPath that `cibadmin --xpath` and CIB patches use, for example
 * `//primitive[@id='web']/meta_attributes`. It supports names, `*`, positions, attribute conditions with `and`, `or`,
 * `not()`, `contains()` and `starts-with()`, and alternatives with `|`. A final `/@name` selects the element that has
 * this attribute.
 */

import type { MutableElement } from '../../../admin/cib-session.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';

export interface Match {
  /** The matching element. */
  readonly at: MutableElement;
  /** The enclosing elements, from the root down to the parent. */
  readonly ancestors: readonly MutableElement[];
}

/** One segment of a path. `isDeep` means `//`, and `conditions` are the texts inside its brackets. */
interface Step {
  readonly isDeep: boolean;
  readonly name: string;
  readonly conditions: readonly string[];
}

/** Returns the matching elements. An unsupported expression gives the problem code `usage`. */
export function findByXpath(root: MutableElement, expression: string): Result<readonly Match[]> {
  const found = new Set<MutableElement>();
  const matches: Match[] = [];
  for (const path of splitOutside(expression, '|')) {
    const steps = stepsOf(path.trim());
    if (steps === undefined) return failure('usage', { reason: `Invalid or unsupported XPath: ${expression}` });
    // The search begins at a nameless parent of the root, so that the first step can match `/cib`.
    let current: readonly Match[] = [{ at: { name: '', attributes: {}, children: [root] }, ancestors: [] }];
    for (const step of steps) {
      const next = applyStep(current, step);
      if (next === undefined) return failure('usage', { reason: `Invalid or unsupported XPath: ${expression}` });
      current = next;
    }
    for (const match of current) if (!found.has(match.at)) matches.push(match);
    for (const { at } of current) found.add(at);
  }
  return success(matches);
}

/** Returns the path that `cibadmin -e` prints, such as `/cib/configuration/resources/primitive[@id='web']`. */
export function pathOf({ at, ancestors }: Match): string {
  return [...ancestors, at]
    .filter(({ name }) => name !== '')
    .map(({ name, attributes: { id } }) => `/${name}${id === undefined ? '' : `[@id='${id}']`}`)
    .join('');
}

function stepsOf(path: string): readonly Step[] | undefined {
  const steps: Step[] = [];
  // A path without a leading slash may match at any depth.
  let rest = path.startsWith('/') ? path : `//${path}`;
  while (rest !== '') {
    const head = /^(\/\/?)(@?)([\w.*-]+)/.exec(rest);
    if (head === null) return undefined;
    rest = rest.slice(head[0].length);
    const conditions: string[] = [];
    while (rest.startsWith('[')) {
      const end = endOfBracket(rest);
      if (end === undefined) return undefined;
      conditions.push(rest.slice(1, end));
      rest = rest.slice(end + 1);
    }
    // `/@name` is no step of its own. It becomes the condition `[@name]` on the previous step.
    const [, slashes = '', isAttribute, name = ''] = head;
    if (isAttribute === '') steps.push({ isDeep: slashes === '//', name, conditions });
    else if (steps.length === 0) steps.push({ isDeep: true, name: '*', conditions: [`@${name}`] });
    else {
      const last = steps.pop()!;
      steps.push({ ...last, conditions: [...last.conditions, `@${name}`] });
    }
  }
  return steps;
}

function endOfBracket(text: string): number | undefined {
  let quote = '';
  let depth = 0;
  for (let at = 0; at < text.length; at++) {
    const character = text.charAt(at);
    if (quote !== '') quote = character === quote ? '' : quote;
    else if (character === '"' || character === "'") quote = character;
    else if (character === '[') depth += 1;
    else if (character === ']' && --depth === 0) return at;
  }
  return undefined;
}

function applyStep(from: readonly Match[], { isDeep, name, conditions }: Step): readonly Match[] | undefined {
  const next: Match[] = [];
  for (const { at, ancestors } of from) {
    let inside = [...candidates(at, [...ancestors, at], isDeep)].filter(
      (match) => name === '*' || match.at.name === name,
    );
    for (const condition of conditions) {
      // A number is a position, from 1. After `//` it counts among all matching descendants, and not among the children
      // of each parent as in full XPath.
      if (/^\s*\d+\s*$/.test(condition)) {
        inside = inside.slice(Number(condition) - 1, Number(condition));
        continue;
      }
      const verdicts = inside.map((match) => evaluateCondition(match.at, condition));
      if (verdicts.includes(undefined)) return undefined;
      inside = inside.filter((_, index) => verdicts[index]);
    }
    next.push(...inside);
  }
  return next;
}

function* candidates(parent: MutableElement, ancestors: readonly MutableElement[], isDeep: boolean): Generator<Match> {
  for (const child of parent.children) {
    // Such children are not elements, but for example comments.
    if (child.name.startsWith('#')) continue;
    yield { at: child, ancestors };
    if (isDeep) yield* candidates(child, [...ancestors, child], true);
  }
}

/** Evaluates the condition inside `[...]`. Returns undefined if it is not supported. */
function evaluateCondition(element: MutableElement, condition: string): boolean | undefined {
  const text = condition.trim();
  const alternatives = splitOutside(text, ' or ');
  if (alternatives.length > 1) return combineConditions(alternatives, element, (verdicts) => verdicts.some(Boolean));
  const all = splitOutside(text, ' and ');
  if (all.length > 1) return combineConditions(all, element, (verdicts) => verdicts.every(Boolean));
  const negated = /^not\s*\(([\s\S]*)\)$/.exec(text);
  if (negated !== null) {
    const verdict = evaluateCondition(element, negated[1]!);
    return verdict === undefined ? undefined : !verdict;
  }
  const called = /^(contains|starts-with)\s*\(\s*@([\w.:-]+)\s*,\s*(["'])(.*)\3\s*\)$/.exec(text);
  if (called !== null) {
    const value = element.attributes[called[2]!] ?? '';
    return called[1] === 'contains' ? value.includes(called[4]!) : value.startsWith(called[4]!);
  }
  // `@name` alone tests that the attribute exists. Both `=` and `!=` are false if it does not.
  const compared = /^@([\w.:-]+)(?:\s*(!?=)\s*(["'])([\s\S]*)\3)?$/.exec(text);
  if (compared !== null) {
    const value = element.attributes[compared[1]!];
    if (compared[2] === undefined || value === undefined) return value !== undefined && compared[2] === undefined;
    return (value === compared[4]) === (compared[2] === '=');
  }
  // A bare name tests that the element has a child of that name.
  return /^[\w.-]+$/.test(text) ? element.children.some(({ name }) => name === text) : undefined;
}

function combineConditions(
  parts: readonly string[],
  element: MutableElement,
  join: (verdicts: readonly (boolean | undefined)[]) => boolean,
): boolean | undefined {
  const verdicts = parts.map((part) => evaluateCondition(element, part));
  return verdicts.includes(undefined) ? undefined : join(verdicts);
}

/** Splits the text at each separator that is outside quotes and brackets. */
function splitOutside(text: string, separator: string): string[] {
  const parts: string[] = [];
  let quote = '';
  let depth = 0;
  let start = 0;
  for (let at = 0; at < text.length; at++) {
    const character = text.charAt(at);
    if (quote !== '') quote = character === quote ? '' : quote;
    else if (character === '"' || character === "'") quote = character;
    else if ('[('.includes(character)) depth += 1;
    else if ('])'.includes(character)) depth -= 1;
    else if (depth === 0 && text.startsWith(separator, at)) {
      parts.push(text.slice(start, at));
      start = at + separator.length;
      at = start - 1;
    }
  }
  return [...parts, text.slice(start)];
}
