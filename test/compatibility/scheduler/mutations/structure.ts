/** Mutations of the structure: constraints and resources are removed, reordered, or put into a group or clone. */
import { type Element, el, everyElement } from '../xml-tree.ts';
import { type Change, idOf, nodeStates, oneOf, remove, resourcesOf, section } from './elements.ts';

export const dropConstraint: Change = (draw, cib) => {
  const constraints = section(cib, 'constraints');
  const gone = oneOf(draw, constraints.children);
  if (gone === undefined) return undefined;
  remove(constraints, gone);
  return `without ${idOf(gone)}`;
};

/** Removes a resource and all references to it. In half of the cases its history stays, which makes it an orphan. */
export const dropResource: Change = (draw, cib) => {
  const all = resourcesOf(cib);
  const chosen = all.length < 2 ? undefined : oneOf(draw, all);
  if (chosen === undefined) return undefined;
  const ids = new Set([...everyElement(chosen.resource)].map(idOf));
  remove(chosen.parent, chosen.resource);
  dropEmptied(cib, ids);
  const configuration = section(cib, 'constraints');
  for (const constraint of [...configuration.children])
    if ([...everyElement(constraint)].some((element) => names(element, ids))) remove(configuration, constraint);
  const orphan = draw.chance(0.5);
  if (!orphan) for (const state of nodeStates(cib)) forget(state, ids);
  return `without ${idOf(chosen.resource)}${orphan ? ', which the histories know' : ''}`;
};

/** An empty group, clone or tag is invalid. */
function dropEmptied(cib: Element, ids: Set<string>): void {
  for (const { resource, parent } of resourcesOf(cib).reverse()) {
    if (resource.name === 'primitive') continue;
    if (resource.children.some(({ name }) => name === 'primitive' || name === 'group')) continue;
    remove(parent, resource);
    ids.add(idOf(resource));
  }
  for (const parent of everyElement(cib))
    parent.children = parent.children.filter(
      ({ name, attributes }) => name !== 'obj_ref' || !ids.has(attributes['id'] ?? ''),
    );
  for (const parent of everyElement(cib))
    parent.children = parent.children.filter(({ name, children }) => name !== 'tag' || children.length > 0);
}

function names({ name, attributes }: Element, ids: ReadonlySet<string>): boolean {
  const mentioned = [attributes['rsc'], attributes['with-rsc'], attributes['first'], attributes['then']];
  if (name === 'resource_ref') mentioned.push(attributes['id']);
  return mentioned.some((id) => id !== undefined && ids.has(id.replace(/:\d+$/, '')));
}

function forget(state: Element, ids: ReadonlySet<string>): void {
  for (const parent of everyElement(state))
    parent.children = parent.children.filter(
      (child) => child.name !== 'lrm_resource' || !ids.has(idOf(child).replace(/:\d+$/, '')),
    );
}

/** Two neighbours in the configuration, or two constraints, change places. */
export const swap: Change = (draw, cib) => {
  const lists = [...everyElement(section(cib, 'resources')), section(cib, 'constraints')].filter(
    ({ name, children }) => ['resources', 'group', 'constraints'].includes(name) && children.length > 1,
  );
  const list = oneOf(draw, lists)?.children;
  if (list === undefined) return undefined;
  const at = draw.between(0, list.length - 2);
  const [one, other] = [list[at] as Element, list[at + 1] as Element];
  list.splice(at, 2, other, one);
  return `${idOf(other)} before ${idOf(one)}`;
};

/** A primitive or a group of its own becomes a clone. */
export const makeClone: Change = (draw, cib) => {
  const list = section(cib, 'resources');
  const inner = oneOf(
    draw,
    list.children.filter(({ name }) => name === 'primitive' || name === 'group'),
  );
  if (inner === undefined) return undefined;
  const id = `${idOf(inner)}-clone`;
  const ocf = [...everyElement(inner)].every(
    ({ name, attributes }) => name !== 'primitive' || attributes['class'] === 'ocf',
  );
  const pairs =
    ocf && draw.chance(0.4) ? [el('nvpair', { id: `${id}-promotable`, name: 'promotable', value: 'true' })] : [];
  const meta = el('meta_attributes', { id: `${id}-meta` }, pairs);
  list.children[list.children.indexOf(inner)] = el('clone', { id }, [meta, inner]);
  rename(section(cib, 'constraints'), idOf(inner), id);
  return `${idOf(inner)} cloned${pairs.length > 0 ? ', promotable' : ''}`;
};

/** A primitive joins a group, at its end, or the next primitive in a new one. */
export const makeGroup: Change = (draw, cib) => {
  const list = section(cib, 'resources');
  const primitives = list.children.filter(({ name }) => name === 'primitive');
  const joining = oneOf(draw, primitives);
  if (joining === undefined) return undefined;
  const groups = [...everyElement(list)].filter(({ name }) => name === 'group');
  const group = draw.chance(0.6) ? oneOf(draw, groups) : undefined;
  if (group !== undefined) {
    remove(list, joining);
    group.children.push(joining);
    return `${idOf(joining)} joins ${idOf(group)}`;
  }
  const other = oneOf(
    draw,
    primitives.filter((primitive) => primitive !== joining),
  );
  if (other === undefined) return undefined;
  remove(list, other);
  const id = `group-${idOf(joining)}`;
  list.children[list.children.indexOf(joining)] = el('group', { id }, [joining, other]);
  return `${id} of ${idOf(joining)} and ${idOf(other)}`;
};

/** A member leaves its group or clone and is a resource of its own. */
export const release: Change = (draw, cib) => {
  const list = section(cib, 'resources');
  const inner = resourcesOf(cib).filter(({ parent }) => parent !== list);
  const chosen = oneOf(draw, inner);
  if (chosen === undefined) return undefined;
  const { resource, parent } = chosen;
  const alone = parent.children.filter(({ name }) => name === 'primitive' || name === 'group').length === 1;
  if (alone && !list.children.includes(parent)) return undefined;
  if (alone) {
    list.children[list.children.indexOf(parent)] = resource;
    rename(section(cib, 'constraints'), idOf(parent), idOf(resource));
  } else {
    remove(parent, resource);
    list.children.push(resource);
  }
  return `${idOf(resource)} leaves ${idOf(parent)}`;
};

/** Constraints follow a resource to its new name. */
function rename(constraints: Element, from: string, to: string): void {
  for (const { name, attributes } of everyElement(constraints)) {
    const keys = name === 'resource_ref' ? ['id'] : ['rsc', 'with-rsc', 'first', 'then'];
    for (const key of keys) if (attributes[key] === from) attributes[key] = to;
  }
}
