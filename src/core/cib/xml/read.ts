/**
 * A parser for the subset of XML 1.0 that a CIB uses. It turns a text into an element tree (tree.ts).
 *
 * It reads elements, attributes, comments, the five predefined entities, character references and the XML declaration.
 * It rejects text content, CDATA, processing instructions and DOCTYPE, so no entity can expand or read a file. Size,
 * depth and counts are limited. Parsing stops at the first error.
 */
import { failure, type Result, success } from '../../base/result.ts';
import { lineAndColumn } from './positions.ts';
import { commentName, noChildren, type XmlDocument, type XmlElement } from './tree.ts';

export const xmlLimits = {
  characters: 64 * 1024 * 1024,
  depth: 64,
  elements: 2_000_000,
  attributesOfElement: 256,
  nameCharacters: 256,
} as const;

/** @returns on failure, `cib-xml-malformed` with the line, column and cause, or `cib-xml-too-large`. */
export function readXml(text: string): Result<XmlDocument> {
  if (text.length > xmlLimits.characters) {
    return failure('cib-xml-too-large', { characters: text.length, limit: xmlLimits.characters });
  }
  if (countElements(text, xmlLimits.elements) > xmlLimits.elements)
    return failure('cib-xml-malformed', { line: 1, column: 1, fault: `more than ${xmlLimits.elements} elements` });
  const reader = new Reader(text);
  const document = reader.document();
  if (document !== undefined) return success(document);
  const { line, column } = lineAndColumn(text, reader.faultOffset);
  return failure('cib-xml-malformed', { line, column, fault: reader.fault });
}

/** Counts elements and comments without building them, which would take hundreds of megabytes. It stops beyond `limit`. */
export function countElements(text: string, limit = Number.POSITIVE_INFINITY): number {
  let count = 0;
  for (let at = text.indexOf('<'); at >= 0 && count <= limit; at = text.indexOf('<', at + 1)) {
    const next = text.charCodeAt(at + 1);
    if (next !== slash && next !== question) count += 1;
    if (next === exclamation) at = text.indexOf('-->', at);
    if (at < 0) break;
  }
  return count;
}

interface OpenElement {
  readonly name: string;
  readonly attributes: Record<string, string>;
  readonly offset: number;
  children: XmlElement[] | undefined;
}

/** The encodings that `readText` (decode-text.ts) has already decoded when a file's text arrives here. */
const supportedEncodings = /^(utf-?8|utf-?16(le|be)?|us-ascii|iso-8859-1|latin-?1|windows-1252)$/i;

const tab = 9;
const lineFeed = 10;
const carriageReturn = 13;
const space = 32;
const exclamation = 33;
const doubleQuote = 34;
const ampersand = 38;
const singleQuote = 39;
const slash = 47;
const lessThan = 60;
const equals = 61;
const greaterThan = 62;
const question = 63;

const noAttributes: Record<string, string> = Object.freeze({}) as Record<string, string>;

/**
 * Parses a text in one pass. A method that fails records the error and returns undefined or false; nothing is thrown.
 */
class Reader {
  fault = '';
  faultOffset = 0;
  private readonly text: string;
  private position = 0;
  private readonly attributeNames = new Map<string, string[]>();

  constructor(text: string) {
    this.text = text;
  }

  document(): XmlDocument | undefined {
    // Skip a byte-order mark.
    if (this.text.charCodeAt(0) === 0xfeff) this.position = 1;
    if (!this.declaration()) return undefined;
    const prolog = this.comments();
    if (prolog === undefined) return undefined;
    const root = this.tree();
    if (root === undefined) return undefined;
    const epilog = this.comments();
    if (epilog === undefined) return undefined;
    if (this.position < this.text.length) {
      return this.fail(`only comments may follow </${root.name}>`);
    }
    return { root, prolog, epilog };
  }

