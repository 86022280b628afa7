/**
 * Keeps the stars that `show` prints for a secret from replacing that secret when the text is loaded again.
 * A secret is restored wherever it is clear which one is meant: by `keep-ids.ts` for the parts of an object, and here for
 * elements that have an ID. Any other stars in the place of a secret are refused, also in a new object.
 */

import { derived } from '../../../core/base/derived.ts';
import { maskedValue } from '../../../core/base/secret.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { isMaskedFormOf } from '../../../core/cib/secret.ts';
import { StatementError } from './cursor.ts';

/** Returns `changed` with the secrets of the elements of the same ID in `former`. The first of those trees wins. */
export function restoreMaskedValues(changed: RawElement, former: readonly RawElement[]): RawElement {
  const values = former.map(valuesIn);
  const formerWithId = (id: string): RawElement | undefined => values.find(({ byId }) => byId.has(id))?.byId.get(id);
  const restore = (element: RawElement): RawElement => {
    const { id, value } = element.attributes;
    const old = id === undefined || !hasStars(element) ? undefined : formerWithId(id);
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
  const restored = restore(changed);
  const isExisting = (element: RawElement): boolean => values.some(({ masked }) => masked.has(identityOf(element)));
  const added = maskedIn(restored).find((element) => !isExisting(element) && hidesSecret(element));
  if (added !== undefined) throw new StatementError(refusalOf(added));
  return restored;
}

/** Indexes the elements of a tree that have a value. All statements of a file look them up in the same tree. */
const valuesIn = derived((tree: RawElement) => ({
  byId: new Map(withValue(tree).map((element) => [element.attributes['id'], element])),
  masked: new Set(maskedIn(tree).map(identityOf)),
}));

const identityOf = ({ attributes: { id, name, value } }: RawElement): string => JSON.stringify([id, name, value]);

/** Returns true if `show` could have printed these stars for a secret. Others, as in a banner, are ordinary text. */
function hidesSecret(element: RawElement): boolean {
  const { value = '' } = element.attributes;
  const attributes = { ...element.attributes, value: value.replaceAll(maskedValue, 'some-long-secret') };
  return isMaskedFormOf(value, { ...element, attributes });
}

/** Refuses a new definition in which stars are left, unless the existing object has these same stars. */
export function refuseMaskedValues(known: RawElement, created: RawElement): void {
  const existing = new Set(maskedIn(known).map(({ attributes }) => attributes['value']));
  const left = maskedIn(created).find(({ attributes }) => !existing.has(attributes['value']));
  if (left === undefined) return;
  throw new StatementError(`${known.attributes['uname'] ?? known.attributes['id']}: ${refusalOf(left)}`);
}

function refusalOf({ name, attributes }: RawElement): string {
  const what = attributes['name'] ?? attributes['attribute'] ?? `a ${name}`;
  return `the value of ${what} contains ${maskedValue}, which stands for a hidden secret. Write the real value; "show --reveal" prints it`;
}

const hasStars = ({ attributes }: RawElement): boolean => attributes['value']?.includes(maskedValue) === true;

const maskedIn = (element: RawElement): readonly RawElement[] => withValue(element).filter(hasStars);

const withValue = (element: RawElement): readonly RawElement[] => [
  ...('value' in element.attributes ? [element] : []),
  ...element.children.flatMap(withValue),
];
