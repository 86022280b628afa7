/**
 * Parses a CIB from XML text into the typed model (model.ts), and prints it again. The folder `xml` has the
 * implementation.
 *
 * Parsing and printing loses nothing: all elements, attributes and comments survive in their order, including those
 * that the model does not know. Printing is stable, so a text that was printed here is printed identically after it is
 * parsed again.
 */
import { assert } from '../base/assert.ts';
import { failure, type Result, success } from '../base/result.ts';
import type { Cib, RawElement } from './model.ts';
import { cibCodec } from './xml/document.ts';
import { readXml } from './xml/read.ts';
import { newElement, type XmlElement } from './xml/tree.ts';
import { writeXml } from './xml/write.ts';

/** The source text and its element tree, from which validate.ts computes line numbers. */
export interface CibPositions {
  readonly text: string;
  /** The `<cib>` element as it was read. Each element has its offset in the text. */
  readonly root: XmlElement;
}

/**
 * Parses `<cib>`, with or without `<status>`, or a bare `<configuration>`. It does not validate the content;
 * validate.ts does.
 * @returns on failure, `cib-xml-malformed` (line, column, fault), `cib-xml-too-large`, or `cib-not-a-cib` for another
 * root element.
 */
export function parseCib(text: string): Result<{ readonly cib: Cib; readonly positions: CibPositions }> {
  const document = readXml(text);
  if (!document.ok) return document;
  const { prolog, epilog } = document.value;
  const root = asCib(document.value.root);
  if (root === undefined) return failure('cib-not-a-cib', { found: document.value.root.name });
  const cib = withComments(cibFromTree(root), prolog, epilog);
  return success({ cib, positions: { text, root } });
}

/**
 * Prints a CIB with two spaces of indentation and a final line end. There is no XML declaration, because the defaults
 * apply.
 */
export function printCib(cib: Cib): string {
  return writeXml(cibCodec.encode(cib), cib.prolog, cib.epilog);
}

/** Returns the element tree that `printCib` would print. */
export function cibToTree(cib: Cib): RawElement {
  return cibCodec.encode(cib);
}

/** Converts an element tree back to the model. The comments around the root element are taken from `like`. */
export function cibFromTree(root: RawElement, like?: Cib): Cib {
  const cib = cibCodec.decode(root);
  assert(cib !== undefined, 'the codec of <cib> has no required fields, so it cannot fail');
  return withComments(cib, like?.prolog ?? [], like?.epilog ?? []);
}

function withComments(cib: Cib, prolog: readonly string[], epilog: readonly string[]): Cib {
  if (prolog.length === 0 && epilog.length === 0) return cib;
  return {
    ...cib,
    ...(prolog.length === 0 ? {} : { prolog }),
    ...(epilog.length === 0 ? {} : { epilog }),
  };
}

function asCib(root: XmlElement): XmlElement | undefined {
  if (root.name === 'cib') return root;
  if (root.name !== 'configuration') return undefined;
  return { ...newElement('cib'), children: [root], offset: root.offset };
}
