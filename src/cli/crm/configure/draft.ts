/**
 * The draft of `crm configure`: the `<configuration>` element with the changes that are not yet committed.
 *
 * The statements and editing commands change it through the methods of `Draft`. The element tree is immutable, so each
 * change replaces the root, and an earlier root serves as a snapshot. Elements keep their attributes in the order in
 * which they were written, so that `show` prints them as the user typed them. An "object" is anything that one
 * statement defines: a node, resource, constraint, tag, ACL entry or alert.
 */
import { completeElementIds } from '../../../core/cib/ids.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { element, idOf } from './elements.ts';
import { keepIds } from './keep-ids.ts';

/** The sections of `<configuration>`, in the order in which new ones are inserted. The first four are mandatory. */
const sections = [
  'crm_config',
  'nodes',
  'resources',
  'constraints',
  'rsc_defaults',
  'op_defaults',
  'fencing-topology',
  'tags',
  'acls',
  'alerts',
] as const;
export type Section = (typeof sections)[number];

const sectionsByName: Readonly<Record<string, Section>> = {
  node: 'nodes',
  template: 'resources',
  primitive: 'resources',
  group: 'resources',
  clone: 'resources',
  master: 'resources',
  bundle: 'resources',
  tag: 'tags',
  acl_role: 'acls',
  acl_target: 'acls',
  acl_group: 'acls',
  alert: 'alerts',
};

export const isSection = (name: string): name is Section => sections.some((section) => section === name);

/** Returns the section that holds elements of this name. */
export const sectionOf = (name: string): Section => sectionsByName[name] ?? 'constraints';

const resourceNames = new Set(['template', 'primitive', 'group', 'clone', 'master', 'bundle']);
export const isResource = ({ name }: RawElement): boolean => resourceNames.has(name);

export class Draft {
  #root: RawElement;
  readonly #previous: Draft | undefined;

  /**
   * @param previous - the configuration that this draft replaces. An object that is defined again takes its inner IDs
   * and masked passwords from there.
   */
  constructor(configuration: RawElement, previous?: RawElement) {
    this.#root = configuration;
    this.#previous = previous === undefined ? undefined : new Draft(previous);
  }

