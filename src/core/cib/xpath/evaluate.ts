/** Evaluates a parsed XPath expression on a document. The work is bounded, because nested searches multiply it. */
import { nodesOnAxis, type XpathNode } from './nodes.ts';
import { type Expression, type Step, XpathError } from './parse.ts';
import { applyOperator, asBoolean, asNodes, type Context, callFunction, type Value } from './values.ts';

const visitsMax = 20_000_000;

export function evaluateXpath(expression: Expression, document: XpathNode): Value {
  return new Evaluation(document).of(expression, { node: document, position: 1, size: 1 });
}

const inDocumentOrder = (nodes: Iterable<XpathNode>): XpathNode[] =>
  [...new Set(nodes)].sort((first, other) => first.order - other.order);

function passesTest({ axis, test }: Step, { kind, name }: XpathNode): boolean {
  if (test.endsWith('()')) return test === 'node()' || test === `${kind}()`;
  return kind === (axis === 'attribute' ? 'attribute' : 'element') && (test === '*' || test === name);
}

class Evaluation {
  readonly #document: XpathNode;
  /** A path from the root gives the same nodes for every candidate of a predicate. */
  readonly #absolutePaths = new Map<Expression, readonly XpathNode[]>();
  #visits = 0;

  constructor(document: XpathNode) {
    this.#document = document;
  }

  of(expression: Expression, context: Context): Value {
    switch (expression.kind) {
      case 'constant':
        return expression.value;
      case 'call':
        return callFunction(
          expression.name,
          expression.operands.map((operand) => this.of(operand, context)),
          context,
        );
      case 'filter':
        return this.#filter(asNodes(this.of(expression.nodes, context)), expression.predicates);
      case 'operator':
        return this.#operator(expression, context);
      case 'path': {
        const { start, steps } = expression;
        if (start !== 'root')
          return this.#follow(start === 'context' ? [context.node] : asNodes(this.of(start, context)), steps);
        const nodes = this.#absolutePaths.get(expression) ?? this.#follow([this.#document], steps);
        this.#absolutePaths.set(expression, nodes);
        this.#count(nodes);
        return nodes;
      }
    }
  }

  #operator({ operator, left, right }: Expression & { readonly kind: 'operator' }, context: Context): Value {
    const first = this.of(left, context);
    if (operator === 'or') return asBoolean(first) || asBoolean(this.of(right, context));
    if (operator === 'and') return asBoolean(first) && asBoolean(this.of(right, context));
    const second = this.of(right, context);
    return operator === '|'
      ? inDocumentOrder([...asNodes(first), ...asNodes(second)])
      : applyOperator(operator, first, second);
  }

  #follow(start: readonly XpathNode[], steps: readonly Step[]): readonly XpathNode[] {
    let nodes = start;
    for (const step of steps) {
      const next = new Set<XpathNode>();
      for (const node of nodes) {
        const onAxis = nodesOnAxis(step.axis, node);
        this.#count(onAxis);
        for (const found of this.#filter(
          onAxis.filter((candidate) => passesTest(step, candidate)),
          step.predicates,
        ))
          next.add(found);
      }
      nodes = inDocumentOrder(next);
    }
    return nodes;
  }

  #filter(candidates: readonly XpathNode[], predicates: readonly Expression[]): readonly XpathNode[] {
    let nodes = candidates;
    for (const predicate of predicates)
      nodes = nodes.filter((node, index, { length: size }) => {
        const value = this.of(predicate, { node, position: index + 1, size });
        return typeof value === 'number' ? value === index + 1 : asBoolean(value);
      });
    return nodes;
  }

  #count({ length }: readonly XpathNode[]): void {
    this.#visits += length + 1;
    if (this.#visits > visitsMax) throw new XpathError(`it would visit more than ${visitsMax} nodes`);
  }
}
