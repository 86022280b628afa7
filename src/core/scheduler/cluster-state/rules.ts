/**
 * Evaluates the `<rule>` elements of a CIB. A rule combines expressions about node attributes, the date, a resource's
 * agent or an operation, such as `pingd gt 0`. Location constraints and sets of name-value pairs apply only where their
 * rule holds.
 */

import {
  addDurationS,
  fromLocalS,
  inUtc,
  parseDateRange,
  parseDateS,
  partsOfDate,
  type UtcOffset,
} from '../../cib/dates.ts';
import type { AttributeExpression, Attributes, DateExpression, Rule, RuleExpression } from '../../cib/model.ts';
import { compareVersions, parseDurationMs } from '../../cib/values.ts';

/** The values that expressions can test. An expression about an absent node, agent or operation is false. */
export interface RuleContext {
  readonly nowS: number;
  /** The time zone of dates that name none. Default: UTC. */
  readonly utcOffsetS?: UtcOffset;
  readonly ruleById: { get(id: string): Rule | undefined };
  /** Attributes of the node. */
  readonly attributes?: ReadonlyMap<string, string>;
  /** For `value-source`: parameters and meta attributes of the resource. */
  readonly params?: ReadonlyMap<string, string>;
  readonly meta?: ReadonlyMap<string, string>;
  readonly agent?: { readonly class?: string; readonly provider?: string; readonly type?: string };
  readonly operation?: { readonly name: string; readonly intervalMs: number };
  /** Is called with each future time at which the result of a date expression may change. */
  readonly recheck?: (atS: number) => void;
}

/** A longer chain of references would overflow the stack. A commit is refused far earlier. */
const depthMax = 1000;

export function ruleHolds(outermost: Rule, context: RuleContext): boolean {
  // Each rule is evaluated once, however many references lead to it. A reference that closes a cycle is false.
  const results = new Map<Rule, boolean>();
  const evaluate = (written: Rule, depth: number): boolean => {
    const rule = resolveRule(written, context);
    // In a CIB that is not valid, a reference may name another kind of element.
    const { expressions = [], booleanOp } = rule;
    if (expressions.length === 0) return true;
    if (results.has(rule) || depth > depthMax) return results.get(rule) === true;
    results.set(rule, false);
    const holds = (expression: RuleExpression): boolean =>
      expression.kind === 'rule' ? evaluate(expression, depth + 1) : expressionHolds(expression, context);
    const result = booleanOp?.toLowerCase() === 'or' ? expressions.some(holds) : expressions.every(holds);
    results.set(rule, result);
    return result;
  };
  return evaluate(outermost, 0);
}

/** Returns the rule that `id-ref` points to, or else the rule itself. */
export function resolveRule(rule: Rule, { ruleById }: Pick<RuleContext, 'ruleById'>): Rule {
  return rule.idRef === undefined ? rule : (ruleById.get(rule.idRef) ?? rule);
}

function expressionHolds(expression: Exclude<RuleExpression, { kind: 'rule' }>, context: RuleContext): boolean {
  switch (expression.kind) {
    case 'attribute':
      return attributeHolds(expression, context);
    case 'date':
      return dateHolds(expression, context);
    case 'resource': {
      const { agent } = context;
      const matches = (wanted: string | undefined, actual: string | undefined) =>
        wanted === undefined || wanted === actual;
      return (
        agent !== undefined &&
        matches(expression.class, agent.class) &&
        matches(expression.provider, agent.provider) &&
        matches(expression.type, agent.type)
      );
    }
    case 'operation': {
      const { operation } = context;
      if (operation === undefined || (expression.name !== undefined && expression.name !== operation.name))
        return false;
      return expression.interval === undefined || parseDurationMs(expression.interval) === operation.intervalMs;
    }
  }
}

function attributeHolds(expression: AttributeExpression, context: RuleContext): boolean {
  const { attributes } = context;
  if (attributes === undefined) return false;
  const left = attributes.get(expression.attribute);
  const right = wantedValue(expression, context);
  const operation = expression.operation.toLowerCase();
  if (operation === 'defined') return left !== undefined;
  if (operation === 'not_defined') return left === undefined;
  if (left === undefined || right === undefined) return operation === 'ne' && left !== right;
  const order = compareAs(expression.type?.toLowerCase() ?? defaultType(operation, left, right), left, right);
  return comparisons[operation]?.(order) ?? false;
}

