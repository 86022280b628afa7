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
import { defaultAttributes } from './default-attributes.ts';
import { refuseMaskedValues } from './masked-values.ts';

/** Returns `created`, the new definition, with the IDs and passwords of `known`, the existing one. */
export function keepIds(known: RawElement, created: RawElement): RawElement {
  const merged = merge(known, created);
  refuseMaskedValues(known, merged);
  return merged;
}

function merge(known: RawElement, created: RawElement): RawElement {
  const used = new Set<RawElement>();
  const children = created.children.map((child) => {
    const same = known.children.find(
      (candidate) => !used.has(candidate) && isSamePart(candidate, child) && isHidden(candidate) === isHidden(child),
    );
    if (same === undefined) return child;
    used.add(same);
    return isAmbiguous(child, known, created) ? child : merge(same, child);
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

/** Masked recipients look alike, and are matched by their order. That fails if one has been added or removed. */
function isAmbiguous(child: RawElement, known: RawElement, created: RawElement): boolean {
  if (child.name !== 'recipient' || child.attributes['value'] !== maskedValue || 'id' in child.attributes) return false;
  return known.children.filter(isHidden).length !== created.children.filter(isHidden).length;
}

/**
 * Returns whether two inner elements define the same thing. It compares identifying attributes, such as the name, and
 * ignores values.
 */
function isSamePart(left: RawElement, right: RawElement): boolean {
  if (left.name !== right.name) return false;
  const identifying = ['id-ref', 'name', 'interval', 'role', 'attribute', 'operation'] as const;
  if (right.attributes['id'] !== undefined && left.attributes['id'] !== right.attributes['id']) return false;
  return identifying.every((name) => left.attributes[name] === right.attributes[name]);
}
