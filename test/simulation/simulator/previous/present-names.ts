/**
 * Lets the checkers read the state of an earlier release under the present names. The old code keeps using its own
 * properties, and does not see the added getters when it copies or lists an object.
 */
import type { Rename } from '../../../../src/core/journal/recording/renaming.ts';

type Fields = Record<string, unknown>;

/**
 * Returns a function that adds the getters to a node, its direct parts, such as `fencing`, and its groups. Call it
 * after each step, because a step may create such objects. Deeper objects and renamed values are not translated.
 */
export function createAliaser(renames: readonly Rename[]): (node: object) => void {
  const byPath = new Map<string, Rename[]>();
  for (const rename of renames)
    if (rename.property === undefined && /^(\w*|groups\.\*)$/.test(rename.in) && rename.in !== 'options')
      byPath.set(rename.in, [...(byPath.get(rename.in) ?? []), rename]);
  const done = new WeakSet<object>();
  return (node) => {
    for (const [path, ofPath] of byPath)
      for (const owner of ownersAt(node as Fields, path)) {
        if (owner === undefined || done.has(owner)) continue;
        done.add(owner);
        for (const { from, to } of ofPath)
          addGetter(owner, String(to).split('.'), readerOf(owner, String(from).split('.')));
      }
  };
}

function ownersAt(node: Fields, path: string): readonly (Fields | undefined)[] {
  if (path === 'groups.*') return node['groups'] as Fields[];
  return [path === '' ? node : (node[path] as Fields | undefined)];
}

function readerOf(owner: Fields, path: readonly string[]): () => unknown {
  return () => path.reduce<unknown>((value, name) => (value as Fields | undefined)?.[name], owner);
}

function addGetter(owner: Fields, [name = '', ...rest]: readonly string[], get: () => unknown): void {
  if (rest.length === 0) return void Object.defineProperty(owner, name, { get });
  if (!(name in owner)) Object.defineProperty(owner, name, { value: {} });
  addGetter(owner[name] as Fields, rest, get);
}
