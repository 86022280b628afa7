/** `alert`: whom to tell what, and by which program. */
import type { RawElement } from '../../../core/cib/model.ts';
import type { Cursor } from './cursor.ts';
import { element } from './elements.ts';
import { readId } from './resources.ts';
import { descriptionText, next, readSet, type Style, setsText, setText } from './sets.ts';
import { quoted } from './words.ts';

const setNames = { instance_attributes: 'attributes', meta_attributes: 'meta' } as const;

export function readAlert(cursor: Cursor): RawElement {
  cursor.needs(2);
  const id = readId(cursor);
  const path = cursor.take('path', '<path>');
  const description = cursor.match(/^description=([\s\S]*)$/, 'description=')?.[1];
  const children = readAlertSets(cursor);
  if (cursor.takes('select') !== undefined) children.push(readSelect(cursor));
  while (cursor.takes('to') !== undefined) {
    const isBlock = cursor.takes('{') !== undefined;
    const value = cursor.take('recipient', '<recipient>');
    // Without a block it would be another recipient; "show" says it as XML.
    const description = isBlock ? cursor.match(/^description=([\s\S]*)$/)?.[1] : undefined;
    children.push(element('recipient', { value, description }, readAlertSets(cursor)));
    if (isBlock && cursor.takes('}') === undefined) cursor.fail('Expected }');
  }
  if (!cursor.isAtEnd) cursor.fail('Expected to');
  return element('alert', { id, path, description }, children);
}

function readAlertSets(cursor: Cursor): RawElement[] {
  const sets: RawElement[] = [];
  const next = () => cursor.takes('attributes', 'meta');
  for (let part = next(); part !== undefined; part = next())
    sets.push(
      part === 'meta'
        ? readSet(cursor, 'meta_attributes', 'timeout=')
        : readSet(cursor, 'instance_attributes', '<parameter>='),
    );
  return sets;
}

function readSelect(cursor: Cursor): RawElement {
  const kinds: RawElement[] = [];
  const next = () => cursor.takes('nodes', 'fencing', 'resources', 'attributes');
  for (let kind = next(); kind !== undefined; kind = next()) {
    const names: RawElement[] = [];
    if (kind === 'attributes' && cursor.takes('{') !== undefined) {
      while (!cursor.isAtEnd && cursor.ahead !== '}')
        names.push(element('attribute', { name: cursor.take('attribute', '<node attribute>') }));
      if (cursor.takes('}') === undefined) cursor.fail('Expected }');
    }
    kinds.push(element(`select_${kind}`, {}, names));
  }
  if (kinds.length === 0) cursor.fail('Expected to');
  return element('select', {}, kinds);
}

export function alertText({ attributes, children }: RawElement, style: Style): string {
  const parts = children.map((child) => {
    if (child.name === 'select') return `${next}select ${child.children.map(selectText).join(' ')}`;
    if (child.name !== 'recipient') return setsText([child], style, setNames);
    const inside = child.children.map((set) => ` ${setNames[set.name as 'meta_attributes']} ${setText(set, style)}`);
    return `${next}to ${quoted(child.attributes['value'] ?? '')}${inside.join('')}`;
  });
  return `${attributes['id']} ${quoted(attributes['path'] ?? '')}${descriptionText(attributes)}${parts.join('')}`;
}

function selectText({ name, children }: RawElement): string {
  const kind = name.slice('select_'.length);
  return children.length === 0 ? kind : `${kind} { ${children.map(({ attributes }) => attributes['name']).join(' ')} }`;
}
