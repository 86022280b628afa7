/**
 * Reads the XML metadata of resource agents and fence agents. Many agents print XML that is not well-formed, so this
 * reader knows only the tags of the OCF format, takes other markup as text, and needs no closing tags.
 */

type Attributes = Readonly<Record<string, string>>;

interface Described {
  attributes: Attributes;
  shortdesc: string;
  longdesc: string;
}

export interface DeclaredParameter extends Described {
  readonly name: string;
  readonly required: boolean;
  /** The attributes of `<content>`: `type` and `default`. */
  content: Attributes;
  /** The allowed values, if the parameter is a choice. */
  readonly values: string[];
}

export interface Metadata extends Described {
  /** How much of the `<resource-agent>` element the text has. */
  root: 'missing' | 'unclosed' | 'whole';
  readonly parameters: DeclaredParameter[];
  readonly actions: Attributes[];
}

export const isFlagSet = (value = ''): boolean => /^(1|true|yes)$/i.test(value);

export function readMetadata(text: string): Metadata {
  const undescribed = { shortdesc: '', longdesc: '' };
  const metadata: Metadata = { ...undescribed, attributes: {}, root: 'missing', parameters: [], actions: [] };
  let parameter: DeclaredParameter | undefined;
  for (const { tag, attributes, isEmpty, description } of tagsIn(text)) {
    const { name, required, value = '' } = attributes;
    if (tag === 'resource-agent' && metadata.root === 'missing') {
      metadata.root = 'unclosed';
      metadata.attributes = attributes;
    } else if (tag === '/resource-agent' && metadata.root === 'unclosed') metadata.root = 'whole';
    else if (tag === 'parameter' && name !== undefined) {
      parameter = { ...undescribed, attributes, name, required: isFlagSet(required), content: {}, values: [] };
      metadata.parameters.push(parameter);
      if (isEmpty) parameter = undefined;
    } else if (tag === '/parameter' || tag === '/parameters') parameter = undefined;
    else if (tag === 'content' && parameter !== undefined) parameter.content = attributes;
    else if (tag === 'option') parameter?.values.push(value);
    else if (tag === 'action' && name !== undefined) metadata.actions.push(attributes);
    // Of several languages, the first is used.
    else if (tag === 'shortdesc' || tag === 'longdesc') (parameter ?? metadata)[tag] ||= description;
  }
  return metadata;
}

interface Tag {
  /** The name, after a slash in a closing tag. */
  readonly tag: string;
  readonly attributes: Attributes;
  readonly isEmpty: boolean;
  readonly description: string;
}

const commentOrCdata = /<!--.*?(?:-->|$)|<!\[CDATA\[(.*?)(?:\]\]>|$)/gs;
const tagNames = 'resource-agent|parameters?|content|option|action|shortdesc|longdesc';
/** A value may contain `>`. A tag with broken quotes ends at the first `>` instead. */
const wellFormedAttributes = String.raw`(?:\s+[\w:-]+\s*=\s*(?:"[^"]*"|'[^']*')){0,64}\s*/?`;
const tagPattern = new RegExp(String.raw`<(/?(?:${tagNames}))(?=[\s/>])(${wellFormedAttributes}|[^<>]*)>`, 'g');

function* tagsIn(source: string): Generator<Tag> {
  const text = source.replace(commentOrCdata, (_, data: string = '') =>
    data.replaceAll('&', '&amp;').replaceAll('<', '&lt;'),
  );
  let position = 0;
  for (let match = search(tagPattern, text, 0); match !== null; match = search(tagPattern, text, position)) {
    const [whole, tag = '', inside = ''] = match;
    const start = match.index + whole.length;
    const isEmpty = inside.endsWith('/');
    position = /^\w+desc$/.test(tag) && !isEmpty ? descriptionEnd(text, start) : start;
    yield { tag, attributes: attributesIn(inside), isEmpty, description: decoded(text.slice(start, position)) };
  }
}

/** A closed description may quote tags as examples. One that was left open ends at the next tag. */
function descriptionEnd(text: string, start: number): number {
  const next = search(/<(\/?)(?:short|long)desc\b/g, text, start);
  return (next?.[1] === '/' ? next : search(tagPattern, text, start))?.index ?? text.length;
}

function search(pattern: RegExp, text: string, from: number): RegExpExecArray | null {
  pattern.lastIndex = from;
  return pattern.exec(text);
}

function attributesIn(inside: string): Attributes {
  const pairs = [...inside.matchAll(/(?<![\w:-])([\w:-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g)];
  return Object.fromEntries(pairs.map(([, name = '', double, single = '']) => [name, decoded(double ?? single)]));
}

const entities: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

const decoded = (text: string): string =>
  text
    .replace(/&(?:#(\d+|x[\da-fA-F]+)|(lt|gt|amp|quot|apos));/g, (whole, digits?: string, name: string = '') => {
      if (digits === undefined) return entities[name] ?? whole;
      const code = Number(`0${digits}`);
      return code > 0 && code < 0x110000 ? String.fromCodePoint(code) : '';
    })
    .trim();