  private declaration(): boolean {
    if (!/^<\?xml[ \t\r\n]/.test(this.text.slice(this.position, this.position + 6))) return true;
    const end = this.text.indexOf('?>', this.position);
    if (end < 0) return this.failed('the XML declaration does not end with ?>');
    const declared = /encoding\s*=\s*["']([^"']*)["']/.exec(this.text.slice(this.position, end))?.[1];
    if (declared !== undefined && !supportedEncodings.test(declared)) {
      return this.failed(`the encoding is ${declared}; save the file as UTF-8`);
    }
    this.position = end + 2;
    return true;
  }

  /** Skips white space and comments, and returns the comments. */
  private comments(): string[] | undefined {
    const found: string[] = [];
    for (;;) {
      this.skipSpace();
      if (!this.text.startsWith('<!--', this.position)) return found;
      const text = this.comment();
      if (text === undefined) return undefined;
      found.push(text);
    }
  }

  /** Reads the root element and its descendants. It uses an explicit stack instead of recursion. */
  private tree(): XmlElement | undefined {
    const { text } = this;
    const stack: OpenElement[] = [];
    for (;;) {
      this.skipSpace();
      const at = this.position;
      if (at >= text.length) {
        const last = stack.at(-1);
        return this.fail(last === undefined ? 'there is no element' : `<${last.name}> is not closed`, last?.offset);
      }
      if (text.charCodeAt(at) !== lessThan) return this.fail('text is not allowed between elements');
      const next = text.charCodeAt(at + 1);
      if (next === slash) {
        const closed = this.closingTag(stack);
        if (closed === undefined || stack.length === 0) return closed;
      } else if (next === exclamation || next === question) {
        if (!this.commentInto(stack)) return undefined;
      } else {
        const finished = this.openingTag(stack);
        if (finished === undefined) return undefined;
        if (finished !== open && stack.length === 0) return finished;
      }
    }
  }

  private closingTag(stack: OpenElement[]): XmlElement | undefined {
    const at = this.position;
    this.position += 2;
    const name = this.name();
    if (name === undefined) return this.fail('</ is not followed by a name', at);
    this.skipSpace();
    if (this.text.charCodeAt(this.position) !== greaterThan) return this.fail(`</${name} does not end with >`);
    this.position += 1;
    const element = stack.pop();
    if (element === undefined) return this.fail(`</${name}> has no opening tag`, at);
    if (element.name !== name) return this.fail(`expected </${element.name}>, but found </${name}>`, at);
    return finish(element, stack);
  }

  /** @returns the marker `open` if children follow, or the element if the tag closes itself. */
  private openingTag(stack: OpenElement[]): XmlElement | undefined {
    const offset = this.position;
    this.position += 1;
    const name = this.name();
    if (name === undefined) return this.fail('< is not followed by a name', offset);
    if (stack.length >= xmlLimits.depth) return this.fail(`elements nested deeper than ${xmlLimits.depth}`, offset);
    const attributes = this.attributes(name);
    if (attributes === undefined) return undefined;
    const element: OpenElement = { name, attributes, offset, children: undefined };
    if (this.text.charCodeAt(this.position) === slash) {
      if (this.text.charCodeAt(this.position + 1) !== greaterThan) return this.fail('/ is not followed by >');
      this.position += 2;
      return finish(element, stack);
    }
    this.position += 1;
    stack.push(element);
    return open;
  }

  /** Reads the attributes of a start tag, and stops before `>` or `/`. */
  private attributes(element: string): Record<string, string> | undefined {
    const { text } = this;
    const expected = this.attributeNamesOf(element);
    let found = noAttributes;
    let count = 0;
    for (;;) {
      const before = this.position;
      this.skipSpace();
      const code = text.charCodeAt(this.position);
      if (code === greaterThan || code === slash) return found;
      const at = this.position;
      const name = this.expectedName(expected, count) ?? this.name();
      if (name === undefined) return this.fail(`expected an attribute, > or /> in <${element}>`);
      if (before === at) return this.fail(`white space is missing before ${name}`, at);
      if (!this.equalsSign()) return this.fail(`${name} has no ="value"`, at);
      const value = this.quoted(name);
      if (value === undefined) return undefined;
      if (found === noAttributes) found = {};
      else if (found[name] !== undefined && Object.hasOwn(found, name))
        return this.fail(`${name} is given twice in <${element}>`, at);
      count += 1;
      if (count > xmlLimits.attributesOfElement) {
        return this.fail(`<${element}> has more than ${xmlLimits.attributesOfElement} attributes`, at);
      }
      // Assigning to this name would not create a property, so the attribute would be lost silently.
      if (name === '__proto__') return this.fail('no attribute may be called __proto__', at);
      found[name] = value;
      expected[count - 1] = name;
    }
  }

