/**
 * Reverts earlier changes of a configuration, and keeps everything that was committed between and after them. The
 * rollback of an unconfirmed commit and `crm undo` both use this.
 */
import { failure, type Result, success } from '../../base/result.ts';
import { canonicalText } from '../digest.ts';
import type { Cib, RawElement } from '../model.ts';
import { type CibFinding, validateCib } from '../validate.ts';
import { newElement } from '../xml/tree.ts';
import { cibFromTree, cibToTree } from '../xml.ts';
import { conflictAt, mergeTrees } from './merge-trees.ts';

export interface CibChange {
  readonly before: Cib;
  readonly after: Cib;
  /** The IDs of location constraints that stay, and of resources and nodes whose own attributes stay. */
  readonly kept?: readonly string[];
}

/**
 * Reverts `changes`, which are oldest first. Fails with `configuration-revert-conflict` if another change has altered
 * the same setting, or refers to an object that would be removed.
 */
export function revertChanges(current: Cib, changes: readonly CibChange[]): Result<Cib> {
  let configuration = configurationOf(current);
  for (const { before, after, kept = [] } of changes.toReversed()) {
    const side = (cib: Cib): RawElement => withoutKept(configurationOf(cib), kept);
    const merged = mergeConfigurations(side(after), side(before), configuration);
    if (!merged.ok) return merged;
    configuration = merged.value;
  }
  const reverted = { ...current, configuration: cibFromTree(newElement('cib', {}, [configuration])).configuration };
  const errors = errorsIn(reverted);
  if (errors.length === 0) return success(reverted);
  // A CIB file may have had errors before, which the revert has not caused.
  const known = new Set([current, ...changes.map(({ before }) => before)].flatMap(errorsIn).map(errorKey));
  const added = errors.find((error) => !known.has(errorKey(error)));
  return added === undefined
    ? success(reverted)
    : failure('configuration-revert-conflict', { object: added.id ?? 'the configuration' });
}

/** A merge leaves alone the elements that neither side of a change has. */
function withoutKept(element: RawElement, kept: readonly string[]): RawElement {
  if (kept.length === 0) return element;
  const isKept = ({ attributes }: RawElement): boolean => kept.includes(attributes['id'] ?? '');
  const stays = (child: RawElement): boolean =>
    child.name === 'rsc_location' ? isKept(child) : child.name.endsWith('_attributes') && isKept(element);
  return {
    ...element,
    children: element.children.filter((child) => !stays(child)).map((child) => withoutKept(child, kept)),
  };
}

/** Ignores the order of XML attributes, because the cluster stores a commit with its own order. */
export const haveSameConfiguration = (left: Cib, right: Cib): boolean =>
  canonicalText(configurationOf(left)) === canonicalText(configurationOf(right));

const configurationOf = (cib: Cib): RawElement =>
  cibToTree(cib).children.find(({ name }) => name === 'configuration') ?? newElement('configuration');

const errorsIn = (cib: Cib): CibFinding[] => validateCib(cib).filter(({ severity }) => severity === 'error');
const errorKey = ({ code, id }: CibFinding): string => `${code} ${id}`;

/** Merges the definition of each resource apart from its place, because one side may have moved it into a group or clone. */
function mergeConfigurations(base: RawElement, wanted: RawElement, current: RawElement): Result<RawElement> {
  if (canonicalText(base) === canonicalText(current)) return success(wanted);
  const [from, to, now] = [flatten(base), flatten(wanted), flatten(current)];
  const unplaced = new Map<string, RawElement>();
  for (const key of new Set([...now.keys(), ...to.keys()])) {
    const merged = mergeTrees(from.get(key), to.get(key), now.get(key));
    if (!merged.ok) return merged;
    if (merged.value !== undefined) unplaced.set(key, merged.value);
  }
  const misplaced: RawElement[] = [];
  const expand = (element: RawElement): RawElement => {
    const definition = flattenedKinds.has(element.name) ? unplaced.get(keyOf(element)) : element;
    unplaced.delete(keyOf(element));
    if (definition === undefined) misplaced.push(element);
    return definition === undefined ? element : { ...definition, children: definition.children.map(expand) };
  };
  const configuration = expand(current);
  // Each resource must end up in exactly one place.
  const [conflicting] = [...misplaced, ...unplaced.values()];
  return conflicting === undefined ? success(configuration) : conflictAt(conflicting);
}

const flattenedKinds: ReadonlySet<string> = new Set(['configuration', 'primitive', 'group', 'clone', 'master']);
const keyOf = ({ name, attributes }: RawElement): string => `${name} ${attributes['id'] ?? ''}`;

/** Returns the configuration and its resources by key. Inside each, a resource is reduced to its kind and ID. */
function flatten(configuration: RawElement): ReadonlyMap<string, RawElement> {
  const definitions = new Map<string, RawElement>();
  const reduce = (element: RawElement): RawElement => {
    const reduced = { ...element, children: element.children.map(reduce) };
    if (!flattenedKinds.has(element.name)) return reduced;
    definitions.set(keyOf(element), reduced);
    return newElement(element.name, { id: element.attributes['id'] ?? '' });
  };
  reduce(configuration);
  return definitions;
}
