/**
 * Builds an element for the XML output of the Pacemaker-compatible commands. Attribute values are converted to strings,
 * and undefined ones are omitted.
 */
import type { RawElement } from '../../../core/cib/model.ts';

export type Value = string | number | boolean | undefined;

export function element(
  name: string,
  attributes: Readonly<Record<string, Value>> = {},
  children: readonly RawElement[] = [],
): RawElement {
  const kept = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : [[key, String(value)]],
  );
  return { name, attributes: Object.fromEntries(kept), children };
}
