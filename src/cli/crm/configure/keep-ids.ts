/**
 * A statement says no ids of what is inside an object, and `show` leaves them out. What takes the place of a known object keeps its
 * ids where it has the same parts, so that references to them hold, and passwords that `show` has hidden.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import { maskedValue } from '../../../core/cib/secret.ts';
import { defaultAttributes } from './default-attributes.ts';

export function keepIds(known: RawElement, created: RawElement): RawElement {
  const used = new Set<RawElement>();
  const children = created.children.map((child) => {
    const same = known.children.find((other) => !used.has(other) && isSamePart(other, child));
    if (same === undefined) return child;
    used.add(same);
    return keepIds(same, child);
  });
  const { id } = known.attributes;
  const value = created.attributes['value'] === maskedValue ? known.attributes['value'] : undefined;
  const omittedDefaults = Object.entries(defaultAttributes(created.name)).filter(
    ([name, standard]) => known.attributes[name] === standard && created.attributes[name] === undefined,
  );
  const attributes = {
    ...Object.fromEntries(omittedDefaults),
    ...(id === undefined || created.attributes['id'] !== undefined || created.attributes['id-ref'] !== undefined
      ? {}
      : { id }),
    ...created.attributes,
    ...(value === undefined ? {} : { value }),
  };
  // An empty list of operations cannot be said, and was there.
  const isEmptyList = ({ name, children: inside }: RawElement): boolean => name === 'operations' && inside.length === 0;
  const empty = created.children.some(({ name }) => name === 'operations') ? [] : known.children.filter(isEmptyList);
  return { ...created, attributes, children: [...children, ...empty] };
}

/** Parts are known by what they are about, not by what they say of it. */
function isSamePart(left: RawElement, other: RawElement): boolean {
  if (left.name !== other.name) return false;
  const about = ['id-ref', 'name', 'interval', 'role', 'attribute', 'operation'] as const;
  if (other.attributes['id'] !== undefined && left.attributes['id'] !== other.attributes['id']) return false;
  return about.every((name) => left.attributes[name] === other.attributes[name]);
}
