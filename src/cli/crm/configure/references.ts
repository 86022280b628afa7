/**
 * Updates the references to an object of the draft when `crm configure` renames or deletes it.
 *
 * Constraints, tags, fencing levels, ACL permissions and primitives that use a template all refer to objects by ID. The
 * functions here change the draft and return what they changed, which edits.ts prints in the words of crmsh.
 *
 * The draft is the configuration with the changes that are not yet committed.
 */
import { newId } from '../../../core/cib/ids.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import type { Draft } from './draft.ts';
import { element, idOf } from './elements.ts';

const referenceAttributes = ['rsc', 'with-rsc', 'first', 'then', 'template', 'reference', 'id-ref'] as const;

/**
 * Renames an object and every reference to it.
 * @returns the constraints that changed, each as `order:o1`.
 */
export function rename(draft: Draft, from: string, to: string): string[] {
  const before = draft.childrenOf('constraints');
  const renamed = (part: RawElement): RawElement => {
    const attributes = { ...part.attributes };
    if (attributes['id'] === from) attributes['id'] = to;
    for (const name of referenceAttributes) if (attributes[name] === from) attributes[name] = to;
    const { devices } = attributes;
    if (devices !== undefined)
      attributes['devices'] = devices
        .split(',')
        .map((device) => (device === from ? to : device))
        .join(',');
    return { ...part, attributes, children: part.children.map(renamed) };
  };
  for (const section of [
    'crm_config',
    'rsc_defaults',
    'op_defaults',
    'resources',
    'constraints',
    'fencing-topology',
    'tags',
    'acls',
    'alerts',
  ] as const)
    draft.setChildren(section, draft.childrenOf(section).map(renamed));
  return before.filter((part) => JSON.stringify(renamed(part)) !== JSON.stringify(part)).map(titleOf);
}

/** Returns a constraint's kind and ID, such as `order:o1`. */
const titleOf = (constraint: RawElement): string => `${constraint.name.replace(/^rsc_/, '')}:${idOf(constraint)}`;

/**
 * Removes the references to a deleted object from constraints and tags. Fencing levels and ACLs are not changed.
 * @param successor - the resource that takes its place, such as the first member of a deleted group.
 * @returns a message for each constraint that was changed or deleted.
 */
export function dropReferences(draft: Draft, id: string, successor: string | undefined): string[] {
  const changes: string[] = [];
  const constraints = draft.childrenOf('constraints').flatMap((constraint) => {
    const changed =
      successor === undefined ? withoutResource(draft, constraint, id) : [withSuccessor(constraint, id, successor)];
    // "Hanging" is crmsh's word for a constraint that has lost a resource that it needs.
    if (changed.length === 0) changes.push(`hanging ${titleOf(constraint)} deleted`);
    else if (JSON.stringify(changed) !== JSON.stringify([constraint]))
      changes.push(
        successor === undefined
          ? `constraint ${titleOf(constraint)} updated`
          : `modified ${titleOf(constraint)} from ${id} to ${successor}`,
      );
    return changed;
  });
  draft.setChildren('constraints', constraints);
  const tags = draft.childrenOf('tags').flatMap((tag) => {
    const children = tag.children.filter((reference) => idOf(reference) !== id);
    return children.length === 0 ? [] : { ...tag, children };
  });
  draft.setChildren('tags', tags);
  return changes;
}

function withSuccessor(constraint: RawElement, id: string, successor: string): RawElement {
  const attributes = { ...constraint.attributes };
  for (const name of referenceAttributes) if (attributes[name] === id) attributes[name] = successor;
  if (constraint.name === 'resource_ref' && attributes['id'] === id) attributes['id'] = successor;
  return {
    ...constraint,
    attributes,
    children: constraint.children.map((child) => withSuccessor(child, id, successor)),
  };
}

/**
 * Returns what remains of a constraint without the resource `id`: nothing, the constraint with smaller sets, or two
 * constraints. The result never relates resources that were independent of each other.
 */
