/**
 * Tests whether the statement that `crm configure show` would print for an object describes it completely.
 *
 * The statement is parsed again and compared with the object. A CIB from another tool can contain things that no
 * statement can express. show.ts prints such objects as XML, so that `show` followed by `load replace` loses nothing.
 */

import { hasControls } from '../../../core/base/control-characters.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { Cursor, StatementError } from './cursor.ts';
import { defaultAttributes } from './default-attributes.ts';
import { isResource } from './draft.ts';
import type { Statement } from './statements.ts';
import { logicalLines, splitWords } from './tokenize.ts';

/** @param text - the statement after its keyword, with passwords unmasked. */
export function survivesRoundTrip(statement: Statement, object: RawElement, text: string): boolean {
  // Only XML can escape them.
  if (hasControls(text)) return false;
  const [line, ...more] = logicalLines(`${statement.keyword} ${text}`);
  const words = line === undefined || more.length > 0 ? undefined : splitWords(line.text);
  if (words === undefined) return false;
  try {
    const created = statement.read(new Cursor(statement.keyword, words));
    if (!('element' in created)) return comparableObject(created) === comparableObject(object);
    const members = object.children.filter(isResource).map(({ attributes }) => attributes['id']);
    const others = object.children.filter((child) => !isResource(child));
    return (
      created.members.join() === members.join() &&
      comparableObject(created.element) === comparableObject({ ...object, children: others })
    );
  } catch (error) {
    if (error instanceof StatementError) return false;
    throw error;
  }
}

/**
 * The inner elements whose `id` is compared, because it is a reference or appears in the statement. Other inner IDs are
 * generated.
 */
const named = /^(resource_ref|obj_ref|role|port-mapping|storage-mapping)$/;

function comparableObject(object: RawElement): string {
  const { id, ...attributes } = object.attributes;
  return JSON.stringify([
    object.name,
    id,
    attributesOf(object.name, attributes),
    object.children.flatMap(comparableChild),
  ]);
}

function comparableChild(child: RawElement): unknown[] {
  const { id, ...attributes } = child.attributes;
  const children = child.children.flatMap(comparableChild);
  // An empty `<operations>` element has no effect.
  if (child.name === 'operations' && children.length === 0 && Object.keys(attributes).length === 0) return [];
  return [[child.name, named.test(child.name) ? id : '', attributesOf(child.name, attributes), children]];
}

const attributesOf = (name: string, attributes: RawElement['attributes']): unknown =>
  Object.entries({ ...defaultAttributes(name), ...attributes }).sort(([left], [right]) => (left < right ? -1 : 1));
