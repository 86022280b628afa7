/**
 * The draft of `crm configure`: the `<configuration>` element with the changes that are not yet committed.
 *
 * The statements and editing commands change it through the methods of `Draft`. The elements that it returns are
 * immutable, so an earlier `root` serves as a snapshot. Building `root`, `childrenOf` or `objects` takes time in
 * proportion to the configuration, so code that runs for every statement uses the other methods, which work on the
 * indexed tree of element-tree.ts. Elements keep their attributes in the order in
 * which they were written, so that `show` prints them as the user typed them. An "object" is anything that one
 * statement defines: a node, resource, constraint, tag, ACL entry or alert.
 */
import { completeElementIds } from '../../../core/cib/ids.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { childNodesOf, compareNodes, ElementTree, elementOf, findChild, type TreeNode } from './element-tree.ts';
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

/** Returns the IDs of the resources inside a group, clone or bundle, at any depth. */
export const idsInside = ({ children }: RawElement): string[] =>
  children.filter(isResource).flatMap((child) => [idOf(child), ...idsInside(child)]);

const objectSections = ['nodes', 'resources', 'constraints', 'tags', 'acls', 'alerts'] as const;
const settingsSections = ['crm_config', 'rsc_defaults', 'op_defaults'] as const;

export class Draft {
  /** The configuration with which the tree began. */
  #initial: RawElement;
  #builtTree: ElementTree | undefined;
  /** A change clears this cache, and the next read of `root` fills it. */
  #root: RawElement | undefined;
  #rootAtBegin: RawElement | undefined;
  readonly #previous: Draft | undefined;

  /**
   * @param previous - the configuration that this draft replaces. An object that is defined again takes its inner IDs
   * and masked passwords from there.
   */
  constructor(configuration: RawElement, previous?: RawElement) {
    this.#initial = configuration;
    this.#root = configuration;
    this.#previous = previous === undefined ? undefined : new Draft(previous);
  }

