/**
 * The tree in which the draft of `crm configure` keeps its elements.
 *
 * A file may have thousands of statements, so the cost of a change must depend on the size of that change, and not on
 * the size of the configuration. The nodes therefore change in place, siblings form a linked list, and indexes find the
 * nodes that have or mention an ID. Callers still work with immutable elements: `elementOf` builds one, and reuses it
 * until something below its node changes. A journal makes it possible to undo the changes of a line.
 */
import { referringElements } from '../../../core/cib/identified-parts.ts';
import { completeChildIds, type ParentContext, parentContextOf } from '../../../core/cib/ids.ts';
import type { RawElement } from '../../../core/cib/model.ts';

/** The attributes whose value is the ID of another element. */
export const referenceAttributes = ['rsc', 'with-rsc', 'first', 'then', 'template', 'reference', 'id-ref'] as const;

/** Only this file changes a node. */
export interface TreeNode {
  /** The name and attributes are always current. The children are current unless `isStale` is set. */
  element: RawElement;
  isStale: boolean;
  /** It is undefined for the root, and for a node that has been removed. */
  parent: TreeNode | undefined;
  first: TreeNode | undefined;
  last: TreeNode | undefined;
  previous: TreeNode | undefined;
  next: TreeNode | undefined;
  /** A number that rises from each sibling to the next. */
  readonly rank: number;
}

type Step =
  | { readonly added: TreeNode }
  | { readonly removed: TreeNode; readonly parent: TreeNode; readonly next: TreeNode | undefined };

export class ElementTree {
  readonly root: TreeNode;
  /** The nodes by their own ID. */
  readonly byId = new NodeIndex();
  /** The nodes by the IDs that they refer to. */
  readonly byReference = new NodeIndex();
  /** The `<node>` elements by their names. */
  readonly byNodeName = new NodeIndex();
  #journal: Step[] = [];

  constructor(root: RawElement) {
    this.root = newNode(root, 0);
    this.#index(this.root, 'add');
  }

  /** Inserts elements before `next`, or else at the end. It generates the IDs that their inner elements lack. */
  insert(parent: TreeNode, elements: readonly RawElement[], next?: TreeNode): void {
    const previous = next === undefined ? parent.last : next.previous;
    const from = previous?.rank ?? (next?.rank ?? 0) - 1;
    const step = next === undefined ? 1 : (next.rank - from) / (elements.length + 1);
    for (const [at, element] of completeChildIds(elements, contextOf(parent), this.byId).entries()) {
      const added = newNode(element, from + step * (at + 1));
      this.#attach(added, parent, next);
      this.#journal.push({ added });
    }
  }

  remove(node: TreeNode): void {
    this.#journal.push({ removed: node, parent: node.parent!, next: node.next });
    this.#detach(node);
  }

  /** Puts the elements in the place of a node. Nodes stay where they are for the parts that are the same objects. */
  replace(node: TreeNode, elements: readonly RawElement[]): void {
    const only = elements.length === 1 ? elements[0] : undefined;
    const { name, attributes, text } = node.element;
    if (only?.name === name && only.attributes === attributes && only.text === text) {
      if (only !== elementOf(node)) this.setChildren(node, only.children);
      return;
    }
    const { parent, next } = node;
    this.remove(node);
    this.insert(parent!, elements, next);
  }

  /** Replaces the children of a node, apart from those at the start and at the end that are the same objects. */
  setChildren(parent: TreeNode, children: readonly RawElement[]): void {
    const nodes = childNodesOf(parent);
    const common = Math.min(nodes.length, children.length);
    let head = 0;
    while (head < common && elementOf(nodes[head]!) === children[head]) head += 1;
    let tail = 0;
    while (head + tail < common && elementOf(nodes.at(-1 - tail)!) === children.at(-1 - tail)) tail += 1;
    const outdated = nodes.slice(head, nodes.length - tail);
    const fresh = children.slice(head, children.length - tail);
    if (outdated.length === 1) {
      this.replace(outdated[0]!, fresh);
      return;
    }
    for (const node of outdated) this.remove(node);
    this.insert(parent, fresh, nodes[nodes.length - tail]);
  }

  contains(node: TreeNode): boolean {
    return node.parent === undefined ? node === this.root : this.contains(node.parent);
  }

  /** Empties the journal, so that `undo` returns to the present state. */
  begin(): void {
    this.#journal = [];
  }

  /** The nodes that were inserted since `begin`, and are still in the tree. */
  get added(): readonly TreeNode[] {
    return this.#journal.flatMap((step) => ('added' in step && this.contains(step.added) ? step.added : []));
  }