  /** Gives a new object the inner IDs and passwords of the object with the same ID in the previous configuration. */
  withPreviousIds(created: RawElement): RawElement {
    const known = [...(this.#previous?.settings() ?? []), ...(this.#previous?.objects() ?? [])];
    const previous = known.find((item) => item.name === created.name && idOf(item) === idOf(created));
    return previous === undefined ? created : keepIds(previous, created);
  }

  get root(): RawElement {
    return this.#root;
  }

  /** Replaces the whole draft, usually with an earlier value of `root`. */
  restore(configuration: RawElement): void {
    this.#root = configuration;
  }

  childrenOf(section: Section): readonly RawElement[] {
    return this.#root.children.find(({ name }) => name === section)?.children ?? [];
  }

  setChildren(section: Section, children: readonly RawElement[]): void {
    // The section is created if it is missing, and an optional one is removed when it becomes empty.
    const changed = element(section, {}, children);
    const before = this.#root.children;
    const at = before.findIndex(({ name }) => name === section);
    const isOptional = sections.indexOf(section) > 3;
    const others = before.filter(({ name }) => name !== section);
    if (children.length === 0 && isOptional) this.#root = { ...this.#root, children: others };
    else if (at >= 0) this.#root = { ...this.#root, children: before.with(at, { ...before[at]!, children }) };
    else {
      const rank = (name: string): number => sections.indexOf(name as Section);
      const place = before.findIndex(({ name }) => rank(name) > rank(section));
      this.#root = { ...this.#root, children: before.toSpliced(place < 0 ? before.length : place, 0, changed) };
    }
    // Statements leave inner elements without IDs, which the CIB requires.
    this.#root = completeElementIds(this.#root);
  }

  /** Returns all objects, including the resources inside groups, clones and bundles. */
  objects(): readonly RawElement[] {
    const found: RawElement[] = [];
    const add = (list: readonly RawElement[]): void => {
      for (const item of list) {
        // XML comments are kept in the tree as elements with this name.
        if (item.name === '#comment') continue;
        found.push(item);
        add(item.children.filter(isResource));
      }
    };
    for (const section of ['nodes', 'resources', 'constraints', 'tags', 'acls', 'alerts'] as const)
      add(this.childrenOf(section));
    return found;
  }

  /** Returns the sets of cluster properties, resource defaults and operation defaults. */
  settings(): readonly RawElement[] {
    return [...this.childrenOf('crm_config'), ...this.childrenOf('rsc_defaults'), ...this.childrenOf('op_defaults')];
  }

  /** Finds an object by its ID, or else a node by its name. */
  find(id: string): RawElement | undefined {
    const objects = this.objects();
    const named = objects.find((item) => idOf(item) === id);
    return named ?? objects.find((item) => item.name === 'node' && item.attributes['uname'] === id);
  }

  /** Returns the group, clone or bundle that directly contains a resource. */
  parentOf(id: string): RawElement | undefined {
    return this.objects().find((item) => item.children.some((child) => isResource(child) && idOf(child) === id));
  }

  add(object: RawElement): void {
    const section = sectionOf(object.name);
    this.setChildren(section, [...this.childrenOf(section), object]);
  }

  /** Returns the objects that are not inside another object. */
  topLevelObjects(): readonly RawElement[] {
    const named = ['nodes', 'resources', 'constraints', 'tags', 'acls', 'alerts'] as const;
    return named.flatMap((section) => this.childrenOf(section));
  }

  /** Replaces the top-level object that has the same ID, or adds the object if there is none. */
  put(object: RawElement, section = sectionOf(object.name)): void {
    const at = this.childrenOf(section).findIndex((item) => idOf(item) === idOf(object));
    this.setChildren(
      section,
      at < 0 ? [...this.childrenOf(section), object] : this.childrenOf(section).with(at, object),
    );
  }

  /**
   * Replaces each object of a section, including nested resources, with the result of `change`. An undefined result
   * removes it.
   */
  map(section: Section, change: (object: RawElement) => RawElement | undefined): void {
    const visit = (list: readonly RawElement[]): RawElement[] =>
      list.flatMap((item) => {
        const changed = change(item);
        if (changed === undefined) return [];
        return section === 'resources' && isResource(changed)
          ? { ...changed, children: visit(changed.children) }
          : changed;
      });
    this.setChildren(section, visit(this.childrenOf(section)));
  }

  /** Replaces the object with this ID, also inside a group or clone. It does nothing if there is no such object. */
  replace(id: string, replacement: RawElement): void {
    // `crm_config` is skipped, because it holds no objects. A `resource_ref` has the ID of the resource that it refers
    // to, and is not that resource.
    for (const section of sections.slice(1))
      if (this.objects().some((item) => idOf(item) === id))
        this.map(section, (item) => (idOf(item) === id && item.name !== 'resource_ref' ? replacement : item));
  }

  /**
   * Removes a resource from wherever it is, and returns it. A group, clone or bundle that becomes empty is removed too.
   */
  detach(id: string): RawElement | undefined {
    const found = this.find(id);
    if (found === undefined) return undefined;
    const visit = (list: readonly RawElement[]): RawElement[] =>
      list.flatMap((item) => {
        if (isResource(item) && idOf(item) === id) return [];
        if (!/^(group|clone|master|bundle)$/.test(item.name)) return item;
        const children = visit(item.children);
        const isEmpty = item.children.some(isResource) && !children.some(isResource);
        return isEmpty ? [] : { ...item, children };
      });
    this.setChildren('resources', visit(this.childrenOf('resources')));
    return found;
  }
}
