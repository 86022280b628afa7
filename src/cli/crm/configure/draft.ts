/**
 * The configuration that is being edited: the `<configuration>` element, changed object by object. Elements stay as they were
 * written, attributes in their order, so that `show` says them as the user did.
 */
import { completeElementIds } from '../../../core/cib/ids.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { element, idOf } from './elements.ts';
import { keepIds } from './keep-ids.ts';

/** In the order of the schema. */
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

/** Where an object of that name stands. */
export const sectionOf = (name: string): Section => sectionsByName[name] ?? 'constraints';

const resourceNames = new Set(['template', 'primitive', 'group', 'clone', 'master', 'bundle']);
export const isResource = ({ name }: RawElement): boolean => resourceNames.has(name);

export class Draft {
  #root: RawElement;
  readonly #former: Draft | undefined;

  /** @param former - what the configuration was: what comes again gets its ids and hidden passwords from there. */
  constructor(configuration: RawElement, former?: RawElement) {
    this.#root = configuration;
    this.#former = former === undefined ? undefined : new Draft(former);
  }

  asBefore(made: RawElement): RawElement {
    const known = [...(this.#former?.settings() ?? []), ...(this.#former?.objects() ?? [])];
    const former = known.find((each) => each.name === made.name && idOf(each) === idOf(made));
    return former === undefined ? made : keepIds(former, made);
  }

  get root(): RawElement {
    return this.#root;
  }

  /** As if nothing had been changed since. */
  restore(configuration: RawElement): void {
    this.#root = configuration;
  }

  in(section: Section): readonly RawElement[] {
    return this.#root.children.find(({ name }) => name === section)?.children ?? [];
  }

  change(section: Section, children: readonly RawElement[]): void {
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
    this.#root = completeElementIds(this.#root);
  }

  /** Objects that a statement makes, wherever they stand. */
  objects(): readonly RawElement[] {
    const found: RawElement[] = [];
    const add = (list: readonly RawElement[]): void => {
      for (const each of list) {
        if (each.name === '#comment') continue;
        found.push(each);
        add(each.children.filter(isResource));
      }
    };
    for (const section of ['nodes', 'resources', 'constraints', 'tags', 'acls', 'alerts'] as const)
      add(this.in(section));
    return found;
  }

  /** Sets of options of the whole cluster. */
  settings(): readonly RawElement[] {
    return [...this.in('crm_config'), ...this.in('rsc_defaults'), ...this.in('op_defaults')];
  }

  find(id: string): RawElement | undefined {
    const objects = this.objects();
    const named = objects.find((each) => idOf(each) === id);
    return named ?? objects.find((each) => each.name === 'node' && each.attributes['uname'] === id);
  }

  /** The group, clone or bundle that a resource is in. */
  around(id: string): RawElement | undefined {
    return this.objects().find((each) => each.children.some((child) => isResource(child) && idOf(child) === id));
  }

  add(object: RawElement): void {
    const section = sectionOf(object.name);
    this.change(section, [...this.in(section), object]);
  }

  /** Objects that stand in no other one. */
  tops(): readonly RawElement[] {
    const named = ['nodes', 'resources', 'constraints', 'tags', 'acls', 'alerts'] as const;
    return named.flatMap((section) => this.in(section));
  }

  /** In the place of what has its id, or as something new. */
  put(object: RawElement): void {
    const section = sectionOf(object.name);
    const at = this.in(section).findIndex((each) => idOf(each) === idOf(object));
    this.change(section, at < 0 ? [...this.in(section), object] : this.in(section).with(at, object));
  }

  /** Each object may become another one, or go. */
  map(section: Section, change: (object: RawElement) => RawElement | undefined): void {
    const visit = (list: readonly RawElement[]): RawElement[] =>
      list.flatMap((each) => {
        const changed = change(each);
        if (changed === undefined) return [];
        return section === 'resources' && isResource(changed)
          ? { ...changed, children: visit(changed.children) }
          : changed;
      });
    this.change(section, visit(this.in(section)));
  }

  replace(id: string, replacement: RawElement): void {
    for (const section of sections.slice(1))
      if (this.objects().some((each) => idOf(each) === id))
        this.map(section, (each) => (idOf(each) === id && each.name !== 'resource_ref' ? replacement : each));
  }

  /** Out of wherever it stands. A group without members, and a clone without its child, go with it. */
  detach(id: string): RawElement | undefined {
    const found = this.find(id);
    if (found === undefined) return undefined;
    const visit = (list: readonly RawElement[]): RawElement[] =>
      list.flatMap((each) => {
        if (isResource(each) && idOf(each) === id) return [];
        if (!/^(group|clone|master|bundle)$/.test(each.name)) return each;
        const children = visit(each.children);
        const isEmpty = each.children.some(isResource) && !children.some(isResource);
        return isEmpty ? [] : { ...each, children };
      });
    this.change('resources', visit(this.in('resources')));
    return found;
  }
}
