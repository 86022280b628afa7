/**
 * Finds the elements of a CIB that an expression of XPath 1.0 selects, for `cibadmin --xpath`. As in Pacemaker, a
 * selected attribute or text stands for its element.
 */
import { failure, type Result, success } from '../../base/result.ts';
import type { MutableElement } from '../mutable-tree.ts';
import { evaluateXpath } from './evaluate.ts';
import { documentNode, withAncestors } from './nodes.ts';
import { parseXpath, XpathError } from './parse.ts';
import { asNodes } from './values.ts';

export interface Match {
  /** The matching element. */
  readonly at: MutableElement;
  /** The enclosing elements, from the root down to the parent. */
  readonly ancestors: readonly MutableElement[];
}

/** Returns the matches in document order. An invalid expression gives the problem code `usage`. */
export function findByXpath(root: MutableElement, expression: string): Result<readonly Match[]> {
  try {
    const document = documentNode(root);
    const select = (text: string) => asNodes(evaluateXpath(parseXpath(text), document));
    const selected = select(expression);
    // A path that begins with a name may match at any depth.
    const nodes = selected.length === 0 && /^[\w-]+(\[|\/|$)/.test(expression) ? select(`//${expression}`) : selected;
    return success(
      [...new Map(nodes.map((node) => [node.element, node])).values()].map((node) => ({
        at: node.element,
        ancestors: withAncestors(node)
          .filter(({ kind, element }) => kind === 'element' && element !== node.element)
          .map(({ element }) => element)
          .reverse(),
      })),
    );
  } catch (error) {
    if (!(error instanceof XpathError)) throw error;
    return failure('usage', { reason: `Invalid or unsupported XPath, because ${error.message}: ${expression}` });
  }
}

/** Returns the path that `cibadmin -e` prints, such as `/cib/configuration/resources/primitive[@id='web']`. */
export function pathOf({ at, ancestors }: Match): string {
  return [...ancestors, at]
    .map(({ name, attributes: { id } }) => `/${name}${id === undefined ? '' : `[@id='${id}']`}`)
    .join('');
}
