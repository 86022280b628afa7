/** Reads and edits the few parts of a CIB tree that both directions of the conversion need. */

import { ensureSection, type MutableElement, walk } from '../../cib/mutable-tree.ts';
import { pairsIn, removePair } from '../../cib/nvpairs.ts';
import { parseBoolean } from '../../cib/values.ts';
import { cibFromTree } from '../../cib/xml.ts';

export function elementsNamed(root: MutableElement, ...names: string[]): MutableElement[] {
  return [...walk(root)].map(({ at }) => at).filter(({ name }) => names.includes(name));
}

/** Returns the primitives and templates of the configuration. */
export const agentsIn = (root: MutableElement): MutableElement[] =>
  elementsNamed(ensureSection(root, 'resources'), 'primitive', 'template');

/** Returns the value of the first nvpair below an element that has one of the names. */
export function pairValue(element: MutableElement, ...names: string[]): string | undefined {
  return elementsNamed(element, 'nvpair').find(({ attributes }) => names.includes(attributes['name'] ?? ''))
    ?.attributes['value'];
}

export const propertyOf = (root: MutableElement, ...names: string[]): string | undefined =>
  pairValue(ensureSection(root, 'crm_config'), ...names);

export const isFencingEnabled = (root: MutableElement): boolean =>
  parseBoolean(propertyOf(root, 'stonith-enabled', 'fencing-enabled')) ?? true;

export const fenceDevicesIn = (root: MutableElement): MutableElement[] =>
  agentsIn(root).filter(({ attributes }) => attributes['class'] === 'stonith');

export function removeProperties(root: MutableElement, names: readonly string[]): void {
  for (const found of pairsIn(root, { scope: 'crm_config' }))
    if (names.includes(found.pair.attributes['name'] ?? '')) removePair(found);
}

export const watchdogTimeoutNames = ['stonith-watchdog-timeout', 'fencing-watchdog-timeout'] as const;

/** Removes the status, and everything that describes the cluster manager that wrote the CIB. */
export function removeRuntimeState(root: MutableElement): void {
  ensureSection(root, 'status').children = [];
  const { admin_epoch = '0', epoch = '1', 'validate-with': schema = '' } = root.attributes;
  // 3.7 is the first schema with the role names Promoted and Unpromoted.
  const usableSchema = /^pacemaker-\d/.test(schema) ? schema : 'pacemaker-3.7';
  root.attributes = { 'validate-with': usableSchema, admin_epoch, epoch, num_updates: '0' };
  removeProperties(root, ['dc-version', 'cluster-infrastructure', 'have-watchdog', ...watchdogTimeoutNames]);
}

/** Returns the nodes that are members of the cluster, as opposed to remote nodes. */
export function memberNodesOf(root: MutableElement): { readonly id: string; readonly uname: string }[] {
  return cibFromTree(root).configuration.nodes.filter(({ type }) => type !== 'remote');
}
