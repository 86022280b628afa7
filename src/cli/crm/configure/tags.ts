/**
 * Parses and prints the `tag` statement of `crm configure`: `tag ID[:] OBJECT ...`.
 *
 * A tag is one name for several objects, which constraints and `crm resource` commands can use in place of a resource.
 * statements.ts registers these functions.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import type { Cursor } from './cursor.ts';
import { element, idOf } from './elements.ts';

export function readTag(cursor: Cursor): RawElement {
  cursor.requireArguments(2);
  const id = cursor.match(/^([\p{L}_][\p{L}\p{N}\p{M}_.-]*):?$/u, '<new id>:')?.[1];
  if (id === undefined) cursor.fail('Expected tag name');
  const references: RawElement[] = [];
  for (;;) {
    cursor.expect('<object>');
    if (cursor.isAtEnd) break;
    references.push(element('obj_ref', { id: cursor.take('resource') }));
  }
  return element('tag', { id }, references);
}

export const tagText = ({ attributes, children }: RawElement): string =>
  `${attributes['id']} ${children.map(idOf).join(' ')}`;
