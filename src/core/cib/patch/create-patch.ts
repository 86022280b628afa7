/**
 * Computes the difference of two XML documents as a patch in format 2 of Pacemaker's `crm_diff`. apply-patch.ts is the
 * counterpart.
 *
 * A patch addresses an element by the names and IDs along its path, and a comment by its position. What neither can
 * address, such as one of two like-named siblings without an ID, is deleted and created again.
 */
import { canonicalText } from '../digest.ts';
import type { RawElement } from '../model.ts';
import { commentName, newElement } from '../xml/tree.ts';

export const versionNames = ['admin_epoch', 'epoch', 'num_updates'] as const;

export interface PatchOptions {
  /** The patch names no versions and ignores their change, so that it applies to any later version. */
  readonly withoutVersion?: boolean;
  /** Another order of the same attributes is no change. */
  readonly ignoresAttributeOrder?: boolean;
}

/** A patch cannot replace the root element, so both documents must have the same one. */
export const haveSameRoot = (before: RawElement, after: RawElement): boolean =>
  before.name === after.name && before.attributes['id'] === after.attributes['id'];

/** Returns the `<diff>` element, or undefined if the documents do not differ. */
export function createPatch(before: RawElement, after: RawElement, options: PatchOptions = {}): RawElement | undefined {
  const changes: Changes = { options, deletions: [], others: [] };
  compare(before, options.withoutVersion ? withVersionOf(before, after) : after, `/${stepTo(before)}`, changes);
  const all = [...changes.deletions, ...changes.others];
  if (all.length === 0) return undefined;
  const version = newElement('version', {}, [versionElement('source', before), versionElement('target', after)]);
  return newElement('diff', { format: '2' }, options.withoutVersion ? all : [version, ...all]);
}

interface Changes {
  readonly options: PatchOptions;
  readonly deletions: RawElement[];
  readonly others: RawElement[];
}

const versionElement = (name: string, { attributes }: RawElement): RawElement =>
  newElement(name, Object.fromEntries(versionNames.map((part) => [part, attributes[part] ?? '1'])));

function withVersionOf(source: RawElement, root: RawElement): RawElement {
  const attributes = { ...root.attributes };
  for (const name of versionNames) {
    const value = source.attributes[name];
    if (value === undefined) delete attributes[name];
    else attributes[name] = value;
  }
  return { ...root, attributes };
}