  /**
   * Returns the attribute names of the previous element with this name. They usually repeat, so trying them first saves
   * scanning and allocation.
   */
  private attributeNamesOf(element: string): string[] {
    const known = this.attributeNames.get(element);
    if (known !== undefined) return known;
    const names: string[] = [];
    this.attributeNames.set(element, names);
    return names;
  }

  private expectedName(expected: readonly string[], place: number): string | undefined {
    const name = expected[place];
    if (name === undefined || !this.text.startsWith(name, this.position)) return undefined;
    const end = this.position + name.length;
    if (this.text.charCodeAt(end) !== equals) return undefined;
    this.position = end;
    return name;
  }

  private equalsSign(): boolean {
    this.skipSpace();
    if (this.text.charCodeAt(this.position) !== equals) return false;
    this.position += 1;
    this.skipSpace();
    return true;
  }

  private quoted(name: string): string | undefined {
    const { text } = this;
    const quote = text.charCodeAt(this.position);
    if (quote !== doubleQuote && quote !== singleQuote) return this.fail(`the value of ${name} is not in quotes`);
    const start = this.position + 1;
    const end = text.indexOf(quote === doubleQuote ? '"' : "'", start);
    const raw = text.slice(start, end < 0 ? text.length : end);
    const isPlain = !needsUnescaping.test(raw);
    if (!isPlain && raw.includes('<'))
      return this.fail(`the value of ${name} contains <; write &lt; instead`, start + raw.indexOf('<'));
    if (end < 0) return this.fail(`the value of ${name} has no closing quote`, start - 1);
    this.position = end + 1;
    return isPlain ? raw : this.unescaped(raw, start);
  }

  /**
   * Replaces entities and character references, and turns line ends and tabs into spaces, as XML 1.0 requires for
   * attribute values.
   */
  private unescaped(raw: string, start: number): string | undefined {
    let value = '';
    // A text that grows by small pieces takes 32 bytes for each, so they are joined in batches.
    const batch: string[] = [];
    for (let at = 0; at < raw.length; at += 1) {
      if (batch.length === 4096) value += batch.splice(0).join('');
      const code = raw.charCodeAt(at);
      if (code === ampersand) {
        const end = raw.indexOf(';', at);
        const character = end < 0 ? undefined : resolveReference(raw.slice(at + 1, end));
        if (character === undefined)
          return this.fail('unknown entity or invalid character reference; write &amp; for &', start + at);
        batch.push(character);
        at = end;
      } else if (code === tab || code === lineFeed) {
        batch.push(' ');
      } else if (code === carriageReturn) {
        if (raw.charCodeAt(at + 1) === lineFeed) at += 1;
        batch.push(' ');
      } else if (code < space) {
        return this.fail('a control character is not allowed in a value', start + at);
      } else {
        plainRun.lastIndex = at;
        plainRun.test(raw);
        batch.push(raw.slice(at, plainRun.lastIndex));
        at = plainRun.lastIndex - 1;
      }
    }
    return value + batch.join('');
  }

  private commentInto(stack: OpenElement[]): boolean {
    const offset = this.position;
    const parent = stack.at(-1);
    if (!this.text.startsWith('<!--', offset)) return this.failed(unsupportedMarkupText(this.text, offset));
    const text = this.comment();
    if (text === undefined) return false;
    if (parent === undefined) return this.failed('a comment is not allowed here', offset);
    parent.children ??= [];
    parent.children.push({ name: commentName, attributes: noAttributes, children: noChildren, text, offset });
    return true;
  }

