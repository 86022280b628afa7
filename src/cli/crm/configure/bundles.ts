/**
 * Parses and prints the `bundle` statement of `crm configure`.
 *
 * A bundle is Pacemaker's resource for a container, with its network, storage and an optional primitive inside.
 * Pairbeat keeps bundles in the configuration, so that an imported CIB loses nothing, but does not run them.
 * statements.ts registers these functions.
 */
import type { Attributes, RawElement } from '../../../core/cib/model.ts';
import { descriptionText, lineBreak, type PrintOptions, readPairs, readSet, setsText } from './attribute-sets.ts';
import type { Cursor } from './cursor.ts';
import { element, idOf, isId } from './elements.ts';
import { type Container, readId } from './resources.ts';
import { quoted } from './tokenize.ts';

const containers = ['docker', 'podman', 'rkt'];
/** The keyword, and element name, of the entries inside each part. */
const mappings: Readonly<Record<string, string>> = { network: 'port-mapping', storage: 'storage-mapping' };

export function readBundle(cursor: Cursor): Container {
  cursor.requireArguments(2);
  const id = readId(cursor);
  const container = cursor.takeKeyword(...containers);
  if (container === undefined) cursor.fail('Expected docker, podman or rkt');
  const attributesOf = () =>
    Object.fromEntries(
      readPairs(cursor, '<attribute>=').map(({ attributes }) => [attributes['name'] ?? '', attributes['value'] ?? '']),
    );
  const children: RawElement[] = [element(container!, attributesOf())];
  const members: string[] = [];
  const nextPart = () => cursor.takeKeyword('network', 'storage', 'primitive', 'meta');
  for (let part = nextPart(); part !== undefined; part = nextPart()) {
    if (part === 'meta') children.push(readSet(cursor, 'meta_attributes', '<meta attribute>='));
    else if (part === 'primitive') {
      const reference = cursor.take('primitive reference', '<primitive>');
      if (!cursor.isAtEnd && !/^meta$/i.test(cursor.nextWord))
        cursor.failAtPrevious(`Expected primitive reference, got ${reference}=, ${cursor.nextWord}=`, '<primitive>');
      if (!isId(reference)) cursor.failAtPrevious('Expected primitive reference', '<primitive>');
      members.push(reference);
    } else {
      const mapping = mappings[part]!;
      const attributes = attributesOf();
      const mapped: RawElement[] = [];
      while (cursor.takeKeyword(mapping) !== undefined) mapped.push(element(mapping, attributesOf()));
      children.push(element(part, attributes, mapped));
    }
  }
  cursor.end();
  return { element: element('bundle', { id }, children), members };
}

export function bundleText({ attributes, children }: RawElement, printOptions: PrintOptions): string {
  const parts = children.map((child) => {
    if (child.name === 'primitive') return `${lineBreak}primitive ${idOf(child)}`;
    if (containers.includes(child.name)) return `${lineBreak}${child.name} ${pairs(child.attributes)}`;
    const mapping = mappings[child.name];
    if (mapping === undefined) return setsText([child], printOptions);
    const mapped = child.children.map((item) => ` ${mapping} ${pairs(item.attributes)}`);
    return `${lineBreak}${`${child.name} ${pairs(child.attributes)}`.trim()}${mapped.join('')}`;
  });
  return `${attributes['id']}${descriptionText(attributes)}${parts.join('')}`;
}

const pairs = (attributes: Attributes): string =>
  Object.entries(attributes)
    .map(([name, value]) => `${name}=${quoted(value)}`)
    .join(' ');
