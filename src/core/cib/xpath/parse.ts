/**
 * Parses an expression of XPath 1.0, without variables and namespaces, into the tree that evaluate.ts works on.
 * `cibadmin --xpath` gets such expressions from pcs, DRBD's handlers and people.
 */

export type Expression =
  | { readonly kind: 'constant'; readonly value: string | number }
  | { readonly kind: 'operator'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'call'; readonly name: string; readonly operands: readonly Expression[] }
  | { readonly kind: 'filter'; readonly nodes: Expression; readonly predicates: readonly Expression[] }
  | { readonly kind: 'path'; readonly start: Expression | 'root' | 'context'; readonly steps: readonly Step[] };

export interface Step {
  readonly axis: string;
  /** A name, `*`, or a kind of node such as `node()`. */
  readonly test: string;
  readonly predicates: readonly Expression[];
}

/** Thrown for an expression that is malformed or unsupported. find.ts turns it into a problem. */
export class XpathError extends Error {}

const tokenPattern = /\s*("[^"]*"|'[^']*'|\d+\.?\d*|\.\d+|\/\/|::|\.\.|[!<>]=|[\p{L}_][\p{L}\p{N}_.-]*|\S)/gu;
const tokensMax = 4000;
const depthMax = 64;
const nodeKinds = ['node', 'text', 'comment'];
/** From the loosest to the tightest. `|` binds tighter still, and has its own rule. */
const operatorLevels = [['or'], ['and'], ['=', '!='], ['<', '<=', '>', '>='], ['+', '-'], ['*', 'div', 'mod']];
const anyDepth: Step = { axis: 'descendant-or-self', test: 'node()', predicates: [] };
const isName = (token = ''): boolean => /^[\p{L}_]/u.test(token);

export function parseXpath(text: string): Expression {
  const tokens = [...text.matchAll(tokenPattern)].map((match) => match[1]!);
  if (tokens.length > tokensMax) throw new XpathError('it is too long');
  return new Parser(tokens).whole();
}

class Parser {
  readonly #tokens: readonly string[];
  #at = 0;
  #depth = 0;

  constructor(tokens: readonly string[]) {
    this.#tokens = tokens;
  }

  whole(): Expression {
    const expression = this.#expression();
    if (this.#peek() !== undefined) throw this.#unexpected();
    return expression;
  }

  #peek(ahead = 0): string | undefined {
    return this.#tokens[this.#at + ahead];
  }

  #take(...wanted: readonly string[]): string | undefined {
    return wanted.includes(this.#peek() ?? '') ? this.#tokens[this.#at++] : undefined;
  }

  #expect(token: string): void {
    if (this.#take(token) === undefined) throw this.#unexpected();
  }

  #unexpected(): XpathError {
    const token = this.#peek();
    return new XpathError(token === undefined ? 'it ends too early' : `${token} is not expected there`);
  }

  #expression(): Expression {
    if (++this.#depth > depthMax) throw new XpathError('it is nested too deeply');
    const expression = this.#binary(0);
    this.#depth -= 1;
    return expression;
  }

  #binary(level: number): Expression {
    const operators = operatorLevels[level];
    if (operators === undefined) return this.#signed();
    let left = this.#binary(level + 1);
    for (let operator = this.#take(...operators); operator !== undefined; operator = this.#take(...operators))
      left = { kind: 'operator', operator, left, right: this.#binary(level + 1) };
    return left;
  }

  #signed(): Expression {
    let sign: number | undefined;
    while (this.#take('-')) sign = -(sign ?? 1);
    let left = this.#path();
    while (this.#take('|')) left = { kind: 'operator', operator: '|', left, right: this.#path() };
    return sign === undefined
      ? left
      : { kind: 'operator', operator: '*', left, right: { kind: 'constant', value: sign } };
  }

  #path(): Expression {
    const primary = this.#primary();
    if (primary !== undefined) {
      const predicates = this.#predicates();
      const start: Expression = predicates.length === 0 ? primary : { kind: 'filter', nodes: primary, predicates };
      const steps = this.#furtherSteps();
      return steps.length === 0 ? start : { kind: 'path', start, steps };
    }
    if (!this.#peek()?.startsWith('/'))
      return { kind: 'path', start: 'context', steps: [this.#step(), ...this.#furtherSteps()] };
    const isRootAlone = this.#peek() === '/' && !isName(this.#peek(1)) && !/^[.@*]/.test(this.#peek(1) ?? '');
    if (isRootAlone) this.#at += 1;
    return { kind: 'path', start: 'root', steps: this.#furtherSteps() };
  }

  #primary(): Expression | undefined {
    const token = this.#peek() ?? '';
    if (/^(["'].|\.?\d)/s.test(token)) {
      this.#at += 1;
      return { kind: 'constant', value: /^["']/.test(token) ? token.slice(1, -1) : Number(token) };
    }
    if (this.#take('(')) {
      const inner = this.#expression();
      this.#expect(')');
      return inner;
    }
    if (!isName(token) || this.#peek(1) !== '(' || nodeKinds.includes(token)) return undefined;
    this.#at += 2;
    const operands: Expression[] = [];
    while (!this.#take(')')) {
      if (operands.length > 0) this.#expect(',');
      operands.push(this.#expression());
    }
    return { kind: 'call', name: token, operands };
  }

  #furtherSteps(): Step[] {
    const steps: Step[] = [];
    for (let slash = this.#take('/', '//'); slash !== undefined; slash = this.#take('/', '//'))
      steps.push(...(slash === '//' ? [anyDepth] : []), this.#step());
    return steps;
  }

  #step(): Step {
    if (this.#take('.')) return { axis: 'self', test: 'node()', predicates: [] };
    if (this.#take('..')) return { axis: 'parent', test: 'node()', predicates: [] };
    let axis = this.#take('@') ? 'attribute' : 'child';
    if (axis === 'child' && this.#peek(1) === '::') {
      axis = this.#peek()!;
      this.#at += 2;
    }
    let test = this.#peek() ?? '';
    if (test !== '*' && !isName(test)) throw this.#unexpected();
    this.#at += 1;
    if (nodeKinds.includes(test) && this.#take('(')) {
      this.#expect(')');
      test += '()';
    }
    return { axis, test, predicates: this.#predicates() };
  }

  #predicates(): Expression[] {
    const predicates: Expression[] = [];
    while (this.#take('[')) {
      predicates.push(this.#expression());
      this.#expect(']');
    }
    return predicates;
  }
}
