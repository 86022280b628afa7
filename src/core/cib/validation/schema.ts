/**
 * The schema of a CIB as data, and the types in which it is written.
 *
 * For each type of element, the table lists the allowed and required attributes, the combinations that exclude each
 * other, and the children. It describes Pacemaker's schema 3.9, the newest that Pacemaker 2.1 reads, with both the old
 * and the new role names. The entries are in the schema-*.ts files, and structure.ts validates a document against them.
 */
import type { RawElement } from '../model.ts';
import { constraintTypes } from './schema-constraints.ts';
import { resourceTypes } from './schema-resources.ts';
import { sectionTypes } from './schema-sections.ts';

/** The type of an attribute's value. `id` defines a name that is unique in the document, and `idref` refers to one. */
export type ValueType =
  | 'text'
  | 'id'
  | 'idref'
  | 'boolean'
  | 'integer'
  | 'natural'
  | 'positive'
  | 'score'
  | { readonly choices: readonly string[] }
  | { readonly pattern: RegExp; readonly expected: string };

/** How often a child may occur. `any` is zero or more times, and `some` at least once. */
export type Count = 'any' | 'some' | 'one' | 'optional';

/**
 * Alternatives of which exactly one must be used. Each is a list of attributes (`name`) or children (`<name>`) that
 * must all be present.
 */
export type Alternatives = readonly (readonly string[])[];

export interface ElementType {
  readonly attributes: Readonly<Record<string, ValueType>>;
  readonly required?: readonly string[];
  readonly exactlyOne?: readonly Alternatives[];
  /** Lists of attributes of which at most one may be present. */
  readonly atMostOne?: readonly (readonly string[])[];
  /** Maps an attribute to the attributes of which one must be present with it. */
  readonly onlyWith?: Readonly<Record<string, readonly string[]>>;
  /** If set, the element may be just an `id-ref`. The list has the attributes that are allowed along with it. */
  readonly byReference?: readonly string[];
  /** Maps the name of a child to its type in this context, and to how often it may occur. */
  readonly children?: Readonly<Record<string, readonly [type: string, count: Count]>>;
  /** The names of children of which at least one must be present. */
  readonly someOf?: readonly string[];
  /** A check that the fields above cannot express. */
  readonly customCheck?: (element: RawElement) => readonly CustomViolation[];
}

export interface CustomViolation {
  readonly code: 'cib-attribute-missing' | 'cib-attribute-misplaced' | 'cib-element-missing' | 'cib-element-misplaced';
  /** The attribute or child that is missing or misplaced. */
  readonly name: string;
  /** The condition that makes it so, such as `class ocf`. */
  readonly where: string;
}

export const schema: Readonly<Record<string, ElementType>> = { ...sectionTypes, ...resourceTypes, ...constraintTypes };