  get #tree(): ElementTree {
    this.#builtTree ??= new ElementTree(completeElementIds(this.#initial));
    return this.#builtTree;
  }

  /** Returns the tree for a change. */
  #changing(): ElementTree {
    this.#root = undefined;
    return this.#tree;
  }

  /** Gives a new object the inner IDs and passwords of the object with the same ID in the previous configuration. */
  withPreviousIds(created: RawElement): RawElement {
    if (this.#previous === undefined) return created;
    const previous = this.#previous
      .#nodesWithId(idOf(created))
      .find((node) => node.element.name === created.name && (isObject(node) || isSettings(node)));
    return previous === undefined ? created : keepIds(elementOf(previous), created);
  }

  get root(): RawElement {
    this.#root ??= elementOf(this.#tree.root);
    return this.#root;
  }

  /** Returns whether the draft is unchanged since `root` had this value. */
  isStill(root: RawElement): boolean {
    return this.#root === root;
  }

  /** Replaces the whole draft, usually with an earlier value of `root`. `undo` does not revert that. */
  restore(configuration: RawElement): void {
    if (this.isStill(configuration)) return;
    this.#initial = configuration;
    this.#builtTree = undefined;
    this.#root = configuration;
    this.begin();
  }

  /** Marks the state to which `undo` returns, and with which `changes` compares. */
  begin(): void {
    this.#builtTree?.begin();
    this.#rootAtBegin = this.#root;
  }

  undo(): void {
    this.#builtTree?.undo();
    this.#root = this.#rootAtBegin;
  }

  /** Returns the elements that were removed and added since `begin`, each as the children of one element. */
  changes(): { readonly before: RawElement; readonly after: RawElement } {
    const { removed, added } = this.#tree;
    return { before: element('part', {}, removed.map(elementOf)), after: element('part', {}, added.map(elementOf)) };
  }

  /** Replaces each element that was added since `begin` with the result of `change`. */
  changeAdded(change: (added: RawElement) => RawElement): void {
    for (const node of this.#tree.added)
      if (this.#tree.contains(node)) this.#changing().replace(node, [change(elementOf(node))]);
  }

  childrenOf(section: Section): readonly RawElement[] {
    const node = this.#sectionNode(section);
    return node === undefined ? [] : elementOf(node).children;
  }

  /** Statements leave inner elements without IDs. This method and the other changing ones generate them. */
  setChildren(section: Section, children: readonly RawElement[]): void {
    this.#changing().setChildren(this.#createdSection(section), children);
    this.#removeIfEmpty(section);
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
    for (const section of objectSections) add(this.childrenOf(section));
    return found;
  }

  /** Returns the sets of cluster properties, resource defaults and operation defaults. */
  settings(): readonly RawElement[] {
    return settingsSections.flatMap((section) => this.childrenOf(section));
  }

  /** Finds an object by its ID, or else a node by its name. */
  find(id: string): RawElement | undefined {
    const node = this.#objectNode(id) ?? this.#tree.byNodeName.get(id).sort(compareNodes).find(isObject);
    return node && elementOf(node);
  }

  /** Returns whether an object has this ID. */
  has(id: string): boolean {
    return this.#objectNode(id) !== undefined;
  }

  /** Finds a direct child of a section by its ID. */
  findIn(section: Section, id: string): RawElement | undefined {
    const node = this.#nodeIn(section, id);
    return node && elementOf(node);
  }

  /** Returns the section that has a set of cluster properties or of defaults with this ID. */
  sectionOfSettings(id: string): Section | undefined {
    return settingsSections.find((section) => this.#nodeIn(section, id) !== undefined);
  }

  /** Returns the group, clone or bundle that directly contains a resource. */
  parentOf(id: string): RawElement | undefined {
    const [parent] = this.#containersOf(id);
    return parent && elementOf(parent);
  }

  /** Returns the IDs of the groups, clones and bundles around a resource, the innermost first. */
  containerIdsOf(id: string): readonly string[] {
    return this.#containersOf(id).map((node) => idOf(node.element));
  }

  /** Returns the objects of a section that have this ID or refer to it. */
  mentioning(section: Section, id: string): readonly RawElement[] {
    return this.#mentioning(section, id).map(elementOf);
  }

  /** Replaces each object of `mentioning` with the results of `change`. */
  changeMentioning(section: Section, id: string, change: (object: RawElement) => readonly RawElement[]): void {
    for (const node of this.#mentioning(section, id))
      if (this.#tree.contains(node)) this.#changing().replace(node, change(elementOf(node)));
    this.#removeIfEmpty(section);
  }

  add(object: RawElement, section = sectionOf(object.name)): void {
    this.#changing().insert(this.#createdSection(section), [object]);
  }

  /** Returns the objects that are not inside another object. */
  topLevelObjects(): readonly RawElement[] {
    return objectSections.flatMap((section) => this.childrenOf(section)).filter(({ name }) => name !== '#comment');
  }

  /** Replaces the top-level object that has the same ID, or adds the object if there is none. */
  put(object: RawElement, section = sectionOf(object.name)): void {
    const node = this.#nodeIn(section, idOf(object));
    if (node === undefined) this.add(object, section);
    else this.#changing().replace(node, [object]);
  }

  /** Replaces the object with this ID, also inside a group or clone. It does nothing if there is no such object. */
  replace(id: string, replacement: RawElement): void {
    for (const node of this.#nodesWithId(id))
      if (isObject(node) && node.element.name === replacement.name) this.#changing().replace(node, [replacement]);
  }

  /** Removes a direct child of a section. It does nothing if there is no such child. */
  remove(section: Section, id: string): void {
    const node = this.#nodeIn(section, id);
    if (node !== undefined) this.#changing().remove(node);
    this.#removeIfEmpty(section);
  }

  /**
   * Removes a resource from wherever it is, and returns it. A group, clone or bundle that becomes empty is removed too.
   */
  detach(id: string): RawElement | undefined {
    const node = this.#resourceNode(id);
    if (node === undefined) return undefined;
    const containers = this.#containersOf(id);
    this.#changing().remove(node);
    for (const container of containers) if (!findChild(container, isResource)) this.#tree.remove(container);
    // An `xml` statement can define a resource a second time.
    this.detach(id);
    return elementOf(node);
  }

  /** A valid configuration has at most one such node. */
  #nodesWithId(id: string): TreeNode[] {
    return this.#tree.byId.get(id).sort(compareNodes);
  }

  #objectNode(id: string): TreeNode | undefined {
    return this.#nodesWithId(id).find(isObject);
  }

  #resourceNode(id: string): TreeNode | undefined {
    return this.#nodesWithId(id).find((node) => isResource(node.element) && isObject(node));
  }

  #nodeIn(section: Section, id: string): TreeNode | undefined {
    return this.#nodesWithId(id).find((node) => isChildOf(node, [section]));
  }

  #containersOf(id: string): readonly TreeNode[] {
    const containers: TreeNode[] = [];
    for (let node = this.#resourceNode(id)?.parent; node !== undefined && isObject(node); node = node.parent)
      containers.push(node);
    return containers;
  }

  #mentioning(section: Section, id: string): readonly TreeNode[] {
    const objects = new Set<TreeNode>();
    for (const mention of [...this.#tree.byId.get(id), ...this.#tree.byReference.get(id)]) {
      let object: TreeNode | undefined;
      let node: TreeNode | undefined = mention;
      for (; node !== undefined && !isChildOf(node, [section]); node = node.parent)
        if (isResource(node.element)) object ??= node;
      if (node !== undefined) objects.add(object ?? node);
    }
    return [...objects].sort(compareNodes);
  }

  #sectionNode(section: Section): TreeNode | undefined {
    return findChild(this.#tree.root, ({ name }) => name === section);
  }

  #createdSection(section: Section): TreeNode {
    const known = this.#sectionNode(section);
    if (known !== undefined) return known;
    const { root } = this.#tree;
    const next = childNodesOf(root).find((node) => rankOf(node.element.name) > rankOf(section));
    this.#changing().insert(root, [element(section, {})], next);
    return this.#sectionNode(section)!;
  }

  #removeIfEmpty(section: Section): void {
    const node = this.#sectionNode(section);
    const isOptional = rankOf(section) > 3;
    if (isOptional && node !== undefined && node.first === undefined) this.#changing().remove(node);
  }
}

const rankOf = (name: string): number => sections.indexOf(name as Section);

/** A section is a child of the root, which alone has no parent. */
const isChildOf = ({ parent }: TreeNode, names: readonly string[]): boolean =>
  parent?.parent !== undefined && parent.parent.parent === undefined && names.includes(parent.element.name);

const isSettings = (node: TreeNode): boolean => isChildOf(node, settingsSections);

const isObject = (node: TreeNode): boolean =>
  isChildOf(node, objectSections) || (isResource(node.element) && node.parent !== undefined && isObject(node.parent));
