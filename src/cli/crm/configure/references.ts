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
import { referenceAttributes } from './element-tree.ts';
import { element, idOf } from './elements.ts';

/**
 * Renames an object and every reference to it.
 * @returns the constraints that changed, each as `order:o1`.
 */
export function rename(draft: Draft, from: string, to: string): string[] {
  const changed = draft.mentioning('constraints', from).map(titleOf);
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
    draft.changeMentioning(section, from, (object) => [renamed(object, from, to)]);
  return changed;
}

/** Parts that do not mention the ID remain the same objects, so that the draft need not index them again. */
function renamed(part: RawElement, from: string, to: string): RawElement {
  const changes: Record<string, string> = {};
  for (const name of ['id', ...referenceAttributes]) if (part.attributes[name] === from) changes[name] = to;
  const devices = part.attributes['devices']?.split(',');
  if (devices?.includes(from)) changes['devices'] = devices.map((device) => (device === from ? to : device)).join(',');
  const attributes = Object.keys(changes).length === 0 ? part.attributes : { ...part.attributes, ...changes };
  const children = part.children.map((child) => renamed(child, from, to));
  const isSame = attributes === part.attributes && children.every((child, at) => child === part.children[at]);
  return isSame ? part : { ...part, attributes, children };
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
  draft.changeMentioning('constraints', id, (constraint) => {
    const changed =
      successor === undefined ? withoutResource(draft, constraint, id) : [renamed(constraint, id, successor)];
    // "Hanging" is crmsh's word for a constraint that has lost a resource that it needs.
    if (changed.length === 0) changes.push(`hanging ${titleOf(constraint)} deleted`);
    else if (changed[0] !== constraint)
      changes.push(
        successor === undefined
          ? `constraint ${titleOf(constraint)} updated`
          : `modified ${titleOf(constraint)} from ${id} to ${successor}`,
      );
    return changed;
  });
  draft.changeMentioning('tags', id, (tag) => {
    const children = tag.children.filter((reference) => idOf(reference) !== id);
    return children.length === 0 ? [] : [{ ...tag, children }];
  });
  return changes;
}

/**
 * Returns what remains of a constraint without the resource `id`: nothing, the constraint with smaller sets, or two
 * constraints. The result never relates resources that were independent of each other.
 */
function withoutResource(draft: Draft, constraint: RawElement, id: string): readonly RawElement[] {
  if (referenceAttributes.some((name) => constraint.attributes[name] === id)) return [];
  if (!constraint.children.some((child) => isSet(child) && hasMember(child, id))) return [constraint];
  const children = constraint.children.map((child) =>
    isSet(child) && hasMember(child, id)
      ? { ...child, children: child.children.filter((member) => idOf(member) !== id) }
      : child,
  );
  const emptied = children.findIndex(isEmptySet);
  const isAntiColocation = constraint.name === 'rsc_colocation' && constraint.attributes['score']?.startsWith('-');
  if (emptied < 0 || !isAntiColocation) return simplified({ ...constraint, children });
  // Two sets that both avoid the deleted resource need not avoid each other, so they must not become neighbours.
  const [first] = simplified({ ...constraint, children: children.slice(0, emptied) });
  // If both halves remain, the second needs an ID of its own. `newId` appends a number to the original one.
  const secondId = first === undefined ? idOf(constraint) : newId(draft, idOf(constraint));
  const second = simplified(
    element(constraint.name, { ...constraint.attributes, id: secondId }, children.slice(emptied)),
  );
  return first === undefined ? second : [first, ...second];
}

/** Removes empty sets, and returns nothing if too few resources are left for the constraint to have an effect. */
function simplified(constraint: RawElement): readonly RawElement[] {
  const children = constraint.children.filter((child) => !isEmptySet(child));
  const relatesResources = constraint.name === 'rsc_colocation' || constraint.name === 'rsc_order';
  const memberCount = children.filter(isSet).reduce((sum, set) => sum + set.children.filter(isMember).length, 0);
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
    set.children
      .filter(isMember)
      .map((member) => ({ id: idOf(member), role: set.attributes['role'], action: set.attributes['action'] })),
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
  isSet(child) && child.attributes['id-ref'] === undefined && !child.children.some(isMember);

const isMember = ({ name }: RawElement): boolean => name === 'resource_ref';

const hasMember = (set: RawElement, id: string): boolean =>
  set.children.some((child) => idOf(child) === id && isMember(child));
