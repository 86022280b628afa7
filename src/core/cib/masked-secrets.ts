/**
 * Refuses a CIB in which stars stand in the place of a secret, as in an operator's export or a support report. The
 * configuration store applies this to every commit, whichever tool or node has requested it.
 */
import { failure, type Result, success } from '../base/result.ts';
import { holdsMask, maskedValue } from '../base/secret.ts';
import type { RawElement } from './model.ts';
import { elementsIn } from './resolve-references.ts';
import { parseCib } from './xml.ts';

/** Stars that `stored` already has are accepted, so that a CIB in which an earlier release stored them stays editable. */
export function checkNoNewMasks(document: string, stored: () => string): Result<void> {
  if (!document.includes(maskedValue)) return success(undefined);
  const storedValues = new Map(
    settingsIn(stored()).map((setting) => [identityOf(setting), setting.attributes['value']]),
  );
  const [first, ...others] = settingsIn(document).filter((setting) => {
    const [{ value = '' }, former] = [setting.attributes, storedValues.get(identityOf(setting))];
    if (value === former || !value.includes(maskedValue)) return false;
    return setting.name === 'recipient' || holdsMask(nameOf(setting), value) || hidesPartOf(value, former ?? '');
  });
  if (first === undefined) return success(undefined);
  const fields = { name: nameOf(first), id: first.attributes['id'] ?? '', others: others.length || '' };
  return failure('configuration-masked-secret', fields);
}

function settingsIn(document: string): RawElement[] {
  const parsed = parseCib(document);
  return (parsed.ok ? parsed.value.positions.root.children : [])
    .filter(({ name }) => name === 'configuration')
    .flatMap(elementsIn)
    .filter(({ attributes }) => 'value' in attributes);
}

const nameOf = ({ name, attributes }: RawElement): string => attributes['name'] ?? attributes['attribute'] ?? name;

const identityOf = (setting: RawElement): string => `${setting.attributes['id']} ${nameOf(setting)}`;

/** A report masks a known secret wherever it occurs, such as in `-p ******`. */
function hidesPartOf(value: string, former: string): boolean {
  const parts = value.split(maskedValue);
  if (former.includes(maskedValue) || former.length <= parts.join('').length) return false;
  return (
    former.startsWith(parts[0] ?? '') &&
    former.endsWith(parts.at(-1) ?? '') &&
    parts.every((part) => former.includes(part))
  );
}
