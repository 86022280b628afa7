/**
 * Parses and prints the `xml <...>` statement of `crm configure`, which gives an object as raw CIB XML.
 *
 * `show` uses it for objects that no other statement can express. To validate the element, the parser wraps it in an
 * otherwise empty CIB.
 */

import { escapeLine, escapeXmlControls } from '../../../core/base/control-characters.ts';
import { maskedValue } from '../../../core/base/secret.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { validateCib } from '../../../core/cib/validate.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { describe } from '../../../messages/catalogue.ts';
import { StatementError } from './cursor.ts';
import { isSection, sectionOf } from './draft.ts';
import { containsElement } from './elements.ts';

/**
 * Parses the line into an element, which is an object or a whole section.
 * @param former - the configuration that is being replaced. An element that it already contains is accepted without
 * validation.
 */
export function readXmlStatement(line: string, former?: RawElement): RawElement {
  const text = line.replace(/^\s*xml\s+/i, '').trim();
  const name = /^<([\w-]+)/.exec(text)?.[1] ?? '';
  const isWhole = isSection(name);
  // `wanted` is the CIB section in which the element belongs, such as `resources` for a primitive.
  const wanted = isWhole ? name : sectionOf(name);
  // Every CIB must have these four sections, even if they are empty.
  const sections = [...new Set(['crm_config', 'nodes', 'resources', 'constraints', wanted])];
  const inside = sections.map((section) =>
    section === wanted && isWhole ? text : `<${section}>${section === wanted ? text : ''}</${section}>`,
  );
  const parsed = parseCib(`<cib><configuration>${inside.join('')}</configuration></cib>`);
  // An error points at this part of the line, which is the whole XML text.
  const word = { text, at: line.indexOf(text), length: text.length };
  if (!parsed.ok)
    throw new StatementError(`syntax in xml: ${String(parsed.problem.fields['fault'] ?? 'this is no element')}`, word);
  const configuration = parsed.value.positions.root.children[0];
  const section = configuration?.children.find((item) => item.name === wanted);
  const object = isWhole ? section : section?.children[0];
  if (!isWhole && section !== undefined && section.children.length > 1)
    throw new StatementError('syntax in xml: Expected one element', word);
  if (object === undefined) throw new StatementError('syntax in xml: Expected an element', word);
  // An element that was already there is accepted, so that an old error in it does not block an edit of something else.
  if (former !== undefined && containsElement(former, object)) return object;
  const fault = validateCib(parsed.value.cib).find(
    ({ code, severity }) => severity === 'error' && !referenceFindingCode.test(code),
  );
  if (fault !== undefined) throw new StatementError(`syntax in xml: ${describe(fault).what}`, word);
  return object;
}

/**
 * Matches the findings about references. They are ignored here, because the referenced objects are not in the wrapper
 * CIB.
 */
const referenceFindingCode = /reference|no-such/;

/** Prints an element as an `xml` statement with continuation lines. It masks the pairs whose names match `hides`. */
export function xmlText(element: RawElement, hides: readonly RegExp[] = []): string {
  const lines: string[] = [];
  const add = ({ name, attributes, children, text = '' }: RawElement, depth: number): void => {
    const isHidden = name === 'nvpair' && hides.some((pattern) => pattern.test(attributes['name'] ?? ''));
    const shown = isHidden && 'value' in attributes ? { ...attributes, value: maskedValue } : attributes;
    const given = Object.entries(shown).map(([key, value]) => ` ${key}="${escaped(value)}"`);
    const pad = '  '.repeat(depth);
    if (name === '#comment') {
      lines.push(`${pad}<!--${escapeLine(text)}-->`);
      return;
    }
    if (children.length === 0) {
      lines.push(`${pad}<${name}${given.join('')}/>`);
      return;
    }
    lines.push(`${pad}<${name}${given.join('')}>`);
    for (const child of children) add(child, depth + 1);
    lines.push(`${pad}</${name}>`);
  };
  add(element, 0);
  return `xml ${lines.join(' \\\n')}`;
}

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  '\n': '&#10;',
  '\t': '&#9;',
  '\r': '&#13;',
};
const escaped = (text: string): string =>
  escapeXmlControls(text.replace(/[&<>"\n\t\r]/g, (character) => entities[character]!));
