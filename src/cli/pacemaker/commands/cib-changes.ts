/** What `cibadmin -C -M -R -D` do to a configuration, on its tree. */
import { countOn } from '../../../core/base/count-on.ts';
import { ensureChild, ensureSection, type MutableElement, walk } from './cib-tree.ts';

export type Refusal = 'exists' | 'missing' | 'old';

/** Where elements belong that nobody has named a section for. */
const homes: Readonly<Record<string, string>> = {
  primitive: 'resources',
  group: 'resources',
  clone: 'resources',
  master: 'resources',
  bundle: 'resources',
  template: 'resources',
  rsc_location: 'constraints',
  rsc_colocation: 'constraints',
  rsc_order: 'constraints',
  rsc_ticket: 'constraints',
  cluster_property_set: 'crm_config',
  node: 'nodes',
  tag: 'tags',
  alert: 'alerts',
  'fencing-level': 'fencing-topology',
  node_state: 'status',
};

const sectionNames = new Set([...Object.values(homes), 'rsc_defaults', 'op_defaults', 'acls', 'configuration']);

/** `<resources>...</resources>` for the section of that name is its content. */
function contentOf(wanted: MutableElement): readonly MutableElement[] {
  return sectionNames.has(wanted.name) ? wanted.children : [wanted];
}

function sectionFor(
  root: MutableElement,
  section: string | undefined,
  element: MutableElement,
  wanted: MutableElement,
): MutableElement | undefined {
  const name = section ?? (wanted === element ? homes[element.name] : wanted.name);
  return name === undefined ? undefined : ensureSection(root, name);
}

export function create(root: MutableElement, section: string | undefined, wanted: MutableElement): Refusal | undefined {
  for (const element of contentOf(wanted)) {
    const place = sectionFor(root, section, element, wanted);
    if (place === undefined) return 'missing';
    if (place.children.some((child) => isSame(child, element))) return 'exists';
    place.children.push(element);
  }
  return undefined;
}

export function modify(
  root: MutableElement,
  section: string | undefined,
  wanted: MutableElement,
  mayCreate: boolean,
): Refusal | undefined {
  if (wanted.name === 'cib') {
    merge(root, wanted);
    return undefined;
  }
  for (const element of contentOf(wanted)) {
    const known = find(section === undefined ? root : ensureSection(root, section), element);
    if (known !== undefined) merge(known, element);
    else if (!mayCreate) return 'missing';
    else if (create(root, section, element) !== undefined) return 'missing';
  }
  return undefined;
}

export function replace(
  root: MutableElement,
  section: string | undefined,
  wanted: MutableElement,
): Refusal | undefined {
  if (wanted.name === 'cib') {
    if (isOlder(wanted, root)) return 'old';
    Object.assign(root, { attributes: { ...root.attributes, ...wanted.attributes }, children: wanted.children });
    return undefined;
  }
  if (wanted.name === section || (section === undefined && sectionNames.has(wanted.name))) {
    const place = ensureSection(root, wanted.name);
    Object.assign(place, { attributes: wanted.attributes, children: wanted.children });
    return undefined;
  }
  const known = find(section === undefined ? root : ensureSection(root, section), wanted);
  if (known === undefined) return 'missing';
  Object.assign(known, { attributes: wanted.attributes, children: wanted.children });
  return undefined;
}

/** The first one whose name and attributes are these; that there is none is as good. */
export function remove(root: MutableElement, section: string | undefined, wanted: MutableElement): void {
  const place = section === undefined ? root : ensureSection(root, section);
  for (const element of contentOf(wanted))
    for (const { at, parent } of walk(place)) {
      const isAsked = Object.entries(element.attributes).every(([name, value]) => at.attributes[name] === value);
      if (parent === undefined || at.name !== element.name || !isAsked) continue;
      parent.children.splice(parent.children.indexOf(at), 1);
      break;
    }
}

function find(place: MutableElement, wanted: MutableElement): MutableElement | undefined {
  for (const { at } of walk(place)) if (isSame(at, wanted)) return at;
  return undefined;
}

const isSame = (one: MutableElement, other: MutableElement): boolean =>
  one.name === other.name && one.attributes['id'] === other.attributes['id'];

/** Attributes of `wanted` win; children of the same name and id are merged, others added. */
function merge(known: MutableElement, wanted: MutableElement): void {
  for (const [name, value] of Object.entries(wanted.attributes))
    known.attributes[name] = countOn(name, value, known.attributes[name]);
  for (const child of wanted.children) {
    const same = known.children.find((each) => isSame(each, child));
    if (same !== undefined) merge(same, child);
    else if (sectionNames.has(child.name)) merge(ensureChild(known, child.name), child);
    else known.children.push(child);
  }
}

/** An earlier configuration must not win by accident. */
function isOlder(one: MutableElement, other: MutableElement): boolean {
  for (const name of ['admin_epoch', 'epoch', 'num_updates']) {
    const difference = Number(one.attributes[name] ?? '0') - Number(other.attributes[name] ?? '0');
    if (difference !== 0) return difference < 0;
  }
  return false;
}
