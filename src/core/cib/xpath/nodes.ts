/** An XML tree as XPath sees it: nodes that know their parent and their place in the document, and the axes between them. */
import type { MutableElement } from '../mutable-tree.ts';
import { commentName } from '../xml/tree.ts';
import { XpathError } from './parse.ts';

export interface XpathNode {
  readonly kind: 'document' | 'element' | 'comment' | 'attribute' | 'text';
  readonly name: string;
  /** The text of a node that has no children. */
  readonly value: string;
  /** The element or comment itself, or the element that holds the attribute or text. The document has its root. */
  readonly element: MutableElement;
  readonly parent: XpathNode | undefined;
  readonly children: XpathNode[];
  readonly attributes: XpathNode[];
  /** Rises in document order. */
  readonly order: number;
}

export function documentNode(root: MutableElement): XpathNode {
  let order = 0;
  const node = (
    kind: XpathNode['kind'],
    name: string,
    value: string,
    element: MutableElement,
    parent?: XpathNode,
  ): XpathNode => ({
    kind,
    name,
    value,
    element,
    parent,
    children: [],
    attributes: [],
    order: order++,
  });
  const convert = (element: MutableElement, parent: XpathNode): XpathNode => {
    if (element.name === commentName) return node('comment', '', element.text ?? '', element, parent);
    const self = node('element', element.name, '', element, parent);
    for (const [name, value] of Object.entries(element.attributes))
      self.attributes.push(node('attribute', name, value, element, self));
    if (element.text !== undefined) self.children.push(node('text', '', element.text, element, self));
    for (const child of element.children) self.children.push(convert(child, self));
    return self;
  };
  const document = node('document', '', '', root);
  document.children.push(convert(root, document));
  return document;
}

export const textOf = ({ value, children }: XpathNode): string =>
  value + children.map((child) => (child.kind === 'comment' ? '' : textOf(child))).join('');

const withDescendants = (node: XpathNode): XpathNode[] => [node, ...node.children.flatMap(withDescendants)];

export const withAncestors = (node: XpathNode | undefined): XpathNode[] =>
  node === undefined ? [] : [node, ...withAncestors(node.parent)];

const siblingsOf = (node: XpathNode): XpathNode[] => (node.kind === 'attribute' ? [] : (node.parent?.children ?? []));
const laterSiblings = (node: XpathNode): XpathNode[] => siblingsOf(node).filter(({ order }) => order > node.order);
const earlierSiblings = (node: XpathNode): XpathNode[] =>
  siblingsOf(node)
    .filter(({ order }) => order < node.order)
    .reverse();

/** Returns the nodes on an axis, the nearest first. */
export function nodesOnAxis(axis: string, node: XpathNode): readonly XpathNode[] {
  switch (axis) {
    case 'self':
      return [node];
    case 'child':
      return node.children;
    case 'attribute':
      return node.attributes;
    case 'parent':
      return node.parent === undefined ? [] : [node.parent];
    case 'ancestor':
      return withAncestors(node.parent);
    case 'ancestor-or-self':
      return withAncestors(node);
    case 'descendant':
      return node.children.flatMap(withDescendants);
    case 'descendant-or-self':
      return withDescendants(node);
    case 'following-sibling':
      return laterSiblings(node);
    case 'preceding-sibling':
      return earlierSiblings(node);
    case 'following':
      return withAncestors(node).flatMap(laterSiblings).flatMap(withDescendants);
    case 'preceding':
      return withAncestors(node)
        .flatMap(earlierSiblings)
        .flatMap((sibling) => withDescendants(sibling).reverse());
    default:
      throw new XpathError(`there is no axis ${axis}`);
  }
}
