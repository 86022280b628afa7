/**
 * Reads, checks and changes node attributes, cluster options and defaults, for `crm node`, `crm_attribute` and the
 * commands built on it.
 *
 * A permanent attribute is part of the configuration, and is changed by a commit. A transient attribute (scope
 * `status`) lasts until its node leaves the cluster. A running cluster keeps those in the daemons, so a change is a
 * request to the daemon. In a CIB file they are edited like any other.
 */

import { ask } from '../client/connection.ts';
import { type Result, success } from '../core/base/result.ts';
import { checkAttributeCharacters } from '../core/cib/characters.ts';
import type { Cib } from '../core/cib/model.ts';
import { type MutableElement, toMutableTree, walk } from '../core/cib/mutable-tree.ts';
import { type PairLocation, pairsIn, removePair, type Scope, setPair } from '../core/cib/nvpairs.ts';
import { namesOf, optionNamed } from '../core/cib/options.ts';
import { cibFromTree, cibToTree } from '../core/cib/xml.ts';
import { checkValue, type ValueScope } from './value-checks.ts';

export interface AttributeChange {
  /** The section of the CIB (`scope`) and, where they apply, the node and the set in it. */
  readonly location: PairLocation;
  readonly name: string;
  /** `undefined` deletes the attribute. */
  readonly value: string | undefined;
  /** The XML ID of the only pair to change, and the ID that a new pair gets. */
  readonly pairId?: string | undefined;
}

/**
 * The table of known options against which a value in each section is checked. That of clones includes all resources'
 * meta attributes.
 */
const valueScopes: Readonly<Record<Scope, ValueScope | undefined>> = {
  crm_config: 'cluster',
  rsc_defaults: 'clone',
  op_defaults: 'operation',
  nodes: 'node',
  status: 'node',
  tickets: undefined,
};

export function checkAttributeValue({ location, name, value }: AttributeChange): Result<void> {
  const scope = location.isUtilization ? 'utilization' : valueScopes[location.scope];
  return scope === undefined || value === undefined ? success(undefined) : checkValue(scope, name, value);
}

/**
 * Applies a change to an XML tree in place, and returns whether anything changed. A deletion removes the name from
 * every set. A cluster option that is also stored under another of its names is changed there too, because that pair
 * could override it.
 */
export function applyAttributeChange(root: MutableElement, change: AttributeChange): boolean {
  const storedNames = pairsIn(root, change.location).map(({ pair }) => pair.attributes['name']);
  const synonyms = synonymsOf(change).filter((name) => storedNames.includes(name));
  return [change.name, ...synonyms].map((name) => applyToName(root, { ...change, name })).includes(true);
}

/** Returns the other names of a cluster option, including the spelling with underscores that old CIBs use. */
function synonymsOf({ location, name, pairId }: AttributeChange): readonly string[] {
  const option = location.scope === 'crm_config' && pairId === undefined ? optionNamed('cluster', name) : undefined;
  if (option === undefined) return [];
  const spellings = new Set(namesOf(option).flatMap((known) => [known, known.replaceAll('-', '_')]));
  return [...spellings].filter((spelling) => spelling !== name);
}

function applyToName(root: MutableElement, { location, name, value, pairId }: AttributeChange): boolean {
  const pairsNamed = () => pairsIn(root, location).filter(({ pair }) => pair.attributes['name'] === name);
  const existing = pairsNamed();
  const selected = existing.filter(({ pair }) => pairId === undefined || pair.attributes['id'] === pairId);
  if (value === undefined) {
    for (const found of selected) removePair(found);
    return selected.length > 0;
  }
  const [first] = selected;
  if (first?.pair.attributes['value'] === value) return false;
  setPair(root, { ...location, set: first?.set.attributes['id'] ?? location.set }, name, value);
  if (existing.length === 0 && pairId !== undefined)
    for (const { pair } of pairsNamed()) pair.attributes['id'] = pairId;
  return true;
}

/**
 * Applies changes to a typed CIB, and removes the sets that they leave empty, as crmsh does. Returns `cib` itself if
 * nothing changes.
 */
export function withAttributeChanges(cib: Cib, changes: readonly AttributeChange[]): Cib {
  const root = toMutableTree(cibToTree(cib));
  const filledSets = changes.flatMap(({ location }) => pairsIn(root, location).map(({ set }) => set));
  const changed = changes.filter((change) => applyAttributeChange(root, change));
  if (changed.length === 0) return cib;
  for (const { at: element, parent } of walk(root))
    if (element.children.length === 0 && filledSets.includes(element))
      parent?.children.splice(parent.children.indexOf(element), 1);
  return cibFromTree(root, cib);
}

export function readAttribute(cib: Cib, location: PairLocation, name: string): string | undefined {
  const pairs = pairsIn(toMutableTree(cibToTree(cib)), location).map(({ pair }) => pair.attributes);
  return pairs.find((pair) => pair['name'] === name)?.['value'];
}

/** Asks the running daemon to set a transient attribute of either node, or to delete it if `value` is `undefined`. */
export async function setTransientAttribute(
  runDir: string,
  node: string,
  name: string,
  value: string | undefined,
): Promise<Result<unknown>> {
  // The attribute will appear in the status section, so it must not contain characters that XML cannot hold.
  const characters = checkAttributeCharacters(name, value);
  if (!characters.ok) return characters;
  return ask(runDir, 'attribute', { node, name, ...(value === undefined ? {} : { value }) });
}

/**
 * Returns whether a node has a transient `standby` attribute, as `hb_standby` and `standby NODE reboot` set it. A
 * command that ends standby must delete it too, because either attribute alone keeps the node in standby.
 */
export const hasTransientStandby = (cib: Cib, nodeId: string): boolean =>
  readAttribute(cib, { scope: 'status', nodeId }, 'standby') !== undefined;
