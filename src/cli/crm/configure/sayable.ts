/**
 * Whether a statement says all that an object is: it is read back and compared. Configurations from elsewhere hold what no statement
 * knows; that is shown as XML, so that nothing is lost on the way through `show` and `load replace`.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import { Cursor, Misread } from './cursor.ts';
import { isResource } from './draft.ts';
import { standardAttributes } from './standard-attributes.ts';
import type { Statement } from './statements.ts';
import { joinedLines, wordsOf } from './words.ts';

/** @param text - of the statement, with passwords. */
export function isSaidBy(statement: Statement, object: RawElement, text: string): boolean {
  const [line, ...more] = joinedLines(`${statement.keyword} ${text}`);
  const words = line === undefined || more.length > 0 ? undefined : wordsOf(line.text);
  if (words === undefined) return false;
  try {
    const made = statement.read(new Cursor(statement.keyword, words));
    if (!('element' in made)) return essence(made) === essence(object);
    const members = object.children.filter(isResource).map(({ attributes }) => attributes['id']);
    const others = object.children.filter((child) => !isResource(child));
    return made.members.join() === members.join() && essence(made.element) === essence({ ...object, children: others });
  } catch (error) {
    if (error instanceof Misread) return false;
    throw error;
  }
}

/** Ids that are names, and not only handles. */
const named = /^(resource_ref|obj_ref|role|port-mapping|storage-mapping)$/;

function essence(object: RawElement): string {
  const { id, ...attributes } = object.attributes;
  return JSON.stringify([object.name, id, attributesOf(object.name, attributes), object.children.flatMap(essenceOf)]);
}

function essenceOf(child: RawElement): unknown[] {
  const { id, ...attributes } = child.attributes;
  const children = child.children.flatMap(essenceOf);
  // An empty one says nothing.
  if (child.name === 'operations' && children.length === 0 && Object.keys(attributes).length === 0) return [];
  return [[child.name, named.test(child.name) ? id : '', attributesOf(child.name, attributes), children]];
}

const attributesOf = (name: string, attributes: RawElement['attributes']): unknown =>
  Object.entries({ ...standardAttributes(name), ...attributes }).sort(([one], [other]) => (one < other ? -1 : 1));
