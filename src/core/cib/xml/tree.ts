/**
 * The XML element tree that lies between the text of a CIB and its typed model.
 *
 * read.ts produces it, write.ts prints it, and the codecs convert it to and from the model. A parsed element has its
 * offset in the text; positions.ts computes the line and column only when an error needs them.
 */
import type { RawElement } from '../model.ts';

export interface XmlElement extends RawElement {
  readonly children: readonly XmlElement[];
  /** The index of the element's `<` in the text, or -1 if the element was not parsed from a text. */
  readonly offset: number;
}

/** A parsed document: its root element, and the comments before and after it. */
export interface XmlDocument {
  readonly root: XmlElement;
  readonly prolog: readonly string[];
  readonly epilog: readonly string[];
}

/** The `name` of a comment in the tree. It is not a valid element name. */
export const commentName = '#comment';

export const noChildren: readonly never[] = Object.freeze([]);

export function newElement(
  name: string,
  attributes: Readonly<Record<string, string>> = {},
  children: readonly RawElement[] = noChildren,
): RawElement {
  return { name, attributes, children };
}