/** A path has no way to quote an apostrophe, and a slash would end the step. */
function usableId({ attributes: { id } }: RawElement): string | undefined {
  return id === undefined || id === '' || /['/]/.test(id) ? undefined : id;
}

function stepTo(element: RawElement): string {
  const id = usableId(element);
  return id === undefined ? element.name : `${element.name}[@id='${id}']`;
}

function compare(before: RawElement, after: RawElement, path: string, changes: Changes): void {
  const list = attributeChanges(before, after, changes.options);
  if (list.length > 0) {
    const result = newElement('change-result', {}, [newElement(after.name, after.attributes)]);
    changes.others.push(
      newElement('change', { operation: 'modify', path }, [newElement('change-list', {}, list), result]),
    );
  }
  const { origins, staying } = matchChildren(before.children, after.children);
  const kept = new Set(origins);
  let position = 0;
  for (const [index, child] of before.children.entries()) {
    if (kept.has(index)) {
      position += 1;
      continue;
    }
    // The position of a comment counts the siblings that are left when its turn comes.
    const target =
      child.name === commentName
        ? { path: `${path}/comment`, position: String(position) }
        : { path: `${path}/${stepTo(child)}` };
    changes.deletions.push(newElement('change', { operation: 'delete', ...target }));
  }
  for (const [index, child] of after.children.entries()) {
    const origin = origins[index];
    if (origin === undefined) {
      changes.others.push(newElement('change', { operation: 'create', path, position: String(index) }, [child]));
      continue;
    }
    const childPath = `${path}/${stepTo(child)}`;
    compare(before.children[origin]!, child, childPath, changes);
    if (!staying.has(origin))
      changes.others.push(newElement('change', { operation: 'move', path: childPath, position: String(index) }));
  }
}

function attributeChanges(
  before: RawElement,
  after: RawElement,
  { ignoresAttributeOrder }: PatchOptions,
): RawElement[] {
  const isIn = ({ attributes }: RawElement, name: string): boolean => Object.hasOwn(attributes, name);
  const [oldNames, newNames] = [Object.keys(before.attributes), Object.keys(after.attributes)];
  const oldOrder = oldNames.filter((name) => isIn(after, name));
  const reordered = ignoresAttributeOrder
    ? []
    : newNames.filter((name) => isIn(before, name)).filter((name, index) => name !== oldOrder[index]);
  return [
    ...Object.entries(after.attributes)
      .filter(([name, value]) => before.attributes[name] !== value || reordered.includes(name))
      .map(([name, value]) => newElement('change-attr', { name, operation: 'set', value })),
    ...oldNames
      .filter((name) => !isIn(after, name))
      .map((name) => newElement('change-attr', { name, operation: 'unset' })),
  ];
}

interface Matching {
  /** For each new child, the index of the old child that it continues. It is undefined for one that is created. */
  readonly origins: readonly (number | undefined)[];
  /** The indexes of the old children that need no move. */
  readonly staying: ReadonlySet<number>;
}

function matchChildren(before: readonly RawElement[], after: readonly RawElement[]): Matching {
  const ambiguous = new Set([commentName, ...ambiguousNames(before), ...ambiguousNames(after)]);
  // Children that no path can single out are matched by their whole content, and cannot be moved.
  const keyOf = (child: RawElement): string =>
    ambiguous.has(child.name) ? canonicalText(child) : JSON.stringify([child.name, child.attributes['id']]);
  const unmatched = new Map<string, number[]>();
  for (let index = before.length - 1; index >= 0; index--) {
    const key = keyOf(before[index]!);
    if (unmatched.get(key)?.push(index) === undefined) unmatched.set(key, [index]);
  }
  const matches = after.map((child) => unmatched.get(keyOf(child))?.pop());
  const staying = longestRisingRun(matches.filter((index) => index !== undefined));
  // A path deletes the first element of a name, so either all of that name stay or none does.
  const rebuilt = new Set(before.filter((_, index) => !staying.has(index)).map(({ name }) => name));
  for (const [index, child] of after.entries()) {
    const match = matches[index];
    if (
      match !== undefined &&
      ambiguous.has(child.name) &&
      JSON.stringify(plain(child)) !== JSON.stringify(plain(before[match]!))
    )
      rebuilt.add(child.name);
  }
  const origins = matches.map((index) => {
    if (index === undefined) return undefined;
    const { name } = before[index]!;
    const isLost = name === commentName ? !staying.has(index) : ambiguous.has(name) && rebuilt.has(name);
    return isLost ? undefined : index;
  });
  return { origins, staying };
}

/** Returns an element's content with the order of its attributes, which `canonicalText` ignores. */
const plain = ({ attributes, children }: RawElement): unknown => [attributes, children.map(plain)];

/** Returns the names for which a path could match more than one of these siblings. */
function ambiguousNames(siblings: readonly RawElement[]): string[] {
  const stepsByName = new Map<string, string[]>();
  for (const child of siblings)
    if (stepsByName.get(child.name)?.push(stepTo(child)) === undefined) stepsByName.set(child.name, [stepTo(child)]);
  return [...stepsByName]
    .filter(([name, steps]) => steps.length > 1 && (steps.includes(name) || new Set(steps).size < steps.length))
    .map(([name]) => name);
}

/** Returns a longest increasing subsequence: the most children that can keep their order. */
function longestRisingRun(numbers: readonly number[]): ReadonlySet<number> {
  // `ends[n]` is the lowest number in which a run of n + 1 numbers ends.
  const ends: number[] = [];
  const previous = new Map<number, number | undefined>();
  for (const number of numbers) {
    let [low, high] = [0, ends.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (ends[middle]! < number) low = middle + 1;
      else high = middle;
    }
    previous.set(number, ends[low - 1]);
    ends[low] = number;
  }
  const run = new Set<number>();
  for (let number = ends.at(-1); number !== undefined; number = previous.get(number)) run.add(number);
  return run;
}
