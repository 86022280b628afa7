/**
 * Finds what an operator may not write even in the parts of the CIB that are open to operators (`operator-change.ts`):
 *
 *  - a reference (`id-ref`, `value-source`, or a template in a constraint), which could fetch a secret or give a value
 *    the name `terminate`;
 *  - a rule on a secret node attribute, because the placement of a resource would reveal the result of the comparison;
 *  - `rsc-pattern`, because the scheduler of each node tries it on every resource for every plan.
 *
 * What root has written may stay as it is, or be deleted.
 */
import { isSecretName, maskedValue } from '../core/base/secret.ts';
import { canonicalText } from '../core/cib/digest.ts';
import type { RawElement } from '../core/cib/model.ts';
import { elementsIn, resolveReferences } from '../core/cib/resolve-references.ts';

/** Returns whether `after` has an indirection that `before` lacks. Both are `<cib>` elements with masked secrets. */
export function addsIndirection(before: RawElement, after: RawElement): boolean {
  const isIndirect = indirectionTest(before);
  const known = new Map<string, number>();
  for (const text of indirectParts(before, isIndirect)) known.set(text, (known.get(text) ?? 0) + 1);
  return indirectParts(after, isIndirect).some((text) => {
    const left = known.get(text) ?? 0;
    known.set(text, left - 1);
    return left <= 0;
  });
}

type ElementTest = (element: RawElement) => boolean;

function indirectionTest(masked: RawElement): ElementTest {
  const elements = elementsIn(resolveReferences(masked));
  const templates = new Set(elements.flatMap(({ name, attributes }) => (name === 'template' ? attributes['id'] : [])));
  // An attribute with a harmless name is secret too if it refers to a secret, or contains a URL with a password.
  const hiddenNames = new Set(
    elements
      .flatMap((element) => (element.name === 'node' ? elementsIn(element) : []))
      .flatMap(({ attributes: { name, value } }) => (value?.includes(maskedValue) === true ? name : [])),
  );
  const isHidden = (name: string | undefined): boolean =>
    name !== undefined && (isSecretName(name) || hiddenNames.has(name));
  return ({ name, attributes }) => {
    const resource = attributes[name === 'resource_ref' ? 'id' : 'rsc'];
    return (
      attributes['id-ref'] !== undefined ||
      attributes['rsc-pattern'] !== undefined ||
      (attributes['value-source'] ?? 'literal') !== 'literal' ||
      (resource !== undefined && templates.has(resource)) ||
      (name === 'expression' &&
        (isHidden(attributes['attribute']) || (attributes['value'] ?? '').includes(maskedValue))) ||
      isHidden(attributes['score-attribute'])
    );
  };
}

/**
 * Returns the place and the text of each part that has an indirection. A location constraint or a rule counts as a
 * whole, because its resource and its other expressions decide what the indirection reveals.
 */
function indirectParts(root: RawElement, isIndirect: ElementTest): string[] {
  const parts: string[] = [];
  const visit = (element: RawElement, place: string): void => {
    const isWhole = element.name === 'rsc_location' || element.name === 'rule';
    if (isWhole ? elementsIn(element).some(isIndirect) : isIndirect(element))
      parts.push(`${place} ${canonicalText(element)}`);
    else if (!isWhole)
      for (const child of element.children) visit(child, `${place}/${element.attributes['id'] ?? element.name}`);
  };
  for (const section of root.children) if (section.name === 'configuration') visit(section, '');
  return parts;
}
