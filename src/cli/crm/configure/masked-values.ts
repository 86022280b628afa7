/**
 * Keeps the stars that `show` prints for a secret from replacing that secret when the text is loaded again.
 * A secret is restored wherever it is clear which one is meant: by `keep-ids.ts` for the parts of an object, and here for
 * elements that have an ID. Any other stars are refused.
 */
import { maskedValue } from '../../../core/base/secret.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { isMaskedFormOf } from '../../../core/cib/secret.ts';
import { StatementError } from './cursor.ts';

/** Returns `changed` with the secrets of the elements of the same ID in `former`. The last of those trees wins. */
export function restoreMaskedValues(changed: RawElement, former: readonly RawElement[]): RawElement {
  const known = new Map(former.flatMap(withValue).map((element) => [element.attributes['id'], element]));
  const restore = (element: RawElement): RawElement => {
    const { id, value } = element.attributes;
    const old = id === undefined || !hasStars(element) ? undefined : known.get(id);
    if (old === undefined) return { ...element, children: element.children.map(restore) };
    const restored = isMaskedFormOf(value, old) ? { value: old.attributes['value']! } : {};
    const result = {
      ...element,
      attributes: { ...element.attributes, ...restored },
      children: element.children.map(restore),
    };
    refuseMaskedValues(old, result);
    return result;
  };
  return restore(changed);
}

/** Refuses a new definition in which stars are left, unless the existing object has these same stars. */
export function refuseMaskedValues(known: RawElement, created: RawElement): void {
  const existing = new Set(maskedIn(known).map(({ attributes }) => attributes['value']));
  const left = maskedIn(created).find(({ attributes }) => !existing.has(attributes['value']));
  if (left === undefined) return;
  const what = left.attributes['name'] ?? `a ${left.name}`;
  throw new StatementError(
    `${known.attributes['uname'] ?? known.attributes['id']}: the value of ${what} contains ${maskedValue}, which stands for a hidden secret. Write the real value; "show --reveal" prints it`,
  );
}

const hasStars = ({ attributes }: RawElement): boolean => attributes['value']?.includes(maskedValue) === true;

const maskedIn = (element: RawElement): readonly RawElement[] => withValue(element).filter(hasStars);

const withValue = (element: RawElement): readonly RawElement[] => [
  ...('value' in element.attributes ? [element] : []),
  ...element.children.flatMap(withValue),
];
