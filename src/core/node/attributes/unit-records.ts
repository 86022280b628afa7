/**
 * Defines the record that restricts where a unit may start (groups/withheld.ts). Each node stores the records, and
 * publishes them as hidden attributes. Of two records for one unit, the newer one counts.
 */
import type { AttributeStore } from './attributes-state.ts';

export interface UnitRecord {
  /** Each change increases it. */
  readonly serial: number;
  /** Set for a unit that an administrator has not permitted to run twice. `harmless` is a server without data, and `forbidden` never becomes that. */
  readonly takeover?: 'waits' | 'harmless' | 'forbidden' | undefined;
  /** The only host with the current data. A replacement has the same name, but another UUID. */
  readonly data?: { readonly uuid: string; readonly node: string; readonly folder: string } | undefined;
}

export const recordPrefix: string = '#host-unit-';

/** The name of an attribute has at most 128 characters. */
export const recordAttribute = (unit: string): string => recordPrefix + unit.slice(-100);

export const formatRecord = ({ serial, takeover, data }: UnitRecord): string =>
  [serial, takeover ?? 'allowed', ...(data ? [data.uuid, data.node, data.folder] : [])].join(' ');

export function parseRecord(text = ''): UnitRecord | undefined {
  const [, serial, takeover, uuid, node = '', folder = ''] =
    /^(\d{1,12}) (\w+)(?: (\S+) (\S+) (.*))?/s.exec(text) ?? [];
  if (serial === undefined) return undefined;
  return {
    serial: Number(serial),
    takeover: (['waits', 'harmless', 'forbidden'] as const).find((word) => word === takeover),
    data: uuid === undefined ? undefined : { uuid, node, folder },
  };
}

export const waitsForProtection = ({ takeover }: Partial<UnitRecord>): boolean =>
  takeover === 'waits' || takeover === 'forbidden';

/** After two changes without contact, the greater text wins. */
export function newerRecord(one = '', other = ''): string {
  const [serial = -1, otherSerial = -1] = [parseRecord(one)?.serial, parseRecord(other)?.serial];
  return serial > otherSerial || (serial === otherSerial && one > other) ? one : other;
}

export function recordOf({ hidden, peerHidden }: AttributeStore, unit: string): UnitRecord | undefined {
  const name = recordAttribute(unit);
  return parseRecord(newerRecord(hidden.get(name), peerHidden.get(name)));
}

/** This is asked in every step, and most pairs have no record. */
export function hasRecords({ hidden, peerHidden }: AttributeStore): boolean {
  for (const attributes of [hidden, peerHidden])
    for (const name of attributes.keys()) if (name.startsWith(recordPrefix)) return true;
  return false;
}
