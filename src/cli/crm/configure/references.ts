/**
 * Updates the references to an object of the draft when `crm configure` renames or deletes it.
 *
 * Constraints, tags, fencing levels, ACL permissions and primitives that use a template all refer to objects by ID. The
 * functions here change the draft and return what they changed, which edits.ts prints in the words of crmsh.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import type { Draft } from './draft.ts';
import { element, idOf } from './elements.ts';

const referenceAttributes = ['rsc', 'with-rsc', 'first', 'then', 'template', 'reference', 'target'] as const;

/**
 * Renames an object and every reference to it.
 * @returns the constraints that changed, each as `order:o1`.
 */
export function rename(draft: Draft, from: string, to: string): string[] {
  const before = draft.childrenOf('constraints');
  const renamed = (item: RawElement): RawElement => {
    const attributes = { ...item.attributes };
    if (attributes['id'] === from) attributes['id'] = to;
    for (const name of referenceAttributes) if (attributes[name] === from) attributes[name] = to;
    const { devices } = attributes;
    if (devices !== undefined)
      attributes['devices'] = devices
        .split(',')
        .map((device) => (device === from ? to : device))
        .join(',');
    return { ...item, attributes, children: item.children.map(renamed) };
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
  ] as const)
    draft.setChildren(section, draft.childrenOf(section).map(renamed));
  return before.filter((item) => JSON.stringify(renamed(item)) !== JSON.stringify(item)).map(titleOf);
}

/** Returns a constraint's kind and ID, such as `order:o1`. */
const titleOf = (constraint: RawElement): string => `${constraint.name.replace(/^rsc_/, '')}:${idOf(constraint)}`;

/**
 * Removes the references to a deleted object.
 * @param successor - the resource that takes its place, such as the first member of a deleted group.
 * @returns a message for each constraint that was changed or deleted.
 */
export function dropReferences(draft: Draft, id: string, successor: string | undefined): string[] {
  const changes: string[] = [];
  const constraints = draft.childrenOf('constraints').flatMap((constraint) => {
    const changed =
      successor === undefined ? withoutResource(constraint, id) : withSuccessor(constraint, id, successor);
    if (changed === undefined) changes.push(`hanging ${titleOf(constraint)} deleted`);
    else if (JSON.stringify(changed) !== JSON.stringify(constraint))
      changes.push(
        successor === undefined
          ? `constraint ${titleOf(constraint)} updated`
          : `modified ${titleOf(constraint)} from ${id} to ${successor}`,
      );
    return changed ?? [];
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

function withoutResource(constraint: RawElement, id: string): RawElement | undefined {
  const { attributes, children, name } = constraint;
  if (referenceAttributes.some((item) => attributes[item] === id)) return undefined;
  if (!children.some((set) => set.name === 'resource_set' && set.children.some((item) => idOf(item) === id)))
    return constraint;
  const left = children.flatMap((set) => {
    const references = set.children.filter((reference) => idOf(reference) !== id);
    return set.name === 'resource_set' && references.length === 0 ? [] : { ...set, children: references };
  });
  const resources = left.filter((set) => set.name === 'resource_set').flatMap((set) => set.children.map(idOf));
  if (resources.length === 0 || (resources.length === 1 && name !== 'rsc_location' && name !== 'rsc_ticket'))
    return undefined;
  if (resources.length !== 2 || (name !== 'rsc_colocation' && name !== 'rsc_order'))
    return { ...constraint, children: left };
  const [one, other] = resources as [string, string];
  if (name === 'rsc_order') {
    return element(name, { ...attributes, first: one, then: other });
  }
  // Within one set, the later resource depends on the earlier one. Between two sets, the earlier depends on the later.
  const [dependent, primary] = left.length === 1 ? [other, one] : [one, other];
  return element(name, { ...attributes, rsc: dependent, 'with-rsc': primary });
}