  /** The nodes that were removed since `begin`. */
  get removed(): readonly TreeNode[] {
    return this.#journal.flatMap((step) => ('removed' in step ? step.removed : []));
  }

  undo(): void {
    for (const step of this.#journal.reverse()) {
      if ('added' in step) this.#detach(step.added);
      else this.#attach(step.removed, step.parent, step.next);
    }
    this.begin();
  }

  #attach(node: TreeNode, parent: TreeNode, next: TreeNode | undefined): void {
    link(node, parent, next);
    markStale(parent);
    this.#index(node, 'add');
  }

  #detach(node: TreeNode): void {
    markStale(node.parent);
    unlink(node);
    this.#index(node, 'delete');
  }

  #index(node: TreeNode, change: 'add' | 'delete'): void {
    const { name, attributes } = node.element;
    (referringElements.has(name) ? this.byReference : this.byId)[change](attributes['id'], node);
    for (const attribute of referenceAttributes) this.byReference[change](attributes[attribute], node);
    for (const device of attributes['devices']?.split(',') ?? []) this.byReference[change](device, node);
    if (name === 'node') this.byNodeName[change](attributes['uname'], node);
    for (let child = node.first; child !== undefined; child = child.next) this.#index(child, change);
  }
}

/** Maps keys to nodes. Most keys have one node, which is stored without a set to save memory. */
class NodeIndex {
  readonly #nodes = new Map<string, TreeNode | Set<TreeNode>>();

  has(key: string): boolean {
    return this.#nodes.has(key);
  }

  get(key: string): TreeNode[] {
    const known = this.#nodes.get(key);
    if (known === undefined) return [];
    return known instanceof Set ? [...known] : [known];
  }

  add(key: string | undefined, node: TreeNode): void {
    if (key === undefined) return;
    const known = this.#nodes.get(key);
    if (known instanceof Set) known.add(node);
    else this.#nodes.set(key, known === undefined ? node : new Set([known, node]));
  }

  delete(key: string | undefined, node: TreeNode): void {
    if (key === undefined) return;
    const known = this.#nodes.get(key);
    if (known === node || (known instanceof Set && known.delete(node) && known.size === 0)) this.#nodes.delete(key);
  }
}

export function elementOf(node: TreeNode): RawElement {
  if (node.isStale) node.element = { ...node.element, children: childNodesOf(node).map(elementOf) };
  node.isStale = false;
  return node.element;
}

export function childNodesOf(parent: TreeNode): TreeNode[] {
  const nodes: TreeNode[] = [];
  for (let node = parent.first; node !== undefined; node = node.next) nodes.push(node);
  return nodes;
}

export function findChild(parent: TreeNode, isWanted: (element: RawElement) => boolean): TreeNode | undefined {
  let node = parent.first;
  while (node !== undefined && !isWanted(node.element)) node = node.next;
  return node;
}

/** Compares two nodes of one tree by their position in the document. */
export function compareNodes(left: TreeNode, right: TreeNode): number {
  const [leftRanks, rightRanks] = [ranksOf(left), ranksOf(right)];
  const at = leftRanks.findIndex((rank, depth) => rank !== rightRanks[depth]);
  return at < 0 || at >= rightRanks.length ? leftRanks.length - rightRanks.length : leftRanks[at]! - rightRanks[at]!;
}

const ranksOf = ({ parent, rank }: TreeNode): number[] => (parent === undefined ? [] : [...ranksOf(parent), rank]);

const contextOf = ({ element, parent }: TreeNode): ParentContext =>
  parentContextOf(element, parent === undefined ? '' : contextOf(parent).owner);

function newNode(element: RawElement, rank: number): TreeNode {
  const node: TreeNode = {
    element,
    isStale: false,
    parent: undefined,
    first: undefined,
    last: undefined,
    previous: undefined,
    next: undefined,
    rank,
  };
  for (const [at, child] of element.children.entries()) link(newNode(child, at), node, undefined);
  return node;
}

function link(node: TreeNode, parent: TreeNode, next: TreeNode | undefined): void {
  node.parent = parent;
  node.next = next;
  node.previous = next === undefined ? parent.last : next.previous;
  if (node.previous === undefined) parent.first = node;
  else node.previous.next = node;
  if (next === undefined) parent.last = node;
  else next.previous = node;
}

function unlink(node: TreeNode): void {
  const { parent, previous, next } = node;
  if (previous === undefined) parent!.first = next;
  else previous.next = next;
  if (next === undefined) parent!.last = previous;
  else next.previous = previous;
  node.parent = undefined;
}

function markStale(from: TreeNode | undefined): void {
  for (let node = from; node !== undefined; node = node.parent) node.isStale = true;
}