const comparisons: Readonly<Record<string, (order: number) => boolean>> = {
  eq: (order) => order === 0,
  ne: (order) => order !== 0,
  lt: (order) => order < 0,
  lte: (order) => order <= 0,
  gt: (order) => order > 0,
  gte: (order) => order >= 0,
};

function wantedValue({ value, valueSource }: AttributeExpression, context: RuleContext): string | undefined {
  if (value === undefined || valueSource === undefined || valueSource === 'literal') return value;
  return (valueSource === 'param' ? context.params : context.meta)?.get(value);
}

/** Without an explicit type, `eq` and `ne` compare strings, and the other operations compare numbers. */
function defaultType(operation: string, left: string, right: string): string {
  if (operation === 'eq' || operation === 'ne') return 'string';
  return left.includes('.') || right.includes('.') ? 'number' : 'integer';
}

/**
 * Returns a negative number, 0 or a positive number. Values that are not numeric are compared as text, ignoring case.
 */
function compareAs(type: string, left: string, right: string): number {
  if (type === 'version') return compareVersions(left, right);
  if (type === 'integer' || type === 'number') {
    const numbers = [left, right].map((text) =>
      /^\s*[+-]?(\d|\.\d)/.test(text) ? Number.parseFloat(text) : Number.NaN,
    );
    const [first, second] = type === 'integer' ? numbers.map(Math.trunc) : numbers;
    if (!Number.isNaN(first) && !Number.isNaN(second)) return Math.sign(first! - second!);
  }
  const [first, second] = [left.toLowerCase(), right.toLowerCase()];
  return first < second ? -1 : Number(first > second);
}

function dateHolds(expression: DateExpression, { nowS, recheck, utcOffsetS = inUtc }: RuleContext): boolean {
  if (
    expression.operation === 'date_spec' ||
    (expression.operation === undefined && expression.dateSpec !== undefined)
  ) {
    const spec = expression.dateSpec ?? {};
    const localS = nowS + utcOffsetS(nowS);
    const changeS = nextChangeS(spec, localS);
    // An hour repeats when summer time ends, and `fromLocalS` may then return a time in its first round.
    const atS = fromLocalS(changeS, utcOffsetS);
    recheck?.(atS > nowS ? atS : nowS + changeS - localS);
    return matchesSpec(spec, localS);
  }
  const startS = parseDateS(expression.start, utcOffsetS);
  const offsetS = utcOffsetS(startS ?? nowS);
  const endS =
    parseDateS(expression.end, utcOffsetS) ??
    (startS === undefined || expression.duration === undefined
      ? undefined
      : addDurationS(startS + offsetS, expression.duration) - offsetS);
  // Ranges include their end and `gt` excludes its start, so the rule is checked again one second after each edge.
  for (const edgeS of [startS, endS]) if (edgeS !== undefined && edgeS >= nowS) recheck?.(edgeS + 1);
  switch (expression.operation ?? 'in_range') {
    case 'gt':
      return startS !== undefined && nowS > startS;
    case 'lt':
      return endS !== undefined && nowS < endS;
    default:
      return (startS !== undefined || endS !== undefined) && nowS >= (startS ?? nowS) && nowS <= (endS ?? nowS);
  }
}

/**
 * Returns whether the time matches all fields of a `<date_spec>`, such as `hours="9-16" weekdays="1-5" years="2026-"`.
 */
function matchesSpec(spec: Attributes, nowS: number): boolean {
  const now = partsOfDate(nowS);
  return Object.entries(spec).every(([part, text]) => {
    const value = now[part];
    const range = parseDateRange(text);
    // An attribute that is no part of a date, such as `id`, is ignored, and so is a malformed range.
    return value === undefined || range === undefined || (value >= range.low && value <= range.high);
  });
}

/**
 * Returns the time at which a `<date_spec>` begins or ceases to match. The search advances by the smallest unit that it
 * names, and gives up after 60 steps with the time that it has reached.
 */
function nextChangeS(spec: Attributes, nowS: number): number {
  const stepS = Object.entries({ seconds: 1, minutes: 60, hours: 3600 }).find(([part]) => part in spec)?.[1] ?? 86_400;
  const matchesNow = matchesSpec(spec, nowS);
  let atS = (Math.floor(nowS / stepS) + 1) * stepS;
  for (let steps = 1; steps < 60 && matchesSpec(spec, atS) === matchesNow; steps++) atS += stepS;
  return atS;
}