function withoutResource(draft: Draft, constraint: RawElement, id: string): readonly RawElement[] {
  if (referenceAttributes.some((name) => constraint.attributes[name] === id)) return [];
  if (!membersOf(constraint.children).includes(id)) return [constraint];
  const children = constraint.children.map((child) =>
    isSet(child) ? { ...child, children: child.children.filter((member) => idOf(member) !== id) } : child,
  );
  const emptied = children.findIndex(isEmptySet);
  const isAntiColocation = constraint.name === 'rsc_colocation' && constraint.attributes['score']?.startsWith('-');
  if (emptied < 0 || !isAntiColocation) return simplified({ ...constraint, children });
  // Two sets that both avoid the deleted resource need not avoid each other, so they must not become neighbours.
  const [first] = simplified({ ...constraint, children: children.slice(0, emptied) });
  // If both halves remain, the second needs an ID of its own. `newId` appends a number to the original one.
  const secondId = first === undefined ? idOf(constraint) : newId(new Set(draft.objects().map(idOf)), idOf(constraint));
  const second = simplified(
    element(constraint.name, { ...constraint.attributes, id: secondId }, children.slice(emptied)),
  );
  return first === undefined ? second : [first, ...second];
}

/** Removes empty sets, and returns nothing if too few resources are left for the constraint to have an effect. */
function simplified(constraint: RawElement): readonly RawElement[] {
  const children = constraint.children.filter((child) => !isEmptySet(child));
  const relatesResources = constraint.name === 'rsc_colocation' || constraint.name === 'rsc_order';
  const memberCount = membersOf(children).length;
  if (memberCount < (relatesResources ? 2 : 1)) return [];
  const smaller = { ...constraint, children };
  return [relatesResources && memberCount === 2 ? (asPair(smaller) ?? smaller) : smaller];
}

/** The attributes of a set that a constraint without sets can express, or does not need. */
const pairSetAttributes = new Set(['id', 'role', 'action', 'sequential', 'require-all']);

/**
 * Rewrites a colocation or order whose sets contain two resources without sets, as crmsh does. Returns undefined if
 * that would change its meaning.
 */
function asPair({ name, attributes, children }: RawElement): RawElement | undefined {
  const isExpressible = (set: RawElement): boolean =>
    isSet(set) && Object.keys(set.attributes).every((attribute) => pairSetAttributes.has(attribute));
  if (!children.every(isExpressible)) return undefined;
  const isOneSet = children.length === 1;
  // The members of an unordered set, `( a b )`, do not depend on each other.
  if (isOneSet && parseBoolean(children[0]!.attributes['sequential']) === false) return undefined;
  const members = children.flatMap((set) =>
    membersOf([set]).map((id) => ({ id, role: set.attributes['role'], action: set.attributes['action'] })),
  );
  const [earlier, later] = [members[0]!, members[1]!];
  if (name === 'rsc_order')
    return element(name, {
      ...attributes,
      first: earlier.id,
      'first-action': earlier.action,
      then: later.id,
      // In a pair, a missing then-action defaults to the first-action. In a set, a missing action is start.
      'then-action': later.action ?? (earlier.action === undefined ? undefined : 'start'),
    });
  // Within one set, the later resource depends on the earlier one. Between two sets, the earlier depends on the later.
  const [dependent, primary] = isOneSet ? [later, earlier] : [earlier, later];
  return element(name, {
    ...attributes,
    rsc: dependent.id,
    'rsc-role': dependent.role,
    'with-rsc': primary.id,
    'with-rsc-role': primary.role,
  });
}

const isSet = ({ name }: RawElement): boolean => name === 'resource_set';

/** A set with an `id-ref` has no members of its own, but is not empty. */
const isEmptySet = (child: RawElement): boolean =>
  isSet(child) && child.attributes['id-ref'] === undefined && membersOf([child]).length === 0;

const membersOf = (children: readonly RawElement[]): readonly string[] =>
  children.filter(isSet).flatMap((set) => set.children.filter(({ name }) => name === 'resource_ref').map(idOf));
