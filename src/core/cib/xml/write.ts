/**
 * Prints an XML element tree in the layout of Pacemaker's tools: one element per line, two spaces of indentation, and
 * attributes in their given order.
 *
 * The result can always be parsed again. For that, characters that XML cannot hold are replaced with U+FFFD; commands
 * that change a CIB refuse them beforehand (../characters.ts).
 */

import { escapeXmlControls } from '../../base/control-characters.ts';
import type { RawElement } from '../model.ts';
import { commentName } from './tree.ts';

export function writeXml(root: RawElement, prolog: readonly string[] = [], epilog: readonly string[] = []): string {
  const lines: string[] = [];
  for (const text of prolog) lines.push(comment(text));
  writeElement(root, '', lines);
  for (const text of epilog) lines.push(comment(text));
  return `${lines.join('\n')}\n`;
}

function writeElement(element: RawElement, indent: string, lines: string[]): void {
  if (element.name === commentName) {
    lines.push(`${indent}${comment(element.text ?? '')}`);
    return;
  }
  let tag = `${indent}<${element.name}`;
  const { attributes } = element;
  for (const name in attributes) tag += ` ${name}="${escaped(attributes[name] ?? '')}"`;
  if (element.text !== undefined) {
    lines.push(`${tag}>${escaped(element.text)}</${element.name}>`);
    return;
  }
  if (element.children.length === 0) {
    lines.push(`${tag}/>`);
    return;
  }
  lines.push(`${tag}>`);
  const deeper = `${indent}  `;
  for (const child of element.children) writeElement(child, deeper, lines);
  lines.push(`${indent}</${element.name}>`);
}

const needsEscaping = /[&<>"\u0000-\u001f\u007f-\uffff]/;

function escaped(value: string): string {
  if (!needsEscaping.test(value)) return value;
  return escapeXmlControls(
    replaceIllegalCharacters(value).replace(/[&<>"\t\n\r]/g, (character) => references[character] ?? character),
  );
}

const references: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  '\t': '&#9;',
  '\n': '&#10;',
  '\r': '&#13;',
};

/** Prints a comment. XML allows neither `--` inside it nor `-` at its end, so spaces are inserted. */
function comment(text: string): string {
  return `<!--${replaceIllegalCharacters(text).replace(/\r\n?/g, '\n').replace(/--/g, '- -').replace(/--/g, '- -').replace(/-$/, '- ')}-->`;
}

function replaceIllegalCharacters(text: string): string {
  return text.replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff\p{Surrogate}]/gu, '\ufffd');
}
