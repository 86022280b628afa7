/**
 * Applies a patch in format 2 of Pacemaker's `crm_diff` to an XML tree, for `crm_diff --patch` and `cibadmin --patch`.
 * create-patch.ts is the counterpart.
 *
 * Deletions and modifications are applied in their order. The position of a created or moved element is its place in
 * the result, so these follow afterwards, from the lowest position to the highest.
 */
import type { RawElement } from '../model.ts';
import { type MutableElement, toMutableTree } from '../mutable-tree.ts';
import { ChildIndex } from './child-index.ts';
import { versionNames } from './create-patch.ts';

/** The input is `malformed` if it is no patch of format 2, and `unfit` if an element that it changes is missing. */
export type PatchRefusal = 'malformed' | 'unfit';

interface Place {
  readonly at: MutableElement;
  readonly parent: MutableElement;
}

interface Insertion {
  readonly parent: MutableElement;
  readonly element: MutableElement;
  readonly position: number;
}

const childNamed = (parent: RawElement | undefined, name: string): RawElement | undefined =>
  parent?.children.find((child) => child.name === name);

/**
 * Compares the version from which the patch was made with that of `root`. The result is negative if the patch is older,
 * and zero if it is the same or the patch names none.
 */
export function compareSourceVersion(
  patch: RawElement,
  root: RawElement,
  parts: readonly string[] = versionNames,
): number {
  const source = childNamed(childNamed(patch, 'version'), 'source');
  for (const name of parts) {
    const difference = Number(source?.attributes[name]) - Number(root.attributes[name] ?? '0');
    if (difference) return difference;
  }
  return 0;
}

/** Changes `root` in place. After a refusal it may be half changed, and must be discarded. */
export function applyPatch(root: MutableElement, patch: RawElement): PatchRefusal | undefined {
  if (patch.name !== 'diff' || patch.attributes['format'] !== '2') return 'malformed';
  const document: MutableElement = { name: '', attributes: {}, children: [root] };
  const insertions: Insertion[] = [];
  const moved = new Map<MutableElement, MutableElement>();
  const children = new ChildIndex();
  for (const change of patch.children.filter(({ name }) => name === 'change')) {
    const { operation, path, position: written = '' } = change.attributes;
    if (path === undefined) return 'malformed';
    const position = /^\d+$/.test(written) ? Number(written) : undefined;
    const place = findPlace(children, document, path, operation === 'delete' ? position : undefined);
    // What is to be deleted may be gone already.
    if (place === undefined && operation === 'delete') continue;
    if (place === undefined) return 'unfit';
    const { at, parent } = place;
    if (operation === 'modify') {
      const result = childNamed(change, 'change-result')?.children[0];
      if (result === undefined) return 'malformed';
      if (at.attributes['id'] !== result.attributes['id']) children.forget(parent);
      at.attributes = { ...result.attributes };
    } else if (operation === 'create') {
      for (const [index, child] of change.children.entries())
        insertions.push({ parent: at, element: toMutableTree(child), position: (position ?? atEnd) + index });
    } else if (at === root) return 'unfit';
    else if (operation === 'delete') children.remove(parent, at);
    else if (operation === 'move') {
      if (moved.has(at)) return 'malformed';
      moved.set(at, parent);
      insertions.push({ parent, element: at, position: position ?? atEnd });
    } else return 'unfit';
  }
  for (const [at, parent] of moved) if (!children.remove(parent, at)) return 'unfit';
  children.applyRemovals();
  for (const { parent, element, position } of insertions.sort((first, other) => first.position - other.position))
    parent.children.splice(position, 0, element);
  return undefined;
}

/** The position of an element for which the patch gives none. It is beyond every list. */
const atEnd = 2 ** 40;

/** Follows a path such as `/cib/configuration/tags/tag[@id='web']`. `position` selects among the last step's matches. */
function findPlace(
  children: ChildIndex,
  document: MutableElement,
  path: string,
  position: number | undefined,
): Place | undefined {
  const step = /\/([^/[]+)(?:\[@id=(?:'([^']*)'|"([^"]*)")\])?/y;
  let place: Place | undefined;
  while (step.lastIndex < path.length) {
    const match = step.exec(path);
    if (match === null) return undefined;
    const [, name, single, double] = match;
    const id = single ?? double;
    const parent = place?.at ?? document;
    const wanted = step.lastIndex === path.length ? position : undefined;
    const at =
      (name === 'comment' ? children.findComment(parent, wanted) : undefined) ?? children.find(parent, name!, id);
    if (at === undefined) return undefined;
    place = { at, parent };
  }
  return place;
}
