/** Turns a CIB's configuration into a text by which `crm undo` tells whether two versions are the same. */
import type { Cib } from '../../../core/cib/model.ts';

/** The result ignores the order of XML attributes, because the cluster stores a commit with its own order. */
export function comparableConfiguration({ configuration }: Cib): string {
  return JSON.stringify(configuration, (_name, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([left], [right]) => (left < right ? -1 : 1)))
      : value,
  );
}
