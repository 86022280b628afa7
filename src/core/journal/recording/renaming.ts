/**
 * Applies a list of renames to plain data, forwards or backwards, in place. checkpoint.ts uses it with the table in
 * former-names.ts to translate between the node state of an older journal and the present one. Only a replay runs this
 * code.
 */

export interface Rename {
  /**
   * The dotted path of the objects that have the property. The empty path is the root. `*` stands for every element of
   * an array and every value of a map or record.
   */
  readonly in: string;
  /** If present, `from` and `to` are values of this property. Otherwise they are dotted property paths. */
  readonly property?: string;
  readonly from: string | boolean;
  readonly to: string | boolean;
}

type Fields = Record<string, unknown>;

/** Translates `root` from the former names to the present ones. */
export function applyRenames(root: unknown, renames: readonly Rename[]): void {
  for (const rename of renames) applyRename(root, rename);
}

/** Translates `root` from the present names back to the former ones. */
export function revertRenames(root: unknown, renames: readonly Rename[]): void {
  for (const rename of renames.toReversed()) applyRename(root, { ...rename, from: rename.to, to: rename.from });
}

function applyRename(root: unknown, { in: path, property, from, to }: Rename): void {
  for (const owner of objectsAt(root, path)) {
    if (property === undefined) moveProperty(owner, String(from), String(to));
    else if (owner[property] === from) owner[property] = to;
  }
}

function objectsAt(root: unknown, path: string): Fields[] {
  let objects = [root].filter(isObject);
  for (const name of path === '' ? [] : path.split('.'))
    objects = objects.flatMap((object) => (name === '*' ? childrenOf(object) : [object[name]])).filter(isObject);
  return objects;
}

function childrenOf(object: Fields): unknown[] {
  return object instanceof Map ? [...object.values()] : Object.values(object);
}

function moveProperty(owner: Fields, from: string, to: string): void {
  const removed = removeProperty(owner, from.split('.'));
  if (removed !== undefined) setProperty(owner, to.split('.'), removed.value);
}

/**
 * Returns `undefined` if the property is absent. A sub-object that loses its last property is removed too. That way,
 * reverting a move into a new sub-object leaves no empty object behind, which would change the state's digest.
 */
function removeProperty(owner: Fields, [name = '', ...rest]: readonly string[]): { value: unknown } | undefined {
  if (!Object.hasOwn(owner, name)) return undefined;
  const value = owner[name];
  if (rest.length === 0) {
    delete owner[name];
    return { value };
  }
  if (!isObject(value)) return undefined;
  const removed = removeProperty(value, rest);
  if (removed !== undefined && Object.keys(value).length === 0) delete owner[name];
  return removed;
}

function setProperty(owner: Fields, [name = '', ...rest]: readonly string[], value: unknown): void {
  if (rest.length === 0) {
    owner[name] = value;
    return;
  }
  owner[name] ??= {};
  setProperty(owner[name] as Fields, rest, value);
}

const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;
