/** Attributes that mean the same when they are left out, as statements do. */
import type { Attributes } from '../../../core/cib/model.ts';

const standard: Readonly<Record<string, Attributes>> = {
  rule: { 'boolean-op': 'and' },
  expression: { type: 'string' },
  op: { interval: '0' },
  rsc_location: { score: 'INFINITY' },
  resource_set: { sequential: 'true', 'require-all': 'true' },
};

/** By the name of an element. */
export const defaultAttributes = (name: string): Attributes => standard[name] ?? {};
