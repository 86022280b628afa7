/**
 * The default values of CIB attributes that the statements of `crm configure` leave out.
 *
 * An element means the same with or without them. round-trip.ts uses the table to compare elements, and keep-ids.ts to
 * keep such an attribute when an object is defined again.
 */
import type { Attributes } from '../../../core/cib/model.ts';

const defaults: Readonly<Record<string, Attributes>> = {
  rule: { 'boolean-op': 'and' },
  expression: { type: 'string' },
  op: { interval: '0' },
  rsc_location: { score: 'INFINITY' },
  resource_set: { sequential: 'true', 'require-all': 'true' },
};

/** Returns the default attributes of the elements with this name. */
export const defaultAttributes = (name: string): Attributes => defaults[name] ?? {};
