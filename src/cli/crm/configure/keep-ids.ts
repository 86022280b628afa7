/**
 * A statement says no ids of what is inside an object, and `show` leaves them out. What takes the place of a known object keeps its
 * ids where it has the same parts, so that references to them hold, and passwords that `show` has hidden.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import { hidden } from '../../../core/cib/secret.ts';
import { standardAttributes } from './standard-attributes.ts';

export function keepIds(known: RawElement, made: RawElement): RawElement {
  const used = new Set<RawElement>();
  const children = made.children.map((child) => {
    const same = known.children.find((other) => !used.has(other) && isSamePart(other, child));
    if (same === undefined) return child;
    used.add(same);
    return keepIds(same, child);
  });
  const { id } = known.attributes;
  const value = made.attributes['value'] === hidden ? known.attributes['value'] : undefined;
  const unsaid = Object.entries(standardAttributes(made.name)).filter(
    ([name, standard]) => known.attributes[name] === standard && made.attributes[name] === undefined,
  );
  const attributes = {
    ...Object.fromEntries(unsaid),
    ...(id === undefined || made.attributes['id'] !== undefined || made.attributes['id-ref'] !== undefined
      ? {}
      : { id }),
    ...made.attributes,
    ...(value === undefined ? {} : { value }),
  };
  // An empty list of operations cannot be said, and was there.
  const isEmptyList = ({ name, children: inside }: RawElement): boolean => name === 'operations' && inside.length === 0;
  const empty = made.children.some(({ name }) => name === 'operations') ? [] : known.children.filter(isEmptyList);
  return { ...made, attributes, children: [...children, ...empty] };
}

/** Parts are known by what they are about, not by what they say of it. */
function isSamePart(one: RawElement, other: RawElement): boolean {
  if (one.name !== other.name) return false;
  const about = ['id-ref', 'name', 'interval', 'role', 'attribute', 'operation'] as const;
  if (other.attributes['id'] !== undefined && one.attributes['id'] !== other.attributes['id']) return false;
  return about.every((name) => one.attributes[name] === other.attributes[name]);
}
