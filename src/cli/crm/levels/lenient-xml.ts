/**
 * A forgiving XML reader for the metadata of resource agents, used by `crm ra info`. Unlike the CIB parser, it keeps
 * the text inside elements, and it tolerates the malformed XML that agents often print: it skips a stray closing tag,
 * and closes elements that were left open.
 */
import type { RawElement } from '../../../core/cib/model.ts';

const entities: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

const decoded = (text: string): string =>
  text.replace(/&(?:#(\d+)|#x([\da-f]+)|(\w+));/gi, (whole, decimal, hex, name: string) => {
    if (name !== undefined) return entities[name] ?? whole;
    const code = decimal === undefined ? Number.parseInt(hex, 16) : Number(decimal);
    return code > 0 && code < 0x110000 ? String.fromCodePoint(code) : '';
  });

interface OpenElement {
  readonly name: string;
  readonly attributes: Record<string, string>;
  readonly children: RawElement[];
  text: string;
}

/** Returns the first element of the document, or `undefined` if there is none. */
export function readElement(text: string): RawElement | undefined {
  const root: OpenElement = { name: '', attributes: {}, children: [], text: '' };
  const open: OpenElement[] = [root];
  const tags = /<!--[\s\S]*?-->|<!\[CDATA\[([\s\S]*?)\]\]>|<[?!][^>]*>|<(\/?)([\w:-]+)([^>]*?)(\/?)>|([^<]+)/g;
  const close = (): void => {
    const { name, attributes, children, text: inside } = open.pop()!;
    open.at(-1)!.children.push({ name, attributes, children, text: inside });
  };
  for (const [, raw, slash, name, inside = '', empty, characterData] of text.matchAll(tags)) {
    const top = open.at(-1)!;
    if (raw !== undefined) top.text += raw;
    else if (characterData !== undefined) top.text += decoded(characterData);
    else if (name === undefined) continue;
    else if (slash === '/') {
      const at = open.findLastIndex((element) => element.name === name);
      while (at > 0 && open.length > at) close();
    } else {
      const pairs = [...inside.matchAll(/([\w:-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g)];
      const attributes = Object.fromEntries(pairs.map((pair) => [pair[1]!, decoded(pair[2] ?? pair[3] ?? '')]));
      open.push({ name, attributes, children: [], text: '' });
      if (empty === '/') close();
    }
  }
  while (open.length > 1) close();
  return root.children[0];
}
