/**
 * Parses and prints the `alert` statement of `crm configure`.
 *
 * An alert names a program that the cluster runs on events, the kinds of events (`select`) and the recipients (`to`),
 * for example `alert mail /usr/local/bin/notify.sh select fencing to ops@example.org`. statements.ts registers these
 * functions.
 */
import { maskRecipient } from '../../../core/base/secret.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { descriptionText, lineBreak, type PrintOptions, readSet, setsText, setText } from './attribute-sets.ts';
import type { Cursor } from './cursor.ts';
import { element } from './elements.ts';
import { readId } from './resources.ts';
import { quoted } from './tokenize.ts';

/** The keyword that `show` prints for each kind of attribute set. */
const setNames = { instance_attributes: 'attributes', meta_attributes: 'meta' } as const;

export function readAlert(cursor: Cursor): RawElement {
  cursor.requireArguments(2);
  const id = readId(cursor);
  const path = cursor.take('path', '<path>');
  const description = cursor.match(/^description=([\s\S]*)$/, 'description=')?.[1];
  const children = readAlertSets(cursor);
  if (cursor.takeKeyword('select') !== undefined) children.push(readSelect(cursor));
  while (cursor.takeKeyword('to') !== undefined) {
    const isBlock = cursor.takeKeyword('{') !== undefined;
    const value = cursor.take('recipient', '<recipient>');
    // A recipient can have a description only inside braces. `show` prints no braces, so it prints such an alert as
    // XML.
    const description = isBlock ? cursor.match(/^description=([\s\S]*)$/)?.[1] : undefined;
    children.push(element('recipient', { value, description }, readAlertSets(cursor)));
    if (isBlock && cursor.takeKeyword('}') === undefined) cursor.fail('Expected }');
  }
  if (!cursor.isAtEnd) cursor.fail('Expected to');
  return element('alert', { id, path, description }, children);
}

function readAlertSets(cursor: Cursor): RawElement[] {
  const sets: RawElement[] = [];
  const next = () => cursor.takeKeyword('attributes', 'meta');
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
  const next = () => cursor.takeKeyword('nodes', 'fencing', 'resources', 'attributes');
  for (let kind = next(); kind !== undefined; kind = next()) {
    const names: RawElement[] = [];
    if (kind === 'attributes' && cursor.takeKeyword('{') !== undefined) {
      while (!cursor.isAtEnd && cursor.nextWord !== '}')
        names.push(element('attribute', { name: cursor.take('attribute', '<node attribute>') }));
      if (cursor.takeKeyword('}') === undefined) cursor.fail('Expected }');
    }
    kinds.push(element(`select_${kind}`, {}, names));
  }
  if (kinds.length === 0) cursor.fail('Expected to');
  return element('select', {}, kinds);
}

export function alertText({ attributes, children }: RawElement, printOptions: PrintOptions): string {
  const parts = children.map((child) => {
    if (child.name === 'select') return `${lineBreak}select ${child.children.map(selectText).join(' ')}`;
    if (child.name !== 'recipient') return setsText([child], printOptions, setNames);
    const inside = child.children.map(
      (set) => ` ${setNames[set.name as 'meta_attributes']} ${setText(set, printOptions)}`,
    );
    const { value = '' } = child.attributes;
    return `${lineBreak}to ${quoted(printOptions.reveal ? value : maskRecipient(value))}${inside.join('')}`;
  });
  return `${attributes['id']} ${quoted(attributes['path'] ?? '')}${descriptionText(attributes)}${parts.join('')}`;
}

function selectText({ name, children }: RawElement): string {
  const kind = name.slice('select_'.length);
  return children.length === 0 ? kind : `${kind} { ${children.map(({ attributes }) => attributes['name']).join(' ')} }`;
}
