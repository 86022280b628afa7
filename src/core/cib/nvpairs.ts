/**
 * Finds, sets and removes nvpairs in a CIB tree, in the way of `crm_attribute` and the commands built on it
 * (`crm_standby`, `crm_failcount`, `crm_master`).
 *
 * A `PairLocation` selects the sets to search: cluster properties, defaults, tickets, or the permanent (`nodes`) or
 * transient (`status`) attributes of one node. New sets and pairs get the IDs that Pacemaker's tools would give them.
 */
import { applyIncrement } from '../base/increment.ts';
import type { Cib } from './model.ts';
import { ensureChild, ensureSection, type MutableElement, walk } from './mutable-tree.ts';

export type Scope = 'crm_config' | 'rsc_defaults' | 'op_defaults' | 'tickets' | 'nodes' | 'status';

export interface PairLocation {
  readonly scope: Scope;
  /** The ID of the node, for the scopes `nodes` and `status`. */
  readonly nodeId?: string;
  readonly isUtilization?: boolean;
  /** Restricts the search to the set with this ID. */
  readonly set?: string | undefined;
}

export interface FoundPair {
  readonly pair: MutableElement;
  readonly set: MutableElement;
}

export function nodeIdOf(cib: Cib, name: string): string | undefined {
  const configured = cib.configuration.nodes.find(({ uname }) => uname === name)?.id;
  return configured ?? cib.status.nodes.find(({ uname }) => uname === name)?.id;
}

const setNames: Readonly<Record<Scope, string>> = {
  crm_config: 'cluster_property_set',
  rsc_defaults: 'meta_attributes',
  op_defaults: 'meta_attributes',
  tickets: 'instance_attributes',
  nodes: 'instance_attributes',
  status: 'instance_attributes',
};

export function pairsIn(root: MutableElement, location: PairLocation): FoundPair[] {
  const setParent = setParentOf(root, location, false);
  if (setParent === undefined) return [];
  const found: FoundPair[] = [];
  for (const { at, parent } of walk(setParent)) {
    if (at.name !== 'nvpair' || parent?.name !== setNameOf(location)) continue;
    if (location.set === undefined || parent.attributes['id'] === location.set) found.push({ pair: at, set: parent });
  }
  return found;
}

/** Changes the pair, or adds it to the first set without a rule. That set is created if there is none. */
export function setPair(root: MutableElement, location: PairLocation, name: string, value: string): void {
  const existing = pairsIn(root, location).find(({ pair }) => pair.attributes['name'] === name);
  if (existing !== undefined) {
    // A value such as `value++` or `value+=2` is added to the old value. Any other value replaces it.
    existing.pair.attributes['value'] = applyIncrement(name, value, existing.pair.attributes['value']);
    return;
  }
  const setParent = setParentOf(root, location, true)!;
  const setId = location.set ?? defaultSetId(location);
  const sets = setParent.children.filter((child) => child.name === setNameOf(location));
  const set =
    sets.find(({ attributes, children }) =>
      location.set === undefined ? !children.some((child) => child.name === 'rule') : attributes['id'] === setId,
    ) ?? addSet(setParent, setNameOf(location), setId);
  const id = `${set.attributes['id']}-${name}`.replace(/[^\w.-]/g, '.');
  set.children.push({
    name: 'nvpair',
    attributes: { id, name, value: applyIncrement(name, value, undefined) },
    children: [],
  });
}

export function removePair({ pair, set }: FoundPair): void {
  set.children.splice(set.children.indexOf(pair), 1);
}

function addSet(setParent: MutableElement, name: string, id: string): MutableElement {
  const set: MutableElement = { name, attributes: { id }, children: [] };
  setParent.children.push(set);
  return set;
}

const setNameOf = ({ scope, isUtilization }: PairLocation): string => (isUtilization ? 'utilization' : setNames[scope]);

function defaultSetId({ scope, nodeId, isUtilization }: PairLocation): string {
  if (scope === 'crm_config') return 'cib-bootstrap-options';
  if (scope === 'tickets') return 'status-tickets';
  if (scope === 'rsc_defaults' || scope === 'op_defaults') return `${scope}-options`;
  return `${scope}-${nodeId}${isUtilization ? '-utilization' : ''}`;
}

function setParentOf(
  root: MutableElement,
  { scope, nodeId }: PairLocation,
  createsMissing: boolean,
): MutableElement | undefined {
  if (scope === 'tickets') return ensureChild(ensureSection(root, 'status'), 'tickets');
  if (scope !== 'nodes' && scope !== 'status') return ensureSection(root, scope);
  const nodes = ensureSection(root, scope).children;
  const node = nodes.find(({ attributes }) => attributes['id'] === nodeId);
  if (scope === 'nodes' || (node === undefined && !createsMissing)) return node;
  const state = node ?? { name: 'node_state', attributes: { id: nodeId ?? '' }, children: [] };
  if (node === undefined) nodes.push(state);
  return ensureChild(state, 'transient_attributes', { id: nodeId ?? '' });
}
