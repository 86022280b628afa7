/** What refers to an object: constraints, tags, fencing levels, templates. They follow a new name and go with what is deleted. */
import type { RawElement } from '../../../core/cib/model.ts';
import type { Draft } from './draft.ts';
import { element, idOf } from './elements.ts';

const single = ['rsc', 'with-rsc', 'first', 'then', 'template', 'reference', 'target'] as const;

/** @returns the constraints that name it, as `order:o1`. */
export function rename(draft: Draft, from: string, to: string): string[] {
  const before = draft.in('constraints');
  const renamed = (each: RawElement): RawElement => {
    const attributes = { ...each.attributes };
    if (attributes['id'] === from) attributes['id'] = to;
    for (const name of single) if (attributes[name] === from) attributes[name] = to;
    const { devices } = attributes;
    if (devices !== undefined)
      attributes['devices'] = devices
        .split(',')
        .map((device) => (device === from ? to : device))
        .join(',');
    return { ...each, attributes, children: each.children.map(renamed) };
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
    draft.change(section, draft.in(section).map(renamed));
  return before.filter((each) => JSON.stringify(renamed(each)) !== JSON.stringify(each)).map(titleOf);
}

/** `order:o1` */
const titleOf = (constraint: RawElement): string => `${constraint.name.replace(/^rsc_/, '')}:${idOf(constraint)}`;

/** @param heir - takes its place where one can. @returns what became of the constraints that named it. */
export function dropReferences(draft: Draft, id: string, heir: string | undefined): string[] {
  const news: string[] = [];
  const constraints = draft.in('constraints').flatMap((constraint) => {
    const changed = heir === undefined ? without(constraint, id) : withHeir(constraint, id, heir);
    if (changed === undefined) news.push(`hanging ${titleOf(constraint)} deleted`);
    else if (JSON.stringify(changed) !== JSON.stringify(constraint))
      news.push(
        heir === undefined
          ? `constraint ${titleOf(constraint)} updated`
          : `modified ${titleOf(constraint)} from ${id} to ${heir}`,
      );
    return changed ?? [];
  });
  draft.change('constraints', constraints);
  const tags = draft.in('tags').flatMap((tag) => {
    const children = tag.children.filter((reference) => idOf(reference) !== id);
    return children.length === 0 ? [] : { ...tag, children };
  });
  draft.change('tags', tags);
  return news;
}

function withHeir(constraint: RawElement, id: string, heir: string): RawElement {
  const attributes = { ...constraint.attributes };
  for (const name of single) if (attributes[name] === id) attributes[name] = heir;
  if (constraint.name === 'resource_ref' && attributes['id'] === id) attributes['id'] = heir;
  return { ...constraint, attributes, children: constraint.children.map((child) => withHeir(child, id, heir)) };
}

function without(constraint: RawElement, id: string): RawElement | undefined {
  const { attributes, children, name } = constraint;
  if (single.some((each) => attributes[each] === id)) return undefined;
  if (!children.some((set) => set.name === 'resource_set' && set.children.some((each) => idOf(each) === id)))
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
  // Within a set the later one depends on the earlier one, between sets it is the other way round.
  const [dependent, primary] = left.length === 1 ? [other, one] : [one, other];
  return element(name, { ...attributes, rsc: dependent, 'with-rsc': primary });
}