  private comment(): string | undefined {
    const start = this.position + 4;
    const end = this.text.indexOf('--', start);
    if (end < 0) return this.fail('the comment does not end with -->');
    if (this.text.charCodeAt(end + 2) !== greaterThan) return this.fail('-- is not allowed in a comment', end);
    this.position = end + 3;
    const text = this.text.slice(start, end).replace(/\r\n?/g, '\n');
    return illegal.test(text) ? this.fail('a control character is not allowed in a comment', start) : text;
  }

  private name(): string | undefined {
    const { text } = this;
    const start = this.position;
    let at = start;
    while (at < text.length && isNameCode(text.charCodeAt(at))) at += 1;
    if (at === start || at - start > xmlLimits.nameCharacters || !isNameStart(text.charCodeAt(start))) return undefined;
    this.position = at;
    return text.slice(start, at);
  }

  private skipSpace(): void {
    const { text } = this;
    let at = this.position;
    for (;;) {
      const code = text.charCodeAt(at);
      if (code !== space && code !== lineFeed && code !== tab && code !== carriageReturn) break;
      at += 1;
    }
    this.position = at;
  }

  private fail(fault: string, offset: number = this.position): undefined {
    this.fault = fault;
    this.faultOffset = offset;
    return undefined;
  }

  /** Like `fail`, for the methods that return a boolean. */
  private failed(fault: string, offset: number = this.position): false {
    this.fail(fault, offset);
    return false;
  }
}

/** The marker that `openingTag` returns for an element whose children follow. */
const open: XmlElement = { name: '', attributes: noAttributes, children: noChildren, offset: -1 };

function finish(element: OpenElement, stack: readonly OpenElement[]): XmlElement {
  const { name, attributes, offset, children = noChildren } = element;
  const finished: XmlElement = { name, attributes, children, offset };
  const parent = stack.at(-1);
  if (parent !== undefined) {
    parent.children ??= [];
    parent.children.push(finished);
  }
  return finished;
}

function unsupportedMarkupText(text: string, offset: number): string {
  if (text.startsWith('<!DOCTYPE', offset)) return 'a DOCTYPE is not supported';
  if (text.startsWith('<![CDATA[', offset)) return 'CDATA is not supported';
  return text.charCodeAt(offset + 1) === question
    ? 'a processing instruction is not supported'
    : '<! does not begin a comment';
}

// The characters that XML 1.0 cannot hold.
const illegal = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/;

/** Matches an attribute value that cannot be used literally. */
const needsUnescaping = /[&<\u0000-\u001f]/;
const plainRun = /[^&\u0000-\u001f]+/y;

const namedEntities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

function resolveReference(reference: string): string | undefined {
  if (Object.hasOwn(namedEntities, reference)) return namedEntities[reference];
  const digits = /^#(?:x([0-9a-fA-F]{1,6})|([0-9]{1,7}))$/.exec(reference);
  if (digits === null) return undefined;
  const code = digits[1] === undefined ? Number(digits[2]) : Number.parseInt(digits[1], 16);
  if (code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff)) return undefined;
  const character = String.fromCodePoint(code);
  return illegal.test(character) ? undefined : character;
}

/** Accepts ASCII letters, `_`, `:` and, more leniently than XML, every non-ASCII character. */
function isNameStart(code: number): boolean {
  return (code >= 97 && code <= 122) || (code >= 65 && code <= 90) || code === 95 || code === 58 || code >= 128;
}

/** Accepts what `isNameStart` does, and also digits, `-` and `.`. */
function isNameCode(code: number): boolean {
  return (
    (code >= 97 && code <= 122) ||
    (code >= 45 && code <= 46) ||
    (code >= 48 && code <= 58) ||
    (code >= 65 && code <= 90) ||
    code === 95 ||
    code >= 128
  );
}
