/**
 * Carries inner IDs and passwords over when an object of the configuration is defined again, as by `crm configure edit`
 * or `load`.
 *
 * Statements do not name the IDs of inner elements (attribute sets, operations, rules), and `show` masks passwords. So
 * when a new definition replaces an object, each part that matches an existing part takes its ID, which keeps
 * references to it valid. A masked password takes the existing value.
 */

import { maskedValue } from '../../../core/base/secret.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { isMaskedFormOf, shownValueOf } from '../../../core/cib/secret.ts';
import { append } from '../../../core/scheduler/collections.ts';
import { defaultAttributes } from './default-attributes.ts';
import { refuseMaskedValues } from './masked-values.ts';

/** Returns `created`, the new definition, with the IDs and passwords of `known`, the existing one. */
export function keepIds(known: RawElement, created: RawElement): RawElement {
  const merged = merge(known, created);
  refuseMaskedValues(known, merged);
  return merged;
}

function merge(known: RawElement, created: RawElement): RawElement {
  const takeSamePart = partsOf(known);
  // Masked recipients look alike, and are matched by their order. That fails if one has been added or removed.
  const isAmbiguous = known.children.filter(isHidden).length !== created.children.filter(isHidden).length;
  const children = created.children.map((child) => {
    const same = takeSamePart(child);
    return same === undefined || (isAmbiguous && isAnonymous(child)) ? child : merge(same, child);
  });
  const { id } = known.attributes;
  const value = isMaskedFormOf(created.attributes['value'], known) ? known.attributes['value'] : undefined;
  // `show` omits attributes that have their default value. They are restored, so that the XML does not change.
  const omittedDefaults = Object.entries(defaultAttributes(created.name)).filter(
    ([name, defaultValue]) => known.attributes[name] === defaultValue && created.attributes[name] === undefined,
  );
  const inheritsId = id !== undefined && !('id' in created.attributes) && !('id-ref' in created.attributes);
  const attributes = {
    ...Object.fromEntries(omittedDefaults),
    ...(inheritsId ? { id } : {}),
    ...created.attributes,
    ...(value === undefined ? {} : { value }),
  };
  // No statement can express an empty `<operations>` element, so an existing one is kept.
  const isEmptyList = ({ name, children: inside }: RawElement): boolean => name === 'operations' && inside.length === 0;
  const empty = created.children.some(({ name }) => name === 'operations') ? [] : known.children.filter(isEmptyList);
  return { ...created, attributes, children: [...children, ...empty] };
}

/** Returns true for a recipient that `show` prints as stars. */
const isHidden = (element: RawElement): boolean =>
  element.name === 'recipient' && shownValueOf(element) === maskedValue;

const isAnonymous = ({ name, attributes }: RawElement): boolean =>
  name === 'recipient' && attributes['value'] === maskedValue && !('id' in attributes);

/**
 * Returns a function that finds the first child of `known` that defines the same thing as a new part. If that part has
 * an ID, the child must have it too. Each child is returned only once.
 */
function partsOf(known: RawElement): (part: RawElement) => RawElement | undefined {
  const candidates = new Map<string, RawElement[]>();
  // The lists are in reverse order, so that the first child can be taken from the end.
  for (const child of known.children.toReversed())
    for (const id of new Set([undefined, child.attributes['id']])) append(candidates, identityOf(child, id), child);
  const used = new Set<RawElement>();
  return (part) => {
    const list = candidates.get(identityOf(part, part.attributes['id'])) ?? [];
    let same = list.pop();
    while (same !== undefined && used.has(same)) same = list.pop();
    if (same !== undefined) used.add(same);
    return same;
  };
}

const identifying = ['id-ref', 'name', 'interval', 'role', 'attribute', 'operation'] as const;

/** Returns a text that is equal for inner elements that define the same thing, whatever their values. */
const identityOf = (part: RawElement, id: string | undefined): string =>
  JSON.stringify([part.name, id, isHidden(part), identifying.map((name) => part.attributes[name])]);
